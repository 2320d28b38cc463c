package org.quorate.simulate.lasting;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Bundle;
import org.quorate.model.Resource;
import org.quorate.simulate.lasting.OtherServices.Effect;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.Warning;

/// Simulates the lasting faults of the instance that a crash names. Safe for several threads.
final class FaultTrial {

    /// @param start the effects on other services if it cannot start again
    /// @param stop  the same if it cannot stop
    record Result(Map<String, Effect> start, Map<String, Effect> stop, StopResponse response) {
    }

    private final WhatIf whatIf;
    private final Facts facts;
    /// Without those that are down before any fault. A design without services has its guest VMs instead.
    private final Set<String> services;

    FaultTrial(WhatIf whatIf) {
        this.whatIf = whatIf;
        facts = whatIf.facts();
        Services.Kind kind = Services.of(facts).names().isEmpty() ? Services.Kind.GUEST_VM : Services.Kind.SERVICE;
        List<String> down = SingleFailures.of(whatIf).result(List.of()).down();
        services = Services.of(facts).units().stream().filter(unit -> unit.kind() == kind && !down.contains(unit.name()))
                .map(Services.Unit::name).collect(Collectors.toSet());
    }

    /// A primitive, or a bundle that runs only containers.
    Resource resource(Event.Crash crash) {
        return facts.topology().find(crash.part().element(), Resource.class).orElseThrow();
    }

    String node(Event.Crash crash) {
        return crash.at().orElseGet(() -> Objects.requireNonNull(whatIf.running().placement().get(instance(crash))));
    }

    /// The replica of a bundle is a guest node.
    Node.Kind nodeKind(Event.Crash crash) {
        return facts.nodes().find(node(crash)).map(Node::kind).orElse(Node.Kind.GUEST);
    }

    private List<String> instances(Event.Crash crash) {
        return whatIf.running().running().problem().serviceInstances(resource(crash).name());
    }

    private String instance(Event.Crash crash) {
        Map<String, String> placement = whatIf.running().placement();
        return instances(crash).stream().filter(placement::containsKey)
                .filter(each -> crash.at().stream().allMatch(node -> node.equals(placement.get(each)))).findFirst().orElseThrow();
    }

    Result of(Event.Crash crash) {
        Outcome stop = Predictions.of(whatIf).next(whatIf.running(), List.of(new Event.StopFails(instance(crash))));
        return new Result(failedStart(crash), effects(crash, stop), response(crash, stop));
    }

    /// A single resource fails where it runs, and then wherever it moves. The other instances of a clone keep running.
    private Map<String, Effect> failedStart(Event.Crash crash) {
        boolean isContainer = resource(crash) instanceof Bundle;
        String name = isContainer ? instance(crash) : resource(crash).name();
        boolean isSingle = isContainer ? instances(crash).size() == 1 : instance(crash).equals(name);
        Event refusal = new Event.StartFails(name, node(crash));
        // The crash of a resource in a bundle would take all replicas.
        List<Event> events = isSingle || crash.at().isPresent() ? List.of(crash, refusal) : List.of(refusal);
        Outcome first = Predictions.of(whatIf).next(whatIf.running(), events);
        List<Map<String, Effect>> steps = new ArrayList<>(List.of(effects(crash, first)));
        if (isSingle && first.after().placement().containsKey(name)) {
            steps.add(effects(crash, Predictions.of(whatIf).next(first.after(), List.of(new Event.Fail(crash.part())))));
        }
        return OtherServices.worst(steps);
    }

    private Map<String, Effect> effects(Event.Crash crash, Outcome outcome) {
        String own = facts.resources().outermost(resource(crash)).name();
        Map<String, Effect> effects = new LinkedHashMap<>();
        ImpactStage results = ImpactStage.after(whatIf, outcome);
        for (Services.Unit unit : results.units(effect -> effect.isDown() || effect.isInterrupted())) {
            if (services.contains(unit.name()) && !unit.name().equals(own)) {
                effects.put(unit.name(), results.effect(unit).isDown() ? Effect.STOPPED : Effect.INTERRUPTED);
            }
        }
        return effects;
    }

    /// To fence a guest node is to stop its VM or container.
    private StopResponse response(Event.Crash crash, Outcome outcome) {
        if (!outcome.fenced().isEmpty()) {
            return outcome.fenced().stream().allMatch(FencingOutcome::possible) ? StopResponse.FENCED : StopResponse.UNFENCEABLE;
        }
        if (outcome.warnings().stream().anyMatch(Warning.StopBlocked.class::isInstance)) {
            return StopResponse.BLOCKED;
        }
        boolean stopsGuest = whatIf.running().running().problem().container(node(crash)).flatMap(outcome::fate)
                .filter(fate -> fate.turn() != Turn.KEPT).isPresent();
        return stopsGuest ? StopResponse.FENCED : StopResponse.OTHER;
    }
}
