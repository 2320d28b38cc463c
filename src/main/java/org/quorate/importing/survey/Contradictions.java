package org.quorate.importing.survey;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.model.ClusterNode;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.text.Names;

/// Where a machine's own files speak against the cluster's configuration, a sentence each. A design holds neither /etc/hosts nor the names
/// of interfaces, so that no rule can find this later.
public final class Contradictions {

    private static final String UNJUDGED = " Findings and predictions do not take this into account.";

    private Contradictions() {
    }

    /// Names at which corosync is to reach a node, and for which the text has a loopback address.
    public static Stream<String> ofNames(Topology topology, String text) {
        Interfaces said = new Interfaces(text);
        List<ClusterNode> nodes = topology.all(ClusterNode.class).toList();
        return nodes.stream().filter(_ -> nodes.size() > 1).flatMap(node -> node.addresses().stream()).distinct()
                .flatMap(name -> said.loopback(name).stream()
                        .map(address -> ("/etc/hosts has the loopback address %s for %s, a node address in corosync.conf. "
                                + "Other nodes cannot reach that address. Remove the name from that line.").formatted(address, name)
                                + UNJUDGED));
    }

    /// Interfaces that resources name, and that the text of a node does not list.
    public static Stream<String> ofInterfaces(Topology topology, String node, String text) {
        if (topology.all(Primitive.class).anyMatch(primitive -> AgentDescriptions.bundled().of(primitive).is(AgentTrait.INTERFACE))) {
            // the cluster makes interfaces itself
            return Stream.empty();
        }
        Interfaces said = new Interfaces(text);
        List<String> lacking = topology.all(Primitive.class)
                .filter(primitive -> primitive.instanceAttributes().stream().allMatch(set -> set.rule().isEmpty()))
                .flatMap(primitive -> Stream
                        .concat(AgentDescriptions.bundled().of(primitive).used(Asset.INTERFACE), primitive.parameter("nic").stream())
                        .map(device -> device.replaceFirst(":.*", "")).filter(device -> !device.isEmpty() && said.lacks(device))
                        .map(device -> "%s (for %s)".formatted(device, primitive.name())))
                .toList();
        return lacking.isEmpty() ? Stream.empty()
                : Stream.of("%s has no interface %s. If the resource must run on this node, correct or remove the interface name."
                        .formatted(node, Names.listed(lacking, 4)) + UNJUDGED);
    }
}
