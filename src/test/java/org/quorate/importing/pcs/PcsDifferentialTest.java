package org.quorate.importing.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;

/// Runs random command sequences through the installed pcs, and compares each verdict and each resulting configuration.
class PcsDifferentialTest {

    private static final String SETUP = "pcs cluster setup shop n1 n2\n";
    private static final String FIRST = "resource create r0 ocf:pacemaker:Stateful op monitor interval=10s --no-default-ops";
    private static final String EMPTY_CIB = """
            <cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
            <crm_config/><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources/><constraints/>
            </configuration><status/></cib>""";
    /// Elements whose ids a design leaves to the exporter.
    private static final Set<String> UNNAMED = Set.of("nvpair", "meta_attributes", "instance_attributes", "utilization", "op", "rule",
            "cluster_property_set", "expression", "date_expression", "resource_set", "port-mapping", "storage-mapping", "acl_permission");
    /// Elements whose children have a meaningful order.
    private static final Set<String> ORDERED = Set.of("resources", "group", "constraints", "resource_set", "tag", "fencing-topology",
            "rsc_order", "rsc_colocation", "rsc_defaults", "op_defaults");
    private static final List<String> COROSYNC_COMMANDS = List.of(
            "quorum update {wait_for_all={0|1|}|auto_tie_breaker={0|1}|last_man_standing=1|two_node=1}",
            "quorum device add {|timeout=5000} model net host=q {|algorithm=ffsplit|algorithm=lms} {|heuristics mode=on exec_a=/bin/true}",
            "quorum device update {timeout={6000|}|model algorithm={lms|ffsplit}|heuristics interval=9000}",
            "quorum device {remove|heuristics remove}",
            "cluster config update {totem token={5000|}|transport link_mode=rr|compression model=zlib|crypto hash=sha512}");

    @TempDir
    private Path folder;

    /// @param result empty if the reader refuses the command, or warns that pcs does
    private record Step(String command, Optional<String> result) {
    }

