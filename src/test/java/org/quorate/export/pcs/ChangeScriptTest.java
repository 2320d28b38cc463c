package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.ProofSize;
import org.quorate.RandomShop;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.ValueKey;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Bundle;
import org.quorate.model.Design;
import org.quorate.model.Foreign;

/// The configuration before a change, and the change script run on it with the real pcs, is the configuration after it.
class ChangeScriptTest {

    private static final int PAIRS = 43;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(longs = 1)
    void leadsFromOneToTheOther(long seed) throws IOException, UnusableFileException {
        changes(RandomShop.of(seed), RandomShop.of(seed + 1000));
    }

    @Test
    @Tag("full")
    void alwaysDoes() throws IOException, UnusableFileException {
        int first = Integer.getInteger("quorate.seed", 2);
        for (int seed = first; seed < first + ProofSize.CURRENT.of(PAIRS); seed++) {
            changes(RandomShop.of(seed), RandomShop.of(seed + 1000));
        }
    }

    private static Designs fenced(int nodes) {
        Designs designs = Designs.cluster().named("lab").nodes(nodes).links(1).resource("web", "ocf:pacemaker:Dummy");
        for (int node = 1; node <= nodes; node++) {
            designs.fence("f" + node, "fence_ipmilan", "node" + node).param("f" + node, "ip", "10.8.0." + node)
                    .operation("f" + node, "monitor", "60s").level("node" + node, 1, "f" + node);
        }
        return designs;
    }

    private static Design grown() {
        return fenced(3).attribute("node3", "rack", "c").location("web", "node3", "-INFINITY").design();
    }

    @Test
    void aNewNodeHasItsFencingAndStaysEmptyBeforeItStarts() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = ClusterOnAFile.of(folder, fenced(2).design(),
                ChangeScript.of(fenced(2).design(), grown(), List.of(), ExportOptions.DEFAULT).text());

