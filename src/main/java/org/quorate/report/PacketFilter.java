package org.quorate.report;

import static org.quorate.export.pcs.command.ShellQuoting.word;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.paths.Links;
import org.quorate.model.ClusterNode;
import org.quorate.report.AcceptanceTest.Deed;

/// Firewall rules that split the cluster or cut one corosync link.
///
/// The rules drop only corosync's traffic between nodes, so fence devices and the qnetd host stay reachable, as the prediction assumes.
/// They never match the loopback interface: with udpu a node sends the token to itself, and cannot form a membership without it.
final class PacketFilter {
    private static final int FIRST_DEFAULT_PORT = 5405;
    private static final int LAST_DEFAULT_PORT = 5412;

    private final Facts facts;
    private final List<ClusterNode> nodes;

    /// One rule on one node.
    ///
    /// @param match the chain and the conditions
    /// @param byName whether a host name is in the place of an address
    record Rule(String node, String program, String match, boolean byName) {
        Deed insert() {
            return Deed.command(node, "%s -I %s -j DROP".formatted(program, match));
        }

        Deed delete() {
            return Deed.command(node, "%s -D %s -j DROP".formatted(program, match));
        }
    }

    /// Corosync's traffic on some of its links.
    private record Traffic(List<Integer> links, String ports) {
    }

    PacketFilter(Facts facts) {
        this.facts = facts;
        nodes = facts.topology().all(ClusterNode.class).toList();
    }

    /// Separates the groups on all links. The nodes that are in no group form one more. The largest group needs no rules of its own.
    List<Rule> split(List<Set<String>> groups) {
        List<List<ClusterNode>> partitions = Stream
                .concat(groups.stream().map(group -> nodes.stream().filter(node -> group.contains(node.name())).toList()),
                        Stream.of(nodes.stream().filter(node -> groups.stream().noneMatch(group -> group.contains(node.name()))).toList()))
                .filter(partition -> !partition.isEmpty()).sorted(Comparator.comparingInt(List::size)).toList();
        Traffic traffic = new Traffic(links().boxed().toList(), allPorts());
        List<Rule> rules = new ArrayList<>();
        for (int i = 0; i < partitions.size() - 1; i++) {
            List<ClusterNode> partition = partitions.get(i);
            List<ClusterNode> larger = partitions.subList(i + 1, partitions.size()).stream().flatMap(List::stream).toList();
            rules.addAll(partition.size() == 1 ? isolate(partition.getFirst(), traffic) : separate(partition, larger, traffic));
        }
        return rules;
    }

    /// Cuts one link of one node. Links that share a port are told apart by their addresses.
    List<Rule> cutLink(String name, int link) {
        int port = Links.of(facts).port(link);
        Traffic traffic = new Traffic(List.of(link), Integer.toString(port));
        boolean shared = links().anyMatch(other -> other != link && Links.of(facts).port(other) == port);
        return nodes.stream().filter(node -> node.name().equals(name)).flatMap(node -> (shared
                ? separate(List.of(node), nodes.stream().filter(other -> !other.equals(node)).toList(), traffic)
                : isolate(node, traffic)).stream()).toList();
    }

    private List<Rule> isolate(ClusterNode node, Traffic traffic) {
        return traffic.links().stream().flatMap(link -> programs(address(node, link)).flatMap(program -> Stream
                .of("INPUT ! -i lo", "OUTPUT ! -o lo").map(chain -> new Rule(node.name(), program, chain + packets(link, traffic), false))))
                .distinct().toList();
    }

    /// A multicast packet is not addressed to a peer, so with the transport udp the peers must drop it when it arrives.
    private List<Rule> separate(List<ClusterNode> some, List<ClusterNode> peers, Traffic traffic) {
        Stream<Rule> own = some.stream().flatMap(node -> Stream.concat(drop(node, "INPUT -s", peers, traffic),
                drop(node, "OUTPUT -d", peers, traffic)));
        Stream<Rule> multicast = Links.of(facts).transport().equals("udp")
                ? peers.stream().flatMap(peer -> drop(peer, "INPUT -s", some, traffic)) : Stream.empty();
        return Stream.concat(own, multicast).distinct().toList();
    }

    private Stream<Rule> drop(ClusterNode node, String direction, List<ClusterNode> peers, Traffic traffic) {
        return traffic.links().stream().flatMap(link -> Stream.of("iptables", "ip6tables").flatMap(program -> {
            List<String> addresses =
                    peers.stream().map(peer -> address(peer, link)).filter(address -> programs(address).anyMatch(program::equals)).toList();
            return addresses.isEmpty() ? Stream.empty()
                    : Stream.of(new Rule(node.name(), program, direction + " " + word(String.join(",", addresses)) + packets(link, traffic),
                            !addresses.stream().allMatch(Addresses::isNumeric)));
        }));
    }

    private String packets(int link, Traffic traffic) {
        return " -p %s --dport %s".formatted(Links.of(facts).protocol(link), traffic.ports());
    }

    /// The node's name where its address is unknown.
    private static String address(ClusterNode node, int link) {
        return link < node.addresses().size() && !node.addresses().get(link).isBlank() ? node.addresses().get(link).strip() : node.name();
    }

    /// A host name can resolve to either IP version, unless `ip_version` excludes one.
    private Stream<String> programs(String address) {
        String version = Addresses.isNumeric(address) ? IpAddress.isV6(address) ? "ipv6" : "ipv4"
                : facts.topology().cluster().corosync().totem().getOrDefault("ip_version", "");
        return switch (version) {
            case "ipv4" -> Stream.of("iptables");
            case "ipv6" -> Stream.of("ip6tables");
            default -> Stream.of("iptables", "ip6tables");
        };
    }

    /// The numbers of the links on which a node has an address, or link 0 if none is known.
    private IntStream links() {
        int[] known = IntStream.range(0, Links.of(facts).count())
                .filter(link -> nodes.stream().anyMatch(node -> link < node.addresses().size() && !node.addresses().get(link).isBlank()))
                .toArray();
        return known.length > 0 ? IntStream.of(known) : IntStream.range(0, Math.max(1, Links.of(facts).count()));
    }

    /// The default ports of all eight links, and the ports that the design specifies.
    private String allPorts() {
        IntSummaryStatistics ports =
                IntStream.concat(IntStream.of(FIRST_DEFAULT_PORT, LAST_DEFAULT_PORT), links().map(Links.of(facts)::port))
                        .summaryStatistics();
        return ports.getMin() + ":" + ports.getMax();
    }
}
