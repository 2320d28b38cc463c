package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Intentions;
import org.quorate.model.Resource;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.whatif.impact.Services;

/// Derives from `goals` and `intentions` what each service must survive.
public final class Requirements {

    private final Facts facts;
    private final List<ServiceGoal> goals;
    private final Intentions intentions;
    private final List<Set<String>> named;
    /// Those whose goals concern the whole cluster. If a risk is accepted for a service, only its verdict can tell what is still required.
    private final Set<String> services;

    public Requirements(Facts facts, Design design) {
        this.facts = facts;
        goals = design.goals();
        intentions = design.topology().intentions();
        services = goals.isEmpty() ? Set.of() : withoutAcceptedRisks(facts, design);
        named = goals.stream()
                .map(goal -> goal.services().stream().flatMap(name -> services(facts, name).stream()).collect(Collectors.toSet())).toList();
    }

    private static Set<String> withoutAcceptedRisks(Facts facts, Design design) {
        List<Settings.Waiver> risks = design.settings().waivers().stream().filter(each -> each.rule().equals(GoalMiss.RULE)).toList();
        return Services.of(facts).units().stream().filter(Services.Unit::isService)
                .filter(unit -> risks.stream().noneMatch(risk -> risk.covers(unit.resource().id()))).map(Services.Unit::name)
                .collect(Collectors.toSet());
    }

    /// Returns the services that a name in a goal means: the one that contains a resource, or those of a tag.
    public static List<String> services(Facts facts, String name) {
        Resources resources = facts.resources();
        return Stream.concat(Stream.of(name), resources.meant(name).stream()).flatMap(each -> resources.find(each).stream())
                .map(each -> resources.outermost(each).name()).filter(Services.of(facts).names()::contains).distinct().toList();
    }

    /// Returns the positions of the goals that cover no service.
    public List<Integer> emptyGoals() {
        boolean hasOthers = !goals.isEmpty() && !unnamedServices().isEmpty();
        return IntStream.range(0, goals.size())
                .filter(entry -> goals.get(entry).services().isEmpty() ? !hasOthers : named.get(entry).isEmpty()).boxed().toList();
    }

    /// Returns the enabled services that no goal names. A goal without `services` covers them.
    public List<String> unnamedServices() {
        return Services.of(facts).units().stream().filter(unit -> unit.isService() && !isNamed(unit.name()) && !isDisabled(unit.resource()))
                .map(Services.Unit::name).toList();
    }

    private boolean isDisabled(Resource service) {
        return facts.resources().primitives(service).limit(1).anyMatch(DisabledResources.of(facts)::contains);
    }

    /// Returns goals by which every service must survive a kind of failure, without limits. Those for other kinds stay.
    public List<ServiceGoal> goalsToSurvive(FailureKind kind) {
        ServiceGoal survival = new ServiceGoal(List.of(), List.of(kind), Optional.empty());
        List<ServiceGoal> all = new ArrayList<>(List.of(survival));
        for (ServiceGoal goal : goals) {
            all.add(goal.withKinds(goal.survive().stream().filter(other -> other != kind).toList()));
            all.add(survival.withServices(goal.services()));
        }
        return all.stream().distinct().toList();
    }

    /// Returns the kinds that need a verdict.
    public List<FailureKind> kinds() {
        return Stream.of(FailureKind.values())
                .filter(kind -> intended(kind).isPresent() || goals.stream().anyMatch(goal -> goal.survive().contains(kind))).toList();
    }

    /// Whether some service, or the cluster as a whole, must survive failures of a kind.
    public boolean mustSurvive(FailureKind kind) {
        return intended(kind).filter(Requirement::mustSurvive).isPresent() || goalsFor(List.of(kind), _ -> true).findAny().isPresent();
    }

    /// Returns how many cluster nodes may fail at once; empty: not specified. A goal for hosts requires one.
    public Optional<Integer> nodeLosses() {
        return mustSurvive(FailureKind.HOST) ? Optional.of(Math.max(1, intentions.survive().orElse(0))) : intentions.survive();
    }

    /// Returns the shortest time limit for failures of some kinds, in seconds.
    ///
    /// @param concerned selects by name the services whose goals count
    public Optional<Integer> within(List<FailureKind> kinds, Predicate<String> concerned) {
        Stream<Integer> ofGoals = goalsFor(kinds, concerned).flatMap(goal -> goal.within().stream());
        return Stream.concat(intentions.failOver().stream(), ofGoals).min(Comparator.naturalOrder());
    }

    /// Returns the limit for each recovery that succeeds, whatever the events.
    public Optional<Requirement> anyFailover() {
        return intentions.failOver().map(seconds -> new Requirement(Optional.empty(), false, Optional.of(seconds), 1, false));
    }

    private Stream<ServiceGoal> goalsFor(List<FailureKind> kinds, Predicate<String> concerned) {
        return IntStream.range(0, goals.size()).filter(entry -> !Collections.disjoint(goals.get(entry).survive(), kinds))
                .filter(entry -> services.stream().anyMatch(name -> applies(entry, name) && concerned.test(name))).mapToObj(goals::get);
    }

    private boolean applies(int entry, String service) {
        return goals.get(entry).services().isEmpty() ? !isNamed(service) : named.get(entry).contains(service);
    }

    public boolean isNamed(String service) {
        return named.stream().anyMatch(names -> names.contains(service));
    }

    /// Returns those of the goals first.
    public List<Requirement> of(GoalService service, FailureKind kind) {
        List<Requirement> all = new ArrayList<>();
        for (int i = 0; i < goals.size(); i++) {
            ServiceGoal goal = goals.get(i);
            if (applies(i, service.name()) && goal.survive().contains(kind)) {
                boolean hasInstances = service.resource() instanceof Clone || service.resource() instanceof Bundle;
                int instances = hasInstances ? goal.instances().orElse(1) : 1;
                all.add(new Requirement(Optional.of(i), true, goal.within(), instances, goal.duringMaintenance(), goal.loseData()));
            }
        }
        intended(kind).filter(_ -> service.instances() > 0).ifPresent(all::add);
        return all;
    }

    private Optional<Requirement> intended(FailureKind kind) {
        boolean mustSurvive = switch (kind) {
            case NODES -> intentions.survive().orElse(0) > 0;
            case SITE -> intentions.siteFailOver();
            default -> false;
        };
        boolean applies = mustSurvive || (intentions.failOver().isPresent() && FailureKind.SINGLE.contains(kind));
        return Optional.of(new Requirement(Optional.empty(), mustSurvive, intentions.failOver(), 1, false)).filter(_ -> applies);
    }
}
