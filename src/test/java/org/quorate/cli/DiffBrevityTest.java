package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/// `diff` prints what changed, and each step once.
class DiffBrevityTest {

    private static final String OLD = "src/test/resources/cases/brevity/mail-order.yaml";
    private static final String ADVISED = "src/test/resources/cases/brevity/mail-order-advised.yaml";
    private static final String UNSAFE_MOVE = "Move pcmk1 to esx3. Create";

    @TempDir
    private Path folder;

    private String afterEdit(String... oldAndNew) throws IOException {
        String text = Files.readString(Path.of(ADVISED));
        for (int i = 0; i < oldAndNew.length; i += 2) {
            assertThat(text).contains(oldAndNew[i]);
            text = text.replace(oldAndNew[i], oldAndNew[i + 1]);
        }
        return Answer.to("diff", ADVISED, Files.writeString(folder.resolve("new.yaml"), text).toString()).out();
    }

    @Test
    void objectsWithSpacesInTheirNamesShareAnEntry() throws IOException {
        String design = "quorate: 9\ntopology: {racks: [%s]}\ncluster: {nodes: [{node: n1}]}\n";
        Path before = Files.writeString(folder.resolve("old.yaml"), design.formatted("{id: a, name: Cage A}, {id: b, name: Row B}"));
        Path after = Files.writeString(folder.resolve("new.yaml"), design.formatted(""));

        assertThat(Answer.to("diff", before.toString(), after.toString()).out()).contains("  - rack Cage A and Row B\n");
    }

    @Test
    void theFirstThirtyLinesNameEveryChangeAndRisk() {
        List<String> lines = Answer.to("diff", OLD, ADVISED).out().lines().toList();
        String all = String.join(" ", lines).replaceAll(" +", " ");

        assertThat(lines).hasSizeLessThanOrEqualTo(40);
        assertThat(String.join(" ", lines.subList(0, 30)).replaceAll(" +", " ")).contains("The cluster must be stopped",
                "New hardware: 2 network ports, 2 network cables and 1 SBD LUN.", "Each new SBD disk is overwritten.",
                "san1 + luns: sbd device", "ora1 and ora2 + ports: network lan through sw2", "esx1 -> esx3", "+ resource fence-sbd",
                "+ fencing levels of pcmk1 to pcmk3 level 1 devices: vmfence; level 2 devices: fence-sbd");
        assertThat(all).containsOnlyOnce("Move pcmk1").containsOnlyOnce("Set up SBD")
                .contains("pcs cluster stop pcmk1", "overwritten", "12 new tasks").doesNotContain("vmfs-lun", "not set", UNSAFE_MOVE);
    }

    private static String diffOf(String name) {
        String path = "src/test/resources/cases/brevity/" + name;
        return Answer.to("diff", path + ".yaml", path + "-advised.yaml").out().replaceAll("\\s+", " ");
    }

    @Test
    void theVerdictNamesItsConditionsAndEachStopOnce() {
        String text = diffOf("clinic");

        assertThat(text.substring(0, text.indexOf(" Changes "))).containsOnlyOnce("must be stopped").doesNotContain("1 risk")
                .containsSubsequence("Nothing gets worse once the change is complete.", "takes anna and bert out of service",
                        "only under conditions", "Met if: the data of smb is shared or replicated.", "the change enables SBD");
        assertThat(text).containsOnlyOnce("the data of smb").contains("disks: (none)", "design.outside")
                .containsSubsequence("10. Set up SBD", "11. Run the change script", "12. Continue step 10: Set up SBD", "cluster stops");
    }

    @Test
    void aWorseFindingSaysWhatIsOldAndWhatWasRemoved() {
        assertThat(diffOf("school")).contains("vm-moodle had this finding before. Cause: the removal of constraint mail-not-3");
    }

    @Test
    void verboseJsonAndTheScriptKeepEverything() throws IOException {
        String[] details = {"pcs stonith sbd device setup", "pcs stonith sbd enable", "pcs cluster stop --all", "Buy 2 network ports"};
        String json = Answer.to("diff", OLD, ADVISED, "--format", "json").out();
        String script = Answer.to("diff", OLD, ADVISED, "--format", "pcs", "--allow-unsafe").out();

        assertThat(Answer.to("diff", OLD, ADVISED, "--verbose").out()).contains(details).containsOnlyOnce(UNSAFE_MOVE);
        assertThat(json).contains(details).contains("vmfs-lun device /dev/mapper/vmfs, orders-lun", "not set");
        assertThat(new ObjectMapper().readTree(json).path("steps").toString()).doesNotContain(UNSAFE_MOVE);
        assertThat(script).contains(details);
        assertThat(script.lines().filter(line -> line.matches("# +\\d+\\. Move pcmk1.*"))).singleElement().asString()
                .contains("pcs cluster stop pcmk1");
    }

    @Test
    void oneNewTaskIsOneLine() throws IOException {
        assertThat(afterEdit("  outside:\n", "  outside:\n    - Label the cables, too.\n"))
                .endsWith("  ~ description  + outside: Label the cables, too.\n").doesNotContain("Buy");
    }

    @Test
    void oneTargetLessIsOneLine() throws IOException {
        assertThat(afterEdit("\"pcmk1,pcmk2,pcmk3\"", "\"pcmk1,pcmk3\"")).contains("  ~ resource fence-sbd  - pcmk_host_list: pcmk2\n");
    }

    @Test
    void aTaskIsAStepIfNoOtherStepCanRepeatIt() throws IOException {
        assertThat(afterEdit("  outside:\n", "  outside:\n    - Warn the users.\n", "interval: 60s}]", "interval: 90s}]"))
                .contains("1. Warn the users.").containsOnlyOnce("Warn the users.");
    }

    @Test
    void aSavedRiskIsNeverOnlyCounted() throws IOException {
        assertThat(afterEdit("  outside:\n", "  outside:\n    - 'Risk: One array.'\n    - Move it.\n", "host: esx3", "host: esx1"))
                .contains("Risk: One array.", "1 new task").doesNotContain("Move it.");
    }
}
