package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// A plan reads like an order and a work list.
class PlanLayoutTest {

    private static final String CASES = "src/test/resources/cases/drafts/";

    private static String joined(List<String> lines) {
        return String.join(" ", lines).replaceAll("\\s+", " ");
    }

    @Test
    void sweepNamesEachFailureOnceAndEndsWithAShortPlan() {
        List<String> lines = Answer.to("sweep", CASES + "hospital.yaml").out().lines().toList();
        int start = lines.indexOf("Plan to meet the goals");

        assertThat(lines).hasSizeLessThanOrEqualTo(55);
        assertThat(joined(lines)).containsOnlyOnce("If main fails").containsOnlyOnce("If san1 fails").containsOnlyOnce("If annex fails")
                .containsOnlyOnce("If fibre fails").containsOnlyOnce("Mirror volumes ris-lun and lab-lun of san1 to san2")
                .containsOnlyOnce("Fence all nodes through the SBD disks")
                .containsOnlyOnce("Manual work").doesNotContain("STOPPED RESOURCES", "pcs ")
                .containsSubsequence("Quorum:", "Fencing:", "Plan to meet the goals", "Set up SBD on ctl1 to ctl3 and app1 to app4.");
        assertThat(joined(lines.subList(start, start + 10))).contains("1 storage array", "7 watchdogs", "stops the whole cluster",
                "resources can run twice", "Each new SBD disk is overwritten");
        assertThat(lines).anyMatch(line -> line.matches("storage protocol +iSCSI"));
    }

    @Test
    void failuresOutsideTheGoalsStayInTheTable() {
        String text = joined(Answer.to("sweep", CASES + "render-farm.yaml").out().lines().toList());

        assertThat(text).containsSubsequence("OTHER FAILURE", "rack1 LOST", "Add the remote node node7, fenced by fence-node7.")
                .contains("Fencing of head2, head3 and node1 to node4 has a similar limit.").doesNotContain("host:node2 kept");
    }

    @Test
    void eachStepBeginsWithItsPurposeAndNoNameIsUnexplained() {
        String text = joined(Answer.to("sweep", "src/test/resources/cases/brevity/school.yaml").out().lines().toList());

        assertThat(text).containsSubsequence("under topology.switches", "The advice adds rack2 and rack3, and holds only if",
                "1. Result: vm-moodle can survive", "2. Result: vm-mail can survive", "ASSUMED", "volume of nas vm-disks")
                .containsOnlyOnce("Result: vm-moodle");
    }

    @Test
    void fixEndsWithTheVerdictAndItsConditions() {
        String text = Answer.typing("1\n1\n", "fix", "src/test/resources/cases/brevity/clinic.yaml", "GOAL-01", "--ask", "--dry-run").err();

        assertThat(text).contains("meets its goals only under conditions.\nMet if: the data of smb is shared or replicated.\n");
    }

    @Test
    void questionsAfterThePlanAreMarkedAsSuch() {
        String text = Answer.typing("1\n" + "\n".repeat(40), "fix", "src/test/resources/advice/bakery.yaml", "--ask", "--dry-run").err();

        assertThat(text).containsOnlyOnce("The plan for the goals ends here.")
                .containsSubsequence("GOAL-01", "ends here", "Optional: Your goals do not need this change");
    }
}
