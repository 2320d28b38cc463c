package org.quorate.analysis.firewall;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// A fact that a firewall rule needs and the design does not specify.
///
/// @param network the network that it concerns; empty: none, or not known
public record MissingData(Kind kind, String subject, String network) {

    public enum Kind {
        ADDRESS("Address of %s."),
        HOST_NAME("IP address for the host name %s."),
        NODE_NAME("Address to which the name resolves for %s (assumed: that of Corosync link 0)."),
        CLIENTS("Addresses of the clients of %s."),
        CLIENT_NETWORK("Network of the clients of %s (all are listed; keep those in use)."),
        PORTS("Ports of %s."),
        OTHER_PORTS("Configured ports of %s (the usual ones are listed)."),
        SUBNET("Subnet of %s (assumed: /24, or /64 for IPv6)."),
        ROUTE("Route to %s (all source addresses are listed)."),
        STORAGE_NETWORK("Network that reaches %s."),
        PEER_NETWORK("Network between the nodes of %s (all are listed; keep the one in use)."),
        SITE("Site of %s."),
        SITE_LINK("Site link for %s.");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    MissingData(Kind kind, String subject) {
        this(kind, subject, "");
    }

    /// Returns one phrase for each kind and network. Long lists of names are shortened.
    public static List<String> phrases(Collection<MissingData> all) {
        return phrases(all, Ranges::sorted);
    }

    /// The same with every name.
    public static List<String> completePhrases(Collection<MissingData> all) {
        return phrases(all, names -> Names.listed(names.stream().sorted(FirewallSheet.BY_NAME).toList()));
    }

    private static List<String> phrases(Collection<MissingData> all, Function<Set<String>, String> naming) {
        List<String> phrases = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            Map<String, Set<String>> byNetwork = all.stream().filter(each -> each.kind == kind).collect(Collectors.groupingBy(
                    MissingData::network, TreeMap::new,
                    Collectors.mapping(MissingData::subject, Collectors.toCollection(LinkedHashSet::new))));
            byNetwork.forEach((network, subjects) -> phrases
                    .add(kind.text.formatted(naming.apply(subjects) + (network.isEmpty() ? "" : " on network " + network))));
        }
        return phrases;
    }
}
