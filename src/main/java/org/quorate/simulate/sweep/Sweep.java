package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

/// Tries every set of parts up to a size: from the whole cluster running, all of a set fail at one instant.
///
/// The work is spread over all cores; sets with the same effect are evaluated once; the result does not depend on the order of the work.
public final class Sweep {

    private final SingleFailures singles;
    private final CombinedFailures combined;
    private final List<Event> alone;
    private final List<Event> candidates;

    private Sweep(Facts facts, WhatIf whatIf, boolean all) {
        singles = SingleFailures.of(whatIf);
        combined = new CombinedFailures(singles, true);
        alone = FailureList.of(facts).all(whatIf.running(), all);
        candidates = FailureList.of(facts).combinable(all);
    }

    /// @param all whether networks and links fail as well, and ports and power supplies also in combinations
    public static Sweep of(Facts facts, WhatIf whatIf, boolean all) {
        return new Sweep(facts, whatIf, all);
    }

    /// Is told how far the work is, from any thread.
    public interface Progress {
        void at(int done, int total);
    }

    /// The parts that are combined.
    public List<Part> candidates() {
        return FailureList.parts(candidates);
    }

    /// Returns the number of single failures and combinations up to a size.
    public long count(int order) {
        long total = alone.size();
        long sets = candidates.size();
        for (int size = 2; size <= order; size++) {
            sets = sets * (candidates.size() - size + 1) / size;
            total += sets;
        }
        return total;
    }

    /// @param order     up to how many parts fail at once, 1 to 3
    /// @param cancelled asked between two sets; when it is so, the result is what has been found so far of whole sizes
    public SweepResult run(int order, Progress progress, BooleanSupplier cancelled) {
        CutSets cuts = new CutSets(singles, combined.targets());
        cuts.add(List.of(), combined.effect(List.of()));
        List<SweepResult.Failure> failures = new ArrayList<>();
        int tried = 0;
        int total = (int) Math.min(Integer.MAX_VALUE, count(order));
        AtomicInteger done = new AtomicInteger();
        for (int size = 1; size <= order; size++) {
            List<List<Event>> sets = sets(size);
            CombinedFailures.Effect[] results = new CombinedFailures.Effect[sets.size()];
            IntStream.range(0, sets.size()).parallel().forEach(i -> {
                if (!cancelled.getAsBoolean()) {
                    results[i] = combined.effect(sets.get(i));
                    progress.at(done.incrementAndGet(), total);
                }
            });
            if (cancelled.getAsBoolean()) {
                break;
            }
            tried += results.length;
            for (int i = 0; i < results.length; i++) {
                SweepResult.Failure failure = results[i].failure();
                if (!failure.isHarmless() || size < 3) {
                    failures.add(size == 1 ? failure : failure.of(sets.get(i)));
                }
                cuts.add(sets.get(i), results[i]);
            }
        }
        int crashes = (int) failures.stream().filter(SweepResult.Failure::isCrash).count();
        return cuts.result(failures, tried, combined.distinct() + crashes);
    }

    private List<List<Event>> sets(int size) {
        if (size == 1) {
            return alone.stream().map(List::of).toList();
        }
        List<List<Event>> sets = new ArrayList<>();
        extend(new Event[size], 0, 0, sets);
        return sets;
    }

    private void extend(Event[] set, int at, int from, List<List<Event>> sets) {
        if (at == set.length) {
            sets.add(List.of(set));
            return;
        }
        for (int i = from; i < candidates.size(); i++) {
            set[at] = candidates.get(i);
            extend(set, at + 1, i + 1, sets);
        }
    }
}
