package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.quorate.diff.ScriptedChange;
import org.quorate.finding.UnusableFileException;

class WorkItemTest {

    private static List<String> summaries(String before, String after) throws UnusableFileException {
        List<ManualStep> steps = new ScriptedChange(CorosyncChangeTest.design(before), CorosyncChangeTest.design(after), List.of(),
                Optional.empty(), UnaryOperator.identity()).steps().manual();
        List<WorkItem> items = WorkItem.of(steps);
        assertThat(items).flatMap(WorkItem::steps).containsExactlyInAnyOrderElementsOf(steps);
        return items.stream().map(WorkItem::summary).toList();
    }

    @Test
    void namesEachProcedureOnceWithItsClusterStop() throws UnusableFileException {
        assertThat(summaries("4", "4 disk device")).containsExactly("Set up the quorum device, with qnetd on 127.0.0.1.",
                "Set up SBD on oak1 to oak4. The whole cluster stops.");
    }

    @Test
    void keepsWorkOutsideOfProceduresInFull() throws UnusableFileException {
        assertThat(summaries("3 plain", "5 encrypted")).contains("Install the cluster software on oak4 and oak5.")
                .anyMatch(text -> text.startsWith("Check that every node has the same /etc/corosync/authkey"));
    }
}
