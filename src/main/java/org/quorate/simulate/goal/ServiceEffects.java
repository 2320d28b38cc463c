package org.quorate.simulate.goal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.sweep.EffectReader;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Lists the services of the matrix, and reads the effects on them from an outcome.
public final class ServiceEffects {

    private final WhatIf whatIf;
    private final Facts facts;
    private final EffectReader reader;
    private final List<GoalService> services;

    public ServiceEffects(WhatIf whatIf) {
        this.whatIf = whatIf;
        facts = whatIf.facts();
        reader = new EffectReader(whatIf);
        services = Services.of(facts).units().stream().filter(Services.Unit::isService)
                .map(this::service).toList();
    }

    private GoalService service(Services.Unit unit) {
        int instances = reader.usualInstances(unit.name());
        boolean isUnmanaged = instances == 0 && Services.of(facts).isLeftOut(unit);
        return new GoalService(unit.resource(), type(unit), instances, disabled(unit), isUnmanaged);
    }

    private Optional<String> disabled(Services.Unit unit) {
        DisabledResources disabled = DisabledResources.of(facts);
        if (reader.usualInstances(unit.name()) > 0) {
            return Optional.empty();
        }
        return disabled.contains(unit.resource()) ? Optional.of(unit.name()) : disabled.neededBy(unit.name());
    }

    public List<GoalService> services() {
        return services;
    }

    private String type(Services.Unit unit) {
        return switch (unit.resource()) {
            case Clone clone -> clone.isPromotable() ? "promotable" : "clone";
            case Bundle _ -> "bundle";
            case Group group -> "group of " + Resources.children(group).size();
            default -> Optional.ofNullable(whatIf.running().placement().get(unit.name())).flatMap(facts.nodes()::find)
                    .filter(node -> !node.isClusterNode())
                    .map(node -> node.kind() == Node.Kind.GUEST ? "in a guest node" : "on a remote node")
                    .orElse("resource");
        };
    }

    /// Whether the administrator has stopped the whole service.
    public boolean isDisabled(GoalService service) {
        return facts.resources().primitives(service.resource()).limit(1).anyMatch(DisabledResources.of(facts)::contains);
    }

    /// Returns the first disabled member of a group that runs in part.
    public Optional<String> disabledMember(GoalService service) {
        return facts.resources().primitives(service.resource()).filter(DisabledResources.of(facts)::contains).map(Primitive::name)
                .findFirst()
                .filter(_ -> !isDisabled(service));
    }

    /// Returns the effect on each service that is affected, by its name.
    public Map<String, ServiceEffect> of(Outcome outcome) {
        Map<String, ServiceEffect> effects = ofStep(outcome);
        return Event.ColdStart.isAmong(outcome.events()) ? withManualSteps(effects, new ManualSteps(whatIf, List.of(), outcome)) : effects;
    }

    /// The same for the last of some steps. If that is the return after a failure, the effects of both count.
    public Map<String, ServiceEffect> after(List<Outcome> steps) {
        if (!endsWithReturn(steps)) {
            return of(steps.getLast());
        }
        Outcome failure = steps.get(steps.size() - 2);
        Map<String, ServiceEffect> first = ofStep(failure);
        Map<String, ServiceEffect> second = ofStep(steps.getLast());
        Map<String, ServiceEffect> effects = new HashMap<>();
        for (GoalService service : services) {
            String name = service.name();
            if (first.containsKey(name) || second.containsKey(name)) {
                ServiceEffect usual = ServiceEffect.of(ServiceEffect.State.SERVES, service.instances());
                effects.put(name, first.getOrDefault(name, usual).followedBy(second.getOrDefault(name, usual)));
            }
        }
        return withManualSteps(effects, new ManualSteps(whatIf, failure.fenced(), steps.getLast()));
    }

    /// Simulates a failure, and the return if it has one.
    public Map<String, ServiceEffect> of(ClusterCondition state, GoalFailure failure) {
        Predictions predictions = Predictions.of(whatIf);
        Outcome first = predictions.next(state, failure.events());
        return failure.returns().isEmpty() ? of(first)
                : after(List.of(first, predictions.next(first.after(), List.copyOf(failure.returns().keySet()))));
    }

    public static boolean endsWithReturn(List<Outcome> steps) {
        return steps.size() > 1 && consistsOf(steps.getLast(), Event.Return.class)
                && consistsOf(steps.get(steps.size() - 2), Event.Fail.class);
    }

    private static boolean consistsOf(Outcome step, Class<? extends Event> type) {
        return !step.events().isEmpty() && step.events().stream().allMatch(type::isInstance);
    }

    private Map<String, ServiceEffect> ofStep(Outcome outcome) {
        return reader.of(outcome, ImpactStage.after(whatIf, outcome));
    }

    private static Map<String, ServiceEffect> withManualSteps(Map<String, ServiceEffect> effects, ManualSteps steps) {
        effects.replaceAll((service, effect) -> effect.withManualSteps(steps.of(service)));
        return effects;
    }
}
