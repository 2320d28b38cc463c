package org.quorate.rules.capacity;

import java.util.Locale;
import java.util.Optional;
import org.quorate.agents.RuntimeWriters;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Node;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.simulate.trial.PlacementTrials;

/// The capacities that NodeUtilization writes on the nodes where it runs.
///
/// Source: resource-agents heartbeat/NodeUtilization (`Host_Total_Memory`)
final class MeasuredCapacity {

    /// The agent reads this capacity from Xen, and writes 0 on any other hypervisor.
    private static final String XEN_ONLY = "hv_memory";

    private final Facts facts;
    private final PlacementTrials trials;
    private final Lazy<RuntimeWriters> writers;

    MeasuredCapacity(Facts facts, PlacementTrials trials) {
        this.facts = facts;
        this.trials = trials;
        writers = new Lazy<>(() -> new RuntimeWriters(facts.topology()));
    }

    /// Whether the agent writes a capacity that a resource can use.
    boolean provides(Node node, String attribute, Primitive user) {
        return isWritten(node, attribute) && !isZero(node, attribute, user);
    }

    /// Whether the agent writes 0. If the hypervisor is unknown, only a capacity above 0 suggests Xen.
    boolean isZero(Node node, String attribute, Primitive user) {
        if (!attribute.equals(XEN_ONLY) || !isWritten(node, attribute)) {
            return false;
        }
        Optional<String> hypervisor =
                user.parameter("hypervisor").or(() -> facts.topology().find(node.machine(), Host.class).flatMap(Host::hypervisor));
        return hypervisor.map(name -> !name.toLowerCase(Locale.ROOT).startsWith("xen"))
                .orElseGet(() -> Capacity.amounts(facts.nodes().utilization(node.name())).getOrDefault(attribute, 0) == 0);
    }

    /// An agent that is not cloned measures only the node that it runs on.
    private boolean isWritten(Node node, String attribute) {
        return writers.get().capacityWriters(attribute).stream().flatMap(name -> facts.resources().find(name).stream())
                .anyMatch(agent -> trials.startNodes(agent).contains(node.name()));
    }
}
