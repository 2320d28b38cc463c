package org.quorate.simulate.whatif.reach;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.model.CibBoolean;
import org.quorate.model.Group;
import org.quorate.model.NvSet;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Finds what must serve before a primitive can serve its clients: what it starts after by a mandatory ordering constraint or in a group,
/// and its storage servers, directly or in a chain. Safe for several threads.
public final class ClientNeeds {

    /// @param waiting the primitives that have a boot time or a grace period
    private record Needs(List<String> waiting, List<String> servers) {

        static final Needs NONE = new Needs(List.of(), List.of());
    }

    private final Facts facts;
    private final Set<String> waiting = new HashSet<>();
    private final Map<String, List<String>> servers = new HashMap<>();
    private final Map<String, List<String>> predecessors = new HashMap<>();
    private final Map<String, Needs> needs = new ConcurrentHashMap<>();

    private ClientNeeds(Facts facts) {
        this.facts = facts;
        List<Primitive> primitives = facts.topology().all(Primitive.class).toList();
        List<Primitive> withWait = primitives.stream().filter(each -> OperationTimes.clientWait(facts, each) > 0).toList();
        withWait.forEach(each -> waiting.add(each.name()));
        List<Primitive> withGrace = withWait.stream().filter(each -> OperationTimes.grace(facts, each) > 0).toList();
        primitives.forEach(each -> addServers(each.name(), withGrace));
        if (!waiting.isEmpty() || !servers.isEmpty()) {
            facts.topology().all(Group.class).forEach(this::addGroup);
            facts.startOrder().orders().stream().filter(ClientNeeds::isNeed).forEach(this::addOrder);
        }
    }

    public static ClientNeeds of(Facts facts) {
        return facts.keep(ClientNeeds.class, () -> new ClientNeeds(facts));
    }

    /// Returns the primitives whose boot or grace period a primitive's clients wait for, apart from its own.
    public List<String> waitsOf(String primitive) {
        return needs(primitive).waiting();
    }

    /// Returns the storage servers without which a primitive hangs, even if it keeps running.
    public List<String> serversOf(String primitive) {
        return needs(primitive).servers();
    }

    /// A client names only an address. The server with the grace period runs with that address, and may start after it.
    private void addServers(String client, List<Primitive> withGrace) {
        for (String server : Reach.of(facts).storageServers(client)) {
            List<String> own = servers.computeIfAbsent(client, _ -> new ArrayList<>());
            own.add(server);
            Resource address = facts.resources().find(server).orElseThrow();
            withGrace.stream().filter(each -> runTogether(each, address)).forEach(each -> own.add(each.name()));
        }
    }

    private boolean runTogether(Resource one, Resource other) {
        Resource first = facts.resources().outermost(one);
        Resource second = facts.resources().outermost(other);
        return first.equals(second) || facts.colocations().follows(first, second) || facts.colocations().follows(second, first);
    }

    private void addGroup(Group group) {
        if (NvSet.text(group.metaAttributes(), "ordered").filter(CibBoolean::isFalse).isEmpty()) {
            for (int i = 1; i < group.members().size(); i++) {
                predecessors.computeIfAbsent(group.members().get(i), _ -> new ArrayList<>()).add(group.members().get(i - 1));
            }
        }
    }

    private static boolean isNeed(OrderConstraint order) {
        return order.isMandatory() && Stream.concat(order.firstAction().stream(), order.thenAction().stream())
                .noneMatch(action -> action.equals("stop") || action.equals("demote"));
    }

    private void addOrder(OrderConstraint order) {
        List<String> firsts = primitives(order.first());
        primitives(order.then()).forEach(then -> predecessors.computeIfAbsent(then, _ -> new ArrayList<>()).addAll(firsts));
    }

    private List<String> primitives(String resource) {
        return facts.resources().find(resource).stream().flatMap(facts.resources()::primitives).map(Primitive::name).toList();
    }

    private Needs needs(String primitive) {
        boolean hasNeeds = predecessors.containsKey(primitive) || servers.containsKey(primitive);
        return hasNeeds ? needs.computeIfAbsent(primitive, this::collect) : Needs.NONE;
    }

    private Needs collect(String primitive) {
        List<String> reached = new ArrayList<>(List.of(primitive));
        Set<String> seen = new HashSet<>(reached);
        List<String> storage = new ArrayList<>();
        for (int i = 0; i < reached.size(); i++) {
            List<String> own = servers.getOrDefault(reached.get(i), List.of());
            storage.addAll(own);
            Stream.concat(own.stream(), predecessors.getOrDefault(reached.get(i), List.of()).stream()).filter(seen::add)
                    .forEach(reached::add);
        }
        return new Needs(reached.stream().skip(1).filter(waiting::contains).toList(), storage.stream().distinct().toList());
    }
}