    @Test
    void sampleGivesTheSameCibAsPcs() throws Exception {
        compareCibs(0, 60);
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(Integer.getInteger("pcs.firstSeed", 1), Integer.getInteger("pcs.lastSeed", ProofSize.CURRENT.of(40)));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void randomCommandsGiveTheSameCibAsPcs(int seed) throws Exception {
        compareCibs(seed, 80);
    }

    @Test
    void sampleGivesTheSameCorosyncConfAsPcs() throws Exception {
        compareCorosyncConfs(0);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void randomCommandsGiveTheSameCorosyncConfAsPcs(int seed) throws Exception {
        compareCorosyncConfs(seed);
    }

    private void compareCibs(int seed, int length) throws Exception {
        Random random = new Random(seed);
        RandomPcsCommands commands = new RandomPcsCommands(random);
        List<Step> steps = new ArrayList<>();
        String accepted = SETUP;
        while (steps.size() < length) {
            String command = steps.isEmpty() ? FIRST : commands.next(PcsCommands.read(accepted).cib(Map.of()));
            String text = accepted + "pcs -f cib.xml " + command + "\n";
            CibDraft draft = PcsCommands.read(text);
            boolean refused = refuses(draft);
            // Most random commands are refused, so only some of those are kept.
            if (!refused || random.nextInt(6) == 0) {
                steps.add(new Step(command, refused ? Optional.empty() : Optional.of(canonical(draft.cib(Map.of())))));
                accepted = refused ? accepted : text;
            }
        }
        Files.writeString(folder.resolve("state"), EMPTY_CIB);
        List<Optional<String>> real = runPcs("-f", steps);
        for (int i = 0; i < steps.size(); i++) {
            Optional<String> cib = real.get(i).isEmpty() ? Optional.empty() : Optional.of(canonical(XmlText.parse(real.get(i).get())));
            assertSame(steps, i, cib);
        }
    }

    private void compareCorosyncConfs(int seed) throws Exception {
        Random random = new Random(seed);
        RandomPcsCommands commands = new RandomPcsCommands(random);
        List<Step> steps = new ArrayList<>();
        String accepted = "";
        String setup = "cluster setup shop n1 addr=192.0.2.1 n2 addr=192.0.2.2 {|n3 addr=192.0.2.3} "
                + "{|transport knet link link_priority=2} {|totem token=4000} {|quorum wait_for_all=1} --overwrite --no-cluster-uuid";
        while (steps.size() < 12) {
            String command = commands.choose(steps.isEmpty() ? setup : COROSYNC_COMMANDS.get(random.nextInt(COROSYNC_COMMANDS.size())));
            String text = accepted + "pcs " + command.replace("--overwrite", "") + "\n";
            CibDraft draft = PcsCommands.read(text);
            steps.add(new Step(command, refuses(draft) ? Optional.empty() : Optional.of(options(draft.corosync()))));
            accepted = refuses(draft) ? accepted : text;
        }
        Files.writeString(folder.resolve("state"), "");
        List<Optional<String>> real = runPcs("--corosync_conf", steps);
        IntStream.range(0, steps.size()).forEach(i -> assertSame(steps, i, real.get(i).map(PcsDifferentialTest::options)));
    }

    /// The warnings about newer or older releases of pcs count as refusals, because the installed one refuses those commands.
    private static boolean refuses(CibDraft draft) {
        return draft.problems().stream().anyMatch(problem -> problem.severity() == Severity.ERROR || problem.message().contains("refuse"));
    }

    private static void assertSame(List<Step> steps, int index, Optional<String> real) {
        String history = steps.subList(0, index).stream().filter(step -> step.result().isPresent()).map(Step::command)
                .collect(Collectors.joining("\n"));
        assertThat(steps.get(index).result().orElse("refused")).as("%s%nand then: %s%n", history, steps.get(index).command())
                .isEqualTo(real.orElse("refused"));
    }

    /// Returns the file after each command that pcs accepts. A refused command is undone, because pcs can fail halfway.
    private List<Optional<String>> runPcs(String fileOption, List<Step> steps) throws IOException {
        StringBuilder script = new StringBuilder();
        for (int i = 0; i < steps.size(); i++) {
            script.append(
                    "cp state work; pcs %s work %s && cp work state && cp work %d\n".formatted(fileOption, steps.get(i).command(), i));
        }
        Files.writeString(folder.resolve("script"), script);
        RealTool.require("pcs");
        RealTool.Outcome run = RealTool.require("bash").run(folder, "script");
        assertThat(folder.resolve("0")).as(run.said()).exists();
        List<Optional<String>> results = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            Path result = folder.resolve(Integer.toString(i));
            results.add(Files.exists(result) ? Optional.of(Files.readString(result)) : Optional.empty());
        }
        return results;
    }

    private static String canonical(XmlElement cib) {
        return describe(cib.children().getFirst());
    }

    /// Leaves out generated ids, empty containers, and the order of elements where it has no meaning.
    private static String describe(XmlElement element) {
        Map<String, String> attributes = new TreeMap<>(element.attributes());
        if (UNNAMED.contains(element.name())) {
            attributes.remove("id");
        }
        attributes.replaceAll((name, value) -> name.endsWith("role") && value.equals("Master") ? "Promoted" : value);
        Stream<XmlElement> children = element.children().stream().sorted(Comparator.comparing(
                child -> ORDERED.contains(element.name()) ? Boolean.toString(child.name().equals("meta_attributes")) : describe(child)));
        String content = children.map(PcsDifferentialTest::describe).collect(Collectors.joining());
        return attributes.isEmpty() && content.isEmpty() ? "" : element.name() + " " + attributes + "\n" + content.indent(2);
    }

    /// Returns the options of a corosync.conf with their sections, sorted. Quorate does not import the logging section of pcs.
    private static String options(String conf) {
        Deque<String> sections = new ArrayDeque<>();
        List<String> options = new ArrayList<>();
        for (String line : conf.lines().map(String::strip).filter(line -> !line.isEmpty()).toList()) {
            if (line.endsWith("{")) {
                sections.addLast(line);
            } else if (line.equals("}")) {
                sections.removeLast();
            } else if (!sections.contains("logging {")) {
                options.add(sections + " " + line);
            }
        }
        return options.stream().sorted().collect(Collectors.joining("\n"));
    }
}