        Outcome outcome = cluster.run("""
                set -e
                started; bash change.bash join
                cibadmin --query -o configuration >at-the-start.xml
                cibadmin --create -o nodes --xml-text '<node id="3" uname="node3"/>'
                started node3; bash change.bash build; bash change.bash push""");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(folder.resolve("change.bash")).content().doesNotContain("--force stonith");
        assertThat(cluster.calls()).containsSubsequence("cib-push", "cluster node add node3 addr=10.0.0.3 --enable --start --wait=180");
        assertThat(folder.resolve("at-the-start.xml")).content().contains("id=\"f3\"", "target=\"node3\"", "rsc-pattern=\".*\"")
                .doesNotContain("uname=\"node3\"");
        assertThat(values(Files.readString(folder.resolve("live.xml")))).isEqualTo(values(cib(grown(), ExportOptions.DEFAULT)));
    }

    @Test
    void whatIsBuiltBeforeANodeHasJoinedIsToLookAtOnly() throws IOException, UnusableFileException {
        changes(fenced(2).design(), grown());

        Outcome pushed = RealTool.require("bash").run(folder, "script.bash", "push");

        assertThat(pushed.exit()).isEqualTo(1);
        assertThat(pushed.error()).contains("run join first");
    }

    /// The script without its runner.
    static String ownPart(Design before, Design after) {
        return Runner.omittedFrom(ChangeScript.of(before, after, List.of(), ExportOptions.DEFAULT).text());
    }

    @Test
    void nodesComeAndGoAlsoWhereNoAddressIsKnown() {
        Design two = Designs.cluster().nodes(2).design();
        Design four = Designs.cluster().named("").nodes(4).design();

        assertThat(ChangeScript.of(two, four, List.of(), ExportOptions.DEFAULT).text()).containsSubsequence(
                "# Changes the cluster test with pcs", "each link of node3",
                "pcs cluster node add node3 addr=node3 --enable --start --wait=180", "pcs cluster node add node4 addr=node4");
        assertThat(ownPart(four, two)).contains("pcs cluster node remove node4")
                .doesNotContain("two_node");
        assertThat(ownPart(Design.EMPTY, two)).doesNotContain("pcs cluster node");
    }

    @Test
    void whatIsRemovedStopsBeforeThePushAndManualChangesStay() throws IOException {
        Outcome outcome = onACluster("""
                set -e
                live resource disable web; sed -i 's|<resources>|&<!-- ticket 7 -->|' live.xml
                started; bash change.bash build; bash change.bash push""");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(calls()).containsSubsequence("cib-push leaving.xml", "cib-push new.xml");
        assertThat(new ClusterOnAFile(folder).cib()).contains("<!-- ticket 7 -->", "web-meta_attributes-target-role")
                .doesNotContain("<primitive id=\"mail\"");
    }

    private String calls() throws IOException {
        return new ClusterOnAFile(folder).calls();
    }

    private static Designs shop(String interval) {
        return fenced(2).resource("db", "ocf:pacemaker:Dummy").operation("db", "monitor", interval);
    }

    /// The change removes mail, adds cache and gives db another monitor. live.xml is the cluster, which `live` changes by hand.
    private Outcome onACluster(String commands) throws IOException {
        Design before = shop("10s").resource("mail", "ocf:pacemaker:Dummy").param("mail", "passwd", "hunter2").design();
        Design after = shop("20s").resource("cache", "ocf:pacemaker:Dummy").design();
        return ClusterOnAFile.of(folder, before, ChangeScript.of(before, after, List.of(), ExportOptions.DEFAULT).text()).run(commands);
    }

    @Test
    void buildShowsWhatWasSetByHandAndGetsLostButNoPassword() throws IOException {
        Outcome outcome = onACluster("live resource update db op monitor interval=10s on-fail=block; started; bash change.bash build");

        assertThat(outcome.output()).containsSubsequence("  ~ resource db", "- monitor every 10s on-fail: block",
                "+ monitor every 20s timeout: not set", "  + resource cache", "  - resource mail", "passwd: (secret)")
                .doesNotContain("hunter2", "resource web", "resource f1", "<op");
    }

    @Test
    void noSecretIsPrintedWhateverItsParameterIsCalled() throws IOException {
        Design before = Designs.cluster().nodes(2).resource("db", "ocf:pacemaker:Dummy").param("db", "fake", "QUORATE-SECRET(pin)")
                .param("db", "state", "--pin QUORATE-SECRET(pin)").design();
        Design after = Designs.cluster().nodes(2).design();
        Files.writeString(folder.resolve("cib.xml"), cib(before, ExportOptions.DEFAULT).replace("QUORATE-SECRET(pin)", "a&quot;hunter2")
                .replace("<primitive ", "<primitive description=\"password=hunter2\" "));

        Outcome outcome = build(before, after);

        assertThat(outcome.said()).contains("fake: (secret)", "state: (secret)", "new.xml is ready").doesNotContain("hunter2");
    }

    @Test
    void anotherSpellingOfAnIntervalIsNoChange() throws IOException {
        Design before = Designs.cluster().nodes(2).resource("db", "ocf:pacemaker:Dummy")
                .operation("db", "monitor", "60s", "timeout", "20s").design();
        Design after = Designs.cluster().nodes(2).resource("db", "ocf:pacemaker:Dummy")
                .operation("db", "monitor", "1min", "timeout", "30s").design();
        Files.writeString(folder.resolve("cib.xml"), cib(before, ExportOptions.DEFAULT));

        assertThat(build(before, after).output().lines().filter(line -> line.matches(" +[-+~] .*")))
                .containsExactly("  ~ resource db", "      ~ monitor every 60s timeout: 20s -> 30s");
    }

    /// on cib.xml
    private Outcome build(Design before, Design after) {
        RealTool.require("pcs");
        return new ScriptRun(folder, ChangeScript.of(before, after, List.of(), ExportOptions.DEFAULT).text()).run(Map.of(), "build",
                "cib.xml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<status/>", ""})
    void withoutAStatusItIsNotKnownWhatPacemakerWouldDo(String status) throws IOException {
        Design before = Designs.cluster().nodes(2).resource("db", "ocf:pacemaker:Dummy").design();
        Files.writeString(folder.resolve("cib.xml"), cib(before, ExportOptions.DEFAULT).replace("<status/>", status));

        Outcome outcome = build(before, Designs.cluster().nodes(2).design());

        assertThat(outcome.said()).contains("Cannot predict Pacemaker's actions", "has no status", "new.xml is ready")
                .doesNotContain("  nothing", "OFFLINE");
    }

    private static Designs plain() {
        return Designs.cluster().nodes(2).property("stonith-enabled", "false").resource("web", "ocf:pacemaker:Dummy");
    }

    /// `outer` is of that kind, and holds `inner`.
    private static Design wrapped(String kind) {
        Designs inner = plain().resource("inner", "ocf:pacemaker:Dummy");
        return (switch (kind) {
            case "group" -> inner.group("outer", "inner");
            case "clone" -> inner.clone("outer", "inner");
            case "unique clone" -> inner.clone("outer", "inner").meta("outer", "globally-unique", "true");
            case "cloned group" -> inner.group("both", "inner").clone("outer", "both");
            case "bundle" -> inner.with(bundle(Optional.of("inner")));
            default -> plain().with(bundle(Optional.empty()));
        }).design();
    }

    private static Bundle bundle(Optional<String> child) {
        return new Bundle(Designs.id("outer"), "outer", Optional.empty(), new Bundle.Container("podman", Map.of("image", "shop")),
                child.map(_ -> new Bundle.ContainerNetwork(Optional.empty(), Map.of("control-port", "3121"), List.of())), Optional.empty(),
                child, List.of(), List.of(), Foreign.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            group        | resource meta outer is-managed=false | inner
            clone        | resource meta outer is-managed=false | inner
            clone        | node maintenance node2               | inner
            unique clone | resource unmanage outer              | inner
            cloned group | resource meta outer maintenance=true | inner
            bundle       | resource unmanage outer              | outer
            bundle       | resource unmanage inner              | inner
            empty bundle | property set maintenance-mode=true   | outer
            unique clone | resource unmanage web                |
            bundle       | resource unmanage web                |
            """)
    void whatRunsUnmanagedWithinAnotherIsNotRemoved(String kind, String command, @Nullable String named) throws IOException {
        RealTool.require("crm_simulate");
        Files.writeString(folder.resolve("cib.xml"), cib(wrapped(kind), ExportOptions.DEFAULT));
        Outcome prepared = new ScriptRun(folder, """
                set -e
                crm_simulate -x cib.xml -q 1 -u node1 -u node2 -S -O cib.xml
                # crm_simulate notes a replica as a cluster node; the controller notes it as a remote one
                sed -i '/<node id="outer-0"/d; s/<node_state id="outer-0"/& remote_node="true" in_ccm="true"/' cib.xml
                crm_simulate -x cib.xml -S -O cib.xml
                pcs -f cib.xml %s""".formatted(command)).run(Map.of());
        assertThat(prepared.exit()).as(prepared.said()).isZero();

        Outcome outcome = build(wrapped(kind), plain().design());

        if (named == null) {
            assertThat(outcome.said()).containsPattern("(?s)> Stop +inner.*new.xml is ready");
        } else {
            assertThat(outcome.error()).containsPattern("because they are unmanaged: .*" + named);
            assertThat(folder.resolve("built")).doesNotExist();
        }
    }

    @Test
    void whatIsUnmanagedAndDoesNotRunIsRemoved() throws IOException {
        RealTool.require("pcs");
        Files.writeString(folder.resolve("cib.xml"), cib(wrapped("empty bundle"), ExportOptions.DEFAULT));
        Outcome prepared = new ScriptRun(folder,
                "pcs -f cib.xml resource unmanage outer && crm_simulate -x cib.xml -q 1 -u node1 -S -O cib.xml").run(Map.of());
        assertThat(prepared.exit()).as(prepared.said()).isZero();

        assertThat(build(wrapped("empty bundle"), plain().design()).said()).contains("new.xml is ready");
    }

    private void assertNotPushed(Outcome outcome, String... reasons) throws IOException {
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(1);
        assertThat(outcome.error()).contains(reasons);
        assertThat(calls()).isEmpty();
    }

    @Test
    void aBuildThatFailedIsNotPushed() throws IOException {
        assertNotPushed(
                onACluster("live resource create cache ocf:pacemaker:Dummy; started; bash change.bash build; bash change.bash push"),
                "create the script again from the cluster's files", "run this script's build first");
    }

    @Test
    void norIsOneThatAChangeByHandHasOutdated() throws IOException {
        assertNotPushed(onACluster("started; bash change.bash build; live resource ban mail node2; bash change.bash push"),
                "Changed outside this script", "Run build again");
    }

    @Test
    void aResourceThatStillRunsIsNotRemovedAndTheRollbackEnablesIt() throws IOException {
        Outcome outcome = onACluster("started; bash change.bash build; FROZEN=yes bash change.bash push");

        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.error()).containsSubsequence("Not removed, because still running: mail", "These may be disabled",
                "To roll back");
        assertThat(calls()).doesNotContain("cib-push new.xml");

        ClusterOnAFile cluster = new ClusterOnAFile(folder);
        assertThat(cluster.run("bash change.bash back former-*.xml").exit()).isZero();
        assertThat(cluster.cib()).contains("<primitive id=\"mail\"").doesNotContain("target-role");
    }

    @Test
    void oneThatStopsInItsLastWaitSaysThatTheChangeIsMade() throws IOException {
        assertThat(onACluster("started; bash change.bash build; UNSTABLE=yes bash change.bash push").error())
                .contains("Stopped after the new configuration was applied");
    }

    @Test
    void whatAnotherScriptHasBuiltIsNotPushed() throws IOException {
        assertNotPushed(onACluster("""
                sed s/cache/other/ change.bash >other.bash
                started; bash other.bash build; bash change.bash push"""), "run this script's build first");
    }

    @Test
    void buildShowsWhatPacemakerWouldDoWithTheClusterAsItIs() throws IOException {
        Outcome outcome = onACluster("""
                live constraint order mail then web
                started; bash change.bash build""");

        assertThat(outcome.output()).containsPattern("(?s)> Stop +web.*> Start +cache");
    }

    @Test
    void aNodeThatIsAwayIsNamedAndItsReturnOutdatesTheBuild() throws IOException {
        Outcome outcome = onACluster("""
                live constraint location db prefers node2
                started node1; bash change.bash build; crm_simulate -x live.xml -u node2 -O live.xml; FROZEN=yes bash change.bash push""");

        assertThat(outcome.output()).contains("node node2 is not online");
        assertNotPushed(outcome, "The cluster has changed since the plan");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resource unmanage mail", "property set maintenance-mode=true"})
    void whatCannotBeStoppedIsNotRemoved(String command) throws IOException {
        Outcome outcome = onACluster("started; live %s; bash change.bash build; bash change.bash push".formatted(command));

        assertNotPushed(outcome, "because they are unmanaged: mail");
    }

    @Test
    void anOptionOfCorosyncThatWasSetByHandIsNotOverwrittenUnasked() throws IOException {
        String script = ChangeScript.of(fenced(2).design(), fenced(2).totem("token", "5000").design(), List.of(), ExportOptions.DEFAULT)
                .text().replace("=/etc/corosync/", "=" + folder + "/");

        Outcome outcome = ClusterOnAFile.of(folder, fenced(2).design(), script).run("""
                echo '  token_coefficient: 1' >corosync.conf; bash change.bash corosync
                echo '  token: 8000' >corosync.conf; bash change.bash corosync; OVERWRITE=yes bash change.bash corosync""");

        assertThat(calls().lines()).containsExactly("pcs cluster config update totem token=5000",
                "pcs cluster config update totem token=5000");
        assertThat(outcome.error()).contains("token has the unexpected value 8000.", "Nothing has been changed.");
    }

    @Test
    void anOutageEndsOnlyItsOwnMaintenanceMode() throws IOException {
        String script =
                ChangeScript.of(fenced(2).design(), fenced(2).quorum("wait_for_all", "0").design(), List.of(), ExportOptions.DEFAULT)
                        .text().replace("=/etc/corosync/", "=" + folder + "/");

        Outcome outcome = ClusterOnAFile.of(folder, fenced(2).design(), script).run("""
                touch corosync.conf; bash change.bash outage
                live property set maintenance-mode=true; bash change.bash outage""");

        assertThat(calls().lines()).as(outcome.said()).containsOnlyOnce("pcs property set maintenance-mode=");
        assertThat(outcome.output()).containsOnlyOnce("stays in maintenance mode");
    }

    @Test
    void theAdviceAfterAnInterruptedOutageKeepsTheOperatorsMaintenanceMode() throws IOException {
        String script =
                ChangeScript.of(fenced(2).design(), fenced(2).quorum("wait_for_all", "0").design(), List.of(), ExportOptions.DEFAULT)
                        .text().replace("=/etc/corosync/", "=" + folder + "/");

        Outcome outcome = ClusterOnAFile.of(folder, fenced(2).design(), script).run("""
                touch corosync.conf; live property set maintenance-mode=true
                pcs() { [[ $2 != stop ]] && command pcs "$@"; }; export -f pcs
                bash change.bash outage""");

        assertThat(outcome.said()).contains("To start the cluster again").doesNotContain("maintenance-mode=");
    }

    @Test
    void namesStayTextAndNothingRunsUnasked() throws IOException {
        Design odd = GuardedScriptTest.hostile();
        Design none = Designs.cluster().named("lab").nodes(2).links(1).design();
        for (List<Design> pair : List.of(List.of(none, odd), List.of(odd, none))) {
            String script = ChangeScript
                    .of(pair.getFirst(), pair.getLast(), Differences.between(pair.getFirst(), pair.getLast()), ExportOptions.DEFAULT)
                    .text();
            Outcome outcome = new ScriptRun(folder, script).run(Map.of());

            assertThat(outcome.exit()).as(outcome.said()).isEqualTo(2);
            assertThat(folder.resolve("hacked")).doesNotExist();
            assertThat(RealTool.require("shellcheck").run(folder, "script.bash").said()).isEmpty();
        }
    }

    private void changes(Design before, Design after) throws IOException, UnusableFileException {
        assertLeadsFromOneToTheOther(folder, before, after, ExportOptions.DEFAULT, ExportOptions.DEFAULT);
    }

    /// @param pcs       the target of the script
    /// @param pacemaker that of the configurations
    static void assertLeadsFromOneToTheOther(Path folder, Design before, Design after, ExportOptions pcs, ExportOptions pacemaker)
            throws IOException, UnusableFileException {
        RealTool.require("pcs");
        String script = ChangeScript.of(before, after, List.of(), pcs).text();
        Files.writeString(folder.resolve("cib.xml"), cib(before, pacemaker));

        Outcome outcome = new ScriptRun(folder, script).run(Map.of(), "build", "cib.xml");

        assertThat(outcome.exit()).as(script + outcome.said()).isZero();
        assertThat(values(Files.readString(folder.resolve("new.xml")))).as(script).isEqualTo(values(cib(after, pacemaker)));
    }

    private static String cib(Design design, ExportOptions pacemaker) {
        return new CibExporter().export(design, pacemaker).text();
    }

    /// without what pcs leaves behind: sections without content, and sets without values
    static Map<ObjectKey, Map<ValueKey, String>> values(String cib) throws UnusableFileException {
        XmlElement configuration =
                XmlText.parse(cib).children().stream().filter(child -> child.name().equals("configuration")).findFirst().orElseThrow();
        return ConfigurationValues.of(configuration).entrySet().stream().filter(object -> !object.getValue().isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
