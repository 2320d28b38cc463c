package org.quorate.simulate.trial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Bundle;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.NodeState;
import org.quorate.simulate.schedule.PathLimits;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.Startup;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// A design's cluster after a fresh start, and the changes that trials make to it. A draft without a fence device gets a watchdog.
final class TrialCluster {

    /// The configuration itself decides that a resource does not run. Any other reason ends when an administrator acts.
    private static final Set<Reason> CONFIGURED = Set.of(Reason.TARGET_ROLE, Reason.BANNED, Reason.COLOCATION, Reason.CAPACITY,
            Reason.NO_NODE, Reason.GROUP, Reason.ORDER, Reason.GUEST, Reason.CIRCLE, Reason.INSTANCES);

    private final Facts facts;
    private final WhatIf whatIf;
    private final SchedulingProblem problem;
    private final Set<String> waiting = new HashSet<>();

    /// The stable states without some nodes, and after their return.
    record Absence(ClusterState during, ClusterState after) {}

    /// An imported status is ignored, because a finding is about the configuration.
    TrialCluster(Facts design) {
        facts = Placement.startable(StartState.of(design).isImported() ? Facts.of(design.topology()) : design);
        whatIf = WhatIf.of(facts);
        problem = start().problem();
        for (Idle idle : Placement.estimate(facts).idle()) {
            if (!CONFIGURED.contains(idle.root())) {
                facts.resources().find(idle.resource()).ifPresent(each -> waiting.add(facts.resources().outermost(each).name()));
            }
        }
    }

    ClusterState start() {
        return whatIf.running().running();
    }

    /// Whether an outermost resource waits for an administrator, for example in maintenance mode or without its ticket.
    boolean waits(Resource resource) {
        return waiting.contains(resource.name());
    }

    boolean isInService(String node) {
        NodeState state = start().node(node);
        return state.online() && !state.standby() && !state.maintenance();
    }

    /// Returns the nodes where any part of a resource runs, or is promoted.
    Set<String> nodes(ClusterState state, Resource resource, boolean isPromoted) {
        Set<String> nodes = new HashSet<>();
        for (String primitive : primitives(resource)) {
            state.roles(primitive).forEach((node, role) -> {
                if (!isPromoted || role == Role.PROMOTED) {
                    nodes.add(node);
                }
            });
        }
        return nodes;
    }

    /// Standby takes the place of a failure, so that the result does not depend on fencing.
    Optional<Absence> absence(List<String> nodes) {
        return stable(whatIf.running(), standby(nodes, true)).flatMap(
                during -> stable(during, standby(nodes, false)).map(after -> new Absence(during.running(), after.running())));
    }

    private static List<Event> standby(List<String> nodes, boolean on) {
        return nodes.stream().<Event>map(node -> new Event.Standby(node, on)).toList();
    }

    /// Returns the stable state when a resource can no longer start on some nodes.
    Optional<ClusterState> failing(Resource resource, Set<String> nodes) {
        List<Event> events = new ArrayList<>();
        for (Primitive part : facts.resources().primitives(resource).toList()) {
            nodes.stream().sorted().forEach(node -> events.add(new Event.StartFails(part.name(), node)));
        }
        return stable(whatIf.running(), events).map(ClusterCondition::running);
    }

    /// Empty if the cluster has no quorum, or if a failing operation causes fencing and so hides the effect of the scores.
    private Optional<ClusterCondition> stable(ClusterCondition before, List<Event> events) {
        if (whatIf.refusal().isPresent()) {
            return Optional.empty();
        }
        Outcome outcome = Predictions.of(whatIf).next(before, events);
        return outcome.isQuorate() && outcome.fenced().isEmpty() ? Optional.of(outcome.after()) : Optional.empty();
    }

    /// Returns the nodes that a resource is assigned to in a fresh start with further bans. Its start may still wait for another.
    Set<String> assigned(Resource resource, Map<Resource, Set<String>> bans) {
        Map<String, Placed> places = Startup.of(problem, limits(bans)).assignment().places();
        // No member of a group starts without the first.
        String leader = resource instanceof Group group ? group.members().getFirst() : resource.name();
        return problem.instancesWithin(leader).stream().flatMap(instance -> Stream.ofNullable(places.get(instance)))
                .flatMap(placed -> placed.node().stream()).collect(Collectors.toSet());
    }

    private PathLimits limits(Map<Resource, Set<String>> bans) {
        Map<String, Set<String>> refused = new HashMap<>();
        bans.forEach((resource, nodes) -> primitives(resource).forEach(primitive -> refused.put(primitive, nodes)));
        return new PathLimits(refused, Map.of(), Set.of());
    }

    /// Includes the containers of a bundle. Its connections can run on another node than their containers.
    private List<String> primitives(Resource resource) {
        return problem.instancesWithin(resource.name()).stream()
                .filter(instance -> !(resource instanceof Bundle && problem.isConnection(instance))).map(Assignment::resource).distinct()
                .toList();
    }
}
