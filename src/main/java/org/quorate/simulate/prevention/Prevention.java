package org.quorate.simulate.prevention;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

/// Finds changes of a design that take away the harm that some events do.
///
/// Each change is tried out: the same events are played on the changed design by the built-in engine. It is suggested only if harm is
/// less, none is added, and [ChangeGuard] has no objection. Two changes together are tried when no single one helps.
///
/// ```java
/// Advice advice = Prevention.of(checked).against(instants, outcomes, () -> cancelled);
/// if (advice.isWorthTelling()) {
///     // each suggestion's sentence, or advice.nothing() when there is none
/// }
/// ```
///
/// It takes from some ms to some seconds, so call it on a background thread: it keeps nothing but what it was given, and one object may
/// be used by several threads. The design itself is never changed.
public final class Prevention {

    private static final int MOST_TRIALS = 40;
    private static final int MOST_SUGGESTIONS = 5;
    private static final int STEPS = 3;

    private final CheckedDesign unchanged;
    private final Design design;
    private final Facts facts;
    private final List<Countermeasure> remedies;

    private Prevention(CheckedDesign unchanged, List<Countermeasure> remedies) {
        this.unchanged = unchanged;
        facts = unchanged.facts();
        design = unchanged.design().withTopology(unchanged.design().topology().withOwnAgents(facts.topology().ownAgents()));
        this.remedies = remedies;
    }

    public static Prevention of(CheckedDesign unchanged) {
        return new Prevention(unchanged, Countermeasures.ALL);
    }

    /// What would prevent the harm.
    ///
    /// @param instants  the events, those of one instant together, one instant after the other
    /// @param outcomes  what came of them, one outcome an instant, by the built-in engine
    /// @param cancelled asked between two trials; when it is so, the result is of no use
    public Advice against(List<List<Event>> instants, List<Outcome> outcomes, BooleanSupplier cancelled) {
        Trouble trouble = Trouble.of(design, WhatIf.of(facts), instants, outcomes);
        if (trouble.harm().isEmpty()) {
            return new Advice(trouble.harm(), List.of(), List.of());
        }
        List<Trial> trials = trials(trouble, "", MOST_TRIALS, cancelled);
        List<Suggestion> suggestions = best(trials, trouble.harm(), cancelled);
        if (suggestions.isEmpty()) {
            suggestions = best(pairs(trouble, trials, cancelled), trouble.harm(), cancelled);
        }
        return new Advice(trouble.harm(), suggestions, trials.stream().map(Trial::kind).distinct().toList());
    }

    /// Finds the smallest combination of up to three changes that meets a goal. `LongWork` cancels the search.
    ///
    /// @param missed cells of one kind in the simulated goals of this design
    public GoalAdvice meeting(List<GoalCell> missed) {
        GoalTarget target = new GoalTarget(unchanged.simulatedGoals(), missed);
        List<Countermeasure> measures = Stream.concat(remedies.stream(), Stream.of(new FixFinding(unchanged))).toList();
        return new GoalCombinations(new ChangedDesign(List.of(), design, facts, false), measures, target, unchanged).search();
    }

    private List<Trial> trials(Trouble trouble, String without, int most, BooleanSupplier cancelled) {
        List<Trial> trials = new ArrayList<>();
        for (Countermeasure remedy : remedies) {
            for (Candidate candidate : remedy.kind().equals(without) ? List.<Candidate>of() : remedy.against(trouble)) {
                if (trials.size() < most && !cancelled.getAsBoolean()) {
                    Trial.of(trouble, remedy.kind(), candidate).ifPresent(trials::add);
                }
            }
        }
        return trials;
    }

    /// what takes the gravest harm away and brings other harm, with what takes that away
    private List<Trial> pairs(Trouble trouble, List<Trial> trials, BooleanSupplier cancelled) {
        List<Trial> pairs = new ArrayList<>();
        List<Trial> steps = trials.stream().filter(trial -> trial.isStep(trouble.harm())).sorted(Trial.BEST_FIRST).limit(STEPS).toList();
        for (Trial first : steps) {
            for (Trial second : trials(first.left(), first.kind(), (MOST_TRIALS - trials.size()) / steps.size(), cancelled)) {
                pairs.add(new Trial(first.kind() + " with " + second.kind(), first.candidate().then(second.candidate()), second.whatIf(), second.left()));
            }
        }
        return pairs;
    }

    /// one of each kind, unless another one takes other harm away
    private List<Suggestion> best(List<Trial> trials, Harm before, BooleanSupplier cancelled) {
        List<Trial> chosen = new ArrayList<>();
        List<Suggestion> suggestions = new ArrayList<>();
        for (Trial trial : trials.stream().filter(each -> each.helps(before)).sorted(Trial.BEST_FIRST).toList()) {
            boolean known = chosen.stream().anyMatch(each -> each.kind().equals(trial.kind()) && each.left().harm().isWithin(trial.left().harm()));
            if (chosen.size() < MOST_SUGGESTIONS && !known && !cancelled.getAsBoolean()) {
                CheckedDesign changed = unchanged.after(trial.left().design(), trial.left().facts());
                ChangeGuard guard = ChangeGuard.ofSuggestion(unchanged, changed, cancelled);
                if (guard.objection().isEmpty()) {
                    chosen.add(trial);
                    suggestions.add(trial.suggestion(before, guard.prices()));
                }
            }
        }
        // a change of which no gain can be named is no advice
        return suggestions.stream().filter(suggestion -> !suggestion.prevents().isEmpty()).toList();
    }
}
