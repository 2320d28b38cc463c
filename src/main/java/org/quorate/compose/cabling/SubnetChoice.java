package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.compose.Addresses;
import org.quorate.model.Network;
import org.quorate.model.Topology;

/// Proposes subnets that fit the addresses of a design and overlap no other subnet.
final class SubnetChoice {

    private static final IpAddress FIRST = IpAddress.parse("10.0.0.0").orElseThrow();
    /// Addresses that are further apart are probably on routed networks.
    private static final int MOST_EXTRA_BITS = 8;
    private static final int SPARE_ADDRESSES = 32;

    private final List<Subnet> taken = new ArrayList<>();
    private final List<IpAddress> used;

    SubnetChoice(Topology topology) {
        topology.all(Network.class).flatMap(network -> network.subnet().map(String::strip).flatMap(Subnet::parse).stream())
                .forEach(taken::add);
        used = parsed(Addresses.used(topology));
    }

    private static List<IpAddress> parsed(Collection<String> addresses) {
        return addresses.stream().flatMap(text -> IpAddress.parse(text).stream()).toList();
    }

    /// Returns the IP addresses that no subnet contains so far.
    List<String> outside(List<String> addresses) {
        return addresses.stream()
                .filter(text -> IpAddress.parse(text).filter(ip -> taken.stream().noneMatch(each -> each.contains(ip))).isPresent())
                .toList();
    }

    /// Reserves the smallest usual subnet in which all IP addresses are host addresses. Empty: there is none.
    Optional<Subnet> around(List<String> addresses) {
        List<IpAddress> known = parsed(addresses);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        int usual = known.getFirst().usualSubnet().prefix();
        for (int prefix = usual; prefix >= usual - MOST_EXTRA_BITS; prefix--) {
            Subnet subnet = known.getFirst().subnet(prefix);
            if (known.stream().allMatch(address -> isHost(subnet, address))) {
                return reserved(subnet);
            }
        }
        return Optional.empty();
    }

    /// Reserves a subnet in which nothing has an address.
    ///
    /// @param number the preferred third number of the address
    Optional<Subnet> unused(int number, int devices) {
        int hostBits = Math.max(8, Integer.SIZE - Integer.numberOfLeadingZeros(devices + SPARE_ADDRESSES));
        for (long step = number; step < 1 << 16; step++) {
            Subnet subnet = FIRST.plus(step << 8).subnet(Integer.SIZE - hostBits);
            if (isFree(subnet) && used.stream().noneMatch(subnet::contains)) {
                return reserved(subnet);
            }
        }
        return Optional.empty();
    }

    private Optional<Subnet> reserved(Subnet subnet) {
        if (!isFree(subnet)) {
            return Optional.empty();
        }
        taken.add(subnet);
        return Optional.of(subnet);
    }

    private boolean isFree(Subnet subnet) {
        return taken.stream().noneMatch(other -> overlap(subnet, other));
    }

    static boolean overlap(Subnet one, Subnet other) {
        return one.contains(other.first()) || other.contains(one.first());
    }

    static boolean isHost(Subnet subnet, IpAddress address) {
        return subnet.contains(address) && !address.equals(subnet.first()) && !subnet.broadcast().equals(Optional.of(address));
    }
}
