package org.quorate.compose.cabling;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.interfaces.PortBond;
import org.quorate.compose.Fresh;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Ports;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;

/// A topology with the elements that cabling has added or changed so far.
final class CablingDraft {

    private final Design design;
    private final Fresh fresh;
    private final Map<ElementId, Element> changed = new LinkedHashMap<>();

    CablingDraft(Design design) {
        this.design = design;
        fresh = new Fresh(design, Design.EMPTY);
    }

    Topology original() {
        return design.topology();
    }

    Fresh fresh() {
        return fresh;
    }

    <E extends Element> E get(ElementId id, Class<E> type) {
        return type.cast(Optional.ofNullable(changed.get(id)).or(() -> original().find(id)).orElseThrow());
    }

    <E extends Element> List<E> all(Class<E> type) {
        Stream<E> old = original().all(type).map(element -> get(element.id(), type));
        return Stream.concat(old, added(type).stream()).toList();
    }

    <E extends Element> List<E> added(Class<E> type) {
        return changed.values().stream().filter(type::isInstance).map(type::cast).filter(each -> isNew(each.id())).toList();
    }

    boolean isNew(ElementId id) {
        return !original().elements().contains(id);
    }

    void put(Element element) {
        changed.put(element.id(), element);
    }

    /// Adds a network to a switch and to the switches behind its uplinks.
    void carry(ElementId device, ElementId network) {
        carry(device, network, new HashSet<>());
    }

    private void carry(ElementId id, ElementId network, Set<ElementId> visited) {
        if (!visited.add(id)) {
            return;
        }
        Switch device = get(id, Switch.class);
        if (!device.carries(network)) {
            put(device.withNetworks(Stream.concat(device.networks().stream(), Stream.of(network)).toList()));
        }
        SwitchPairs.uplinks(original(), device).forEach(uplink -> carry(uplink, network, visited));
    }

    /// Whether a switch lists a network for Corosync or clients.
    boolean isForData(Switch device) {
        return has(device, Network.Purpose.CLUSTER) || has(device, Network.Purpose.SERVICE);
    }

    boolean has(Switch device, Network.Purpose purpose) {
        return all(Network.class).stream().anyMatch(each -> each.purpose() == purpose && device.networks().contains(each.id()));
    }

    /// Marks an Ethernet network as bonded if each host on it has cables to two switches.
    void markBonded(ElementId id) {
        Network network = get(id, Network.class);
        List<Host> users = all(Host.class).stream().filter(host -> !Ports.on(host, id).isEmpty()).toList();
        boolean isBonded = !users.isEmpty() && users.stream().allMatch(host -> PortBond.of(host, network).spansSwitches());
        if (isBonded && !CabledDevices.isFibreChannel(original(), network)) {
            put(new Network(id, network.name(), network.purpose(), network.subnet(), true, network.openPorts()));
        }
    }

    /// Adds a new network to the links between two sites if none of them would carry it.
    void extendSiteLinks(ElementId network) {
        if (isNew(network)) {
            all(SiteLink.class).forEach(link -> carry(link, network));
        }
    }

    /// Adds a network to a link, unless a link between the same sites carries it.
    void carry(SiteLink link, ElementId network) {
        if (all(SiteLink.class).stream().noneMatch(other -> ends(other).equals(ends(link)) && other.carries(network))) {
            List<ElementId> networks = Stream.concat(link.networks().stream(), Stream.of(network)).toList();
            put(new SiteLink(link.id(), link.name(), link.from(), link.to(), link.roundTrip(), networks));
        }
    }

    private static Set<ElementId> ends(SiteLink link) {
        return Set.copyOf(List.of(link.from(), link.to()));
    }

    Design result() {
        return design.withTopology(original().withElements(original().elements().with(changed.values())));
    }

    static List<ElementId> switchesOn(Element element, ElementId network) {
        return Ports.on(element, network).stream().flatMap(port -> port.through().stream()).distinct().toList();
    }
}
