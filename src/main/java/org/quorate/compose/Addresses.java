package org.quorate.compose;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.model.Bundle;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.NvSet;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SharedStorage;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// The IPv4 addresses of a topology, and which one comes next.
public final class Addresses {

    public static final List<String> ADDRESS_PARAMETERS = List.of("ip", "ipaddr", "ipaddress", "server", "addr");

    private Addresses() {
    }

    /// Every address that something has.
    public static Set<String> used(Topology topology) {
        Set<String> used = new HashSet<>();
        topology.elements().forEach(element -> collect(element, used));
        return used;
    }

    private static void collect(Element element, Set<String> used) {
        switch (element) {
            case Host host -> {
                ports(host.ports(), used);
                host.controller().flatMap(ManagementController::address).ifPresent(used::add);
            }
            case VirtualMachine vm -> ports(vm.ports(), used);
            case SharedStorage storage -> ports(storage.ports(), used);
            case Pdu pdu -> pdu.address().ifPresent(used::add);
            case ClusterNode node -> used.addAll(node.addresses());
            case Primitive primitive -> {
                ADDRESS_PARAMETERS.forEach(name -> primitive.parameter(name).ifPresent(used::add));
                primitive.meta("remote-addr").ifPresent(used::add);
            }
            case Template template -> {
                ADDRESS_PARAMETERS.forEach(name -> NvSet.text(template.instanceAttributes(), name).ifPresent(used::add));
                NvSet.text(template.metaAttributes(), "remote-addr").ifPresent(used::add);
            }
            case Bundle bundle -> bundle.network().map(network -> network.options().get("ip-range-start")).ifPresent(first -> range(first, bundle.replicas(), used));
            case QuorumDevice device -> device.host().ifPresent(used::add);
            default -> { }
        }
    }

    /// each replica of a bundle has one
    private static void range(String first, int count, Set<String> used) {
        used.add(first);
        IpAddress.parseV4(first).ifPresent(start -> from(start).limit(Math.max(0, count)).forEach(used::add));
    }

    private static void ports(List<Port> ports, Set<String> used) {
        ports.forEach(port -> port.address().ifPresent(used::add));
    }

    /// The first free address after the highest one of a row, in the network (of 24 bits) of the row's last address.
    static Optional<String> after(Collection<String> row, Set<String> used) {
        List<IpAddress> addresses = row.stream().flatMap(text -> IpAddress.parseV4(text).stream()).toList();
        return addresses.stream().filter(address -> addresses.getLast().usualSubnet().contains(address))
                .max(Comparator.comparing(IpAddress::number))
                .flatMap(highest -> from(highest).skip(1).filter(address -> !used.contains(address)).findFirst());
    }

    /// Counts up to the last host address of the usual subnet.
    public static Stream<String> from(IpAddress first) {
        Subnet subnet = first.usualSubnet();
        return Stream.iterate(first, address -> subnet.contains(address.plus(1)), address -> address.plus(1)).map(IpAddress::toString);
    }
}
