package org.quorate.analysis.addresses;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.ClusterNode;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;

/// Finds the objects of a design that have an address or host name. Names are never looked up in DNS.
public final class AddressBook {

    private final Map<String, Set<Part>> owners = new LinkedHashMap<>();

    public AddressBook(Facts facts) {
        facts.topology().all(PhysicalElement.class).forEach(this::addHardware);
        facts.topology().all(Primitive.class).forEach(
                resource -> facts.agent(resource).provided(Asset.ADDRESS).forEach(address -> add(address, Part.of(resource.id()))));
        facts.topology().all(ClusterNode.class).forEach(node -> {
            Part owner = Part.of(node.machine().orElse(node.id()));
            Stream.concat(Stream.of(node.name()), node.addresses().stream()).forEach(address -> addIfFree(address, owner));
        });
        for (Remote remote : facts.remotes()) {
            remote.node().machine()
                    .ifPresent(machine -> addIfFree(remote.writtenAddress().orElse(remote.node().name()), Part.of(machine)));
        }
    }

    /// Returns the machines, BMCs, PDUs, storages, nodes and floating IP addresses with an address.
    public List<Part> owners(String address) {
        return List.copyOf(owners.getOrDefault(Addresses.plain(address), Set.of()));
    }

    /// Whether any address or name belongs to several objects.
    public boolean hasDuplicates() {
        return owners.values().stream().anyMatch(each -> each.size() > 1);
    }

    private void addHardware(PhysicalElement element) {
        Part whole = Part.of(element.id());
        switch (element) {
            case Machine machine -> add(Stream.of(machine.name()), machine.ports().stream(), whole);
            case SharedStorage storage -> add(Stream.of(storage.name()), storage.ports().stream(), whole);
            case Pdu pdu -> add(Stream.concat(Stream.of(pdu.name()), pdu.address().stream()), pdu.port().stream(), whole);
            default -> {
            }
        }
        if (element instanceof Host host) {
            host.controller().ifPresent(bmc -> add(bmc.address().stream(), host.bmcPort().stream(), Part.controller(host.id())));
        }
    }

    private void add(Stream<String> addresses, Stream<Port> ports, Part owner) {
        Stream.concat(addresses, ports.flatMap(port -> port.fixedAddress().stream())).forEach(address -> add(address, owner));
    }

    private void add(String address, Part owner) {
        if (!address.isBlank()) {
            owners.computeIfAbsent(Addresses.plain(address), _ -> new LinkedHashSet<>()).add(owner);
        }
    }

    /// A node repeats the addresses of its machine, which the design may not link to it.
    private void addIfFree(String address, Part owner) {
        if (owners(address).isEmpty()) {
            add(address, owner);
        }
    }
}
