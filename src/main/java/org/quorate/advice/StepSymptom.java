package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.analysis.Facts;
import org.quorate.simulate.comparison.Harm;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.cause.StepCauses;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.state.Warning;

/// Something that is wrong after the last of some steps.
///
/// @param subject the service or node; empty for the cluster
record StepSymptom(List<List<Event>> instants, Kind kind, String subject) implements Symptom {

    /// The gravest first.
    enum Kind {
        RUNS_TWICE, SERVICE_DOWN, NO_QUORUM, UNFENCED, FENCE_RACE
    }

    /// Returns those of each step of a scenario.
    static List<StepSymptom> in(WhatIf whatIf, List<List<Event>> instants) {
        List<Outcome> outcomes = whatIf.play(instants);
        List<StepSymptom> symptoms = new ArrayList<>();
        for (int step = 0; step < outcomes.size(); step++) {
            symptoms.addAll(after(whatIf, List.copyOf(instants.subList(0, step + 1)), outcomes.get(step)));
        }
        return symptoms;
    }

    private static List<StepSymptom> after(WhatIf whatIf, List<List<Event>> instants, Outcome outcome) {
        List<StepSymptom> symptoms = new ArrayList<>();
        warning(outcome, Warning.Danger.TWICE).ifPresent(_ -> symptoms.add(new StepSymptom(instants, Kind.RUNS_TWICE, "")));
        new TreeMap<>(new ServiceEffects(whatIf).of(outcome)).forEach((service, effect) -> {
            if (effect.isDown()) {
                symptoms.add(new StepSymptom(instants, Kind.SERVICE_DOWN, service));
            }
        });
        Harm harm = Harm.of(whatIf, outcome);
        if (harm.quorumLost()) {
            symptoms.add(new StepSymptom(instants, Kind.NO_QUORUM, ""));
        }
        harm.unfenced().forEach(node -> symptoms.add(new StepSymptom(instants, Kind.UNFENCED, node)));
        warning(outcome, Warning.Danger.CHANCE).ifPresent(_ -> symptoms.add(new StepSymptom(instants, Kind.FENCE_RACE, "")));
        return symptoms;
    }

    private static Optional<Warning> warning(Outcome outcome, Warning.Danger danger) {
        return outcome.warnings().stream().filter(each -> each.danger() == danger).findFirst();
    }

    @Override
    public Object key() {
        return this;
    }

    @Override
    public Object simulation() {
        return instants;
    }

    @Override
    public Diagnosis explain(Facts facts) {
        return replay(facts).orElseThrow();
    }

    @Override
    public Optional<Diagnosis> replay(Facts changed) {
        WhatIf whatIf = WhatIf.of(changed);
        List<Outcome> outcomes = whatIf.play(instants);
        Outcome last = outcomes.getLast();
        StepCauses causes = new StepCauses(whatIf, last);
        Optional<ServiceEffect> effect = kind != Kind.SERVICE_DOWN ? Optional.empty()
                : Optional.ofNullable(new ServiceEffects(whatIf).of(last).get(subject)).filter(ServiceEffect::isDown);
        Optional<CauseChain> cause = switch (kind) {
            case SERVICE_DOWN -> effect.map(each -> causes.ofService(subject, each));
            case NO_QUORUM -> last.isQuorate() ? Optional.empty() : Optional.of(causes.ofQuorum());
            case UNFENCED -> Harm.of(whatIf, last).unfenced().contains(subject) ? Optional.of(causes.ofFencing(subject)) : Optional.empty();
            case RUNS_TWICE -> warning(last, Warning.Danger.TWICE).map(causes::ofWarning);
            case FENCE_RACE -> warning(last, Warning.Danger.CHANCE).map(causes::ofWarning);
        };
        return cause.map(chain -> new Diagnosis(outcomes, chain, effect));
    }
}
