package org.quorate.simulate.whatif;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Answers like [WhatIf#next], but from kept outcomes if the caller has asked to [keep][#keepFor] them. Designs with a [CosmeticChange]
/// share their outcomes. Safe for several threads.
///
/// States, times, warnings and unavailable instances are always those of the present design. The sentences of the timeline, of fates
/// and of fencing attempts can have [former names][#hasFormerNames].
public final class Predictions {

    private static final class Stores {

        private final KeptOutcomes own;
        /// The outcomes of the first design that differs only cosmetically, or else the own ones. They yield if memory is short.
        private final SoftReference<KeptOutcomes> first;
        /// Empty if the first outcomes cannot be used.
        private final Lazy<Optional<Set<String>>> changedNames = new Lazy<>(this::compare);

        Stores(KeptOutcomes own, KeptOutcomes first) {
            this.own = own;
            this.first = new SoftReference<>(first);
        }

        KeptOutcomes origin() {
            return Objects.requireNonNullElse(first.get(), own);
        }

        Source source() {
            KeptOutcomes origin = origin();
            return origin == own ? ownSource() : changedNames.get().map(names -> new Source(origin, names)).orElseGet(this::ownSource);
        }

        Source ownSource() {
            return new Source(own, Set.of());
        }

        private Optional<Set<String>> compare() {
            CosmeticChange change = new CosmeticChange(origin().facts().asWritten(), own.facts().asWritten());
            return change.isCertain() ? Optional.of(change.changedNames()) : Optional.empty();
        }
    }

    private record Source(KeptOutcomes outcomes, Set<String> changedNames) {

        /// An event can use the name of any object as an address.
        boolean canAnswer(List<Event> events) {
            return events.stream().noneMatch(event -> event instanceof Event.Reachability change
                    && changedNames.contains(change.destination().address().toLowerCase(Locale.ROOT)));
        }
    }

    /// It has no stores unless [#keepFor] came first.
    private record Keeping(Optional<Stores> stores) {
    }

    private final WhatIf whatIf;
    private final Optional<Source> source;

    private Predictions(WhatIf whatIf, Optional<Source> source) {
        this.whatIf = whatIf;
        this.source = source;
    }

    public static Predictions of(WhatIf whatIf) {
        return new Predictions(whatIf, stores(whatIf).map(Stores::source));
    }

    /// The same for a caller that shows any sentence of an outcome.
    public static Predictions withPresentNames(WhatIf whatIf) {
        Predictions shared = of(whatIf);
        return shared.hasFormerNames() ? new Predictions(whatIf, stores(whatIf).map(Stores::ownSource)) : shared;
    }

    /// Keeps the outcomes after a fresh start of new facts, and shares those of earlier facts if possible. It predicts nothing.
    public static void keepFor(Facts facts, List<Facts> earlier) {
        Facts fresh = facts.withoutStatus();
        KeptOutcomes own = new KeptOutcomes(fresh);
        KeptOutcomes origin = earlier.stream().filter(each -> CosmeticChange.isPossible(each.asWritten(), fresh.asWritten()))
                .flatMap(each -> stores(each.withoutStatus()).stream()).map(Stores::origin).findFirst().orElse(own);
        Stores stores = new Stores(own, origin);
        fresh.keep(Keeping.class, () -> new Keeping(Optional.of(stores)));
    }

    /// Returns the number of nodes and resource instances in the outcomes that were predicted and kept for some facts.
    public static long keptSize(Facts facts) {
        return stores(facts.withoutStatus()).map(stores -> stores.own.size()).orElse(0L);
    }

    /// A simulation with another engine or start state has none.
    private static Optional<Stores> stores(WhatIf whatIf) {
        return stores(whatIf.facts()).filter(_ -> whatIf == WhatIf.of(whatIf.facts()));
    }

    private static Optional<Stores> stores(Facts facts) {
        return facts.keep(Keeping.class, () -> new Keeping(Optional.empty())).stores();
    }

    /// Whether the outcomes were predicted before a switch, rack or PDU was renamed.
    public boolean hasFormerNames() {
        return source.filter(each -> !each.changedNames().isEmpty()).isPresent();
    }

    /// Returns a value that all designs with these outcomes share. It must not depend on the names of hardware.
    public <T> T keep(Class<T> type, Supplier<T> computation) {
        return source.map(each -> each.outcomes().facts().keep(type, computation)).orElseGet(computation);
    }

    public Outcome next(ClusterCondition before, List<Event> events) {
        Optional<Outcome> kept = source.filter(each -> each.canAnswer(events)).map(Source::outcomes)
                .flatMap(outcomes -> before == whatIf.running() ? outcomes.fromStart(events) : outcomes.from(before, events));
        return kept.map(this::withPresentReasons).orElseGet(() -> whatIf.next(before, events));
    }

    /// Answers like [WhatIf#play].
    public List<Outcome> play(List<List<Event>> instants) {
        List<Outcome> outcomes = new ArrayList<>();
        for (List<Event> events : instants) {
            outcomes.add(next(outcomes.isEmpty() ? whatIf.running() : outcomes.getLast().after(), events));
        }
        return outcomes;
    }

    private Outcome withPresentReasons(Outcome kept) {
        return hasFormerNames() && !kept.unavailable().isEmpty() ? kept.withUnavailable(whatIf.facts())
                : kept;
    }
}
