package org.quorate.app.mode.whatif.consequences;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.app.mode.whatif.consequences.Row.Verdict;
import org.quorate.simulate.maintenance.RollingUpdate;
import org.quorate.simulate.maintenance.RollingUpdate.Step;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.text.Names;

/// How far a rolling update has come, and what holds while its node is away.
final class Updating {

    private static final int NAMED = 8;

    private Updating() {
    }

    /// @param snapshot of the update's events, two for each node
    static Verdict of(RollingUpdate update, Snapshot snapshot) {
        int done = snapshot.past().size() / 2;
        Step step = update.steps().get(done);
        boolean isAway = snapshot.past().size() % 2 == 0;
        List<String> next = update.steps().stream().skip(done + 1L).map(each -> each.node().name()).toList();
        String order = next.isEmpty() ? "No more nodes to upgrade." : "Next to upgrade, in order: %s.".formatted(Names.listed(next, NAMED));
        if (done == 0 && !next.isEmpty()) {
            order += " " + String.join(" ", Stream.concat(update.cautions().stream(), Stream.of(RollingUpdate.ORDER)).toList());
        }
        return new Verdict(!isAway || (step.isHarmless() && step.unfenceable().isEmpty()) ? Sign.OK : Sign.WARNING,
                "Upgrade step %d of %d: %s %s".formatted(done + 1, update.steps().size(), step.node().name(),
                        isAway ? "is out of service" : "returns to service"),
                isAway ? List.of("While this node is upgraded, %s.".formatted(step.meanwhile()), order) : List.of(order));
    }
}
