package org.quorate.blueprint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Resource;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.whatif.impact.Services;

/// Limits the goals and accepted findings of a workload to its own objects, so that they do not apply to the design that it joins.
record WorkloadGoals(Design workload, Facts facts) {

    /// Returns the goals to add. A service that a goal names is exempt from the goals for all services, so those are repeated for it.
    ///
    /// @param tag the tag of the workload's resources
    List<ServiceGoal> goals(List<ServiceGoal> existing, String tag) {
        List<ServiceGoal> goals = new ArrayList<>(workload.goals().stream().filter(goal -> !isGeneral(goal)).toList());
        Set<String> named = goals.stream().flatMap(goal -> goal.services().stream())
                .flatMap(name -> Requirements.services(facts, name).stream()).collect(Collectors.toSet());
        List<String> others = services().map(Resource::name).filter(name -> !named.contains(name)).toList();
        if (!others.isEmpty() && workload.goals().stream().anyMatch(WorkloadGoals::isGeneral)) {
            Stream.concat(workload.goals().stream(), existing.stream()).filter(WorkloadGoals::isGeneral).distinct()
                    .forEach(goal -> goals.add(goal.withServices(named.isEmpty() ? List.of(tag) : others)));
        }
        return goals;
    }

    /// A risk without an object is accepted for each service. Other waivers without an object are omitted.
    Stream<Settings.Waiver> waivers() {
        return workload.settings().waivers().stream()
                .flatMap(waiver -> waiver.object().isEmpty() && waiver.rule().equals(GoalMiss.RULE)
                        ? services().map(service -> Components.with(waiver, "object", Optional.of(service.id()))) : Stream.of(waiver))
                .filter(waiver -> waiver.object().isPresent());
    }

    private Stream<Resource> services() {
        return Services.of(facts).units().stream().filter(Services.Unit::isService).map(Services.Unit::resource);
    }

    private static boolean isGeneral(ServiceGoal goal) {
        return goal.services().isEmpty();
    }
}
