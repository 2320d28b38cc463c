package org.quorate.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.storage.StorageKind;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteCables;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Groups;

/// Takes new hardware out of a design again, with what exists only for it.
///
/// @param before the design before the step that buys it
/// @param refuge the rack that takes the new equipment of a removed rack
record Purchase(List<ElementId> ids, Topology before, Optional<ElementId> refuge) {

    private static final int MOST_REFUGES = 3;

    /// Equipment comes before what only serves it.
    private static final List<Class<? extends Element>> KINDS = List.of(Host.class, SharedStorage.class, QuorumDevice.class,
            Switch.class, SiteLink.class, PowerFeed.class, Pdu.class, Rack.class, Site.class);
    private static final List<String> SBD_PROPERTIES = List.of(SbdDefaults.WAIT_PROPERTY, "stonith-timeout", "concurrent-fencing");

    /// Several objects of a kind also count as one purchase: two votes can be needless together, although neither is alone.
    static List<Purchase> between(Topology before, Topology after) {
        List<Purchase> purchases = new ArrayList<>();
        for (Class<? extends Element> kind : KINDS) {
            List<ElementId> added = after.all(kind).filter(each -> !isQnetdHost(each, after)).map(Element::id)
                    .filter(id -> before.find(id).isEmpty()).toList();
            if (added.size() > 1) {
                purchases.addAll(withEachRefuge(added, before, after));
            }
            added.reversed().forEach(id -> purchases.addAll(withEachRefuge(List.of(id), before, after)));
        }
        return purchases;
    }

    /// The other racks of the site are tried, those with the fewest arrays first. qnetd never joins a cluster node.
    private static List<Purchase> withEachRefuge(List<ElementId> ids, Topology before, Topology after) {
        List<Element> housed = after.all(Element.class)
                .filter(each -> !(each instanceof Pdu) && before.find(each.id()).isEmpty() && isAmong(PlaceTree.place(each), ids)).toList();
        boolean housesQnetd = housed.stream().anyMatch(each -> each instanceof QuorumDevice || isQnetdHost(each, after));
        List<ElementId> avoided = housesQnetd
                ? Facts.of(after).nodes().clusterNodes().stream().flatMap(node -> node.machine().stream()).toList() : List.of();
        PlaceTree places = PlaceTree.of(after);
        List<Purchase> purchases = after.all(Rack.class)
                .filter(rack -> !ids.contains(rack.id()) && housed.stream().anyMatch(each -> places.site(each).equals(rack.site())))
                .map(Rack::id).filter(rack -> avoided.stream().noneMatch(machine -> places.isIn(machine, rack)))
                .sorted(Comparator.comparingLong(rack -> after.all(SharedStorage.class).filter(each -> places.isIn(each.id(), rack))
                        .count()))
                .limit(MOST_REFUGES).map(rack -> new Purchase(ids, before, Optional.of(rack))).toList();
        return purchases.isEmpty() ? List.of(new Purchase(ids, before, Optional.empty())) : purchases;
    }

    /// Returns empty if it is gone already, or other hardware would have no place, power or network.
    Optional<Design> removedFrom(Design design) {
        Topology full = design.topology();
        if (!ids.stream().allMatch(full.elements()::contains)) {
            return Optional.empty();
        }
        List<ElementId> gone = full.all(Element.class).filter(each -> isNew(each) && includes(each, full)).map(Element::id).toList();
        List<Element> unplugged = new ArrayList<>();
        for (Element object : full.all(Element.class).filter(each -> !gone.contains(each.id())).toList()) {
            Optional<Element> left = unplugged(object, gone)
                    .flatMap(each -> isAmong(PlaceTree.place(each), gone) ? movedOut(each, full) : Optional.of(each));
            if (left.isEmpty()) {
                return Optional.empty();
            }
            unplugged.add(left.get());
        }
        Design lean = Edit.put("", unplugged).then(Edit.remove("", gone)).apply(design);
        // An uplink would replace the site link that carries it, although it is the same line.
        if (SiteCables.of(lean.topology()).all().size() > SiteCables.of(full).all().size()) {
            return Optional.empty();
        }
        boolean losesSbdDisk = gone.stream().flatMap(id -> full.find(id, SharedStorage.class).stream())
                .flatMap(storage -> storage.luns().stream()).anyMatch(lun -> sbdDisks(full).stream().anyMatch(lun::holds));
        return Optional.of(withFormerQuorum(losesSbdDisk ? withFormerSbd(lean) : lean, full));
    }

    /// A site includes what is in it, a feed or rack its PDUs, and a quorum device its host.
    private boolean includes(Element object, Topology full) {
        boolean isItsPdu = object instanceof Pdu pdu && (isAmong(pdu.feed(), ids) || isAmong(pdu.rack(), ids));
        boolean isItsHost = isQnetdHost(object, full) && isAmong(full.quorumDevice().map(QuorumDevice::id), ids);
        return ids.contains(object.id()) || isItsPdu || isItsHost || isAmong(PlaceTree.of(full).site(object), ids);
    }

    private static boolean isQnetdHost(Element object, Topology topology) {
        return object instanceof Host && topology.quorumDevice().flatMap(QuorumDevice::place).equals(Optional.of(object.id()));
    }

