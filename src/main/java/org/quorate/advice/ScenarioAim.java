package org.quorate.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.simulate.comparison.Harm;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Asks for a design that gets through every step of some scenarios, whether or not a goal requires that.
///
/// @param scenarios each with the events of its steps
/// @param kinds     the symptoms that are asked about
record ScenarioAim(List<List<List<Event>>> scenarios, Set<StepSymptom.Kind> kinds) implements Aim {

    /// Limits the causes that are traced in a large design. The other symptoms join the last one of their kind.
    private static final int MOST_TRACED = 24;
    private static final int NAMED = 4;

    private List<StepSymptom> all(Facts facts) {
        return scenarios.stream().flatMap(steps -> StepSymptom.in(WhatIf.of(facts), steps).stream()).toList();
    }

    /// A service or node is treated once, for all steps and scenarios. Quorum and fencing count only while no service is down, because
    /// they are then among its causes.
    @Override
    public List<Weakness> weaknesses(CheckedDesign design, Set<Object> settled) {
        List<StepSymptom> wanted = all(design.facts()).stream().filter(each -> kinds.contains(each.kind())).toList();
        boolean stopsServices = wanted.stream().anyMatch(each -> each.kind() == StepSymptom.Kind.SERVICE_DOWN);
        List<StepSymptom> open = wanted.stream().filter(each -> !settled.contains(each.key()))
                .filter(each -> !stopsServices || (each.kind() != StepSymptom.Kind.NO_QUORUM && each.kind() != StepSymptom.Kind.UNFENCED))
                .sorted(Comparator.comparing(StepSymptom::kind)).toList();
        Map<Object, List<StepSymptom>> byCause = new LinkedHashMap<>();
        List<List<StepSymptom>> bySubject = Groups.of(open, each -> List.of(each.kind(), each.subject()));
        for (int i = 0; i < bySubject.size(); i++) {
            StepSymptom first = bySubject.get(i).getFirst();
            boolean isTraced = first.kind() == StepSymptom.Kind.SERVICE_DOWN && i < MOST_TRACED;
            Object cause = isTraced ? first.explain(design.facts()).cause().root() : first.kind();
            byCause.computeIfAbsent(cause, _ -> new ArrayList<>()).addAll(bySubject.get(i));
        }
        return byCause.values().stream().map(same -> weakness(same, design.facts())).toList();
    }

    private static Weakness weakness(List<StepSymptom> same, Facts facts) {
        CauseChain cause = same.getFirst().explain(facts).cause();
        List<String> others = same.stream().filter(each -> !each.instants().getFirst().equals(same.getFirst().instants().getFirst()))
                .map(each -> WhatIf.of(facts).words().of(each.instants().getFirst().getFirst())).toList();
        String alike = others.isEmpty() ? "" : " The same applies to %s.".formatted(Ranges.sorted(others));
        return new Weakness(title(same, facts) + ". " + cause.summary() + alike, cause, same);
    }

    private static String title(List<StepSymptom> same, Facts facts) {
        StepSymptom first = same.getFirst();
        List<String> subjects = subjects(same.stream().filter(each -> each.instants().equals(first.instants())).toList());
        String effect = switch (first.kind()) {
            case SERVICE_DOWN -> Ranges.sorted(subjects) + Count.form(subjects.size(), " stays down", " stay down");
            case NO_QUORUM -> "the cluster loses quorum";
            case UNFENCED -> Ranges.sorted(subjects) + " cannot be fenced";
            case RUNS_TWICE -> "resources can run twice";
            case FENCE_RACE -> "the surviving node is not predictable";
        };
        List<String> events = first.instants().getLast().stream().map(WhatIf.of(facts).words()::phrase).toList();
        return "If %s%s, %s".formatted(Names.listed(events, NAMED),
                first.instants().size() > 1 ? " in step " + first.instants().size() : "", effect);
    }

    private static List<String> subjects(List<StepSymptom> symptoms) {
        return symptoms.stream().map(StepSymptom::subject).distinct().toList();
    }

    /// A new symptom counts if its step is worse as a whole. Nodes that cannot be fenced are no loss where there was no quorum.
    @Override
    public List<Symptom> symptoms(Weakness weakness, CheckedDesign before, CheckedDesign after) {
        Set<Object> wanted = weakness.keys();
        Set<StepSymptom> known = Set.copyOf(all(before.facts()));
        return all(after.facts()).stream()
                .filter(each -> wanted.contains(each.key()) || (!known.contains(each) && isWorse(each, before.facts(), after.facts())))
                .<Symptom>map(each -> each).toList();
    }

    private static boolean isWorse(StepSymptom added, Facts before, Facts after) {
        return added.kind() != StepSymptom.Kind.UNFENCED || harm(after, added).isWorseThan(harm(before, added));
    }

    private static Harm harm(Facts facts, StepSymptom symptom) {
        return Harm.of(WhatIf.of(facts), WhatIf.of(facts).play(symptom.instants()).getLast());
    }

    @Override
    public Promise promise(Weakness weakness, CheckedDesign before, CheckedDesign after) {
        List<StepSymptom> cured = weakness.symptoms().stream().map(StepSymptom.class::cast).toList();
        String subjects = Ranges.sorted(subjects(cured));
        String text = switch (cured.getFirst().kind()) {
            case SERVICE_DOWN -> subjects + " would run";
            case NO_QUORUM -> "Quorum would be kept";
            case UNFENCED -> subjects + " would be fenced or stay online";
            case RUNS_TWICE -> "No resource could run twice";
            case FENCE_RACE -> "The outcome would be predictable";
        };
        String scope =
                scenarios.size() > 1 ? " after each of these failures." : scenarios.getFirst().size() > 1 ? " after each step." : ".";
        return new Promise(List.of(text + scope), List.of(), List.of(), List.of(), true, Optional.empty());
    }

    @Override
    public boolean allowsWorseFailures() {
        return false;
    }
}
