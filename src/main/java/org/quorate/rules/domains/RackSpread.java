package org.quorate.rules.domains;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ClusterNode;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;

/// Decides whether the virtual machines of replicas can meet in one rack, and creates the constraints that spread them.
///
/// @param racks those that contain machines
record RackSpread(Facts facts, List<FailureDomain> racks) {

    /// Keeps machines apart while that is possible, and stops none of them.
    static final Score RATHER_NOT = Score.of(-1000);

    private static final String ATTRIBUTE = "rack";

    static RackSpread of(Facts facts) {
        return new RackSpread(facts,
                FailureDomains.of(facts).of(FailureDomain.Kind.RACK).filter(rack -> !rack.machines().isEmpty()).toList());
    }

    /// Returns a rack in which two machines can run on different hosts.
    Optional<FailureDomain> meeting(Replicas pair) {
        return pair.areInDifferentPlaces(facts) ? Optional.empty()
                : racks.stream().filter(rack -> hosts(pair.second(), rack)
                        .anyMatch(node -> hosts(pair.first(), rack).anyMatch(other -> !other.equals(node)))).findFirst();
    }

    /// Whether there is no second rack, or each machine prefers one rack and together they use as many as they can.
    boolean isSpread(HomeHosts service) {
        if (racks.size() < 2) {
            return true;
        }
        List<Primitive> machines = service.machines();
        List<FailureDomain> homes = machines.stream().flatMap(machine -> commonRack(service.favourites(machine)).stream()).toList();
        long usable = usableRacks(service);
        return homes.size() == machines.size() && usable > 1 && homes.stream().distinct().count() >= Math.min(machines.size(), usable);
    }

    private long usableRacks(HomeHosts service) {
        return service.hosts().stream().flatMap(host -> rack(host).stream()).distinct().count();
    }

    private Optional<FailureDomain> commonRack(List<Node> hosts) {
        List<Optional<FailureDomain>> all = hosts.stream().map(this::rack).distinct().toList();
        return all.size() == 1 ? all.getFirst() : Optional.empty();
    }

    private Stream<Node> hosts(Primitive machine, FailureDomain rack) {
        return facts.locations().allowedClusterNodes(machine).stream().filter(node -> isIn(node, rack));
    }

    Optional<FailureDomain> rack(Node node) {
        return racks.stream().filter(rack -> isIn(node, rack)).findFirst();
    }

    private static boolean isIn(Node node, FailureDomain rack) {
        return node.machine().filter(rack.machines()::contains).isPresent();
    }

    /// Sets a node attribute for the rack, and keeps each pair apart by it. More machines than racks get preferred hosts instead.
    ///
    /// @return empty if the rack of a cluster node is unknown, or the attribute already has another value
    Optional<Edit> spreading(String label, List<Replicas> pairs, HomeHosts service) {
        if (service.outnumber(usableRacks(service))) {
            return service.spreading(label, this::rack);
        }
        Edit edit = Edit.of(label, design -> design);
        for (Node node : facts.nodes().clusterNodes()) {
            Optional<String> rack = rack(node).map(FailureDomain::name);
            if (rack.isEmpty() || facts.nodes().attribute(node.name(), ATTRIBUTE).filter(name -> !name.equals(rack.get())).isPresent()) {
                return Optional.empty();
            }
            edit = edit.then(Remedy.change(label, node.element(), ClusterNode.class,
                    each -> each.withAttributes(NvSet.with(each.attributes(), ATTRIBUTE, rack.map(Value::of)))));
        }
        return Optional.of(pairs.stream()
                .map(pair -> ResourceRemedy.colocate(label, pair.second().name(), pair.first().name(), RATHER_NOT, Optional.of(ATTRIBUTE)))
                .reduce(edit, Edit::then));
    }
}
