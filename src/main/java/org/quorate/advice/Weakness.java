package org.quorate.advice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.finding.Finding;
import org.quorate.model.ElementId;
import org.quorate.simulate.comparison.Harm;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.outage.Death;
import org.quorate.text.Count;
import org.quorate.text.Groups;

/// Everything that goes wrong for one cause. One piece of advice cures one weakness.
public final class Weakness {

    private final String description;
    private final CauseChain cause;
    private final List<Symptom> symptoms;
    private final List<Finding> errors;

    /// @param description sentences on what goes wrong, and why
    /// @param symptoms    at least one; the cause is that of the first
    Weakness(String description, CauseChain cause, List<? extends Symptom> symptoms) {
        this(description, cause, symptoms, List.of());
    }

    private Weakness(String description, CauseChain cause, List<? extends Symptom> symptoms, List<Finding> errors) {
        this.description = description;
        this.cause = cause;
        this.symptoms = List.copyOf(symptoms);
        this.errors = List.copyOf(errors);
    }

    /// Returns the weakness for errors with automatic fixes. It has no symptoms, because it needs no search.
    static Weakness of(List<Finding> errors) {
        Finding first = errors.getFirst();
        CauseChain.Link link = new CauseChain.Link(first.rule(), "is reported", first.subjects().stream().findFirst());
        CauseChain cause = new CauseChain(List.of(link), new CauseChain.Root(CauseChain.Kind.FAULT, List.of(first.rule())),
                first.rule() + " is reported", first.message());
        return new Weakness(messages(errors), cause, List.of(), errors);
    }

    /// Returns this weakness as the impact of some errors.
    Weakness showing(List<Finding> shown) {
        return new Weakness(messages(shown) + " " + description, cause, symptoms, shown);
    }

    /// Returns both as one, for a step that cures both.
    Weakness and(Weakness other) {
        return new Weakness(description + " " + other.description, cause, Stream.concat(symptoms.stream(), other.symptoms.stream())
                .toList(),
                Stream.concat(errors.stream(), other.errors.stream()).toList());
    }

    private static String messages(List<Finding> errors) {
        List<String> sentences = new ArrayList<>();
        for (List<Finding> sameRule : Groups.of(errors, Finding::rule)) {
            sentences.add(sameRule.getFirst().message());
            if (sameRule.size() > 1) {
                sentences.add("%s alike.".formatted(Count.of(sameRule.size() - 1, "more error is", "more errors are")));
            }
        }
        return String.join(" ", sentences);
    }

    /// Returns the errors that it stands for, if no goal covers it.
    public List<Finding> errors() {
        return errors;
    }

    /// Returns the ids of the rules that report it in a plan for the goals.
    Stream<String> rules() {
        return errors.isEmpty() ? Stream.of(GoalMiss.RULE) : errors.stream().map(Finding::rule);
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

    /// Whether one change may cure both: their causes are of one kind, or an object is down in both.
    boolean isRelatedTo(Facts facts, Weakness other, Facts itsFacts) {
        return cause.root().kind() == other.cause.root().kind() || !Collections.disjoint(failed(facts), other.failed(itsFacts));
    }

    private Set<ElementId> failed(Facts facts) {
        Stream<Part> dead = symptoms.getFirst().explain(facts).outcomes().stream().flatMap(step -> step.dead().stream()).map(Death::part);
        Stream<Part> ofMisses = misses().stream().flatMap(miss -> miss.trial().failure().parts().stream());
        return Stream.concat(dead, ofMisses).map(Part::element).collect(Collectors.toSet());
    }

    /// Says what its own failure still does in a changed design.
    Optional<String> remainingHarm(Facts unchanged, Facts changed) {
        if (symptoms.isEmpty()) {
            return Optional.empty();
        }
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
