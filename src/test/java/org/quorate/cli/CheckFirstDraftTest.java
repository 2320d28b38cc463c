package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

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
