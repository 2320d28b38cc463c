package org.quorate.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.address.IpAddress;

/// Converts between knet and its closest equivalent in Corosync 2: udpu, with redundant rings. The token timeout stays the same.
///
/// Source: corosync 2.4.6 exec/totemconfig.c
public final class Corosync2Conversion {

    public static final int MOST_RINGS = 2;

    private Corosync2Conversion() {
    }

    /// Leaves other transports unchanged.
    public static Topology fromKnet(Topology topology) {
        Corosync corosync = topology.cluster().corosync();
        if (!corosync.transport().orElse("knet").equals("knet")) {
            return topology;
        }
        List<List<String>> addresses = topology.all(ClusterNode.class).map(ClusterNode::addresses).toList();
        Map<String, String> totem = withoutKnetOptions(corosync.totem());
        totem.putIfAbsent("token", "3000");
        if (corosync.links().size() > 1 || addresses.stream().anyMatch(own -> own.size() > 1)) {
            totem.put("rrp_mode", "passive");
        }
        if (addresses.stream().flatMap(List::stream).anyMatch(IpAddress::isV6)) {
            totem.put("ip_version", "ipv6");
        }
        List<Corosync.Link> links = corosync.links().stream()
                .map(link -> new Corosync.Link(link.number(), link.network(), withoutKnetOptions(link.options()))).toList();
        return with(topology, corosync.withTransport(Optional.of("udpu")).withTotem(totem).withLinks(links)
                .withLayout(corosync.layout().replace("linknumber", "ringnumber")));
    }

    /// For a configuration that was not imported.
    public static Topology toKnet(Topology topology) {
        Corosync corosync = topology.cluster().corosync();
        Map<String, String> totem = new LinkedHashMap<>(corosync.totem());
        totem.remove("rrp_mode");
        totem.putIfAbsent("token", "1000");
        return with(topology, corosync.withTransport(Optional.of("knet")).withTotem(totem));
    }

    private static Map<String, String> withoutKnetOptions(Map<String, String> options) {
        Map<String, String> kept = new LinkedHashMap<>(options);
        kept.keySet().removeIf(name -> name.startsWith("knet_") || name.equals("link_mode") || name.equals("crypto_model"));
        return kept;
    }

    private static Topology with(Topology topology, Corosync corosync) {
        return topology.withCluster(topology.cluster().withCorosync(corosync));
    }
}
