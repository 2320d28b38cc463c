package org.quorate.analysis.paths;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Traffic;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Finds the ports that clients use at a floating IP address: those of the servers that are colocated with it.
public final class ServicePorts {

    private final Facts facts;
    /// by outermost resource
    private final Map<String, Set<Primitive>> own = new HashMap<>();
    private final Map<String, Set<Primitive>> ofDependents = new HashMap<>();
    private final Map<String, Set<Primitive>> ofPreferred = new HashMap<>();

    public ServicePorts(Facts facts) {
        this.facts = facts;
        facts.topology().all(Primitive.class).forEach(this::add);
        facts.colocations().all().stream().filter(each -> each.weight() > 0 && each.nodeAttribute().isEmpty())
                .forEach(each -> ofPreferred.computeIfAbsent(outermost(each.resource()), _ -> new LinkedHashSet<>())
                        .addAll(own.getOrDefault(outermost(each.with()), Set.of())));
    }

    /// Empty: not known.
    List<String> at(Primitive address) {
        List<String> ports = servers(address).stream().flatMap(server -> ports(server).stream()).distinct().toList();
        return ports.equals(List.of(Traffic.UNKNOWN)) ? List.of() : ports;
    }

    /// Returns the resources that may serve clients at a floating IP address.
    public Set<Primitive> servers(Primitive address) {
        Resource outermost = facts.resources().outermost(address);
        Set<Primitive> servers = new LinkedHashSet<>(own.getOrDefault(outermost.name(), Set.of()));
        servers.addAll(ofDependents.getOrDefault(outermost.name(), Set.of()));
        facts.colocations().followed(outermost).forEach(primary -> servers.addAll(own.getOrDefault(primary.name(), Set.of())));
        servers.addAll(ofPreferred.getOrDefault(outermost.name(), Set.of()));
        return servers;
    }

    public List<String> ports(Primitive server) {
        List<String> known = knownPorts(facts.agent(server));
        return known.isEmpty() ? List.of(Traffic.UNKNOWN) : known;
    }

    /// Whether the catalogue knows that an agent has clients, and that they normally use a floating IP address.
    public static boolean isServer(AgentBehaviour agent) {
        return (agent.is(AgentTrait.SERVER) || !knownPorts(agent).isEmpty()) && !DirectFlows.covers(agent);
    }

    private static List<String> knownPorts(AgentBehaviour agent) {
        return agent.traffic(Traffic.Kind.CLIENTS).map(Traffic::ports).orElse(List.of());
    }

    private void add(Primitive resource) {
        AgentBehaviour agent = facts.agent(resource);
        boolean isAnyProgram = !facts.isFenceDevice(resource) && !resource.agent().standard().equals("ocf");
        if (!isServer(agent) && (!isAnyProgram || DirectFlows.covers(agent))) {
            return;
        }
        Resource outermost = facts.resources().outermost(resource);
        own.computeIfAbsent(outermost.name(), _ -> new LinkedHashSet<>()).add(resource);
        facts.colocations().followed(outermost)
                .forEach(primary -> ofDependents.computeIfAbsent(primary.name(), _ -> new LinkedHashSet<>()).add(resource));
    }

    private String outermost(String name) {
        return facts.resources().find(name).map(facts.resources()::outermost).map(Resource::name).orElse(name);
    }
}
