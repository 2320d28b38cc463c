package org.quorate.simulate.schedule;

import java.lang.ref.SoftReference;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;

/// A design's scheduling problem and its stable state after a start from nothing. Rules, simulations and comparisons share it.
public record FreshStart(SchedulingProblem problem, Startup startup) {

    public static FreshStart of(Facts facts) {
        FreshStart planned = unblocked(facts);
        Map<String, Reason> blocked = StartupFencing.blocked(facts, planned);
        return blocked.isEmpty() ? planned : facts.keep(FreshStart.class, () -> {
            SchedulingProblem problem = ProblemReading.fresh(SchedulingProblem.cib(facts, blocked), facts.agents());
            return new FreshStart(problem, Startup.of(problem));
        });
    }

    /// The same for a cluster that is already past its [StartupFencing].
    public static FreshStart unblocked(Facts facts) {
        return facts.keep(Cache.class, Cache::new).get(facts);
    }

    /// Holds the value softly, because that of a very large CIB takes much of the heap.
    private static final class Cache {

        private SoftReference<@Nullable FreshStart> kept = new SoftReference<>(null);

        synchronized FreshStart get(Facts facts) {
            FreshStart start = kept.get();
            if (start == null) {
                SchedulingProblem problem = SchedulingProblem.of(facts);
                start = new FreshStart(problem, Startup.of(problem));
                kept = new SoftReference<>(start);
            }
            return start;
        }
    }
}
