package org.quorate.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Clone;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Topology;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.NodeState;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Simulates a design as a user would, with events and further constraints. It shares no code with the trials of the rules.
final class SimulatedCluster {

    /// The cluster starts nothing for these reasons until an administrator acts, so a simulation shows no placement.
    private static final Set<Reason> WAITING = Set.of(Reason.UNMANAGED, Reason.STOP_ALL, Reason.TICKET, Reason.STARTUP_FENCING,
            Reason.UNFENCING, Reason.REFUSED, Reason.UNNOTIFIED, Reason.UNNAMED, Reason.MISCONFIGURED);

    private final Facts facts;
    private final WhatIf whatIf;

    SimulatedCluster(Topology topology) {
        facts = Placement.startable(Facts.of(topology));
        whatIf = WhatIf.of(facts);
    }

    ClusterCondition start() {
        return whatIf.running();
    }

    /// Whether the cluster does not come up, or the resource waits for an administrator.
    boolean waits(Resource resource) {
        return whatIf.refusal().isPresent() || Placement.estimate(facts).idle().stream()
                .anyMatch(idle -> WAITING.contains(idle.root()) && facts.resources().isIn(idle.resource(), resource));
    }

    boolean runs(Resource resource) {
        return !nodes(start(), resource).isEmpty();
    }

    /// Whether each primitive of a resource runs somewhere.
    boolean runsInFull(ClusterCondition condition, Resource resource) {
        return !nodes(condition, resource).isEmpty()
                && facts.resources().primitives(resource).allMatch(part -> !nodes(condition, part).isEmpty());
    }

    boolean isInService(String node) {
        NodeState state = start().running().node(node);
        return state.online() && !state.standby() && !state.maintenance();
    }

    /// Returns the nodes where any part of a resource runs. The service of a bundle runs where its container does.
    Set<String> nodes(ClusterCondition condition, Resource resource) {
        return instances(resource).flatMap(instance -> Stream.ofNullable(condition.placement().get(instance)))
                .filter(node -> facts.nodes().find(node).isPresent()).collect(Collectors.toSet());
    }

    /// Returns the nodes where all members of a group run.
    Set<String> nodesOfAll(ClusterCondition condition, Resource resource) {
        Set<String> nodes = new HashSet<>(nodes(condition, resource));
        if (resource instanceof Group) {
            List<Primitive> members = facts.resources().primitives(resource).toList();
            members.forEach(member -> nodes.retainAll(nodes(condition, member)));
        }
        return nodes;
    }

    Set<String> promoted(ClusterCondition condition, Resource resource) {
        return facts.nodes().all().stream().map(Node::name)
                .filter(node -> instances(resource).anyMatch(instance -> condition.running().isPromoted(instance, node)))
                .collect(Collectors.toSet());
    }

    private Stream<String> instances(Resource resource) {
        return start().running().problem().instancesWithin(resource.name()).stream();
    }

    Outcome after(ClusterCondition before, List<Event> events) {
        return whatIf.next(before, events);
    }

    /// A further step lets replicas catch up.
    ClusterCondition standby(ClusterCondition before, Collection<String> nodes, boolean on) {
        Outcome first = after(before, nodes.stream().<Event>map(node -> new Event.Standby(node, on)).toList());
        return after(first.after(), List.of()).after();
    }

    /// Whether bans can bring a resource to a node: first its own, then also those of its primaries and of all other resources.
    boolean canRun(Resource resource, String node) {
        Resource whole = facts.resources().outermost(resource);
        if (nodes(start(), resource).contains(node) || runsWith(resource, node, bansElsewhere(whole, node))) {
            return true;
        }
        List<Resource> needed = Stream.concat(Stream.of(whole), facts.colocations().followed(whole).stream()).toList();
        List<LocationConstraint> bans = new ArrayList<>();
        needed.forEach(each -> bans.addAll(bansElsewhere(each, node)));
        if (runsWith(resource, node, bans)) {
            return true;
        }
        facts.resources().topLevel().filter(other -> !needed.contains(other) && !(other instanceof Clone))
                .forEach(other -> bans.add(ban(other, node)));
        return runsWith(resource, node, bans);
    }

    /// An ordering constraint decides when a resource starts, and not where.
    private boolean runsWith(Resource resource, String node, List<LocationConstraint> bans) {
        List<ElementId> orders = facts.topology().all(OrderConstraint.class).map(Element::id).toList();
        Designs designs = Designs.from(facts.topology().withElements(facts.topology().elements().without(orders)));
        bans.forEach(designs::with);
        SimulatedCluster banned = new SimulatedCluster(designs.design().topology());
        return banned.nodes(banned.start(), resource).contains(node);
    }

    private List<LocationConstraint> bansElsewhere(Resource resource, String node) {
        return facts.nodes().all().stream().map(Node::name).distinct().filter(other -> !other.equals(node))
                .map(other -> ban(resource, other)).toList();
    }

    private static LocationConstraint ban(Resource resource, String node) {
        String name = "law-" + resource.name() + "-" + node;
        return new LocationConstraint(Designs.id(name), name, new LocationConstraint.Named(resource.name()), Optional.empty(),
                new LocationConstraint.OnNode(node, new Score("-INFINITY")), Optional.empty(), Foreign.NONE);
    }
}
