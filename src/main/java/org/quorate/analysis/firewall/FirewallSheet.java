package org.quorate.analysis.firewall;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.Traffic;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.firewall.FlowAddresses.Pair;
import org.quorate.analysis.firewall.FlowAddresses.Side;
import org.quorate.analysis.firewall.MissingData.Kind;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.model.ElementId;
import org.quorate.model.Network;

/// Groups the flows of a design into firewall rules. A rule allows no traffic between two machines that no flow needs.
public final class FirewallSheet {

    /// @param address an IP address or host name; empty: not known
    public record Party(String name, Optional<String> address) {}

    /// Each source must reach each destination at each port.
    ///
    /// @param ports    empty: the protocol has none
    /// @param network  that of the destinations; empty: not known
    /// @param subjects as in [Flow#subject]
    public record Entry(Purpose purpose, List<Party> sources, List<Party> destinations, String protocol, List<String> ports,
            String network, List<String> siteLinks, List<String> subjects, List<MissingData> missing) {}

    /// sorts `node2` before `node10`
    static final Comparator<String> BY_NAME = Comparator.comparing((String name) -> name.replaceAll("\\d+", ""))
            .thenComparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /// These do not pass IP firewalls.
    private static final Set<String> WITHOUT_IP = Set.of("fc", "sas", "arp");

    private record Channel(Purpose purpose, String network, String protocol) {}

    private record Connection(Channel channel, Party from, Party to) {}

    private record Service(Channel channel, Set<String> ports) {}

    private record Details(Set<String> ports, Set<String> siteLinks, Set<String> subjects, Set<MissingData> missing) {

        Details() {
            this(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
        }
    }

    private final Facts facts;
    private final FlowAddresses addresses;
    private final CrossedLinks links;
    private final Map<Connection, Details> connections = new LinkedHashMap<>();

    private FirewallSheet(Facts facts) {
        this.facts = facts;
        addresses = new FlowAddresses(facts);
        links = new CrossedLinks(facts);
    }

    /// Returns the rules, sorted by purpose.
    public static List<Entry> of(Facts facts) {
        FirewallSheet sheet = new FirewallSheet(facts);
        FirewallFlows flows = new FirewallFlows(facts);
        flows.all().forEach(flow -> sheet.add(flow, List.of()));
        flows.betweenUnknownPeers().forEach(flow -> sheet.add(flow, List.of(new MissingData(Kind.PEER_NETWORK, flow.subject()))));
        return sheet.entries();
    }

    private void add(Flow flow, List<MissingData> ofFlow) {
        Map<String, List<String>> ports = byProtocol(flow.ports());
        for (Endpoint destination : flow.destinations()) {
            List<Pair> pairs = addresses.pairs(flow, destination);
            boolean hasSeveralNetworks = pairs.stream().map(pair -> pair.to().network()).distinct().count() > 1;
            for (Pair pair : pairs) {
                List<ElementId> networks = Stream.concat(pair.to().network().stream(), pair.from().network().stream()).distinct().toList();
                CrossedLinks.Crossing crossing = links.between(flow.source(), destination, networks);
                List<MissingData> missing = new ArrayList<>(ofFlow);
                missing.addAll(missing(flow, destination, pair));
                missing.addAll(crossing.missing());
                if (hasSeveralNetworks && isFromClients(flow)) {
                    missing.add(new MissingData(Kind.CLIENT_NETWORK, flow.subject()));
                }
                Party from = new Party(flow.source().name(), pair.from().address());
                Party to = new Party(destination.name(), pair.to().address());
                ports.forEach((protocol, numbers) -> {
                    Channel channel = new Channel(flow.purpose(), network(pair.to()), protocol);
                    Details details = connections.computeIfAbsent(new Connection(channel, from, to), _ -> new Details());
                    details.ports().addAll(numbers);
                    details.siteLinks().addAll(crossing.links());
                    details.subjects().add(flow.subject());
                    details.missing().addAll(missing);
                });
            }
        }
    }

