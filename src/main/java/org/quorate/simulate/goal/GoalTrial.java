package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// A failure that was simulated for a service.
///
/// @param service     in a cell that misses no goal, this can be an equivalent service
/// @param preparation the events that lead to the resting place and take a node out of service, one for each step,
///                    in the words of `simulate`
/// @param condition   the same for people, such as ` while app is active on n3`; empty without preparation
public record GoalTrial(String service, List<String> preparation, String condition, GoalFailure failure, ServiceEffect effect) {

    /// Orders trials from the mildest to the worst. Among equals, the shortest replay is last.
    public static final Comparator<GoalTrial> BY_IMPACT = Comparator.comparing(GoalTrial::effect, ServiceEffect.BY_IMPACT)
            .thenComparingInt(each -> -each.preparation.size() - each.failure.events().size());

    public GoalTrial needing(int instances) {
        return new GoalTrial(service, preparation, condition, failure, effect.needing(instances));
    }

    /// Returns the steps as a scenario has them.
    public List<List<String>> steps() {
        return Stream.concat(preparation.stream().map(List::of), Stream.of(failure.words(), List.copyOf(failure.returns().values())))
                .filter(step -> !step.isEmpty()).toList();
    }

    /// Returns the arguments of `simulate` after the design.
    public List<String> replay() {
        String first = preparation.isEmpty() && failure.events().stream().allMatch(Event.Fail.class::isInstance) ? "--fail" : "--do";
        List<String> arguments = new ArrayList<>();
        steps().forEach(step -> arguments.addAll(List.of(arguments.isEmpty() ? first : "--then", String.join(",", step))));
        return List.copyOf(arguments);
    }

    /// Simulates the trial again, and returns the outcome of its last step.
    public Outcome outcome(WhatIf whatIf) {
        return outcomes(whatIf).getLast();
    }

    public List<Outcome> outcomes(WhatIf whatIf) {
        return Predictions.withPresentNames(whatIf).play(instants(whatIf));
    }

    /// Returns the events of each step.
    public List<List<Event>> instants(WhatIf whatIf) {
        try {
            return steps().isEmpty() ? List.of(List.of()) : whatIf.words().instants(steps());
        } catch (UnclearEventException otherDesign) {
            throw new IllegalArgumentException("The trial belongs to another design.", otherDesign);
        }
    }
}
