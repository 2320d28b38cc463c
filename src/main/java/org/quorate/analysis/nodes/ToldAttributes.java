package org.quorate.analysis.nodes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agents.AgentDescriptions;
import org.quorate.model.CibRule;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// The node attributes that location constraints ask for and no node has by its configuration: agents of the cluster set
/// some of them, and of the others nobody knows.
public final class ToldAttributes {

    private final Map<String, String> byAgents = new TreeMap<>();
    private final List<String> unknown;

    private ToldAttributes(Topology topology, AgentDescriptions agents, Nodes nodes) {
        topology.all(Primitive.class).forEach(primitive -> agents.of(primitive).attributes().forEach(byAgents::putIfAbsent));
        Predicate<String> isConfigured = name -> nodes.all().stream().anyMatch(node -> nodes.attribute(node.name(), name).isPresent());
        unknown = topology.all(LocationConstraint.class).flatMap(ToldAttributes::asked).distinct()
                .filter(name -> !name.startsWith("#") && !byAgents.containsKey(name) && !isConfigured.test(name)).toList();
    }

    public static ToldAttributes of(Topology topology, AgentDescriptions agents, Nodes nodes) {
        return new ToldAttributes(topology, agents, nodes);
    }

    /// What an agent of the cluster sets it to.
    public Optional<String> byAgent(String attribute) {
        return Optional.ofNullable(byAgents.get(attribute));
    }

    /// Those that constraints ask for and nothing in the configuration sets.
    public List<String> unknown() {
        return unknown;
    }

    /// Which attributes the rules of a constraint ask for.
    public static Stream<String> asked(LocationConstraint location) {
        return location.rules().stream().flatMap(CibRule::attributes);
    }
}
