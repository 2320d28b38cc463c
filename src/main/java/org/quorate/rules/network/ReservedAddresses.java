package org.quorate.rules.network;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.interfaces.InterfaceNeed;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.finding.Severity;
import org.quorate.model.Element;
import org.quorate.model.Network;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;

/// Reports the first and last address of an IPv4 subnet for NET-16.
final class ReservedAddresses {

    private ReservedAddresses() {
    }

    static Stream<Problem> floating(Facts facts) {
        return facts.primitives(AgentTrait.ADDRESS).flatMap(resource -> facts.agent(resource).owned(Asset.ADDRESS).flatMap(address -> {
            Optional<Network> network = facts.topology().find(Endpoints.of(facts).network(address), Network.class);
            return ownSubnet(resource, address).map(subnet -> in(subnet, resource, address))
                    .orElseGet(() -> network.flatMap(each -> in(each, resource, address))).stream();
        }));
    }

    static Optional<Problem> in(Network network, Element owner, String address) {
        return network.subnet().flatMap(Subnet::parse).flatMap(subnet -> in(subnet, owner, address));
    }

    /// The netmask is a prefix length or dotted. With a length of 32, it does not describe the network.
    private static Optional<Subnet> ownSubnet(Primitive resource, String address) {
        return InterfaceNeed.subnet(resource.parameter("cidr_netmask"), address).filter(subnet -> subnet.broadcast().isPresent());
    }

    private static Optional<Problem> in(Subnet subnet, Element owner, String written) {
        Optional<IpAddress> address = Addresses.parsed(written);
        boolean isFirst = address.equals(Optional.of(subnet.first()));
        if (subnet.broadcast().isEmpty() || (!isFirst && !address.equals(subnet.broadcast()))) {
            return Optional.empty();
        }
        Problem problem = Problem.of("Address %s of %s is the %s address of %s.".formatted(written, owner.name(),
                isFirst ? "network" : "broadcast", subnet), owner.id()).withCase(Net16AddressesInTheirNetwork.RESERVED).atValue(written);
        return Optional.of(isFirst ? problem.as(Severity.WARNING).because("Many hosts and routers cannot connect to that address.")
                : problem.because("Other hosts on the network cannot connect to that address."));
    }
}
