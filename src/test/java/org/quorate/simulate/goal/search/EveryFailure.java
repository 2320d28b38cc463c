package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Element;
import org.quorate.model.FailureKind;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Simulates every failure after every move. It lists both by itself, and uses nothing of the search.
final class EveryFailure {

    static final long DOWN = Long.MAX_VALUE;

    /// @param seconds the downtime, or [#DOWN]
    record Witness(long seconds, List<Event> steps) {
    }

    private final Facts facts;
    private final WhatIf whatIf;
    private final Map<List<Event>, ClusterCondition> states = new LinkedHashMap<>();

    EveryFailure(Facts facts) {
        this.facts = facts;
        whatIf = WhatIf.of(facts);
        Map<Map<String, Optional<String>>, Outcome> byPlacement = new LinkedHashMap<>();
        byPlacement.put(whatIf.next(whatIf.running(), List.of()).placement(), whatIf.next(whatIf.running(), List.of()));
        for (Services.Unit unit : Services.of(facts).units()) {
            for (Node node : unit.kind() == Services.Kind.SUPPORT ? List.<Node>of() : facts.nodes().all()) {
                Outcome moved = whatIf.next(whatIf.running(), List.of(new Event.Move(unit.name(), node.name())));
                boolean stays = moved.fates().stream()
                        .anyMatch(fate -> unit.members().contains(fate.resource()) && fate.to().equals(Optional.of(node.name())));
                if (stays && moved.lost().isEmpty()) {
                    byPlacement.putIfAbsent(moved.placement(), moved);
                }
            }
        }
        byPlacement.values().forEach(each -> states.put(each.events(), each.events().isEmpty() ? whatIf.running() : each.after()));
    }

    /// Returns the worst result of each service that is ever interrupted.
    Map<String, Witness> worst(FailureKind kind, boolean duringMaintenance) {
        Map<String, Witness> worst = new HashMap<>();
        states.forEach((moves, state) -> {
            addWorst(kind, moves, state, worst);
            for (Node node : duringMaintenance ? facts.nodes().all() : List.<Node>of()) {
                if (node.kind() != Node.Kind.GUEST) {
                    Event out = node.isClusterNode() ? new Event.Shutdown(Part.of(node.element())) : new Event.Standby(node.name(), true);
                    addWorst(kind, followed(moves, List.of(out)), whatIf.next(state, List.of(out)).after(), worst);
                }
            }
        });
        worst.values().removeIf(each -> each.seconds() == 0);
        return worst;
    }

    private void addWorst(FailureKind kind, List<Event> before, ClusterCondition state, Map<String, Witness> worst) {
        for (List<Event> failure : failures(kind, state)) {
            Outcome outcome = whatIf.next(state, failure);
            List<ImpactStage> steps = new ArrayList<>(List.of(ImpactStage.after(whatIf, outcome)));
            if (kind == FailureKind.RETURN) {
                steps.add(ImpactStage.after(whatIf, whatIf.next(outcome.after(), returns(failure))));
            }
            for (Services.Unit unit : steps.getFirst().units()) {
                List<ServiceEffect> own = steps.stream().map(step -> step.effect(unit)).toList();
                long millis = own.stream().flatMap(each -> each.downtime().stream()).mapToLong(Downtime::typical).sum();
                long seconds = own.stream().anyMatch(ServiceEffect::isDown) ? DOWN : Downtime.toSeconds(millis);
                worst.merge(unit.name(), new Witness(seconds, followed(before, failure)),
                        BinaryOperator.maxBy(Comparator.comparingLong(Witness::seconds)));
            }
        }
    }

    private List<Event> returns(List<Event> failure) {
        Outage outage = FaultTree.of(facts).outage(FailureList.parts(failure));
        Stream<Part> machines = facts.nodes().clusterNodes().stream().filter(node -> !outage.works(node)).map(EveryFailure::machine);
        return Stream.concat(FailureList.parts(failure).stream(), machines).distinct().<Event>map(Event.Return::new).toList();
    }

    private static Part machine(Node node) {
        return Part.of(node.machine().orElse(node.element()));
    }

    private List<List<Event>> coldStarts() {
        List<List<Event>> starts = new ArrayList<>(List.of(List.of(new Event.ColdStart(Optional.empty()))));
        for (Node node : facts.nodes().clusterNodes().size() > 1 ? facts.nodes().clusterNodes() : List.<Node>of()) {
            starts.add(List.of(new Event.ColdStart(Optional.of(machine(node)))));
        }
        return starts;
    }

    private static List<Event> followed(List<Event> first, List<Event> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private List<List<Event>> failures(FailureKind kind, ClusterCondition state) {
        return switch (kind) {
            case CRASH -> crashes(state);
            case COLD_START -> coldStarts();
            case HOST, RETURN -> each(whole(Host.class), facts.nodes().all().stream()
                    .filter(node -> node.kind() != Node.Kind.GUEST && node.machine().isEmpty()).map(node -> Part.of(node.element())));
            case NETWORK -> each(whole(Switch.class),
                    parts(Part.Aspect.PORT).filter(port -> facts.topology().find(port.element(), Host.class).isPresent()));
            case POWER -> each(Stream.concat(whole(PowerFeed.class), whole(Pdu.class)), parts(Part.Aspect.SUPPLY));
            case STORAGE -> each(whole(SharedStorage.class), Stream.empty());
            case RACK -> each(whole(Rack.class), Stream.empty());
            case SITE -> each(whole(Site.class), whole(SiteLink.class));
            case NODES -> pairsOfNodes();
        };
    }

    private List<List<Event>> crashes(ClusterCondition state) {
        List<List<Event>> crashes = new ArrayList<>();
        for (Services.Unit unit : Services.of(facts).units()) {
            for (Primitive primitive : facts.resources().primitives(unit.resource()).toList()) {
                state.running().roles(primitive.name()).keySet().stream().filter(node -> facts.nodes().find(node).isPresent())
                        .forEach(node -> crashes.add(List.of(new Event.Crash(Part.of(primitive.id()), Optional.of(node)))));
            }
        }
        return crashes;
    }

    /// Includes each node alone.
    private List<List<Event>> pairsOfNodes() {
        List<Event> losses = facts.nodes().clusterNodes().stream()
                .<Event>map(node -> new Event.Fail(Part.of(node.machine().orElse(node.element())))).toList();
        List<List<Event>> pairs = new ArrayList<>();
        for (int i = 0; i < losses.size(); i++) {
            for (Event second : losses.subList(i, losses.size())) {
                pairs.add(Stream.of(losses.get(i), second).distinct().toList());
            }
        }
        return pairs;
    }

    private static List<List<Event>> each(Stream<Part> first, Stream<Part> second) {
        return Stream.concat(first, second).map(part -> List.<Event>of(new Event.Fail(part))).toList();
    }

    private Stream<Part> whole(Class<? extends Element> type) {
        return facts.topology().all(type).map(each -> Part.of(each.id()));
    }

    private Stream<Part> parts(Part.Aspect aspect) {
        return FaultTree.of(facts).parts().stream().filter(part -> part.aspect() == aspect);
    }
}
