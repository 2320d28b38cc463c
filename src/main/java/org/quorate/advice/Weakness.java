package org.quorate.advice;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.simulate.comparison.Harm;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

/// Everything that goes wrong for one cause. One piece of advice cures one weakness.
public final class Weakness {

    private final String description;
    private final CauseChain cause;
    private final List<Symptom> symptoms;

    /// @param description sentences on what goes wrong, and why
    /// @param symptoms    at least one; the cause is that of the first
    Weakness(String description, CauseChain cause, List<? extends Symptom> symptoms) {
        this.description = description;
        this.cause = cause;
        this.symptoms = List.copyOf(symptoms);
    }

    public String description() {
        return description;
    }

    public CauseChain cause() {
        return cause;
    }

    /// Returns the counterexamples, if it makes goals missed.
    public List<GoalMiss> misses() {
        return symptoms.stream().flatMap(each -> each instanceof GoalSymptom(GoalMiss miss) ? Stream.of(miss) : Stream.empty()).toList();
    }

    /// Whether both have a symptom in common, possibly in different versions of a design.
    public boolean overlaps(Weakness other) {
        return !Collections.disjoint(keys(), other.keys());
    }

    /// Says what its own failure still does in a changed design.
    Optional<String> remainingHarm(Facts unchanged, Facts changed) {
        WhatIf whatIf = WhatIf.of(changed);
        Harm harm = Harm.of(whatIf, whatIf.play(instants(unchanged)).getLast());
        return harm.isNone() ? Optional.empty() : Optional.of(harm.text() + ".");
    }

    /// Returns the events of each step of its first symptom.
    List<List<Event>> instants(Facts unchanged) {
        return symptoms.getFirst().explain(unchanged).outcomes().stream().map(Outcome::events).toList();
    }

    List<Symptom> symptoms() {
        return symptoms;
    }

    Set<Object> keys() {
        return symptoms.stream().map(Symptom::key).collect(Collectors.toSet());
    }
}
