package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.report.AcceptanceTest;
import org.quorate.report.AcceptanceTest.Deed;
import org.quorate.report.AcceptanceTest.Line;
import org.quorate.report.AcceptanceTest.Stage;
import org.quorate.report.AcceptanceTests;
import org.quorate.report.Review;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.whatif.Play;

/// The acceptance tests of a report, played on the cluster that it is about: each sentence comes true, and no later than it says.
///
/// What cannot be done here has a stand-in: a machine loses its power instead of crashing its kernel, `virsh` ends a guest made of
/// namespaces, and a management controller does not answer as if it were unplugged. Machines take 10 s
/// to start: one that is back before the others have heard of its fencing stays down.
@Tag("realcluster")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AcceptanceOnAClusterTest {

    private static final String SPECIFICATION = """
            {"cluster_name": "accept", "boot_delay": 10, "shim_fence": ["fence_ipmilan", "fence_apc"],
             "networks": [{"cidr": "10.84.0.0/24", "gateway": "10.84.0.1", "nic": "eth0"}],
             "nodes": [{"name": "pine1", "addrs": ["10.84.0.11"], "bmc": "10.84.0.111"},
                       {"name": "pine2", "addrs": ["10.84.0.12"], "bmc": "10.84.0.112"},
                       {"name": "pine3", "addrs": ["10.84.0.13"], "bmc": "10.84.0.113"}],
             "remotes": [{"name": "elm1", "addr": "10.84.0.31", "bmc": "10.84.0.131"}],
             "guests": [{"name": "fir1", "addr": "10.84.0.51", "vm": "vm1", "domain": "fir1",
                         "config": "/etc/libvirt/qemu/fir1.xml"}]}
            """;
    private static final List<String> NODES = List.of("pine1", "pine2", "pine3", "elm1", "fir1");
    private static final Pattern FENCED = Pattern.compile("(\\S+) is fenced by (\\S+) with (\\S+?)( \\(level \\d+\\))?(, because .*)?\\.");
    private static final Pattern GUEST_FENCED = Pattern.compile("\\S+ is fenced by stopping (\\S+) on (\\S+)\\.");
    private static final Pattern STATE_FILE = Pattern.compile("Make (\\S+) fail on (\\S+): remove its state file\\.");
    private static final Pattern FENCED_BY_HAND = Pattern.compile("(\\S+) is fenced, and the command succeeds\\.");
    private static final Pattern RUNS = Pattern.compile("(\\S+) is running on (\\S+?)[,.]");
    private static final Pattern STOPPED = Pattern.compile("(\\S+) stays stopped: .*");
    private static final Pattern POWER = Pattern.compile(
            "\"action\": \"(?:reboot|off)\", \"host\": \"([^\"]+)\", \"by\": \"(\\S+) on ([^\"]+)\", \"t\": ([0-9.]+)");

    @TempDir
    private static Path folder;

    private final Design design = design();
    private final List<String> measured = new ArrayList<>();
    private RealCluster cluster;

    /// each resource has a first and a second home, so that there is one right answer
    private static Design design() {
        Designs designs = Designs.cluster().named("accept").hosts("pine", 3).property("stonith-timeout", "60s")
                .remote("elm1").param("elm1", "server", "10.84.0.31").param("elm1", "reconnect_interval", "10s")
                .operation("elm1", "monitor", "10s", "timeout", "15s").location("elm1", "pine3", "60")
                .location("elm1", "pine2", "30")
                .guest("vm1", "fir1").meta("vm1", "remote-addr", "10.84.0.51").param("vm1", "hypervisor", "qemu:///system")
                .param("vm1", "config", "/etc/libvirt/qemu/fir1.xml").operation("vm1", "start", "0s", "timeout", "90s")
                .operation("vm1", "monitor", "10s", "timeout", "30s").location("vm1", "elm1", "-INFINITY").location("vm1", "pine2", "60")
                .location("vm1", "pine3", "30");
        service(designs, "web").confine("web", "fir1");
        service(designs, "db").confine("db", "elm1");
        service(designs, "ip").location("ip", "pine1", "60").location("ip", "pine2", "30").location("ip", "elm1", "-INFINITY")
                .location("ip", "fir1", "-INFINITY");
        fence(designs, "pine1", "111", "pine3", "pine2");
        fence(designs, "pine2", "112", "pine3", "pine1");
        fence(designs, "pine3", "113", "pine2", "pine1");
        fence(designs, "elm1", "131", "pine2", "pine3");
        designs.fence("pdu", "fence_apc", "pine1").param("pdu", "ip", "10.84.0.200").param("pdu", "username", "admin")
                .param("pdu", "password", "of the PDU").operation("pdu", "monitor", "60s").location("pdu", "pine3", "60")
                .location("pdu", "pine2", "30");
        return designs.level("pine1", 1, "fence-pine1").level("pine1", 2, "pdu").design();
    }

    private static Designs service(Designs designs, String name) {
        return designs.resource(name, "ocf:pacemaker:Dummy").operation(name, "monitor", "10s");
    }

    private static void fence(Designs designs, String node, String number, String home, String other) {
        String name = "fence-" + node;
        designs.fence(name, "fence_ipmilan", node).param(name, "ip", "10.84.0." + number).param(name, "username", "admin")
                .param(name, "password", "of the controllers").operation(name, "monitor", "60s").location(name, home, "60")
                .location(name, other, "30");
    }

    @BeforeAll
    void up() {
        cluster = RealCluster.up(folder, SPECIFICATION);
        cluster.push(new CibExporter().export(design, ExportOptions.DEFAULT).text());
        awaitRest();
    }

    /// leaves the times in `target/acceptance.txt`
    @AfterAll
    void down() throws IOException {
        Files.write(Path.of("target", "acceptance.txt"), measured);
        if (cluster != null) {
            cluster.close();
        }
    }

    static Stream<AcceptanceTest> tests() {
        Design design = design();
        return AcceptanceTests
                .of(Review.of(design, DesignText.print(design, Comments.NONE), Optional.empty(), new Checker(RuleCatalogue.standard())))
                .stream();
    }

    @ParameterizedTest
    @MethodSource("tests")
    void whatMustHappenHappensInTime(AcceptanceTest test) {
        for (Stage stage : test.stages()) {
            if (stage.lines().stream().anyMatch(line -> FENCED_BY_HAND.matcher(line.text()).matches())) {
                stage.lines().forEach(this::fenceByHand);
            } else {
                double begin = now();
                stage.deeds().forEach(this::act);
                await(test.title(), begin, stage.lines());
            }
        }
        NODES.stream().filter(node -> node.startsWith("pine")).forEach(node -> run(node, "rm", "-f", "/run/realcluster/unreachable"));
        awaitRest();
    }

    // ---- what people do

    private void act(Deed deed) {
        String node = deed.node().orElse("pine2");
        if (deed.text().contains("/proc/sysrq-trigger")) {
            cluster.kill(node);
        } else if (deed.isCommand()) {
            assertThat(run(node, "sh", "-c", deed.text()).exit()).as(deed.text()).isZero();
        } else if (STATE_FILE.matcher(deed.text()).matches()) {
            STATE_FILE.matcher(deed.text()).results().forEach(web -> run(web.group(2), "rm", "/run/Dummy-" + web.group(1) + ".state"));
        } else {
            assertThat(deed.text()).isEqualTo("Unplug the network cable of the hardware that fence device fence-pine1 connects to.");
            List.of("pine2", "pine3").forEach(each -> cluster.write(each, "/run/realcluster/unreachable", "10.84.0.111"));
        }
    }

    private void fenceByHand(Line line) {
        String node = FENCED_BY_HAND.matcher(line.text()).results().findFirst().orElseThrow().group(1);
        double begin = now();
        assertThat(run(node.equals("pine3") ? "pine2" : "pine3", "pcs", "stonith", "fence", node).exit()).isZero();
        inTime("by hand", line,
                cluster.until(line.text(), () -> fenced(begin, node, _ -> true), Optional::isPresent).orElseThrow() - begin);
        awaitRest();
    }

    private RealTool.Outcome run(String node, String... command) {
        return cluster.run(node, Map.of(), command);
    }

    // ---- what happens

    private void await(String title, double begin, List<Line> lines) {
        List<Line> open = new ArrayList<>(lines);
        cluster.until(title + ": " + lines.stream().map(Line::text).toList(), () -> {
            double asked = now();
            String status = cluster.status();
            Map<String, Double> starts = starts();
            open.removeIf(line -> {
                Optional<Double> seen = seen(line.text(), begin, asked, status, starts);
                seen.ifPresent(at -> inTime(title, line, at - begin));
                return seen.isPresent();
            });
            return open;
        }, List::isEmpty);
    }

    private void inTime(String title, Line line, double seconds) {
        measured.add("%-42s %-75s %4.0f s, expected %3d s, at the latest %3d s".formatted(title, line.text(), seconds,
                Math.ceilDiv(line.typical(), 1000), Math.ceilDiv(line.bound(), 1000)));
        if (line.bound() > 0) {
            assertThat(seconds).as(line.text()).isLessThanOrEqualTo(line.bound() / 1000.0);
        }
    }

    /// When a sentence came true, in seconds since 1970.
    private Optional<Double> seen(String text, double begin, double asked, String status, Map<String, Double> starts) {
        Optional<MatchResult> fencing = FENCED.matcher(text).results().findFirst();
        if (fencing.isPresent()) {
            String agent = design.topology().named(Primitive.class, fencing.get().group(3)).orElseThrow().agent().type();
            return fenced(begin, fencing.get().group(1), by -> by.equals(agent + " on " + fencing.get().group(2)));
        }
        Optional<MatchResult> ofGuest = GUEST_FENCED.matcher(text).results().findFirst();
        if (ofGuest.isPresent()) {
            return lastStop(ofGuest.get().group(1), ofGuest.get().group(2)).filter(at -> at >= begin);
        }
        if (STOPPED.matcher(text).matches()) {
            return ClusterStatus.running(status).containsKey(text.split(" ")[0]) ? Optional.empty() : Optional.of(asked);
        }
        if (text.equals("Every node is online, every resource is running, and there are no failed actions.")) {
            String said = run("pine1", "pcs", "status", "--full").output();
            return said.contains("OFFLINE") || said.contains("Stopped") || said.contains("Failed") ? Optional.empty() : Optional.of(begin);
        }
        if (text.equals("3 votes are expected, and quorum requires 2.")) {
            assertThat(run("pine1", "corosync-quorumtool", "-s").output()).containsPattern("Expected votes: +3\n")
                    .containsPattern("Quorum: +2 ");
            return Optional.of(begin);
        }
        List<MatchResult> runs = RUNS.matcher(text).results().toList();
        assertThat(runs).as("a way to see whether this is so: " + text).isNotEmpty();
        List<Double> started = runs.stream().map(each -> each.group(1) + " on " + each.group(2))
                .flatMap(start -> Optional.ofNullable(starts.get(start)).stream()).filter(at -> at >= Math.floor(begin)).toList();
        return started.size() == runs.size() ? started.stream().max(Double::compare) : Optional.empty();
    }

    private Optional<Double> fenced(double begin, String node, Predicate<String> by) {
        return cluster.events().stream().flatMap(event -> POWER.matcher(event).results())
                .filter(event -> event.group(1).equals(node) && by.test(event.group(2) + " on " + event.group(3)))
                .map(event -> Double.valueOf(event.group(4))).filter(at -> at >= begin).findFirst();
    }

    /// Reads the log, because the next start replaces a stop in the status.
    private Optional<Double> lastStop(String resource, String node) {
        String times = cluster.output(node, """
                grep 'Result of stop operation for %s on %s: ok' /var/log/pacemaker/pacemaker.log | cut -d' ' -f1-3 | date -f - +%%s.%%N
                """.formatted(resource, node));
        return times.lines().map(Double::valueOf).max(Double::compare);
    }

    /// The starts that the cluster remembers, as `web on fir1`, and when each was done.
    private Map<String, Double> starts() {
        return Stream.of("pine1", "pine2", "pine3").map(node -> run(node, "cibadmin", "--query", "--local", "--scope", "status"))
                .filter(said -> said.exit() == 0).findFirst().map(said -> ClusterStatus.starts(said.output())).orElse(Map.of());
    }

    private void awaitRest() {
        Map<String, String> home = Play.engine(design).running().placement();
        cluster.until("all is at home: " + home, cluster::status, status -> ClusterStatus.online(status).containsAll(NODES)
                && ClusterStatus.running(status).entrySet().containsAll(home.entrySet()));
    }

    private static double now() {
        return System.currentTimeMillis() / 1000.0;
    }
}
