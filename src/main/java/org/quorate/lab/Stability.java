package org.quorate.lab;

import org.quorate.analysis.Actions;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;

/// Decides from observations alone when the cluster has finished reacting.
final class Stability {

    private static final long MARGIN = 30_000;

    private final Journal journal;
    private final long quiet;
    private final long patience;
    private long lastBusy;

    Stability(Facts facts, Journal journal) {
        this.journal = journal;
        quiet = 5_000 + facts.topology().cluster().property("transition-delay").flatMap(Durations::millis).orElse(0L);
        patience = MARGIN + quiet + facts.topology().all(Primitive.class).filter(each -> !each.isFenceDevice())
                .mapToLong(each -> longestSilence(facts, each)).reduce(facts.totem().detection() + MARGIN, Math::max);
    }

    /// Returns how long Pacemaker can take to notice a resource's failure, or to give up on a connection.
    private static long longestSilence(Facts facts, Primitive primitive) {
        long interval = Actions.monitors(primitive).mapToLong(each -> Durations.millis(each.interval()).orElse(0L)).max().orElse(0);
        if (!primitive.isRemoteConnection() && primitive.guestNode().isEmpty()) {
            return interval;
        }
        return Math.max(interval + facts.actions().timeout(primitive, "monitor").orElse(MARGIN),
                facts.actions().timeout(primitive, "start").orElse(2 * MARGIN));
    }

    /// A cluster that stays busy without any new result is stable too: it retries forever, or never notices a failure.
    ///
    /// @param isBusy whether a transition runs, or the cluster's view differs from the real state
    boolean check(boolean isBusy) {
        if (isBusy) {
            lastBusy = journal.now();
        }
        return journal.quietMillis() >= patience || (journal.quietMillis() >= quiet && journal.now() - lastBusy >= quiet);
    }
}
