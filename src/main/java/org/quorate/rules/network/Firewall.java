package org.quorate.rules.network;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.analysis.firewall.PortRange;
import org.quorate.model.Network;
import org.quorate.text.DataFile;

/// The ports and firewalld services that a network allows.
final class Firewall {

    private static final Map<String, List<String>> SERVICES = DataFile.text(Firewall.class, "/agents/firewall-services.txt").lines()
            .filter(line -> !line.startsWith("#")).map(line -> List.of(line.split(" ", -1)))
            .collect(Collectors.toMap(List::getFirst, words -> words.subList(1, words.size())));
    private static final List<PortRange> CLUSTER_PORTS = ranges(List.of("high-availability"));

    private final List<PortRange> open;
    private final boolean hasUnknownService;

    Firewall(Network network) {
        List<String> entries = network.openPorts().stream().map(String::strip).toList();
        open = ranges(entries);
        hasUnknownService = entries.stream().anyMatch(entry -> entry.matches("[A-Za-z][^/]*") && !SERVICES.containsKey(entry));
    }

    /// Whether a port is known to be closed. An unknown service may open any port but those of the cluster's daemons.
    boolean blocks(String port) {
        return PortRange.parse(port).filter(range -> !range.isCoveredBy(open) && (!hasUnknownService || range.isCoveredBy(CLUSTER_PORTS)))
                .isPresent();
    }

    private static List<PortRange> ranges(List<String> entries) {
        return entries.stream().flatMap(entry -> SERVICES.getOrDefault(entry, List.of(entry)).stream())
                .flatMap(port -> PortRange.parse(port).stream()).toList();
    }
}
