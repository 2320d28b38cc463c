package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;

/// The predicted status, held against what `crm_mon` prints of the same cluster.
class CrmMonTest {

    /// what depends on a living cluster, or on the time
    private static final List<String> ASIDE = List.of("  * Stack:", "  * Current DC:", "  * Last updated:", "  * Last change:");

    @TempDir
    private Path folder;

    record Case(String name, ClusterState state) {

        static Case of(String name, Design design) {
            return new Case(name, ClusterState.settled(SchedulingProblem.of(Facts.of(design.topology()))));
        }

        Case with(String more, ClusterState other) {
            return new Case(name + ", " + more, other);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() throws IOException, UnusableFileException {
        Case three = Case.of("remote and guest nodes", FixedDesigns.named("three-node-remotes-guests"));
        return Stream.of(three, three.with("a node is lost", three.state().losing(Set.of("node2"))),
                three.with("a node is off", three.state().without(Set.of("node2")).settled()),
                three.with("a node is in standby", three.state().with(Map.of("node1", now -> now.resting(true, false)))),
                Case.of("two sites", FixedDesigns.named("stretched-two-site")),
                Case.of("groups and clones", example("03-groups-clones")), Case.of("bundles", example("04-bundles")),
                Case.of("switched off",
                        Designs.cluster().hosts(3).resource("a").meta("a", "target-role", "Stopped").resource("b")
                                .meta("b", "is-managed", "false")
                                .resource("c").clone("cs", "c").meta("cs", "target-role", "Stopped").design()));
    }

    private static Design example(String name) throws IOException, UnusableFileException {
        Path cib = Path.of("src/test/resources/cib-examples", name + ".xml");
        return Importer.read(List.of(new NamedText(cib.toString(), Files.readString(cib))), false).design();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void saysWhatCrmMonSays(Case given) throws IOException {
        RealTool monitor = RealTool.require("crm_mon");
        Path cib = Files.writeString(folder.resolve("cib.xml"), XmlText.of(StatusWriting.cib(given.state())));
        RealTool.Outcome real = RealTool.require("env").run(folder, "CIB_file=" + cib, monitor.program().toString(), "-1", "-r");

        assertThat(real.exit()).as(real.said()).isZero();
        assertThat(CrmMon.of(given.state().problem(), CrmMon.present(given.state())).stream().map(CrmMon.Line::printed)
                .filter(CrmMonTest::isCompared))
                .containsExactlyElementsOf(real.output().lines().filter(line -> !line.isBlank()).filter(CrmMonTest::isCompared).toList());
    }

    private static boolean isCompared(String line) {
        return ASIDE.stream().noneMatch(line::startsWith);
    }

    @Test
    void saysWhoDecidesAndWhetherItHasQuorum() {
        Case design = Case.of("", Designs.cluster().nodes(3).design());
        assertThat(CrmMon.of(design.state().problem(), CrmMon.present(design.state()))).extracting(CrmMon.Line::printed).startsWith(
                "Cluster Summary:",
                "  * Stack: corosync", "  * Current DC: node1 - partition with quorum", "  * 3 nodes configured");
        ClusterState alone = design.state().losing(Set.of("node1", "node2")).quorate(false);
        assertThat(CrmMon.of(alone.problem(), CrmMon.present(alone))).extracting(CrmMon.Line::printed)
                .contains("  * Current DC: node3 - partition WITHOUT quorum");
    }
}
