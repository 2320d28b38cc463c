package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.model.ElementId;
import org.quorate.model.Port;

/// Changes the address of a device on a network. The ports of a bond share one address, which only one of them states.
public final class BondAddress {

    private BondAddress() {
    }

    /// Gives the address to the port that has it or the old one, else to the first with any, else to the first on the network. Other
    /// ports lose their copies of both addresses. Ports that use DHCP stay as they are.
    public static List<Port> set(List<Port> ports, ElementId network, Optional<String> old, String address) {
        List<Integer> bond = IntStream.range(0, ports.size()).boxed()
                .filter(i -> ports.get(i).network().equals(network) && !ports.get(i).isDynamic()).toList();
        List<Integer> copies = bond.stream()
                .filter(i -> ports.get(i).address().filter(own -> own.equals(address) || old.equals(Optional.of(own))).isPresent())
                .toList();
        List<Port> changed = new ArrayList<>(ports);
        copies.forEach(i -> changed.set(i, new Port(network, ports.get(i).through(), Optional.empty())));
        copies.stream().findFirst().or(() -> bond.stream().min(Comparator.comparing(i -> ports.get(i).address().isEmpty())))
                .ifPresent(i -> changed.set(i, new Port(network, ports.get(i).through(), Optional.of(address))));
        return changed;
    }
}
