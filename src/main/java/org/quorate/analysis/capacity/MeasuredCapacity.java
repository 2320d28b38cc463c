package org.quorate.analysis.capacity;

import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.quorate.agents.RuntimeWriters;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Derives the capacities that NodeUtilization writes on the nodes where it runs.
///
/// Source: resource-agents heartbeat/NodeUtilization (`Host_Total_Memory`)
public final class MeasuredCapacity {

    /// The agent reads this capacity from Xen, and writes 0 on any other hypervisor.
    public static final String XEN_ONLY = "hv_memory";

    /// The value that the agent writes.
    public enum Reading {
        NOT_WRITTEN, MEASURED, ZERO,
        /// Measured or 0: the design does not specify the hypervisor.
        UNKNOWN
    }

    private final Facts facts;
    private final Function<Resource, Set<String>> placement;

    /// @param placement returns the nodes where a resource runs; an agent measures only those
    public MeasuredCapacity(Facts facts, Function<Resource, Set<String>> placement) {
        this.facts = facts;
        this.placement = placement;
    }

    /// @param user a resource that needs the capacity, and may name the hypervisor
    public Reading reading(Node node, String attribute, Primitive user) {
        if (!isWritten(node, attribute)) {
            return Reading.NOT_WRITTEN;
        }
        if (!attribute.equals(XEN_ONLY)) {
            return Reading.MEASURED;
        }
        return user.parameter("hypervisor").or(() -> facts.topology().find(node.machine(), Host.class).flatMap(Host::hypervisor))
                .map(name -> name.toLowerCase(Locale.ROOT).startsWith("xen") ? Reading.MEASURED : Reading.ZERO).orElse(Reading.UNKNOWN);
    }

    /// Whether a resource declares that it needs a capacity, or its agent writes that utilization.
    public boolean isNeededBy(Primitive resource, String attribute) {
        return Capacity.amounts(resource.utilization()).getOrDefault(attribute, 0) > 0 || writers().writesUtilization(resource, attribute);
    }

    private boolean isWritten(Node node, String attribute) {
        return writers().capacityWriters(attribute).stream().flatMap(name -> facts.resources().find(name).stream())
                .anyMatch(agent -> placement.apply(agent).contains(node.name()));
    }

    private RuntimeWriters writers() {
        return facts.keep(RuntimeWriters.class, () -> new RuntimeWriters(facts.topology()));
    }
}
