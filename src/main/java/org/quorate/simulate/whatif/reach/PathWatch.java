package org.quorate.simulate.whatif.reach;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureIndex;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.whatif.membership.HostedQnetd;
import org.quorate.simulate.whatif.state.PathEffects;

/// Tells without a placement whether an outage may cut a path of a service. If not, a sweep can use its shortcuts.
///
/// Resources with the same destinations share their routes, so that the number of routes does not grow with resources times nodes.
public final class PathWatch {

    /// @param nodes the node of the resource, and its host if it is a guest node
    private record Watched(List<Node> nodes, Route route) {}

    private record Alike(List<String> users, FailureIndex<Watched> cut) {}

    /// A route that an outage cuts.
    ///
    /// @param destinations as in [#destinations]
    /// @param nodes        the node of the resource, and its host if it is a guest node
    public record Cut(String destinations, Flow.Purpose purpose, List<Node> nodes) {}

    private final Facts facts;
    private final List<Alike> groups = new ArrayList<>();
    private final boolean needsPlacement;

    public PathWatch(Facts facts) {
        this.facts = facts;
        Reach reach = Reach.of(facts);
        Map<List<?>, List<Reach.User>> byDestinations = reach.users().stream().filter(user -> !user.example().isEmpty())
                .collect(Collectors.groupingBy(user -> List.of(user.example().stream().map(PathWatch::farEnds).toList(), cabling(user))));
        byDestinations.values().forEach(users -> groups.add(new Alike(users.stream().map(Reach.User::name).toList(),
                new FailureIndex<>(FaultTree.of(facts), routes(users), PathWatch::isCut))));
        Stream<Endpoint> servers = reach.users().stream().flatMap(user -> user.example().stream()).flatMap(flow -> farEnds(flow).stream());
        needsPlacement = Stream.concat(servers, facts.nodes().of(Node.Kind.REMOTE).map(Endpoints.of(facts)::of))
                .anyMatch(end -> end.resource().isPresent()) || HostedQnetd.of(facts).exists();
    }

    /// Clients reach a VM at its own ports, which can name a switch.
    private List<?> cabling(Reach.User user) {
        return facts.topology().find(user.primitive().machine(), VirtualMachine.class).filter(_ -> user.has(Flow.Purpose.CLIENTS)).stream()
                .flatMap(vm -> vm.ports().stream()).map(port -> List.of(port.network(), port.through())).toList();
    }

    private static List<Endpoint> farEnds(Flow flow) {
        return flow.purpose() == Flow.Purpose.CLIENTS ? List.of(flow.source()) : flow.destinations();
    }

    private List<Watched> routes(List<Reach.User> users) {
        List<Watched> routes = new ArrayList<>();
        users.stream().flatMap(user -> Flows.of(facts).places(user.primitive()).stream()).distinct().forEach(node -> {
            Optional<Primitive> vm = Endpoints.of(facts).of(node).resource();
            for (Flow flow : Flows.of(facts).of(users.getFirst().primitive(), node)) {
                routes.add(new Watched(List.of(node), Routes.of(facts).of(flow)));
                vm.ifPresent(own -> Flows.of(facts).places(own).forEach(
                        host -> routes.add(new Watched(List.of(node, host), Routes.of(facts).of(flow, Map.of(own.name(), host.name()))))));
            }
        });
        return routes;
    }

    /// @param effects those that hold for any placement
    public boolean mayCut(Outage outage, PathEffects effects) {
        return !effects.failedMonitors().isEmpty() || mayCutElsewhere(outage, effects, Set.of());
    }

    /// The same without the monitors that are known to fail, and without the paths of some nodes that run nothing any more.
    public boolean mayCutElsewhere(Outage outage, PathEffects effects, Set<String> abandoned) {
        return needsPlacement || groups.stream().filter(group -> !effects.stranded().containsAll(group.users()))
                .flatMap(group -> group.cut().matching(outage).stream())
                .anyMatch(cut -> !abandoned.contains(cut.nodes().getFirst().name()));
    }

    /// Whether a route ends at a resource of this cluster or at a qnetd host in it, so that it is known only with a placement.
    public boolean needsPlacement() {
        return needsPlacement;
    }

    /// Returns, by primitive, a name that is the same for those with the same destinations.
    public Map<String, String> destinations() {
        Map<String, String> names = new HashMap<>();
        groups.forEach(group -> group.users().forEach(user -> names.put(user, destinations(group))));
        return names;
    }

    private static String destinations(Alike group) {
        return "destinations of " + group.users().getFirst();
    }

    /// Returns the cut routes of resources on all nodes where they may run.
    public List<Cut> cuts(Outage outage) {
        List<Cut> cuts = new ArrayList<>();
        for (Alike group : groups) {
            group.cut().matching(outage)
                    .forEach(each -> cuts.add(new Cut(destinations(group), each.route().flow().purpose(), each.nodes())));
        }
        return cuts;
    }

    private static boolean isCut(Watched watched, Outage outage) {
        return outage.works(watched.nodes().getFirst()) && outage.works(watched.nodes().getLast()) && !watched.route().isOpen(outage);
    }
}