    /// Removes the cords and cables that lead to the purchase. If one of them was only moved there, the former ones return.
    private Optional<Element> unplugged(Element object, List<ElementId> gone) {
        Element left = object;
        if (object instanceof Equipment device && device.supplies().stream().anyMatch(cord -> isAmong(cord.source(), gone))) {
            List<PowerSupply> cords = device.supplies().stream().filter(cord -> !isAmong(cord.source(), gone)).toList();
            List<PowerSupply> former = before.find(device.id(), Equipment.class).map(Equipment::supplies).orElse(List.of());
            if (cords.isEmpty() && former.isEmpty()) {
                return Optional.empty();
            }
            left = device.withSupplies(cords.size() < former.size() ? former : cords);
        }
        List<Port> cables = Ports.of(object).stream().filter(port -> !isAmong(port.through(), gone)).toList();
        if (cables.size() < Ports.of(object).size()) {
            List<Port> former = before.find(object.id()).map(Ports::of).orElse(List.of());
            if (cables.isEmpty() && former.isEmpty()) {
                return Optional.empty();
            }
            left = Ports.with(left, cables.size() < former.size() ? former : cables);
        }
        return Optional.of(left);
    }

    /// An old object returns to its former place, and a new one goes to the refuge, if that is in its site.
    private Optional<Element> movedOut(Element object, Topology full) {
        Optional<ElementId> place = before.find(object.id()).map(PlaceTree::place).orElseGet(() -> full.find(refuge, Rack.class)
                .filter(rack -> rack.site().equals(PlaceTree.of(full).site(object))).map(Rack::id));
        return switch (object) {
            case Equipment device when place.isPresent() -> Optional.of(device.withPlace(place)
                    .withSupplies(device.supplies().stream().map(cord -> isNew(device) ? throughPdu(cord, full) : cord).toList()));
            case QuorumDevice device when place.isPresent() -> Optional.of(device.withPlace(place));
            default -> Optional.empty();
        };
    }

    /// A cord leads straight to a feed only if the refuge has no PDU on that feed.
    private PowerSupply throughPdu(PowerSupply cord, Topology full) {
        return full.all(Pdu.class).filter(pdu -> pdu.rack().equals(refuge) && pdu.feed().isPresent() && pdu.feed().equals(cord.source()))
                .findFirst().map(pdu -> new PowerSupply(Optional.of(pdu.id()), Optional.empty())).orElse(cord);
    }

    /// SBD needs all of its disks, so one of them takes the whole setup with it.
    private Design withFormerSbd(Design design) {
        Topology topology = design.topology();
        List<String> disks = sbdDisks(topology).stream().filter(disk -> !sbdDisks(before).contains(disk)).toList();
        List<Element> setup = new ArrayList<>();
        Facts.of(topology).fencing().devices().stream().filter(device -> device.agent() == FenceAgent.SBD)
                .forEach(device -> setup.add(device.primitive()));
        List<Element> restored = new ArrayList<>(setup.stream().flatMap(device -> before.find(device.id()).stream()).toList());
        for (SharedStorage storage : topology.all(SharedStorage.class).toList()) {
            restored.add(storage.withLuns(storage.luns().stream().filter(lun -> disks.stream().noneMatch(lun::holds)).toList()));
            if (StorageKind.of(storage, topology) == StorageKind.SBD_TARGET) {
                setup.add(storage);
            }
        }
        if (before.cluster().sbd().isEmpty()) {
            topology.all(Host.class)
                    .forEach(host -> restored.add(host.withWatchdog(before.find(host.id(), Host.class).flatMap(Host::watchdog))));
        }
        Design lean = withoutNew(setup, Edit.put("", restored).apply(design));
        for (String property : SBD_PROPERTIES) {
            lean = Changes.property(lean, property, before.cluster().property(property));
        }
        List<FencingLevel> onlyLevels = Groups.of(lean.topology().all(FencingLevel.class).toList(), FencingLevel::target).stream()
                .filter(levels -> levels.size() == 1 && levels.getFirst().devices().size() == 1).map(List::getFirst).toList();
        return Changes.cluster(withoutNew(onlyLevels, lean), cluster -> cluster.withSbd(before.cluster().sbd()));
    }

    /// A third node and a quorum device have each replaced `two_node`.
    private Design withFormerQuorum(Design lean, Topology full) {
        boolean isPairAgain = voters(lean.topology()) == 2 && voters(full) > 2;
        return isPairAgain ? Changes.quorumOption(lean, "two_node", Optional.ofNullable(before.cluster().corosync().quorum().get(
                "two_node")))
                : lean;
    }

    private static long voters(Topology topology) {
        return topology.all(ClusterNode.class).count() + topology.all(QuorumDevice.class).count();
    }

    private Design withoutNew(List<? extends Element> objects, Design design) {
        return Edit.remove("", objects.stream().filter(this::isNew).map(Element::id).toList()).apply(design);
    }

    private boolean isNew(Element object) {
        return before.find(object.id()).isEmpty();
    }

    private static boolean isAmong(Optional<ElementId> id, List<ElementId> ids) {
        return id.filter(ids::contains).isPresent();
    }

    private static List<String> sbdDisks(Topology topology) {
        return topology.cluster().sbd().map(sbd -> sbd.disks()).orElse(List.of());
    }
}
