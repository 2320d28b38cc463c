package org.quorate.rules.nodes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.address.PaddedAddress;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Nod13AddressesAreReadable extends BuiltInRule {

    Nod13AddressesAreReadable() {
        super(declare("NOD-13").inputs(RequiredInputs.ANY_FILE.only()).goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Stream<Use> cluster =
                facts.topology().all(ClusterNode.class)
                        .flatMap(node -> node.addresses().stream().map(address -> new Use(node, address, true)));
        Stream<Use> machines = facts.topology().all(PhysicalElement.class).flatMap(Nod13AddressesAreReadable::uses);
        Stream<Use> services = facts.topology().all(Primitive.class)
                .flatMap(each -> facts.agent(each).provided(Asset.ADDRESS)
                        // RES-46 speaks of a length behind it
                        .map(address -> new Use(each, address, !facts.agent(each).is(AgentTrait.STRICT_ADDRESS))));
        // These texts can also be URLs or lists, so only those that are meant as an IP address are judged.
        Stream<Use> peers = facts.topology().elements().stream()
                .flatMap(element -> peerAddresses(facts.topology(), element).map(address -> new Use(element, address, true)))
                .filter(use -> Addresses.looksNumeric(use.address()));
        // the same slip shows on a machine and on the node that it runs
        return Stream.of(cluster, machines, services, peers).flatMap(uses -> uses)
                .filter(use -> !use.address().isEmpty() && PaddedAddress.parse(use.address()).isEmpty())
                .collect(Collectors.groupingBy(Use::address, LinkedHashMap::new, Collectors.toList())).values().stream()
                .flatMap(same -> wrong(same).map(reason -> Problem.of(
                        "%s has the address %s%s.".formatted(same.getFirst().owner().name(), same.getFirst().address(), reason),
                        same.stream().map(use -> use.owner().id()).distinct().toList()).atValue(same.getFirst().address())
                        .withCase(caseOf(same.getFirst().address()))).stream());
    }

    /// @param alone whether a program takes it as it is, so that no length of a network may follow
    private record Use(Element owner, String address, boolean alone) {
    }

    private static Optional<String> wrong(List<Use> same) {
        String address = same.getFirst().address();
        return !Addresses.isPossible(address) ? Optional
                .of(", which is not a valid IP address or host name" + (address.contains("#") ? " (put the comment on its own line)" : ""))
                : address.contains("/") && same.stream().anyMatch(Use::alone)
                        ? Optional.of("; expected %s without a prefix length"
                                .formatted(address.replaceFirst("/.*", ""))) : Optional.empty();
    }

    private static String caseOf(String address) {
        return Addresses.isPossible(address) ? "prefix-length" : address.contains("#") ? "comment" : "malformed";
    }

    /// The addresses at which the cluster reaches a remote node, a fence device or a quorum device.
    private static Stream<String> peerAddresses(Topology topology, Element element) {
        return switch (element) {
            case Primitive device when topology.isFenceDevice(device) ->
                    Stream.of("ip", "ipaddr").flatMap(name -> device.parameter(name).stream());
            case Primitive resource -> Remote.writtenAddressOf(topology, resource).stream();
            case QuorumDevice device -> device.host().stream();
            default -> Stream.empty();
        };
    }

    private static Stream<Use> uses(PhysicalElement element) {
        Stream<String> ports = element instanceof Machine machine ? machine.ports().stream().flatMap(port -> port.fixedAddress().stream())
                : Stream.empty();
        Optional<String> own = switch (element) {
            case Host host -> host.controller().flatMap(ManagementController::address);
            case Pdu pdu -> pdu.address();
            default -> Optional.empty();
        };
        return Stream.concat(ports.map(address -> new Use(element, address, false)),
                own.stream().map(address -> new Use(element, address, true)));
    }
}
