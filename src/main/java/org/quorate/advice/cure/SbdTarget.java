package org.quorate.advice.cure;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.compose.Fresh;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.Linking;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

/// Installs the small iSCSI target that provides an SBD disk where there is no array, and connects nodes to the disks.
record SbdTarget(EditSequence edits) {

    private static final int REDUNDANT = 2;
    /// The networks that can carry iSCSI, the most suitable first.
    private static final List<Network.Purpose> PURPOSES =
            List.of(Network.Purpose.STORAGE, Network.Purpose.SERVICE, Network.Purpose.CLUSTER);

    /// Adds a target. It gets power and cables if the design shows those, and its own feed and switch in a site that has none.
    ElementId add(Optional<ElementId> place) {
        Fresh fresh = edits.draft().fresh();
        String name = fresh.wanted("sbd-target");
        ElementId id = fresh.id(SharedStorage.class, name);
        SharedStorage target = new SharedStorage(id, name, place, Optional.of("iSCSI"), List.of(), List.of(), List.of());
        edits.apply(Edit.put("", target).assuming(List.of(new Assumed("storage protocol", "iSCSI", List.of(name)))));
        edits.addServing(target, networks());
        return id;
    }

    /// Gives a host the ports that it lacks on the storage networks of an array.
    void giveAccess(Host host, SharedStorage array) {
        List<ElementId> networks = array.ports().stream().map(Port::network).distinct().toList();
        if (host.ports().isEmpty() || host.ports().stream().anyMatch(port -> networks.contains(port.network()))) {
            return;
        }
        for (Network network : edits.topology().all(Network.class).toList()) {
            if (network.purpose() == Network.Purpose.STORAGE && networks.contains(network.id())) {
                connect(host.id(), network.id(), networks.size() > 1 ? 1 : REDUNDANT);
            }
        }
    }

    /// Returns all storage networks for iSCSI, which are separate paths, or else the most suitable other network.
    private List<ElementId> networks() {
        Topology topology = edits.topology();
        List<Network> usable = topology.all(Network.class).filter(each -> PURPOSES.contains(each.purpose()) && !isFibreChannel(each))
                .filter(network -> topology.all(Host.class).anyMatch(host -> !Ports.on(host, network.id()).isEmpty()))
                .sorted(Comparator.comparingInt(network -> PURPOSES.indexOf(network.purpose()))).toList();
        return usable.stream().filter(each -> each.purpose() == Network.Purpose.STORAGE || each.equals(usable.getFirst())).map(Network::id)
                .toList();
    }

    private boolean isFibreChannel(Network network) {
        return edits.topology().all(SharedStorage.class).filter(array -> !Ports.on(array, network.id()).isEmpty())
                .anyMatch(array -> array.protocol().filter("FC"::equalsIgnoreCase).isPresent());
    }

    private void connect(ElementId owner, ElementId network, int mostPorts) {
        Optional<ElementId> place = edits.topology().find(owner).flatMap(PlaceTree::place);
        List<ElementId> ends = carriers(edits.topology(), network).findAny().isEmpty() ? List.of(network) : switches(network, place);
        for (ElementId end : ends.stream().limit(mostPorts).toList()) {
            int ports = ports(edits.topology(), owner, network);
            Verdict cables = Linking.of(edits.draft().design(), edits.draft().facts(), owner, end);
            edits.choose(cables, after -> ports(after, owner, network) > ports);
        }
    }

    private static int ports(Topology topology, ElementId owner, ElementId network) {
        return Ports.on(topology.find(owner).orElseThrow(), network).size();
    }

    private static Stream<Switch> carriers(Topology topology, ElementId network) {
        return topology.all(Switch.class).filter(each -> each.carries(network));
    }

    /// Returns the switches of a network in the site of a place, those in the place itself first.
    private List<ElementId> switches(ElementId network, Optional<ElementId> place) {
        return carriers(edits.topology(), network).filter(each -> edits.isInSite(Optional.of(each.id()), place))
                .sorted(Comparator.comparing(each -> !each.place().equals(place))).map(Switch::id).toList();
    }
}
