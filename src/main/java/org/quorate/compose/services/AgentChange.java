package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.agents.AdvisedOperations;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.fencing.DeviceParameters;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Changes the agent of a resource or fence device, for every editor. Parameters that only the previous agent has are removed, and
/// unedited operations become those that the new agent recommends.
public final class AgentChange {

    private static final int MOST_NAMES = 6;
    private static final Set<String> WITHOUT_PARAMETERS = Set.of("systemd", "service", "lsb");

    private AgentChange() {
    }

    public static Primitive of(Primitive primitive, AgentName agent) {
        if (agent.equals(primitive.agent())) {
            return primitive;
        }
        Primitive changed = primitive.withAgent(agent);
        for (String name : obsolete(primitive, agent)) {
            changed = changed.withInstanceAttributes(NvSet.with(changed.instanceAttributes(), name, Optional.empty()));
        }
        if (AgentKind.FENCE.includes(primitive.agent()) && AgentKind.FENCE.includes(changed.agent())) {
            changed = DeviceParameters.withProtocol(withTargetsOf(primitive, changed));
        }
        boolean untouched = primitive.operationSet().equals(Operations.of(AdvisedOperations.of(primitive.agent())));
        return untouched ? changed.withOperationSet(Operations.of(AdvisedOperations.of(agent))) : changed;
    }

    /// Returns the parameters that the present agent is known to have, and another agent is known to lack.
    private static List<String> obsolete(Primitive primitive, AgentName agent) {
        Optional<AgentMetadata> previous = AgentCatalogue.bundled().find(primitive.agent());
        Optional<AgentMetadata> next = AgentCatalogue.bundled().find(agent);
        List<String> obsolete = new ArrayList<>();
        for (String written : parameterNames(primitive)) {
            boolean isLacking = WITHOUT_PARAMETERS.contains(agent.standard())
                    || next.filter(metadata -> !declares(metadata, written)).isPresent();
            if (isLacking && previous.filter(metadata -> declares(metadata, written)).isPresent()) {
                obsolete.add(written);
            }
        }
        return obsolete;
    }

    /// Fence agents also accept hyphens for underscores.
    private static boolean declares(AgentMetadata agent, String parameter) {
        return agent.parameter(parameter).or(() -> agent.parameter(parameter.replace('-', '_'))).isPresent();
    }

    private static List<String> parameterNames(Primitive primitive) {
        return primitive.instanceAttributes().stream().flatMap(set -> set.pairs().stream()).map(Nv::name).distinct().toList();
    }

    /// Some agents list their targets in a parameter of their own.
    private static Primitive withTargetsOf(Primitive previous, Primitive changed) {
        FenceTargets targets = FenceTargets.of(previous);
        if (targets.nodes().equals(FenceTargets.of(changed).nodes())) {
            return changed;
        }
        Map<String, List<String>> ports = new LinkedHashMap<>();
        targets.nodes().forEach(node -> ports.put(node, targets.ports().getOrDefault(node, List.of())));
        return FenceTargets.of(changed).set(ports);
    }

    /// Returns a sentence that names the parameters that an edit has removed together with their agent.
    public static Optional<String> removed(Topology before, Topology after) {
        Set<String> parameters = new LinkedHashSet<>();
        Set<String> agents = new LinkedHashSet<>();
        List<String> resources = new ArrayList<>();
        for (Primitive now : after.all(Primitive.class).toList()) {
            Optional<Primitive> old = before.find(now.id(), Primitive.class).filter(each -> !each.agent().equals(now.agent()));
            List<String> gone = old.stream().flatMap(each -> obsolete(each, now.agent()).stream())
                    .filter(name -> !NvSet.names(now.instanceAttributes(), name)).toList();
            if (!gone.isEmpty()) {
                parameters.addAll(gone);
                agents.add(now.agent().type());
                resources.add(now.name());
            }
        }
        if (resources.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Removed %s from %s, because %s %s not have %s.".formatted(Names.listed(List.copyOf(parameters), MOST_NAMES),
                Names.listed(resources, 3), Names.listed(List.copyOf(agents), 3), Count.form(agents.size(), "does", "do"),
                Count.form(parameters.size(), "this parameter", "these parameters")));
    }

    /// The operations that have followed their agent in an edit.
    public static List<Assumed> assumed(Design before, Design after) {
        List<Primitive> followed = after.topology().all(Primitive.class).filter(now -> before.topology().find(now.id(), Primitive.class)
                .filter(old -> !old.agent().equals(now.agent()) && !old.operationSet().equals(now.operationSet())
                        && of(old, now.agent()).operationSet().equals(now.operationSet())).isPresent()).toList();
        return followed.stream().collect(Collectors.groupingBy(Primitive::agent, LinkedHashMap::new, Collectors.toList())).values().stream()
                .map(alike -> new Assumed("operations", "%s for %s, as recommended by %s".formatted(
                        Names.listed(alike.getFirst().operationSet().list().stream().map(AgentChange::words).toList()),
                        Names.listed(alike.stream().map(Primitive::name).toList(), 3), alike.getFirst().agent().type())))
                .toList();
    }

    private static String words(Operation operation) {
        return operation.name() + (operation.interval().equals("0s") ? "" : " every " + operation.interval())
                + Optional.ofNullable(operation.options().get("timeout")).map(timeout -> " with timeout " + timeout).orElse("");
    }
}
