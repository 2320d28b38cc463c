package org.quorate.rules.network;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.paths.Links;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Names;

final class Net16AddressesInTheirNetwork extends BuiltInRule {

    static final String RESERVED = "reserved";
    static final String NO_NETWORK = "no-network";
    static final String FLOATING = "floating";
    static final String INTERFACE = "interface";
    static final String OTHER_INTERFACE = "other-interface";
    static final String MONITORED_INTERFACE = "monitored-interface";

    Net16AddressesInTheirNetwork() {
        super(declare("NET-16").inputs(RequiredInputs.ANY_FILE.only(ClusterPart.NODES)).goalImpact(GoalImpact.ANY)
                .caseImpact(GoalImpact.KNOWN_FAULT, FLOATING, INTERFACE, MONITORED_INTERFACE).traits(Trait.ADDRESSES));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.of(unread(facts), outside(facts), portless(facts), MissingInterfaces.in(facts), ReservedAddresses.floating(facts),
                AddressesWithoutNetwork.in(facts)).flatMap(problems -> problems);
    }

    /// An address of a link without a known network, on a machine whose addresses are known. A plan may lack a port; an import has
    /// all that the node has listed.
    private static Stream<Problem> portless(Facts facts) {
        boolean isImported = facts.topology().cluster().importedCib();
        return facts.topology().all(ClusterNode.class).flatMap(node -> {
            List<Port> ports = facts.topology().find(node.machine(), Machine.class).map(Machine::ports).orElse(List.of());
            List<String> own =
                    ports.stream().flatMap(port -> port.address().stream()).filter(Addresses::isNumeric).map(Addresses::plain).toList();
            return own.isEmpty() ? Stream.empty()
                    : IntStream.range(0, node.addresses().size()).filter(link -> Links.of(facts).network(link).isEmpty())
                            .mapToObj(node.addresses()::get)
                            .filter(address -> Addresses.isNumeric(address) && !own.contains(Addresses.plain(address)))
                            .filter(address -> ports.stream().noneMatch(port -> mayHave(facts, port, address)))
                            .map(address -> Problem.of("Corosync uses %s on %s, but no known port of that node has this address."
                                    .formatted(address, node.name()), node.id()).withCase("no-port").atValue(address)
                                    .because(isImported
                                            ? "The imported output of 'ip address' lists only "
                                                    + Names.listed(own, 4) + ". If that list is complete, the link is down."
                                            : "If the design lists all ports of the node, the link is down.")
                                    .as(isImported ? Severity.WARNING : Severity.INFO));
        });
    }

    /// Whether an address can be that of a port whose own is not known.
    private static boolean mayHave(Facts facts, Port port, String address) {
        return port.address().filter(Addresses::isNumeric).isEmpty() && facts.topology().find(port.network(), Network.class)
                .flatMap(Network::subnet).flatMap(subnet -> Addresses.isIn(address, subnet)).orElse(true);
    }

    /// A network whose addresses cannot be judged.
    private static Stream<Problem> unread(Facts facts) {
        return facts.topology().all(Network.class).filter(network -> network.subnet()
                .filter(subnet -> Addresses.isIn(subnet, subnet).isEmpty()).isPresent())
                .map(network -> Problem.of("Network %s has the invalid subnet %s; expected a form such as 10.0.0.0/24."
                        .formatted(network.name(), network.subnet().orElseThrow()), network.id())
                        .withCase("invalid-subnet").at("subnet").as(Severity.WARNING)
                        .because("Quorate cannot check the addresses in this network."));
    }

    private static Stream<Problem> outside(Facts facts) {
        List<Use> plugged = facts.topology().all(PhysicalElement.class).flatMap(Net16AddressesInTheirNetwork::uses).toList();
        Set<String> said = plugged.stream().map(Use::words).collect(Collectors.toSet());
        return Stream.concat(plugged.stream(), facts.topology().all(ClusterNode.class).flatMap(node -> uses(facts, node))
                .filter(use -> !said.contains(use.words()))).distinct()
                .flatMap(use -> facts.topology().find(use.network(), Network.class).stream()
                        .flatMap(network -> outside(use, network).or(() -> ReservedAddresses.in(network, use.owner(), use.address()))
                                .stream()));
    }

    private static Optional<Problem> outside(Use use, Network network) {
        return network.subnet().filter(subnet -> Addresses.isIn(use.address(), subnet).equals(Optional.of(false)))
                .map(subnet -> Problem.of("Address %s of %s is outside network %s (%s)."
                        .formatted(use.address(), use.owner().name(), network.name(), subnet), List.of(use.owner().id(), network.id()))
                        .withCase("outside").atValue(use.address()).because("The address is unreachable on that network."));
    }

    private record Use(Element owner, String address, ElementId network) {

        /// the same for a node and the host of its name
        String words() {
            return owner.name() + " " + address + " " + network;
        }
    }

    private static Stream<Use> uses(PhysicalElement element) {
        return switch (element) {
            case Host host -> Stream.concat(ports(host), host.controller().stream().flatMap(controller -> host.bmcPort().stream()
                    .flatMap(port -> controller.address().or(port::address).stream()
                            .map(address -> new Use(host, address, port.network())))));
            case Machine machine -> ports(machine);
            case Pdu pdu -> pdu.port().stream().flatMap(port -> pdu.address().or(port::address).stream()
                    .map(address -> new Use(pdu, address, port.network())));
            default -> Stream.empty();
        };
    }

    private static Stream<Use> ports(Machine machine) {
        return machine.ports().stream().flatMap(port -> port.address().stream().map(address -> new Use(machine, address, port.network())));
    }

    private static Stream<Use> uses(Facts facts, ClusterNode node) {
        return IntStream.range(0, node.addresses().size()).boxed().flatMap(link -> Links.of(facts).network(link).stream()
                .map(network -> new Use(node, node.addresses().get(link), network)));
    }
}
