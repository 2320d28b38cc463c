package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.WatchdogWait;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.prevention.Candidate.Effort;

/// Raises the fencing timeouts that end the wait for a watchdog.
final class AwaitWatchdog implements Countermeasure {

    @Override
    public String kind() {
        return "a longer fencing timeout";
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        WatchdogWait wait = new WatchdogWait(trouble.facts());
        return trouble.unfenced().isEmpty() || !wait.isAffected() ? List.of()
                : wait.shortTimeouts().stream().map(WatchdogWait.ShortTimeout::raising).reduce(Edit::and).stream()
                        .map(edit -> Candidate.of(edit.label() + ", so that watchdog fencing can finish", Optional.empty(), Effort.OPTION,
                                edit::apply)).toList();
    }
}
