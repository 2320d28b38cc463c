package org.quorate.analysis.firewall;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.Traffic;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.DirectFlows;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.NetworkPath.End;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.Primitive;

/// Expands the flows of a design to one row for each pair of addresses and port.
public final class FlowSheet {

    /// An empty address or network is not known.
    ///
    /// @param port    as in [Flow#ports], or `unknown`
    /// @param network that of the destination
    public record Row(Purpose purpose, String source, String sourceAddress, String destination, String destinationAddress, String port,
            String network) {}

    private final Facts facts;

    public FlowSheet(Facts facts) {
        this.facts = facts;
    }

    /// Returns the distinct rows, sorted by purpose.
    public List<Row> rows() {
        Set<Row> rows = new LinkedHashSet<>();
        Flows.of(facts).all().forEach(flow -> flow.destinations().forEach(destination -> add(flow, destination, rows)));
        return rows.stream().sorted(Comparator.comparing(Row::purpose)).toList();
    }

    /// Returns the networks on which a flow is known to arrive. Only storage uses several at once.
    public Set<ElementId> networks(Flow flow) {
        Set<ElementId> networks = new LinkedHashSet<>();
        flow.destinations().forEach(destination -> Routes.of(facts).pairs(flow.purpose(), flow.source(), narrowed(destination),
                (_, to) -> to.network().ifPresent(networks::add)));
        return networks.size() == 1 || flow.purpose() == Purpose.STORAGE || flow.purpose() == Purpose.SBD ? networks : Set.of();
    }

    private void add(Flow flow, Endpoint destination, Set<Row> rows) {
        Routes.of(facts).pairs(flow.purpose(), flow.source(), narrowed(destination), (from, to) -> {
            Optional<Network> network = facts.topology().find(to.network(), Network.class);
            String source = sourceAddress(flow, from, network).orElse("");
            String address = address(to).map(FlowSheet::withoutPrefix).orElse("");
            for (String port : flow.ports().isEmpty() ? List.of(Traffic.UNKNOWN) : flow.ports()) {
                rows.add(new Row(flow.purpose(), flow.source().name(), source, destination.name(), address, port,
                        network.map(Network::name).orElse("")));
            }
        });
    }

    /// A port without an address is bonded with the port that has one on the same network.
    private static Optional<String> address(End end) {
        return end.address()
                .or(() -> end.endpoint().attachments().stream().filter(each -> end.network().equals(Optional.of(each.network())))
                        .flatMap(each -> each.address().stream()).findFirst());
    }

    /// Omits the networks whose subnet excludes the address, unless the design specifies only one.
    private Endpoint narrowed(Endpoint destination) {
        if (destination.address().isEmpty() || destination.attachments().stream().map(Attachment::network).distinct().count() < 2) {
            return destination;
        }
        return destination.withAttachments(destination.attachments().stream().filter(each -> facts.topology()
                .find(each.network(), Network.class).flatMap(network -> contains(network, destination.address().get())).orElse(true))
                .toList());
    }

    /// Prefers an address on the destination's network. The configuration can have one that the ports lack.
    /// A load balancer keeps its prefix length, because it uses a whole subnet.
    private Optional<String> sourceAddress(Flow flow, End from, Optional<Network> network) {
        if (flow.source().name().equals(DirectFlows.LOAD_BALANCER)) {
            return from.address();
        }
        Optional<String> own = address(from).map(FlowSheet::withoutPrefix);
        if (network.isEmpty() || (own.isPresent() && from.network().equals(network.map(Network::id)))) {
            return own;
        }
        return facts.nodes().find(flow.source().name()).stream().flatMap(this::configuredAddresses)
                .filter(address -> contains(network.get(), address).orElse(false)).findFirst().or(() -> own);
    }

    private Stream<String> configuredAddresses(Node node) {
        return switch (facts.topology().find(node.element()).orElse(null)) {
            case ClusterNode member -> member.addresses().stream();
            case Primitive connection -> new Remote(node, connection).writtenAddress().stream();
            case null, default -> Stream.empty();
        };
    }

    private static Optional<Boolean> contains(Network network, String address) {
        return network.subnet().flatMap(subnet -> Addresses.isIn(address, subnet));
    }

    /// With its prefix length, an address would allow the whole subnet.
    static String withoutPrefix(String address) {
        return address.split("/", 2)[0].strip();
    }
}
