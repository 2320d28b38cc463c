package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.cli.CheckAnswer;
import org.quorate.rules.RuleVerdict;

/// Designs that need the prediction's rule evaluation, fencing, capacity or membership to be checked correctly.
class RulesAskPredictionsTest {

    private static final String CASES = "src/test/resources/cases/disagreements/";

    @ParameterizedTest
    @CsvSource({"rule-uname, RES-28, true", "rule-id, RES-28, true", "rule-date, RES-28, true", "rule-id-fence, FEN-17, false",
            "fence-executor, DOM-02, true", "no-fencing, FEN-02, true", "no-fencing, DOM-02, false", "capacity-clone, CAP-01, true",
            "capacity-group, CAP-01, true", "switches-in-one-room, DOM-01, true", "overlay-twice, RES-25, true"})
    void finding(String design, String rule, boolean isReported) {
        assertThat(CheckAnswer.to(CASES + design + ".yaml").rules().contains(rule)).isEqualTo(isReported);
    }

    @Test
    void capacityIsCheckedBeforeFencingIsSetUp() {
        Designs draft = Designs.cluster().nodes(2).property("placement-strategy", "balanced").capacity("node1", "cpu", "4")
                .capacity("node2", "cpu", "2").resource("db").demand("db", "cpu", "3");

        RuleVerdict.of("CAP-01", draft.design()).about("node1", "db");
    }

    @Test
    void aDeviceWithoutAnAddressCannotFence() {
        Facts facts = Designs.cluster().nodes(2).fence("bmc", "fence_ipmilan", "node1").facts();

        assertThat(FencingMatrix.of(facts).row("node1").orElseThrow().verdict().isPossible()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2.1.5, true", "2.1.6, false"})
    void theMatrixShowsAWatchdogLevelThatTimesOut(String version, boolean timesOut) {
        Facts facts = Designs.cluster().nodes(3).fenceEach().sbd().property("stonith-watchdog-timeout", "70s")
                .property("dc-version", version).level("node1", 1, "fence-node1").level("node1", 2, "watchdog").facts();

        assertThat(FencingMatrix.of(facts).byDevice().findFirst().orElseThrow().isDegraded()).isEqualTo(timesOut);
    }

    @Test
    void routesThatMoveWithTheirAddressDoNotConflict() {
        Designs designs = Designs.cluster().nodes(2).resource("vip", "ocf:heartbeat:IPaddr2").param("vip", "ip", "192.0.2.9");
        for (String table : List.of("public", "private")) {
            designs.resource(table, "ocf:heartbeat:aws-vpc-move-ip").param(table, "ip", "192.0.2.9").param(table, "routing_table", table);
        }

        RuleVerdict.of("RES-25", designs.design()).about("public", "private");
        RuleVerdict.of("RES-25", designs.group("front", "public", "private", "vip").design()).findsNothing();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"operation: ne|operation: notdefined|notdefined", "operation: ne|operation: NE|NE",
            "operation: ne|operation: ne, type: int|int", "operation: ne|operation: ne, valueSource: parameter|parameter",
            "date: lt|date: before|before", "score: -INFINITY|score: never|never", "score: -INFINITY|score: 1, role: Primary|Primary",
            "score: -INFINITY|score: 1, join: xor|xor"})
    void invalidValuesInRules(String valid, String invalid, String value, @TempDir Path folder) throws IOException {
        String text = Files.readString(Path.of(CASES, "rule-date.yaml"));
        Path design = Files.writeString(folder.resolve("design.yaml"), text.replace(valid, invalid));

        CheckAnswer.to(design.toString()).only("OPS-09").states(value);
    }
}
