package org.quorate.model;

import java.util.Optional;
import org.quorate.address.IpAddress;

/// The number of a cluster node: what its configuration says, or what corosync makes of its address.
public final class NodeId {

    private static final long LAST = 0xFFFF_FFFFL;
    private static final long WITHOUT_HIGH_BIT = 0x7FFF_FFFFL;

    private NodeId() {
    }

    /// The id that a node has, given or derived.
    public static Optional<String> known(Corosync corosync, ClusterNode node) {
        return node.nodeId().or(() -> derived(corosync, node).map(id -> Long.toString(id)));
    }

    /// What corosync makes of a node's first address where its corosync.conf gives no id; pcs writes one for a cluster that was drawn. Over
    /// knet, and of an IPv6 address or a name, it makes none.
    ///
    /// Source: corosync exec/totemconfig.c (`generate_nodeid`)
    public static Optional<Long> derived(Corosync corosync, ClusterNode node) {
        boolean byAddress = corosync.imported()
                && corosync.transport().filter(transport -> transport.equals("udp") || transport.equals("udpu")).isPresent();
        boolean positive = corosync.totem().getOrDefault("clear_node_high_bit", "no").equals("yes");
        return node.addresses().stream().filter(_ -> byAddress).findFirst().flatMap(IpAddress::parseV4)
                .map(address -> address.number().longValue()).map(id -> positive ? id & WITHOUT_HIGH_BIT : id);
    }

    /// A node id as a number, of 32 bits; empty: none is given, or it is no such number.
    public static Optional<Long> number(ClusterNode node) {
        return node.nodeId().map(String::strip).filter(id -> id.matches("\\d{1,10}")).map(Long::valueOf)
                .filter(id -> id >= 1 && id <= LAST);
    }
}
