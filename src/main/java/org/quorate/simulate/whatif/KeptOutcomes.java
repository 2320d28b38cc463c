package org.quorate.simulate.whatif;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// The outcomes of one design, as a tree of events that grows from its start state. Safe for several threads.
final class KeptOutcomes {

    /// In the unit of [#size]; about 100 MB.
    private static final long MOST = 300_000;
    /// The part of an outcome's size that does not grow with the cluster.
    private static final int LEAST_SIZE = 20;

    private final Facts facts;
    private final Map<List<Event>, Lazy<Outcome>> fromStart = new ConcurrentHashMap<>();
    private final Map<ClusterCondition, Map<List<Event>, Lazy<Outcome>>> fromLater = Collections.synchronizedMap(new IdentityHashMap<>());
    private final AtomicLong size = new AtomicLong();

    KeptOutcomes(Facts facts) {
        this.facts = facts;
    }

    Facts facts() {
        return facts;
    }

    /// Counts the nodes and resource instances of all outcomes.
    long size() {
        return size.get();
    }

    /// Returns empty if there is no room for another outcome.
    Optional<Outcome> fromStart(List<Event> events) {
        return find(fromStart, WhatIf.of(facts).running(), events);
    }

    /// Also returns empty if the state is not the end of a kept outcome.
    Optional<Outcome> from(ClusterCondition before, List<Event> events) {
        Map<List<Event>, Lazy<Outcome>> known = fromLater.get(before);
        return known == null ? Optional.empty() : find(known, before, events);
    }

    private Optional<Outcome> find(Map<List<Event>, Lazy<Outcome>> known, ClusterCondition before, List<Event> events) {
        if (size() >= MOST && !known.containsKey(events)) {
            return Optional.empty();
        }
        return Optional.of(known.computeIfAbsent(List.copyOf(events), copy -> new Lazy<>(() -> predict(before, copy))).get());
    }

    private Outcome predict(ClusterCondition before, List<Event> events) {
        Outcome outcome = WhatIf.of(facts).next(before, events);
        fromLater.putIfAbsent(outcome.after(), new ConcurrentHashMap<>());
        size.addAndGet((long) LEAST_SIZE + facts.nodes().all().size() + before.placement().size());
        return outcome;
    }
}
