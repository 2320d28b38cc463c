package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.compose.Assumption;
import org.quorate.export.change.Differences;
import org.quorate.importing.pcs.PcsCommands;
import org.quorate.model.Clone;
import org.quorate.model.ClusterPart;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.Play;

class PcsCommandsTest {

    private static final String FIRST = "pcs resource create a ocf:pacemaker:Dummy\n";

    static List<Path> printed() throws Exception {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/forms/export/cmd"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("printed")
    void whatPcsPrintsSaysWhatItsCibDoes(Path file) throws Exception {
        // pcs prints a name with a blank so that it cannot read it itself, and a line break as two characters
        Imported whole = Partial.read(Partial.cib(file.getFileName().toString().replaceFirst("\\..*", "")).replace("ping ok", "ping")
                .replace("&#10;", "\\n"));
        Imported part = Partial.read(Files.readString(file).replace("ping ok", "ping"));

        assertThat(Partial.findings(part.design())).isSubsetOf(Partial.findings(whole.design()));
        assertThat(difference(whole.design(), Importer.drifted(whole.design(), part)))
                .filteredOn(line -> !line.matches("lost .* > op .* @description.*"))
                // pcs gives an inner rule a score
                .filteredOn(line -> !line.matches("more .* > rule > rule @score = 0"))
                // 0.12 prints a second rule as a constraint of its own
                .filteredOn(line -> !file.toString().contains("0.12") || !line.matches(".* (l-two > rule 2|location-m).*")).isEmpty();
    }

    private static List<String> difference(Design before, Design after) {
        return CibValues.difference(ListingTest.cib(before), ListingTest.cib(after));
    }

    @Test
    void aScriptGivesWhatPcsMakesOfIt(@TempDir Path folder) throws Exception {
        String script = """
                set -e # at the first error
                pcs -f cib.xml resource create a ocf:pacemaker:Dummy fake="x \\"y\\"" op monitor interval=5s --no-default-ops --group g
                pcs -f cib.xml resource create b ocf:pacemaker:Dummy op monitor interval=5s --no-default-ops clone clone-max=2
                pcs -f cib.xml constraint location g avoids n1 n2=5; pcs -f cib.xml constraint order stop g then b-clone id=o
                pcs -f cib.xml constraint location g rule score=5 x eq 1 or y eq 2 and defined z
                """;
        Files.writeString(folder.resolve("cib.xml"), """
                <cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
                <configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>""");
        RealTool.require("pcs");
        RealTool.Outcome made = RealTool.require("bash").run(folder, "-c", script);

        assertThat(made.exit()).as(made.said()).isZero();
        assertThat(difference(Partial.read(Files.readString(folder.resolve("cib.xml"))).design(), Partial.read(script).design())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs resource create b lsb:b x=$X", "pcs resource create b lsb:b x=\"`id`\"", "echo sesame | sh",
            "for i in 1 2; do\npcs resource create b lsb:b\ndone", "pcs resource create b lsb:b password='sesame", "pcs resource ungroup a",
            "pcs resource create b lsb:b \\", "pcs resource create b lsb:b odd", "pcs resource create b lsb:b --odd", "PW=sesame"})
    void whatIsNoFixedCommandIsAnErrorAndLeavesNothing(String line) throws Exception {
        assertThatThrownBy(() -> Partial.read(FIRST + line)).hasMessageStartingWith("text: Line 2: ").hasMessageNotContaining("sesame");
        assertThat(Importer.read(List.of(new NamedText("text", FIRST + line)), false, true).design().topology().elements()).hasSize(1);
    }

    @Test
    void aSetupIsSilentAboutTheQuorumDevice() throws Exception {
        String setup = "pcs cluster setup shop a addr=192.0.2.1 b addr=192.0.2.2 transport knet totem token=5000\n";
        Design whole = Partial.read(setup + "pcs quorum device add model net host=q algorithm=ffsplit").design();

        assertThat(whole.topology().quorumDevice()).isPresent();
        assertThat(whole.topology().cluster().corosync().totem()).containsEntry("token", "5000");
        assertThat(Differences.between(whole, Importer.drifted(whole, Partial.read(setup)))).isEmpty();
        assertThat(Partial.findings(Partial.read(setup).design())).isSubsetOf(Partial.findings(whole));
    }

    @Test
    void commandsOfOlderReleasesAndUpdates() throws Exception {
        Design design = Partial.read("""
                pcs cluster setup --name shop n1 n2
                pcs resource create a ocf:pacemaker:Stateful --master
                pcs resource create b ocf:pacemaker:Stateful state=/old
                pcs resource master bs b notify=true
                pcs resource update b state=/new
                """).design();

        assertThat(design.topology().all(Clone.class).filter(Clone::isPromotable).map(Clone::name)).containsExactly("a-master", "bs");
        assertThat(design.topology().all(Primitive.class).flatMap(each -> each.parameter("state").stream())).containsExactly("/new");
    }

    @Test
    void theRestCanBeToldToBeNothing() throws Exception {
        Design design = Partial.read("""
                pcs cluster setup shop n1 n2
                pcs resource create ip ocf:heartbeat:IPaddr2 ip=192.0.2.9
                pcs resource create web ocf:heartbeat:apache
                """).design();

        assertThat(Partial.findings(design)).noneMatch(finding -> finding.contains("RES-55"));
        assertThat(Partial.findings(Assumption.REST.of("none").apply(design))).anyMatch(finding -> finding.contains("RES-55"))
                .as("pcs adds the agent's operations").noneMatch(finding -> finding.contains("RES-23") || finding.contains("RES-24"));
    }

    @Test
    void aCommandForAFileThatIsNeverPushedIsRefused() {
        assertThatThrownBy(() -> Partial.read("""
                pcs cluster cib pg_cfg
                pcs -f pg_cfg resource create a ocf:pacemaker:Stateful
                pcs -f pg-cfg resource promotable a
                pcs cluster cib-push ./pg_cfg --config
                """)).hasMessageContainingAll("Line 3", "it changes the file pg-cfg, but the script saves and pushes only pg_cfg");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster cib x; -f x A; cluster cib-push x; cluster cib y; -f y B; cluster cib-push y |
            cluster cib x; -f x A; cluster cib-push x; -f x B; cluster cib-push x                |
            cluster cib x; -f x A; -f x B                                                        |
            cluster cib x; -f x A; B; cluster cib-push x diff-against=old                        |
            -f x A; -f y B                                                                       | 1 2
            cluster cib x; -f x A; cluster cib-push x; -f x B                                    | 4
            cluster cib x; -f x A; cluster cib x; -f x B; cluster cib-push x                     | 2
            cluster cib x; -f x A; B; cluster cib-push x                                         | 4
            cluster cib x; cluster cib y; -f x A; -f y B; cluster cib-push x; cluster cib-push y | 6
            """)
    void changesThatDoNotReachTheClusterAreTold(String commands, String lines) throws Exception {
        String text = "pcs " + commands.replace("; ", "\npcs ").replaceAll("[AB]", "resource create $0 ocf:pacemaker:Dummy");

        assertThat(PcsCommands.read(text).problems()).extracting(problem -> Integer.toString(problem.line()))
                .containsExactly(lines == null ? new String[0] : lines.split(" "));
    }

    @Test
    void theConfigurationOfOneResourceIsNoCluster() throws Exception {
        assertThat(
                Partial.read("Resource: a (class=ocf provider=pacemaker type=Dummy)\n  Attributes: fake=1\n").design().topology().cluster()
                        .unknown()).contains(ClusterPart.NODES, ClusterPart.FENCE_DEVICES, ClusterPart.CONSTRAINTS)
                .doesNotContain(ClusterPart.RESOURCES);
    }

    @Test
    void aDeviceIsJudgedWhateverElseTheClusterHas() throws Exception {
        Design design = Partial.read("""
                pcs cluster setup shop n1 n2
                pcs stonith create pve fence_pve ip=192.0.2.9 pcmk_host_list=n1,n2
                """).design();

        assertThat(Partial.findings(design)).anyMatch(finding -> finding.contains("FEN-57"));
        assertThat(Play.fenced(Play.on(design).then("node:n1"))).isEqualTo("n1 by nobody");
        assertThat(Partial.findings(Assumption.REST.of("none").apply(design))).noneMatch(finding -> finding.contains("RES-24"));
    }

    @Test
    void whatIsNotKnownStopsNothingAndHidesNoFailure() throws Exception {
        Design design = Partial.read("pcs cluster setup shop n1 n2\n" + FIRST).design();

        assertThat(Play.on(design).then("crash:a").fate("a").orElseThrow().why()).isEqualTo("Pacemaker restarts the failed resource");
    }
}
