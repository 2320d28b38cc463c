package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.cli.output.Display;

/// Checks that `check` explains each weakness of a first draft once, and on one screen.
class CheckFirstDraftTest {

    private static final String FARM = "src/test/resources/cases/drafts/render-farm.yaml";
    private static final String TEXT = Answer.shown(Display.PLAIN, "", "check", FARM).out();

    private static String entry(String rule) {
        return Stream.of(TEXT.split("\n\n", -1)).filter(entry -> entry.contains(rule)).findFirst().orElseThrow();
    }

    @Test
    void theFirstThirtyLinesNameAllCauses() {
        assertThat(TEXT.lines()).hasSizeLessThanOrEqualTo(45);
        assertThat(String.join("\n", TEXT.lines().limit(30).toList())).contains("node5 has no enabled fence device",
                "node6 has no enabled fence device", "power feed mains", "not have enough capacity", "licence can run only on head1");
    }

    @Test
    void whatFollowsFromACauseIsOneLineWithItsWholeImpact() {
        assertThat(entry("CAP-01").lines().toList().getLast()).contains("GOAL-01: If host node1 fails", "Also affects worker2");
        assertThat(entry("RES-28").lines().toList().getLast()).contains("GOAL-01: If host head1 fails, licence stops");
        assertThat(entry("FEN-25").lines().toList().getLast()).contains("DOM-02: If PDU strip2 fails").endsWith("(same cause)");
    }

    @Test
    void aGoalThatTheOnlySwitchMissesFollowsFromTheLossOfQuorum() {
        assertThat(Answer.to("check", "src/test/resources/advice/mill.yaml").out())
                .containsPattern("DOM-01: If switch chute fails.*\\n(  .*\\n)+.*GOAL-01: If chute fails.*\\(same cause\\)");
    }

    private static String draft(String command, String name) {
        return Answer.shown(Display.PLAIN, "", command, "src/test/resources/cases/causes/" + name + ".yaml").out();
    }

    /// Returns the rules of each entry.
    private static List<String> rulesByEntry(String text) {
        Pattern rule = Pattern.compile("(?:error|warning|info) ([A-Z]+-\\d+):");
        return Stream.of(text.split("\n\n", -1))
                .map(entry -> String.join(" ", rule.matcher(entry).results().map(match -> match.group(1)).toList())).toList();
    }

    @Test
    void equalVotesAndAMissingMonitorAreOneEntryEach() {
        String text = draft("check", "erp-in-two-rooms");
        assertThat(rulesByEntry(text)).contains("DOM-03 QUO-19 DOM-01 DOM-01 GOAL-01 GOAL-01", "RES-24 GOAL-01");
        assertThat(text).doesNotContain("second path");
        assertThat(draft("sweep", "erp-in-two-rooms")).containsIgnoringWhitespaces("erp is not recovered: no monitor detects the failure");
    }

    @Test
    void theOnlyClusterNodeIsOneEntryAndAChoiceHidesNoOtherCause() {
        assertThat(rulesByEntry(draft("check", "single-cluster-node"))).contains("QUO-02 NOD-09 GOAL-01", "CAP-01");
        assertThat(draft("sweep", "single-cluster-node")).contains("The only cluster node is not counted");
    }

    @Test
    void aFailureOfAllNodesLeavesNoSurvivorAndNoSecondWriter() {
        assertThat(draft("check", "clinic-without-fencing")).contains("If power feed mains fails, all cluster nodes are down")
                .doesNotContain("surviving", "once fencing is");
        assertThat(draft("sweep", "clinic-without-fencing")).containsIgnoringWhitespaces("without two writers: mains.");
    }

    @Test
    void aRiskToDataComesFirst() {
        assertThat(rulesByEntry(Answer.to("check", "samples/review-me").out())).containsSubsequence("QUO-22", "REM-01", "NET-04");
    }

    @Test
    void anAlikeFindingAddsOnlyWhatDiffers() {
        assertThat(entry("FEN-04")).containsOnlyOnce("cannot be recovered").contains("node5 at 10.79.9.25", "node6 at 10.79.9.26");
        assertThat(entry("FEN-25")).contains("6 similar findings for head2, head3 and node1 to node4");
    }

    @Test
    void aFailureThatNoGoalCoversIsOneLine() {
        assertThat(entry("If rack1 fails").lines()).hasSize(2).allMatch(line -> line.endsWith("No goal covers this failure"));
    }

    @Test
    void onlyTheLastLineNamesThePlan() {
        assertThat(TEXT).containsOnlyOnce("--ask").endsWith("quorate fix " + FARM + " --ask\n");
    }
}
