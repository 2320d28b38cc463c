package org.quorate.simulate.whatif;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.capacity.MeasuredCapacity;
import org.quorate.analysis.capacity.MeasuredCapacity.Reading;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.ObjectGap.Subjects;

/// Reports the capacities that NodeUtilization can overwrite with 0. Predictions use the configured values, because agents write
/// capacities and utilization only after they have started.
final class CapacityCaveats {

    private static final String ATTRIBUTE = MeasuredCapacity.XEN_ONLY;

    private CapacityCaveats() {
    }

    /// @param placement the node of each instance before the events
    static Stream<Gap> gaps(Facts facts, Map<String, String> placement) {
        if (!Capacity.of(facts).isHeeded()) {
            return Stream.empty();
        }
        Map<String, Set<String>> nodes = placement.entrySet().stream().collect(Collectors
                .groupingBy(each -> Assignment.resource(each.getKey()), Collectors.mapping(Map.Entry::getValue, Collectors.toSet())));
        MeasuredCapacity measured = new MeasuredCapacity(facts, agent -> nodes.getOrDefault(agent.name(), Set.of()));
        // A prediction that leaves a resource stopped does not rely on its capacity.
        List<Primitive> users = facts.topology().all(Primitive.class)
                .filter(each -> nodes.containsKey(each.name()) && measured.isNeededBy(each, ATTRIBUTE)).toList();
        return ObjectGap.merged(facts.nodes().clusterNodes().stream().flatMap(node -> users.stream()
                .filter(user -> facts.locations().allows(user, node)).flatMap(user -> gap(node, measured.reading(node, ATTRIBUTE, user)))));
    }

    private static Stream<ObjectGap> gap(Node node, Reading reading) {
        return switch (reading) {
            case ZERO -> Stream.of(new ObjectGap(List.of(reading), node.name(), CapacityCaveats::overwritten));
            case UNKNOWN -> Stream.of(new ObjectGap(List.of(reading), node.name(), CapacityCaveats::unknownHypervisor));
            case NOT_WRITTEN, MEASURED -> Stream.empty();
        };
    }

    private static Gap overwritten(Subjects nodes) {
        return new Gap("whether NodeUtilization has set %s of %s to 0".formatted(ATTRIBUTE, nodes.all()), "not yet",
                ("NodeUtilization sets %1$s of %2$s to 0: assuming that the agent has not done so yet. "
                        + "Afterwards, no resource that needs %1$s can run there").formatted(ATTRIBUTE, nodes.some()));
    }

    private static Gap unknownHypervisor(Subjects nodes) {
        return new Gap("the hypervisor of " + nodes.all(), "Xen",
                ("The hypervisor of %2$s is unknown: assuming Xen. Otherwise, NodeUtilization sets %1$s to 0, "
                        + "and no resource that needs %1$s can run there").formatted(ATTRIBUTE, nodes.some()));
    }
}