    /// Unknown ports appear only if no port is known. Otherwise they are missing data.
    private static Map<String, List<String>> byProtocol(List<String> all) {
        List<String> known = all.stream().filter(port -> !port.startsWith(Traffic.UNKNOWN)).toList();
        List<String> listed = all.isEmpty() ? List.of(Traffic.UNKNOWN) : all;
        Map<String, List<String>> ports = new LinkedHashMap<>();
        for (String port : known.isEmpty() ? listed : known) {
            int slash = port.indexOf('/');
            List<String> numbers = ports.computeIfAbsent(port.substring(slash + 1), _ -> new ArrayList<>());
            if (slash >= 0 || port.equals(Traffic.UNKNOWN)) {
                numbers.add(slash < 0 ? port : port.substring(0, slash));
            }
        }
        ports.keySet().removeAll(WITHOUT_IP);
        return ports;
    }

    private List<MissingData> missing(Flow flow, Endpoint destination, Pair pair) {
        List<MissingData> missing = new ArrayList<>(missing(destination, pair.to()));
        missing.addAll(
                isFromClients(flow) ? List.of(new MissingData(Kind.CLIENTS, flow.subject())) : missing(flow.source(), pair.from()));
        if (flow.ports().stream().allMatch(port -> port.contains(Traffic.UNKNOWN))) {
            missing.add(new MissingData(Kind.PORTS, flow.purpose() == Purpose.STORAGE ? destination.name() : flow.subject()));
        } else if (flow.ports().stream().anyMatch(port -> port.contains(Traffic.UNKNOWN))) {
            missing.add(new MissingData(Kind.OTHER_PORTS, flow.subject()));
        }
        return missing;
    }

    private List<MissingData> missing(Endpoint endpoint, Side side) {
        List<MissingData> missing = new ArrayList<>(side.assumed());
        boolean hasUnknownPort = missing.stream().anyMatch(each -> each.kind() == Kind.STORAGE_NETWORK);
        if (side.address().isEmpty() && !hasUnknownPort) {
            missing.add(new MissingData(Kind.ADDRESS, endpoint.name(), network(side)));
        }
        side.address().filter(address -> !Addresses.isNumeric(address))
                .ifPresent(name -> missing.add(new MissingData(Kind.HOST_NAME, name)));
        return missing;
    }

    private static boolean isFromClients(Flow flow) {
        return flow.purpose() == Purpose.CLIENTS && flow.source().name().equals(FirewallFlows.CLIENTS);
    }

    private String network(Side side) {
        return facts.topology().find(side.network(), Network.class).map(Network::name).orElse("");
    }

    private List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        grouped(connections.entrySet(), each -> new Service(each.getKey().channel(), each.getValue().ports())).forEach((_, alike) -> {
            List<Connection> ofService = alike.stream().map(Map.Entry::getKey).toList();
            bySources(ofService).forEach(group -> entries.add(entry(group)));
        });
        return entries.stream().sorted(Comparator.comparing(Entry::purpose)).toList();
    }

    /// Joins the destinations that have the same sources. A destination that also sends counts as its own source, so peers share a rule.
    private static Collection<List<Connection>> bySources(List<Connection> all) {
        Set<Party> senders = all.stream().map(Connection::from).collect(Collectors.toSet());
        Map<Set<Party>, List<Connection>> groups = new LinkedHashMap<>();
        grouped(all, Connection::to).forEach((destination, incoming) -> {
            Set<Party> sources = incoming.stream().map(Connection::from).collect(Collectors.toCollection(HashSet::new));
            senders.stream().filter(sender -> sender.name().equals(destination.name())).forEach(sources::add);
            groups.computeIfAbsent(sources, _ -> new ArrayList<>()).addAll(incoming);
        });
        return groups.values();
    }

    private Entry entry(List<Connection> group) {
        Channel channel = group.getFirst().channel();
        List<Details> details = group.stream().flatMap(connection -> Stream.ofNullable(connections.get(connection))).toList();
        return new Entry(channel.purpose(), parties(group, Connection::from), parties(group, Connection::to), channel.protocol(),
                union(details, Details::ports), channel.network(), union(details, Details::siteLinks), union(details, Details::subjects),
                union(details, Details::missing));
    }

    private static List<Party> parties(List<Connection> group, Function<Connection, Party> end) {
        return group.stream().map(end).distinct().sorted(Comparator.comparing(Party::name, BY_NAME)).toList();
    }

    private static <T> List<T> union(List<Details> all, Function<Details, Set<T>> part) {
        return all.stream().flatMap(details -> part.apply(details).stream()).distinct().toList();
    }

    private static <K, T> Map<K, List<T>> grouped(Collection<T> items, Function<T, K> key) {
        return items.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }
}
