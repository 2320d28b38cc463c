package org.quorate.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// Asks only that services survive, for a weakness whose time limit no change meets. The promise says by how much it is missed.
record SurvivalAim(Aim goals) implements Aim {

    /// Returns the part of a weakness in which services do not survive at all.
    static Optional<Weakness> partOf(Weakness weakness) {
        List<Symptom> fatal = withoutTimeLimits(weakness.symptoms(), weakness.keys());
        return fatal.isEmpty() ? Optional.empty() : Optional.of(new Weakness(weakness.description(), weakness.cause(), fatal));
    }

    static boolean isOnlySlow(GoalMiss miss) {
        Requirement goal = miss.requirement();
        ServiceEffect effect = miss.trial().effect();
        return !effect.isDown() && effect.instances() >= goal.instances() && !goal.isDataLost(effect);
    }

    @Override
    public List<Weakness> weaknesses(CheckedDesign design, Set<Object> settled) {
        return goals.weaknesses(design, settled);
    }

    @Override
    public List<Symptom> symptoms(Weakness weakness, CheckedDesign before, CheckedDesign after) {
        return withoutTimeLimits(goals.symptoms(weakness, before, after), weakness.keys());
    }

    /// Any other failure keeps its time limit.
    private static List<Symptom> withoutTimeLimits(List<Symptom> symptoms, Set<Object> keys) {
        List<Symptom> left = new ArrayList<>();
        for (Symptom symptom : symptoms) {
            if (!(symptom instanceof GoalSymptom(GoalMiss miss) && keys.contains(symptom.key()))) {
                left.add(symptom);
            } else if (!isOnlySlow(miss)) {
                Requirement goal = miss.requirement();
                Requirement survival =
                        new Requirement(goal.entry(), goal.mustSurvive(), Optional.empty(), goal.instances(), goal.duringMaintenance());
                left.add(new GoalSymptom(new GoalMiss(miss.service(), miss.kind(), survival, miss.trial(), miss.waiver())));
            }
        }
        return left;
    }

    @Override
    public Promise promise(Weakness weakness, CheckedDesign before, CheckedDesign after) {
        Promise promise = goals.promise(weakness, before, after);
        Optional<GoalMiss> slowest = goals.symptoms(weakness, before, after).stream().map(each -> ((GoalSymptom) each).miss())
                .max(Comparator.comparingLong(SurvivalAim::secondsOver));
        if (slowest.isEmpty()) {
            return promise;
        }
        GoalMiss miss = slowest.get();
        String sentence = "After the failure of %s, %s recovers, but misses its time limit of %d s by %d s.".formatted(
                miss.trial().failure().label(), miss.service().name(), miss.requirement().within().orElseThrow(), secondsOver(miss));
        return new Promise(promise.metGoals().isEmpty() ? List.of() : promise.remarks(), promise.metGoals(), promise.unknown(),
                promise.conditions(), promise.isCertain(), Optional.of(new Promise.Recovery(miss, -secondsOver(miss)))).adding(sentence);
    }

    private static long secondsOver(GoalMiss miss) {
        return miss.trial().effect().downtime().orElseThrow().seconds() - miss.requirement().within().orElseThrow();
    }

    @Override
    public boolean allowsWorseFailures() {
        return goals.allowsWorseFailures();
    }
}
