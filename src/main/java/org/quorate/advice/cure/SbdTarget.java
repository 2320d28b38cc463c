package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.PortSwitches;
import org.quorate.compose.Fresh;
import org.quorate.compose.Verdict;
import org.quorate.compose.cabling.FreeAddresses;
import org.quorate.compose.cabling.StorageCables;
import org.quorate.compose.drop.Linking;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.SiteCables;
import org.quorate.model.SiteLink;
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
        Optional<Network> network = network();
        network.ifPresent(each -> provideSwitch(each, place));
        SharedStorage cabled = StorageCables.addedTo(target, edits.draft().design());
        boolean isCabled = !cabled.ports().isEmpty() && cabled.ports().stream().allMatch(port -> edits.isInSite(port.through(), place));
        edits.apply(Edit.put("", isCabled ? cabled : target).assuming(List.of(new Assumed("storage protocol", "iSCSI"))));
        network.filter(_ -> !isCabled).ifPresent(each -> connect(id, each.id(), REDUNDANT));
        address(edits.topology().find(id, SharedStorage.class).orElseThrow());
        edits.power(id, place);
        return id;
    }

    /// Gives a target without an address a free one, if the hosts on its network have fixed addresses. Its other ports join a bond.
    private void address(SharedStorage target) {
        List<Port> ports = new ArrayList<>(target.ports());
        if (!ports.isEmpty() && ports.stream().allMatch(port -> port.address().isEmpty())) {
            Port first = ports.getFirst();
            List<Port> model = edits.topology().all(Host.class).flatMap(host -> Ports.on(host, first.network()).stream())
                    .filter(port -> port.fixedAddress().isPresent()).limit(1).toList();
            FreeAddresses.like(model, edits.topology())
                    .forEach(free -> ports.set(0, new Port(first.network(), first.through(), free.address())));
        }
        List<Assumed> addresses = ports.stream().flatMap(port -> port.fixedAddress().stream())
                .map(address -> new Assumed("address of " + target.name(), address)).toList();
        edits.apply(Edit.put("", target.withPorts(ports)).assuming(addresses));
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

    private Optional<Network> network() {
        Topology topology = edits.topology();
        return topology.all(Network.class).filter(network -> PURPOSES.contains(network.purpose()) && !isFibreChannel(network))
                .filter(network -> topology.all(Host.class).anyMatch(host -> !Ports.on(host, network.id()).isEmpty()))
                .min(Comparator.comparingInt(network -> PURPOSES.indexOf(network.purpose())));
    }

    private boolean isFibreChannel(Network network) {
        return edits.topology().all(SharedStorage.class).filter(array -> !Ports.on(array, network.id()).isEmpty())
                .anyMatch(array -> array.protocol().filter("FC"::equalsIgnoreCase).isPresent());
    }

    /// A target on the switch of another site would fail with that site.
    private void provideSwitch(Network network, Optional<ElementId> place) {
        List<Switch> others = carriers(edits.topology(), network.id()).toList();
        if (others.isEmpty() || !switches(network.id(), place).isEmpty()) {
            return;
        }
        // With a second switch, the cables would no longer follow from there being only one.
        edits.apply(Edit.of("", design -> design.withTopology(PortSwitches.inferredIn(design.topology()))));
        Verdict offered = PaletteDrop.of(edits.draft(), PaletteItem.SWITCH, place);
        ElementId added = edits.choose(offered, after -> carriers(after, network.id()).count() > others.size()).orElseThrow();
        edits.power(added, place);
        // If the design does not show how its sites are joined, uplinks would route the whole cluster through this switch.
        if (edits.topology().all(SiteLink.class).findAny().isPresent() || !SiteCables.of(edits.topology()).all().isEmpty()) {
            others.forEach(other -> edits.link(added, other.id()));
        }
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
