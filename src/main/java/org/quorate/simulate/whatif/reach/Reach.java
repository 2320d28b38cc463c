package org.quorate.simulate.whatif.reach;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.CachedRoute;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Route;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;

/// Keeps the routes that each resource needs on each node. They are built on first use. Safe for several threads.
public final class Reach {

    /// A primitive that has flows, or a known fault on some node.
    static final class User {

        private final Primitive primitive;
        private final Optional<Remote> remote;
        private final List<Flow> example;
        private final List<List<String>> storageCopies;
        private final List<String> storageServers;
        private final Set<Purpose> purposes = EnumSet.noneOf(Purpose.class);
        private final Map<String, List<CachedRoute>> routes = new ConcurrentHashMap<>();
        private final Map<String, Boolean> moves = new ConcurrentHashMap<>();

        private User(Primitive primitive, Optional<Remote> remote, List<Flow> example) {
            this.primitive = primitive;
            this.remote = remote;
            this.example = example;
            storageCopies = example.stream().filter(flow -> flow.purpose() == Purpose.STORAGE).map(Flow::destinations)
                    .filter(copies -> copies.stream().allMatch(copy -> copy.resource().isPresent()))
                    .map(copies -> copies.stream().map(copy -> copy.resource().orElseThrow().name()).toList()).toList();
            storageServers = storageCopies.stream().filter(copies -> copies.size() == 1).map(List::getFirst).toList();
            example.forEach(flow -> purposes.add(flow.purpose()));
            remote.ifPresent(_ -> purposes.add(Purpose.REMOTE_CONNECTION));
        }

        Primitive primitive() {
            return primitive;
        }

        String name() {
            return primitive.name();
        }

        /// Returns its flows on one node, without its connection.
        List<Flow> example() {
            return example;
        }

        boolean has(Purpose purpose) {
            return purposes.contains(purpose);
        }
    }

    private final Facts facts;
    private final Map<String, User> users = new LinkedHashMap<>();

    private Reach(Facts facts) {
        this.facts = facts;
        Map<String, Remote> remotes = new HashMap<>();
        facts.remotes().forEach(remote -> remotes.putIfAbsent(remote.resource().name(), remote));
        facts.nodes().all().stream().limit(1).forEach(node -> facts.topology().all(Primitive.class)
                .map(each -> new User(each, Optional.ofNullable(remotes.get(each.name())), Flows.of(facts).of(each, node)))
                .filter(user -> !user.purposes.isEmpty() || KnownFaults.of(facts).failsSomewhere(user.name()))
                .forEach(user -> users.putIfAbsent(user.name(), user)));
    }

    public static Reach of(Facts facts) {
        return facts.keep(Reach.class, () -> new Reach(facts));
    }

    Collection<User> users() {
        return users.values();
    }

    Optional<User> user(String instance) {
        return Optional.ofNullable(users.get(Assignment.resource(instance)));
    }

    /// @param placement the node of each running resource; empty: VMs and floating IP addresses are on a connected host
    List<Route> routes(User user, Node node, Optional<Map<String, String>> placement) {
        List<CachedRoute> known = user.routes.get(node.name());
        List<Route> routes = new ArrayList<>();
        for (CachedRoute route : known != null ? known : user.routes.computeIfAbsent(node.name(), _ -> build(user, node))) {
            routes.add(route.get(placement));
        }
        return routes;
    }

    /// Returns the routes of an instance on a node; none if either is not in the design.
    List<Route> routes(String instance, String node, Map<String, String> placement) {
        return user(instance).flatMap(user -> facts.nodes().find(node).map(found -> routes(user, found, Optional.of(placement))))
                .orElse(List.of());
    }

    boolean dependsOnPlacement(User user, Node node) {
        Boolean known = user.moves.get(node.name());
        return known != null ? known : user.moves.computeIfAbsent(node.name(),
                _ -> routes(user, node, Optional.empty()).stream().anyMatch(route -> route.flow().movesWithResources()));
    }

    private List<CachedRoute> build(User user, Node node) {
        List<Flow> flows = new ArrayList<>(Flows.of(facts).of(user.primitive, node));
        user.remote.ifPresent(remote -> {
            flows.add(Flows.of(facts).remoteConnection(node, remote));
            flows.addAll(Flows.of(facts).sbdOfRemote(remote.node()));
        });
        return flows.stream().map(flow -> new CachedRoute(facts, flow)).toList();
    }

    /// Returns the servers of each volume or share of a primitive that only resources of this cluster serve.
    List<List<String>> storageCopies(String primitive) {
        return user(primitive).map(user -> user.storageCopies).orElse(List.of());
    }

    /// Returns the resources of this cluster that alone serve a volume or share of a primitive.
    public List<String> storageServers(String primitive) {
        return user(primitive).map(user -> user.storageServers).orElse(List.of());
    }
}
