package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.compose.Addresses;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Topology;

/// Assigns unused addresses in the subnets of networks.
public final class FreeAddresses {

    /// Lower numbers are left for routers and switches.
    private static final int FIRST_HOST = 11;

    private final Set<IpAddress> used;
    private final Map<Subnet, Long> nextNumbers = new HashMap<>();
    private int assigned;

    FreeAddresses(Topology topology) {
        used = Addresses.used(topology).stream().flatMap(text -> IpAddress.parse(text).stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    /// Returns the ports for a copy of a device. Each fixed address is replaced by a free one, or left out if the subnet is unknown.
    public static List<Port> like(List<Port> ports, Topology topology) {
        FreeAddresses free = new FreeAddresses(topology);
        List<Port> copies = new ArrayList<>();
        for (Port port : ports) {
            Optional<String> address = port.isDynamic() ? port.address()
                    : port.address().flatMap(_ -> topology.find(port.network(), Network.class)).flatMap(Network::subnet)
                            .flatMap(Subnet::parse).flatMap(subnet -> free.take(subnet, List.of()));
            copies.add(new Port(port.network(), port.through(), address));
        }
        return copies;
    }

    int assigned() {
        return assigned;
    }

    /// Prefers the last number of the device's first other address. Empty: the network has no subnet, or is full.
    Optional<String> take(CableRow row, List<String> others) {
        return row.subnet().flatMap(subnet -> take(subnet, others));
    }

    private Optional<String> take(Subnet subnet, List<String> others) {
        Optional<IpAddress> address = like(subnet, others).or(() -> next(subnet));
        if (address.isPresent()) {
            used.add(address.get());
            assigned++;
        }
        return address.map(IpAddress::toString);
    }

    private Optional<IpAddress> like(Subnet subnet, List<String> others) {
        return others.stream().flatMap(text -> IpAddress.parseV4(text).stream()).findFirst()
                .flatMap(other -> subnet.host(other.usualSubnet().hostNumber(other))).filter(address -> isFree(subnet, address));
    }

    private Optional<IpAddress> next(Subnet subnet) {
        long number = nextNumbers.getOrDefault(subnet, subnet.host(2L * FIRST_HOST).isPresent() ? FIRST_HOST : 1L);
        while (subnet.host(number).filter(address -> !isFree(subnet, address)).isPresent()) {
            number++;
        }
        nextNumbers.put(subnet, number);
        return subnet.host(number);
    }

    private boolean isFree(Subnet subnet, IpAddress address) {
        return SubnetChoice.isHost(subnet, address) && !used.contains(address);
    }
}
