package org.quorate.lab;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Primitive;

/// Decides from observations alone when the cluster has finished reacting.
final class Stability {

    private static final long MARGIN = 30_000;

    private final Facts facts;
    private final Journal journal;
    private final long quiet;
    private final long patience;
    private long lastBusy;
    private long longestStart;

    Stability(Facts facts, Journal journal) {
        this.facts = facts;
        this.journal = journal;
        quiet = 5_000 + facts.topology().cluster().property("transition-delay").flatMap(Durations::millis).orElse(0L);
        patience = MARGIN + quiet + facts.topology().all(Primitive.class).filter(each -> !facts.isFenceDevice(each))
                .mapToLong(each -> longestSilence(facts, each)).reduce(facts.totem().detection() + MARGIN, Math::max);
    }

    /// Returns how long Pacemaker can take to notice a resource's failure, or to give up on a connection.
    private static long longestSilence(Facts facts, Primitive primitive) {
        long interval = Actions.monitors(primitive).mapToLong(each -> Durations.millis(each.interval()).orElse(0L)).max().orElse(0);
        if (!facts.isRemoteConnection(primitive) && primitive.guestNode().isEmpty()) {
            return interval;
        }
        return Math.max(interval + facts.actions().timeout(primitive, "monitor").orElse(MARGIN),
                facts.actions().timeout(primitive, "start").orElse(2 * MARGIN));
    }

    /// Returns how long a start can stay pending. Attempts to reconnect that never end do not count.
    private long untilStartEnds(String resource) {
        Optional<Reconnection> reconnection = Reconnection.of(facts, resource);
        if (reconnection.isPresent()) {
            return reconnection.filter(each -> !each.returnsByItself()).map(each -> each.round(each.holders().size())).orElse(0L);
        }
        return facts.resources().find(resource).orElse(null) instanceof Primitive primitive && !facts.isFenceDevice(primitive)
                ? facts.actions().timeout(primitive, "start").orElse(MARGIN) : 0;
    }

    /// A cluster that stays busy without any new result is stable too: it retries forever, or never notices a failure.
    ///
    /// @param isBusy whether a transition runs, or the cluster's view differs from the real state
    /// @param starting the resources whose start is pending
    boolean check(boolean isBusy, List<String> starting) {
        if (isBusy) {
            lastBusy = journal.now();
        }
        // Another start may follow at once, so the time also counts between two starts.
        longestStart = isBusy ? starting.stream().mapToLong(this::untilStartEnds).reduce(longestStart, Math::max) : 0;
        return longestWait() == 0 || (journal.quietMillis() >= quiet && journal.now() - lastBusy >= quiet);
    }

    /// Returns the time in ms after which even a busy cluster counts as stable, unless something new happens.
    long longestWait() {
        return Math.max(0, patience + longestStart - journal.quietMillis());
    }
}
