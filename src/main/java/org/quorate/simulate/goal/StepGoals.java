package org.quorate.simulate.goal;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Lazy;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Settings;
import org.quorate.simulate.sweep.ConfigurationShapes;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.text.Ranges;

/// Compares one simulated step with the requirements that the matrix applies to the same failure.
public final class StepGoals {

    private final WhatIf whatIf;
    private final Design design;
    private final List<Settings.Waiver> waivers;

    /// One requirement of a service that the step affects.
    public record Result(GoalService service, FailureKind kind, Requirement requirement, ServiceEffect effect, GoalVerdict verdict) {

        private String goal() {
            return requirement.text(kind);
        }
    }

    /// @param today decides which waivers have expired
    public StepGoals(WhatIf whatIf, Design design, LocalDate today) {
        this(whatIf, design, design.settings().waivers().stream().filter(each -> !each.hasEnded(today)).toList());
    }

    /// @param waivers those that have not expired
    public StepGoals(WhatIf whatIf, Design design, List<Settings.Waiver> waivers) {
        this.whatIf = whatIf;
        this.design = design;
        this.waivers = waivers;
    }

    /// Returns the results for the intentions, followed by those for the entries of `goals` and for accepted risks.
    ///
    /// @param past the earlier steps; goals apply only after moves, and after one shutdown if they hold during maintenance
    public List<ServiceImpact.Goal> of(ServiceImpact impact, List<Outcome> past, Outcome outcome) {
        if (design.goals().isEmpty() && waivers.isEmpty()) {
            return impact.goals();
        }
        Map<Object, List<Result>> alike = results(past, outcome).stream()
                .filter(each -> each.requirement.isGoal() || each.verdict == GoalVerdict.ACCEPTED)
                .sorted(Comparator.comparing(Result::verdict)).collect(
                        Collectors.groupingBy(each -> List.of(each.goal(), each.verdict), LinkedHashMap::new, Collectors.toList()));
        return Stream.concat(impact.goals().stream(), alike.values().stream().map(StepGoals::goal)).toList();
    }

    /// Returns the results for goals and intentions alike.
    public List<Result> results(List<Outcome> past, Outcome outcome) {
        List<Event> earlier = past.stream().flatMap(step -> step.events().stream()).filter(each -> !(each instanceof Event.Move)).toList();
        boolean isMaintenance = earlier.size() == 1 && earlier.getFirst() instanceof Event.Shutdown;
        if (!earlier.isEmpty() && !isMaintenance) {
            return List.of();
        }
        GoalFailures failures = new GoalFailures(whatIf, new Lazy<>(() -> new ConfigurationShapes(whatIf)));
        GoalFailure failure = failures.failure(outcome.events());
        Requirements requirements = new Requirements(whatIf.facts(), design);
        ServiceEffects reader = new ServiceEffects(whatIf);
        Map<String, ServiceEffect> effects = reader.of(outcome);
        List<Result> results = new ArrayList<>();
        for (FailureKind kind : requirements.kinds().stream().filter(each -> failures.includes(each, failure)).toList()) {
            for (GoalService service : reader.services()) {
                ServiceEffect effect = effects.get(service.name());
                if (effect == null) {
                    continue;
                }
                for (Requirement requirement : requirements.of(service, kind)) {
                    GoalVerdict verdict = requirement.verdict(effect);
                    boolean isAccepted =
                            verdict == GoalVerdict.NOT_MET && waivers.stream().anyMatch(each -> failure.isAccepted(service, each));
                    if (!isMaintenance || requirement.duringMaintenance()) {
                        results.add(new Result(service, kind, requirement, effect, isAccepted ? GoalVerdict.ACCEPTED : verdict));
                    }
                }
            }
        }
        return results;
    }

    private static ServiceImpact.Goal goal(List<Result> same) {
        Result first = same.getFirst();
        String goal = "%s must %s: ".formatted(Ranges.sorted(same.stream().map(each -> each.service.name()).toList()), first.goal());
        return switch (first.verdict) {
            case MET -> new ServiceImpact.Goal(ServiceImpact.Goal.Result.MET, goal + "met for this failure.");
            case UNKNOWN -> new ServiceImpact.Goal(ServiceImpact.Goal.Result.UNKNOWN, goal + "unknown.");
            case NOT_MET -> new ServiceImpact.Goal(ServiceImpact.Goal.Result.MISSED, goal + "not met.");
            case ACCEPTED -> new ServiceImpact.Goal(ServiceImpact.Goal.Result.MISSED, goal + "this risk is accepted.");
        };
    }
}
