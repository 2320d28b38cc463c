package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Ports;
import org.quorate.model.edit.Changes;

/// Turns rings into Corosync links, and gives the cluster nodes their missing addresses on them.
final class RingLinks {

    private final CablingDraft draft;
    private final Facts facts;
    private final CabledDevices devices;
    private final FreeAddresses addresses;
    private final Map<Integer, Corosync.Link> links = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private int count;
    private boolean isChanged;

    RingLinks(CablingDraft draft, Facts facts, CabledDevices devices, FreeAddresses addresses) {
        this.draft = draft;
        this.facts = facts;
        this.devices = devices;
        this.addresses = addresses;
        draft.original().cluster().corosync().links().forEach(link -> links.put(link.number(), link));
        count = Links.of(facts).count();
    }

    /// Assigns a ring to its link. A new link gets the next number, and exists only if every node can have an address on it.
    void assign(CableRow row) {
        int number = numberOf(row).orElse(Math.min(row.link().orElseThrow(), count));
        List<ClusterNode> nodes = draft.all(ClusterNode.class).stream().filter(node -> !isStray(node)).toList();
        boolean isUnaddressed = nodes.stream().allMatch(node -> KnownAddresses.onLink(node, number).isEmpty());
        List<ClusterNode> lacking = nodes.stream().filter(node -> KnownAddresses.onLink(node, number).isEmpty())
                .filter(node -> isUnaddressed || devices.includes(node.machine())).toList();
        boolean canAddress = !new KnownAddresses(draft.original(), facts).bindsToNetwork() && lacking.stream()
                .allMatch(node -> node.addresses().size() >= number && (row.subnet().isPresent() || portAddress(node, row).isPresent()));
        if (number > 0 && number >= count && !canAddress) {
            notes.add("%s does not become a Corosync link, because a node would lack an address.".formatted(row.network().name()));
            return;
        }
        if (canAddress) {
            lacking.forEach(node -> address(node, row, number));
        }
        if (numberOf(row).isEmpty()) {
            Map<String, String> options = Optional.ofNullable(links.get(number)).map(Corosync.Link::options).orElse(Map.of());
            links.put(number, new Corosync.Link(number, Optional.of(row.id()), options));
            notes.add("%s becomes Corosync link %d.".formatted(row.network().name(), number));
            count = Math.max(count, number + 1);
            isChanged = true;
        }
    }

    private boolean isStray(ClusterNode node) {
        return facts.strays().stream().anyMatch(stray -> stray.id().equals(node.id()));
    }

    private void address(ClusterNode node, CableRow row, int number) {
        String address = portAddress(node, row).or(() -> addresses.take(row, node.addresses())).orElseThrow(
                () -> new IllegalArgumentException("%s has no free address for %s.".formatted(row.network().name(), node.name())));
        List<String> all = new ArrayList<>(node.addresses());
        if (number < all.size()) {
            all.set(number, address);
        } else {
            all.add(address);
        }
        draft.put(node.withAddresses(all));
    }

    private Optional<String> portAddress(ClusterNode node, CableRow row) {
        return draft.original().find(node.machine(), Machine.class).stream()
                .flatMap(machine -> Ports.on(machine, row.id()).stream()).flatMap(port -> port.fixedAddress().stream())
                .findFirst();
    }

    private Optional<Integer> numberOf(CableRow row) {
        return links.values().stream().filter(link -> link.network().equals(Optional.of(row.id()))).map(Corosync.Link::number).findFirst();
    }

    /// Returns the address or host name that the cluster node on a host has on a ring.
    Optional<String> addressOf(ElementId host, CableRow row) {
        return facts.nodes().on(host).filter(Node::isClusterNode).map(node -> draft.get(node.element(), ClusterNode.class))
                .flatMap(node -> numberOf(row).flatMap(number -> KnownAddresses.onLink(node, number)));
    }

    List<String> notes() {
        return notes;
    }

    Design appliedTo(Design design) {
        return isChanged ? Changes.corosync(design, corosync -> corosync.withLinks(List.copyOf(links.values()))) : design;
    }
}
