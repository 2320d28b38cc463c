package org.quorate.analysis.addresses;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterNode;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// The names and addresses under which the cluster's own nodes answer.
public final class OwnAddresses {

    private final Map<String, String> holders = new HashMap<>();

    private OwnAddresses(Facts facts) {
        Topology topology = facts.topology();
        topology.all(ClusterNode.class).forEach(node -> Stream.concat(Stream.of(node.name()), node.addresses().stream())
                .filter(address -> !address.isEmpty())
                .forEach(address -> holders.put(Addresses.plain(address), "the node " + node.name())));
        topology.all(Primitive.class).forEach(each -> facts.agent(each).provided(Asset.ADDRESS)
                .forEach(address -> holders.put(Addresses.plain(address), "the floating IP address " + each.name())));
    }

    public static OwnAddresses of(Facts facts) {
        return facts.keep(OwnAddresses.class, "", () -> new OwnAddresses(facts));
    }

    /// What has an address or a name, in words; empty: nothing of the cluster.
    public Optional<String> holder(String address) {
        return Optional.ofNullable(holders.get(Addresses.plain(address)));
    }
}
