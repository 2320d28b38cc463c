package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Sizes, disks, switches and a mirror's witness are conditions where they decide a verdict, and nowhere else.
class RecoveryConditionsTest {

    private static final String FILE_SYSTEM = "    - primitive: stock-fs\n";
    private static final String VOLUME_GROUP = """
                - {primitive: stock-vg, agent: "ocf:heartbeat:LVM-activate", parameters: {vgname: vg0, vg_access_mode: system_id}}
            """;

    /// @param edits pairs of an old and a new text
    static String text(String name, String... edits) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases", name + ".yaml"));
        for (int i = 0; i < edits.length; i += 2) {
            assertThat(text).contains(edits[i]);
            text = text.replace(edits[i], edits[i + 1]);
        }
        return text;
    }

    /// Returns `object fact` for each condition, and the verdict of each cell that has none.
    private static List<String> result(String design) {
        return CheckAnswer.typing(design).json().path("goals").valueStream().flatMap(goal -> conditions(goal).stream()).distinct().toList();
    }

    private static List<String> conditions(JsonNode goal) {
        return goal.path("conditions").isEmpty() ? List.of(goal.path("verdict").asString())
                : goal.path("conditions").valueStream().map(each -> each.path("object").asString() + " " + each.path("fact").asString())
                        .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            verdicts/guests-sized         | not-met
            verdicts/guests-unsized       | moss1 capacity, moss2 capacity, moss3 capacity
            verdicts/guests-disks-unknown | vm-moss1 volume, vm-moss2 volume, vm-moss3 volume
            verdicts/pair-local-disk      | stock-fs volume
            verdicts/pair-no-san-cable    | fern2 ports
            verdicts/sbd-on-witness       | met
            window-ship/shop-switch       | not-met
            """)
    void aCaseHasTheRightResult(String name, String expected) throws IOException {
        assertThat(result(text(name))).containsExactlyInAnyOrder(expected.split(", "));
    }

    @Test
    void likeFactsShareOneSentence() {
        String out = Answer.to("check", "src/test/resources/cases/verdicts/guests-unsized.yaml").out().replaceAll("\\s+", " ");

        assertThat(out).startsWith("Check incomplete").containsOnlyOnce("Met if the VMs fit (the memory of moss1");
    }

    @Test
    void aHostWithoutASizeIsACondition() throws IOException {
        assertThat(result(text("verdicts/guests-sized", "      memory: 65536\n", "")))
                .containsExactly("oak1 capacity", "oak2 capacity", "oak3 capacity");
    }

    @Test
    void aNodeThatRunsNoVmNeedsNoSize() throws IOException {
        String design = text("verdicts/guests-sized", "  virtualMachines:", """
                    - {name: elm, controller: {address: 10.71.9.30}, ports: [{network: lan, address: 10.71.0.30}]}
                  virtualMachines:\
                """, "    - {node: oak1..oak3}\n", "    - {node: oak1..oak3}\n    - {node: elm}\n", "  constraints:\n",
                "  constraints:\n    - {location: no-vms, pattern: ^vm-, node: elm, score: -INFINITY}\n");

        assertThat(result(design)).containsExactly("not-met");
    }

    @Test
    void aDesignWithoutAnySizeSaysThatItsVmsAreAssumedToFit(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("design.yaml"), text("verdicts/guests-unsized", "      memory: 65536\n", ""));

        List<String> lines = Answer.to("check", file.toString()).out().lines().toList();

        assertThat(lines.getFirst()).endsWith("3 of 3 services meet their goals.");
        assertThat(lines.get(1)).startsWith("Assuming that the VMs fit");
    }

    @Test
    void disksMatterForACrashOnlyIfTheResourceThenMoves() throws IOException {
        String design = text("verdicts/pair-local-disk", "[host]", "[crash]");

        assertThat(result(design)).containsExactly("met");
        assertThat(result(design.replace("stickiness: 100", "stickiness: 100, migration-threshold: 1"))).contains("stock-fs volume");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name: stock, device: /dev/mapper/stock | stock-vg volume
            name: vg0                              | met
            name: stock, device: /dev/vg0/stock    | met
            """)
    void onlyTheLowestLayerOfAStackIsAsked(String volume, String expected) throws IOException {
        String design = text("verdicts/pair-local-disk", FILE_SYSTEM, VOLUME_GROUP + FILE_SYSTEM, "/dev/sdb1", "/dev/vg0/stock",
                "members: [", "members: [stock-vg, ", "name: stock, device: /dev/mapper/stock", volume);

        assertThat(result(design)).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"'object: stock'", "'failure: \"assumed:volume\"'"})
    void anAcceptedRiskOrAssumptionIsNotMet(String scope) throws IOException {
        String design = text("verdicts/pair-local-disk") + "settings: {waivers: [{rule: GOAL-01, %s, reason: r}]}\n".formatted(scope);

        assertThat(GoalCases.verdicts(CheckAnswer.typing(design))).containsExactly("stock host accepted");
    }

    @Test
    void aStepThatWaitsForAnUnknownTimeIsMarked(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("design.yaml"), text("verdicts/pair-local-disk", "    - {group: stock",
                "    - {primitive: db, agent: 'ocf:heartbeat:pgsql'}\n    - {group: stock", "stock-fs, stock-app",
                "stock-fs, db, stock-app"));

        assertThat(Answer.to("simulate", file.toString(), "--fail", "host:fern1").out()).containsPattern("> \\d+ s +stock-app is running")
                .containsPattern("\n +\\d+ s +stock-fs is running");
    }

    @Test
    void storageWithoutAPlaceMayBeInsideASpareHost() throws IOException {
        String design = text("verdicts/pair-local-disk", "/dev/sdb1", "/dev/mapper/stock", "FC", "iSCSI", "  hosts:\n",
                "  hosts:\n    - {name: filer}\n");

        assertThat(result(design.replace("name: shelf,", "name: shelf, place: filer,"))).containsExactly("not-met");
        assertThat(result(design)).containsExactly("shelf place");
    }

    @Test
    void aShareHasNoLocalDisk() throws IOException {
        assertThat(result(text("verdicts/pair-local-disk", "/dev/sdb1", "'10.71.0.200:/stock'", "xfs", "nfs"))).containsExactly("met");
    }

    @Test
    void aDesignWithoutSwitchesNeedsThemOnlyForPlacesAndPower() throws IOException {
        String design = text("window-ship/shop-met", "[rack]", "[crash, host, rack]");

        assertThat(CheckAnswer.typing(design).json().path("goals").valueStream()
                .filter(goal -> conditions(goal).contains("alder switches")).map(goal -> goal.path("kind").asString()))
                .containsExactly("rack");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ', witness: lobby' | met
            ''                 | array1 witness
            ', witness: east'  | not-met
            ', witness: west'  | not-met
            """)
    void theWitnessOfAMirrorDecidesASiteGoal(String witness, String expected) throws IOException {
        assertThat(result(text("conditions/complete", ", witness: lobby", witness) + "goals: [{survive: [site]}]\n"))
                .containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"assumed:volume, false", "assumed:volumes, true", "asumed:volume, true", "assumed:disks, true", "host:fern1, false"})
    void aMisspeltAssumptionIsReported(String failure, boolean isReported) throws IOException {
        String design =
                text("verdicts/pair-local-disk") + "settings: {waivers: [{rule: GOAL-01, failure: '%s', reason: r}]}\n".formatted(failure);

        assertThat(CheckAnswer.typing(design).json().toString().contains("which is no known fact")).isEqualTo(isReported);
    }
}
