package org.quorate.simulate.goal.search;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.FailureKind;
import org.quorate.model.Topology;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.quorum.NodeLosses;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.text.Names;

/// Names the failures of each kind in the [FailureList], and the losses of nodes.
final class GoalFailures {

    private final WhatIf whatIf;
    private final Facts facts;
    private final Topology topology;

    GoalFailures(WhatIf whatIf) {
        this.whatIf = whatIf;
        facts = whatIf.facts();
        topology = facts.topology();
    }

    /// For [FailureKind#NODES], returns the loss of each single node.
    List<GoalFailure> of(FailureKind kind, ClusterCondition condition) {
        Stream<Event> events = switch (kind) {
            case NODES -> facts.nodes().clusterNodes().stream().map(this::loss);
            case RETURN -> FailureList.of(facts).of(FailureKind.HOST, condition).stream();
            case COLD_START -> coldStarts();
            default -> FailureList.of(facts).of(kind, condition).stream();
        };
        return events.map(event -> failure(kind, List.of(event))).toList();
    }

    /// A cluster of one node cannot start without it.
    private Stream<Event> coldStarts() {
        List<Node> nodes = facts.nodes().clusterNodes();
        Stream<Optional<Part>> absent = nodes.stream().filter(_ -> nodes.size() > 1).map(node -> Optional.of(NodeLosses.part(facts, node)));
        return Stream.concat(Stream.of(Optional.<Part>empty()), absent).distinct().map(Event.ColdStart::new);
    }

    GoalFailure failure(FailureKind kind, List<Event> events) {
        GoalFailure failure = failure(events);
        if (kind != FailureKind.RETURN) {
            return failure;
        }
        Set<Part> parts = new LinkedHashSet<>(failure.parts());
        Outage outage = FaultTree.of(facts).outage(parts);
        // The cluster nodes in the VMs of a hypervisor are fenced, and stay down unless they return too.
        facts.nodes().clusterNodes().stream().filter(node -> !outage.works(node)).forEach(node -> parts.add(NodeLosses.part(facts, node)));
        Map<Event, String> returns = new LinkedHashMap<>();
        parts.stream().map(Event.Return::new).forEach(event -> returns.put(event, whatIf.words().of(event)));
        return new GoalFailure(events, failure.words(), failure.phrase() + " and returns", Collections.unmodifiableMap(returns));
    }

    GoalFailure lossOf(List<Node> nodes) {
        return failure(nodes.stream().map(this::loss).distinct().toList());
    }

    private Event loss(Node node) {
        return new Event.Fail(NodeLosses.part(facts, node));
    }

    /// Whether a failure is one of a kind, wherever the resources run.
    boolean includes(FailureKind kind, GoalFailure failure) {
        List<Event> events = failure.events();
        int most = kind == FailureKind.NODES ? topology.intentions().survive().orElse(0) : 1;
        if (events.isEmpty() || events.size() > most) {
            return false;
        }
        if (failure.returns().isEmpty() == (kind == FailureKind.RETURN)) {
            return false;
        }
        if (kind == FailureKind.CRASH && events.getFirst() instanceof Event.Crash crash) {
            return crash.at().isPresent() || Endpoints.of(facts).isManagedVm(crash.part())
                    || of(kind, whatIf.running()).stream().anyMatch(each -> each.events().equals(events));
        }
        return of(kind, whatIf.running()).stream().flatMap(each -> each.events().stream()).toList().containsAll(events);
    }

    GoalFailure failure(List<Event> events) {
        return new GoalFailure(events, events.stream().map(whatIf.words()::of).toList(),
                Names.listed(events.stream().map(whatIf.words()::phrase).toList()));
    }
}
