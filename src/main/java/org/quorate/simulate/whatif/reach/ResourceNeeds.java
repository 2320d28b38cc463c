package org.quorate.simulate.whatif.reach;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.model.Group;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Score;

/// Lists the primitives that each primitive needs directly, and the floating IP addresses at which clients reach it.
final class ResourceNeeds {

    private final Facts facts;
    private final Map<String, Set<String>> needed = new HashMap<>();
    private final Map<String, Set<String>> addresses = new HashMap<>();

    private ResourceNeeds(Facts facts) {
        this.facts = facts;
        facts.topology().all(Group.class).forEach(group -> {
            for (int i = 1; i < group.members().size(); i++) {
                add(group.members().get(i), group.members().get(i - 1));
            }
            addAddresses(group.name(), group.name());
        });
        facts.startOrder().orders().stream().filter(order -> order.isMandatory() && startsFirst(order))
                .forEach(order -> add(order.then(), order.first()));
        facts.colocations().all().stream().filter(colocation -> colocation.weight() >= Score.LIMIT).forEach(colocation -> {
            add(colocation.resource(), colocation.with());
            if (primitives(colocation.resource()).noneMatch(this::servesClients)) {
                addAddresses(colocation.with(), colocation.resource());
            }
        });
        Prerequisite.all(facts).forEach(each -> add(each.user().name(), each.bringer().name()));
    }

    static ResourceNeeds of(Facts facts) {
        return facts.keep(ResourceNeeds.class, () -> new ResourceNeeds(facts));
    }

    Set<String> needed(String primitive) {
        return needed.getOrDefault(primitive, Set.of());
    }

    Set<String> addresses(String primitive) {
        return addresses.getOrDefault(primitive, Set.of());
    }

    /// Whether a primitive serves clients, and has no floating IP address for them.
    boolean usesNodeAddress(String primitive) {
        return addresses(primitive).isEmpty() && primitives(primitive).anyMatch(this::servesClients);
    }

    private static boolean startsFirst(OrderConstraint order) {
        return Set.of("start", "promote").containsAll(List.of(order.firstAction().orElse("start"), order.waitingAction()));
    }

    private void add(String dependent, String primary) {
        primitives(dependent).forEach(each -> link(needed, each, primitives(primary)));
    }

    private void addAddresses(String service, String holder) {
        primitives(service).filter(this::servesClients)
                .forEach(each -> link(addresses, each, primitives(holder).filter(other -> facts.agent(other).claims(Asset.ADDRESS))));
    }

    private static void link(Map<String, Set<String>> links, Primitive from, Stream<Primitive> to) {
        to.map(Primitive::name).forEach(links.computeIfAbsent(from.name(), _ -> new LinkedHashSet<>())::add);
    }

    private boolean servesClients(Primitive primitive) {
        return Stream.of(AgentTrait.ADDRESS, AgentTrait.STORAGE, AgentTrait.CLUSTER_STORAGE, AgentTrait.CONNECTIVITY, AgentTrait.WATCHER,
                AgentTrait.MACHINE).noneMatch(facts.agent(primitive)::is);
    }

    private Stream<Primitive> primitives(String resource) {
        return facts.resources().find(resource).stream().flatMap(facts.resources()::primitives)
                .filter(each -> !facts.isFenceDevice(each) && !facts.isRemoteConnection(each));
    }
}
