package org.quorate.analysis.firewall;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.firewall.MissingData.Kind;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.DirectFlows;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Links;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.Primitive;

/// Finds the addresses between which a flow runs, from the ports, the Corosync links and the remote connections.
final class FlowAddresses {

    /// One network interface of an endpoint. An empty part is not known.
    ///
    /// @param assumed the missing data that was replaced by an assumption
    record Side(Optional<String> address, Optional<ElementId> network, List<MissingData> assumed) {

        Side(Optional<String> address, Optional<ElementId> network) {
            this(address, network, List.of());
        }

        Side assuming(MissingData missing) {
            List<MissingData> all = new ArrayList<>(assumed);
            all.add(missing);
            return new Side(address, network, all);
        }
    }

    record Pair(Side from, Side to) {}

    private static final Side UNKNOWN = new Side(Optional.empty(), Optional.empty());

    private final Facts facts;
    private final Map<Endpoint, List<Side>> sides = new HashMap<>();
    /// the cluster nodes' addresses on networks without a subnet
    private final List<Side> landmarks = new ArrayList<>();

    FlowAddresses(Facts facts) {
        this.facts = facts;
        for (Node node : facts.nodes().clusterNodes()) {
            interfaces(Endpoints.of(facts).of(node)).stream().filter(side -> side.network().isPresent() && subnet(side.network()).isEmpty())
                    .forEach(landmarks::add);
        }
    }

    /// A source uses its interface on the destination's network. Without one, its routing table decides.
    List<Pair> pairs(Flow flow, Endpoint destination) {
        List<Side> sources = sides(flow.source());
        List<Side> destinations = sides(destination);
        boolean isStorage = flow.purpose() == Purpose.STORAGE || flow.purpose() == Purpose.SBD;
        if (isStorage && destinations.equals(List.of(UNKNOWN))) {
            return List.of(new Pair(UNKNOWN.assuming(new MissingData(Kind.STORAGE_NETWORK, destination.name())), UNKNOWN));
        }
        List<Pair> local = pairs(sources, destinations, (from, to) -> to.network().isPresent() && to.network().equals(from.network()));
        if (!local.isEmpty()) {
            return local;
        }
        List<Pair> possible = pairs(sources, destinations, (_, _) -> true);
        if (possible.isEmpty()) {
            return destinations.stream().map(to -> new Pair(UNKNOWN, to)).toList();
        }
        if (possible.stream().map(Pair::from).distinct().count() == 1) {
            return possible;
        }
        List<Pair> near = pairs(sources, destinations, (from, to) -> subnet(from.network()).isEmpty() && areNear(from, to));
        if (!near.isEmpty()) {
            MissingData subnet = new MissingData(Kind.SUBNET, destination.name());
            return near.stream().map(pair -> new Pair(pair.from(), pair.to().assuming(subnet))).toList();
        }
        MissingData route = new MissingData(Kind.ROUTE, destination.name());
        return possible.stream().map(pair -> new Pair(pair.from(), pair.to().assuming(route))).toList();
    }

    private static List<Pair> pairs(List<Side> sources, List<Side> destinations, BiPredicate<Side, Side> fit) {
        List<Pair> pairs = new ArrayList<>();
        for (Side to : destinations) {
            sources.stream().filter(from -> !mixIpVersions(from, to) && fit.test(from, to)).forEach(from -> pairs.add(new Pair(from, to)));
        }
        return pairs;
    }

    private static boolean mixIpVersions(Side one, Side other) {
        String first = one.address().orElse("");
        String second = other.address().orElse("");
        return first.contains(":") != second.contains(":") && Addresses.isNumeric(first) && Addresses.isNumeric(second);
    }

    private List<Side> sides(Endpoint endpoint) {
        return sides.computeIfAbsent(endpoint, _ -> {
            List<Side> found = endpoint.address().map(address -> at(endpoint, address)).orElseGet(() -> interfaces(endpoint));
            return found.isEmpty() ? List.of(UNKNOWN) : found.stream().map(this::located).distinct().toList();
        });
    }

    private List<Side> at(Endpoint endpoint, String address) {
        List<ElementId> networks = networks(endpoint);
        Optional<ElementId> onlyNetwork = networks.size() == 1 ? Optional.of(networks.getFirst()) : Optional.empty();
        if (Addresses.isNumeric(address)) {
            // A load balancer keeps its prefix length, because it uses a whole subnet.
            boolean isRange = endpoint.name().equals(DirectFlows.LOAD_BALANCER);
            Optional<ElementId> network = Endpoints.of(facts).network(endpoint, address).or(() -> onlyNetwork);
            return List.of(new Side(Optional.of(isRange ? address : FlowSheet.withoutPrefix(address)), network));
        }
        return resolved(endpoint, address).orElse(List.of(new Side(Optional.of(address), onlyNetwork)));
    }

