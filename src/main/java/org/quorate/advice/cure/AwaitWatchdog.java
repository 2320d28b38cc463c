package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.fencing.availability.WatchdogWait;
import org.quorate.model.edit.Edit;

/// Raises the fencing timeouts that end the wait for a watchdog.
final class AwaitWatchdog implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        WatchdogWait wait = new WatchdogWait(trouble.facts());
        return trouble.unfenced().isEmpty() || !wait.isAffected() ? List.of()
                : wait.shortTimeouts().stream().map(WatchdogWait.ShortTimeout::raising).reduce(Edit::and).stream()
                        .map(edit -> Candidate.of(edit.label() + ", so that watchdog fencing can finish", Optional.empty(), Effort.OPTION,
                                edit::apply)).toList();
    }
}
