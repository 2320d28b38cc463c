package org.quorate.export.drift;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.NvSet;
import org.quorate.model.PhysicalElement;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// Updates the facts that a comparison ignores, but that findings and predictions depend on: the hardware and versions that nodes report,
/// and the records that a design has from an earlier import. A design without such records gets none.
final class UncomparedFacts {

    private static final String VERSION = "dc-version";
    private static final String FEATURE_SET = "crm_feature_set";
    private static final List<String> RECORDED_PROPERTIES = List.of(VERSION, "have-watchdog", "cluster-name");

    private UncomparedFacts() {
    }

    /// @param cluster the design with everything that the files specify
    static Design updated(Design design, Design cluster) {
        Topology own = design.topology();
        Topology seen = cluster.topology();
        List<Element> elements = new ArrayList<>(seen.all(PhysicalElement.class).toList());
        own.all(ClusterElement.class).forEach(element -> elements.add(withReportOfNode(element, seen)));
        Cluster settings = withSoftware(own.cluster(), seen.cluster()).withUnknown(seen.cluster().unknown());
        if (seen.cluster().sbd().isPresent()) {
            Map<String, Integer> header = seen.cluster().sbd().get().header();
            settings = settings.withSbd(settings.sbd().map(sbd -> sbd.withHeader(header)));
        }
        if (own.cluster().corosync().imported() || !hasComparableCorosync(seen)) {
            settings = settings.withCorosync(seen.cluster().corosync());
        }
        return design.withInfo(cluster.info()).withTopology(own.withElements(Elements.of(elements)).withCluster(settings));
    }

    /// Without addresses there is no corosync.conf to compare, but `pcs config` still has quorum options and a quorum device.
    private static boolean hasComparableCorosync(Topology topology) {
        return topology.all(ClusterNode.class).flatMap(node -> node.addresses().stream()).anyMatch(address -> !address.isBlank());
    }

    private static Element withReportOfNode(ClusterElement element, Topology seen) {
        return switch (seen.find(element.id()).orElse(element)) {
            case ClusterNode now when element instanceof ClusterNode node ->
                    Components.with(Components.with(node, "platform", now.platform()), "deviations", now.deviations());
            case QuorumDevice now when !hasComparableCorosync(seen) -> now;
            default -> element;
        };
    }

    /// Only a CIB in which Pacemaker has recorded its version comes from a cluster that has run.
    private static Cluster withSoftware(Cluster own, Cluster seen) {
        if (seen.property(VERSION).isEmpty()) {
            return own;
        }
        List<NvSet> properties = own.properties();
        for (String name : RECORDED_PROPERTIES) {
            if (own.property(name).isPresent() && seen.property(name).isPresent()) {
                properties = NvSet.with(properties, name, seen.property(name).map(Value::of));
            }
        }
        Map<String, String> attributes = new LinkedHashMap<>(own.cibAttributes());
        attributes.computeIfPresent(FEATURE_SET, seen.cibAttributes()::getOrDefault);
        Optional<String> schema = own.validateWith().map(seen.validateWith()::orElse);
        return Components.with(Components.with(own.withProperties(properties), "cibAttributes", attributes), "validateWith", schema);
    }
}