    /// Returns the numeric addresses of the object that has a host name. A floating IP address is not an address of its node.
    private Optional<List<Side>> resolved(Endpoint endpoint, String name) {
        List<Part> owners = Endpoints.of(facts).addressBook().owners(name);
        Optional<Node> node = facts.nodes().find(name);
        if (node.isPresent() && !node.get().isClusterNode() && endpoint.attachments().isEmpty()) {
            return Optional.of(numeric(Endpoints.of(facts).of(node.get()))).filter(found -> !found.isEmpty());
        }
        if (owners.size() != 1 || facts.topology().find(owners.getFirst().element(), Primitive.class).isPresent()) {
            return Optional.empty();
        }
        Optional<Node> member = node.filter(Node::isClusterNode);
        if (member.isPresent() && networks(endpoint).size() != 1) {
            Endpoint link = Flows.of(facts).linkEnd(member.get(), 0);
            List<Side> onLink = link.address().filter(Addresses::isNumeric).map(own -> at(link, own)).orElseGet(() -> numeric(link));
            MissingData resolution = new MissingData(Kind.NODE_NAME, name);
            return Optional.of(onLink.stream().map(side -> side.assuming(resolution)).toList()).filter(found -> !found.isEmpty());
        }
        return Optional.of(numeric(endpoint)).filter(found -> !found.isEmpty());
    }

    private List<Side> numeric(Endpoint endpoint) {
        return interfaces(endpoint).stream().filter(side -> side.address().filter(Addresses::isNumeric).isPresent()).toList();
    }

    /// The ports of a bond are one interface. The configuration of a node can have addresses that its ports lack.
    private List<Side> interfaces(Endpoint endpoint) {
        List<Side> configured = node(endpoint).map(this::configured).orElse(List.of());
        List<Side> found = new ArrayList<>();
        for (ElementId network : networks(endpoint)) {
            List<Side> ofPorts = endpoint.attachments().stream().filter(port -> port.network().equals(network))
                    .flatMap(port -> port.address().stream())
                    .map(address -> new Side(Optional.of(FlowSheet.withoutPrefix(address)), Optional.of(network))).toList();
            List<Side> known =
                    ofPorts.isEmpty() ? configured.stream().filter(side -> side.network().equals(Optional.of(network))).toList() : ofPorts;
            found.addAll(known.isEmpty() ? List.of(new Side(Optional.empty(), Optional.of(network))) : known);
        }
        boolean hasPorts = !found.isEmpty();
        for (Side side : configured) {
            boolean isFurtherAddress = side.network().isEmpty() && side.address().filter(Addresses::isNumeric).isPresent();
            if (!hasPorts || isFurtherAddress) {
                found.add(side);
            }
        }
        return found;
    }

    private Optional<Node> node(Endpoint endpoint) {
        Optional<Part> own = endpoint.needs().stream().findFirst().filter(part -> part.aspect() == Part.Aspect.WHOLE);
        return facts.nodes().find(endpoint.name()).or(() -> own.flatMap(part -> facts.nodes().on(part.element())));
    }

    private List<Side> configured(Node node) {
        List<Side> found = new ArrayList<>();
        Endpoint whole = Endpoints.of(facts).of(node);
        List<String> links = facts.topology().find(node.element(), ClusterNode.class).map(ClusterNode::addresses).orElse(List.of());
        for (int link = 0; link < links.size(); link++) {
            Optional<ElementId> ofLink = Links.of(facts).network(link);
            if (!links.get(link).isEmpty()) {
                found.add(new Side(Optional.of(links.get(link)), Endpoints.of(facts).network(whole, links.get(link)).or(() -> ofLink)));
            }
        }
        facts.topology().find(node.element(), Primitive.class).flatMap(connection -> new Remote(node, connection).writtenAddress())
                .ifPresent(address -> found.add(new Side(Optional.of(address),
                        Endpoints.of(facts).network(whole, address).or(() -> onlyNetworkWithoutSubnet(whole)))));
        return found;
    }

    private Optional<ElementId> onlyNetworkWithoutSubnet(Endpoint endpoint) {
        List<ElementId> networks = networks(endpoint);
        return networks.stream().filter(network -> networks.size() == 1 && subnet(Optional.of(network)).isEmpty()).findFirst();
    }

    /// Puts an address of no known network on the network of its neighbours.
    private Side located(Side side) {
        if (side.network().isPresent()) {
            return side;
        }
        Set<ElementId> networks = new HashSet<>();
        landmarks.stream().filter(landmark -> areNear(landmark, side)).forEach(landmark -> landmark.network().ifPresent(networks::add));
        Optional<Network> network = facts.topology().find(networks.stream().findFirst(), Network.class);
        if (networks.size() != 1 || network.isEmpty()) {
            return side;
        }
        Side placed = new Side(side.address(), network.map(Network::id), side.assumed());
        boolean isCertain = landmarks.stream().anyMatch(landmark -> landmark.address().equals(side.address()));
        return isCertain ? placed : placed.assuming(new MissingData(Kind.SUBNET, network.get().name()));
    }

    private static boolean areNear(Side one, Side other) {
        Optional<String> subnet = one.address().map(address -> address + (address.contains(":") ? "/64" : "/24"));
        return subnet.isPresent() && other.address().flatMap(address -> Addresses.isIn(address, subnet.get())).orElse(false);
    }

    private Optional<String> subnet(Optional<ElementId> network) {
        return facts.topology().find(network, Network.class).flatMap(Network::subnet);
    }

    private static List<ElementId> networks(Endpoint endpoint) {
        return endpoint.attachments().stream().map(Attachment::network).distinct().toList();
    }
}
