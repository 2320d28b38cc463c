package org.quorate.app.panel.status;

import java.util.List;
import org.quorate.app.widget.finding.Mark;

/// The verdict of one entry of the status bar.
///
/// @param brief   replaces the words where they do not fit
/// @param details sentences for the tooltip and for screen readers
public record StepState(Mark mark, String words, String brief, List<String> details, Destination destination) {

    static StepState of(Mark mark, String words, Destination destination, String... details) {
        return new StepState(mark, words, words, List.of(details), destination);
    }

    StepState withBrief(String shorter) {
        return new StepState(mark, words, shorter, details, destination);
    }

    /// Returns the same words without their verdict, for a result that is outdated.
    StepState withoutMark() {
        return new StepState(Mark.NONE, words, brief, details, destination);
    }
}
