package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.storage.StorageKind;
import org.quorate.designfile.ElementEntries;
import org.quorate.export.change.Handover;
import org.quorate.export.change.HardwareChange;
import org.quorate.export.change.HardwareChange.Added;
import org.quorate.export.change.HardwareChange.Altered;
import org.quorate.export.change.HardwareChange.Moved;
import org.quorate.export.change.HardwareChange.Recabled;
import org.quorate.export.change.HardwareChange.Removed;
import org.quorate.export.change.HardwareChange.Replaced;
import org.quorate.export.change.HardwareChange.Repowered;
import org.quorate.export.change.HardwareChange.Resized;
import org.quorate.export.change.HardwareChange.Unconfirmed;
import org.quorate.export.pcs.HardwareTask.Outage;
import org.quorate.export.pcs.HardwareTask.Stage;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;
import org.quorate.text.Ranges;

/// Words each hardware change, and decides when it is due and what it interrupts.
final class HardwareWording {

    private static final String OUTLETS = " Use the outlets that the design specifies.";
    private static final String NEW_DISKS =
            " Enter their new paths in its definition on all hosts. Keep it stopped until the cluster has the new configuration.";
    private static final String OFFLINE = " Keep it off the network, or on a temporary address, until the old machine is shut down.";
    private static final String ADDRESSES = " Configure the addresses that the design specifies.";

    private final Topology before;
    private final Topology after;
    private final List<HardwareChange> changes;
    private final Map<ElementId, List<HardwareChange>> byObject;

    /// The cords that go to the same feed in the same way.
    private final Map<List<?>, List<Repowered>> cords;
    private final HardwareTask bond;
    private final List<Handover> handovers;

    /// @param changes all of them, because some sentences cover several
    HardwareWording(Topology before, Topology after, List<HardwareChange> changes, List<Handover> handovers) {
        this.handovers = handovers;
        this.before = before;
        this.after = after;
        this.changes = changes.stream().map(HardwareChange::work).toList();
        byObject = this.changes.stream().collect(Collectors.groupingBy(change -> change.object().id()));
        cords = all(Repowered.class).filter(cord -> !isMoved(cord.object())).collect(Collectors.groupingBy(this::route));
        bond = bond();
    }

    /// Returns no task if that of another change covers it.
    List<HardwareTask> tasks(HardwareChange change) {
        return switch (change) {
            case Unconfirmed(HardwareChange work) -> tasks(work);
            case Added(PhysicalElement object) -> List.of(addition(object));
            case Removed(PhysicalElement object) -> List.of(new HardwareTask(Stage.REMOVALS, "Remove the " + noun(object, before), ""));
            case Replaced(Switch _, Switch old) -> List.of(new HardwareTask(Stage.MOVES, "Replace the switch %s with".formatted(old.name()),
                    ", unless only its name changes").causing(Outage.POWERED_OFF));
            case Moved(QuorumDevice _, ElementId place) -> List.of(new HardwareTask(Stage.MOVES, "Run the qnetd host", in(Optional.of(
                    place))));
            case Moved(Element object, ElementId place) -> List.of(move(object, place));
            case Repowered cord -> cord.now().isPresent() && isMoved(cord.object()) ? List.of() : List.of(cord(cord));
            case Recabled cable -> cables(cable);
            case Resized size -> List.of(resizing(size));
            case Altered value -> alterations(value);
        };
    }

    private HardwareTask addition(PhysicalElement object) {
        String start = "Add the " + noun(object, after);
        String place = in(PlaceTree.place(object));
        String caution = handovers.stream().anyMatch(handover -> handover.heir().equals(object)) ? OFFLINE : "";
        return switch (object) {
            case Site _, Rack _ -> new HardwareTask(Stage.PLACES, start, place);
            case SiteLink link -> new HardwareTask(Stage.NETWORKS, start, " between " + names(List.of(link.from(), link.to())));
            case Network network -> new HardwareTask(Stage.NETWORKS, start, network.subnet().map(" (%s)"::formatted).orElse(""));
            case PowerFeed _ -> new HardwareTask(Stage.POWER_SOURCES, start, place);
            case Pdu pdu -> new HardwareTask(Stage.POWER_SOURCES, start, racksOfPeers(pdu) + connected(pdu));
            case VirtualMachine vm -> new HardwareTask(Stage.EQUIPMENT, start, place).explained(caution + definition(vm));
            case Equipment equipment -> new HardwareTask(Stage.EQUIPMENT, start, place + powered(equipment) + cabled(equipment))
                    .explained(caution);
        };
    }

    /// New PDUs with the same feed and switch share a step.
    private String racksOfPeers(Pdu pdu) {
        Stream<Pdu> peers = all(Added.class).map(Added::object).filter(Pdu.class::isInstance).map(Pdu.class::cast)
                .filter(peer -> connected(peer).equals(connected(pdu)));
        return listed(" in ", peers.flatMap(peer -> peer.rack().stream()));
    }

    private String connected(Pdu pdu) {
        return listed(", powered by ", pdu.feed().stream()) + cabled(pdu);
    }

    /// The cluster can start a VM only on nodes that have its libvirt definition.
    private String definition(VirtualMachine vm) {
        return resources(vm).flatMap(resource -> resource.parameter("config").stream()).findFirst()
                .map(" Copy its definition to %s on each node that can run it."::formatted).orElse("");
    }

    private Stream<Primitive> resources(Element vm) {
        return after.all(Primitive.class).filter(resource -> !after.isRemoteConnection(resource) && resource.machine().equals(Optional.of(vm
                .id())));
    }

    /// It includes the new power sources and switches, so that the object is shut down only once.
    private HardwareTask move(Element object, ElementId place) {
        boolean isRepowered = of(object, Repowered.class).anyMatch(cord -> cord.now().isPresent());
        boolean isRecabled = of(object, Recabled.class).anyMatch(cable -> cable.old().isPresent() && cable.now().isPresent());
        String end = " to " + name(place) + (isRepowered ? powered((Equipment) object) : "") + (isRecabled ? cabled(object) : "");
        boolean hasOutlets = of(object, Repowered.class).anyMatch(cord -> cord.now().flatMap(PowerSupply::outlet).isPresent());
        return new HardwareTask(Stage.MOVES, "Move", end, Outage.POWERED_OFF, hasOutlets ? OUTLETS : "");
    }

    private HardwareTask cord(Repowered cord) {
        if (cord.now().isEmpty()) {
            return new HardwareTask(Stage.DISCONNECTIONS, "Disconnect a power supply of", socket(" from ", cord.old().orElseThrow()));
        }
        PowerSupply now = cord.now().get();
        List<Repowered> alike = cords.getOrDefault(route(cord), List.of(cord));
        boolean hasOneSource = alike.stream().allMatch(other -> other.now().orElseThrow().source().equals(now.source()));
        boolean isExact = alike.size() == 1 || (hasOneSource && now.outlet().isEmpty());
        String end = isExact ? socket(" to ", now)
                : hasOneSource ? listed(" to ", now.source().stream()) : listed(" to its PDU on ", feed(now).stream());
        String detail = isExact || now.outlet().isEmpty() ? "" : OUTLETS;
        if (cord.old().isEmpty()) {
            String start = "Connect a %s power supply of".formatted(cord.object().supplies().size() == 2 ? "second" : "further");
            return new HardwareTask(Stage.POWER, start, end).explained(detail);
        }
        boolean isOnlyCord = cord.object().supplies().size() == 1;
        String origin = isOnlyCord ? "" : listed(" from ", cord.old().get().source().stream());
        return new HardwareTask(Stage.POWER, isOnlyCord ? "Move the power cord of" : "Move one power cord of", origin + end,
                isOnlyCord ? Outage.POWERED_OFF : Outage.NONE, detail);
    }

    private List<?> route(Repowered cord) {
        return List.of(cord.old().isPresent(), cord.now().isPresent(), cord.now().flatMap(this::feed));
    }

    private Optional<ElementId> feed(PowerSupply supply) {
        return after.find(supply.source(), Pdu.class).flatMap(Pdu::feed).or(supply::source);
    }

    private String socket(String preposition, PowerSupply supply) {
        return listed(preposition + supply.outlet().map("outlet %s of "::formatted).orElse(""), supply.source().stream());
    }

    private List<HardwareTask> cables(Recabled cable) {
        if (otherEnd(cable).filter(other -> other.object().id().compareTo(cable.object().id()) < 0).isPresent()) {
            return isSecondPort(cable) ? List.of(bond) : List.of();
        }
        String origin = listed(" from ", cable.old().flatMap(Port::through).stream());
        String target = listed(" to ", cable.now().flatMap(Port::through).stream());
        List<ElementId> networks = of(cable.object(), Recabled.class).filter(other -> path(other).equals(path(cable)))
                .map(other -> other.now().or(other::old).orElseThrow().network()).distinct().toList();
        String kind = cable.isOfBmc() ? "BMC " : networks.size() == 1 ? names(networks) + " " : "";
        String each = networks.size() == 1 ? "" : " for each of " + names(networks);
        if (cable.now().isEmpty()) {
            return List.of(new HardwareTask(Stage.DISCONNECTIONS, "Disconnect one %scable of".formatted(kind), origin + each));
        }
        if (cable.old().isPresent()) {
            Outage outage = cable.isOfBmc() || cable.object() instanceof Pdu ? Outage.NONE : Outage.DISCONNECTED;
            return isMoved(cable.object()) ? List.of()
                    : List.of(new HardwareTask(Stage.CABLES, "Move one %scable of".formatted(kind), origin + target + each).causing(
                            outage).explained(otherEnd(cable).map(this::movedTogether).orElse("")));
        }
        HardwareTask connection = new HardwareTask(Stage.CABLES,
                "Connect a %s %sport of".formatted(isSecondPort(cable) ? "second" : "new", kind), target + each)
                .explained(of(cable.object(), Recabled.class).filter(other -> path(other).equals(path(cable)))
                        .anyMatch(other -> other.now().flatMap(Port::address).isPresent()) ? ADDRESSES : "");
        return isSecondPort(cable) ? List.of(connection, bond) : List.of(connection);
    }

    /// Returns the same kind of change at the other end of a direct cable. One task covers both ends.
    private Optional<Recabled> otherEnd(Recabled cable) {
        Stream<Host> peers = Stream.of(cable.now(), cable.old()).flatMap(port -> after.find(port.flatMap(Port::through), Host.class)
                .stream());
        ElementId network = cable.now().or(cable::old).orElseThrow().network();
        return peers.flatMap(peer -> of(peer, Recabled.class))
                .filter(other -> other.old().isPresent() == cable.old().isPresent() && other.now().isPresent() == cable.now().isPresent())
                .filter(other -> Stream.of(other.now(), other.old()).flatMap(Optional::stream)
                        .anyMatch(port -> port.network().equals(network) && port.through().equals(Optional.of(cable.object().id()))))
                .findFirst();
    }

    private String movedTogether(Recabled end) {
        String route = listed(" from ", end.old().flatMap(Port::through).stream()) + listed(" to ", end.now().flatMap(Port::through)
                .stream());
        return " At the same time, move that of %s%s.".formatted(end.object().name(), route)
                + (after.all(ClusterNode.class).count() > 2 ? " If Corosync has no other link, stop the whole cluster first." : "");
    }

    private List<Object> path(Recabled cable) {
        return List.of(cable.old().isPresent(), cable.old().flatMap(Port::through), cable.now().isPresent(),
                cable.now().flatMap(Port::through), cable.isOfBmc(), isSecondPort(cable));
    }

    /// Direct cables to different hosts form a mesh, not a bond.
    private boolean isSecondPort(Recabled cable) {
        return cable.old().isEmpty() && cable.now().stream().flatMap(now -> Ports.on(cable.object(), now.network()).stream()
                .filter(port -> !DirectCable.isIn(after, now) || port.through().equals(now.through()))).count() > 1;
    }

    /// One task has all bonds of the change, so that each node is stopped only once for them.
    private HardwareTask bond() {
        List<ElementId> networks = all(Recabled.class).filter(this::isSecondPort)
                .map(cable -> cable.now().orElseThrow().network()).distinct().toList();
        String detail = listed(" Fibre Channel needs multipath instead, on ", networks.stream().filter(id -> carries(id, "FC")), ".")
                + listed(" With an address for each port, you can use multipath instead on ",
                        networks.stream().filter(id -> carries(id, "iSCSI")), ".");
        return new HardwareTask(Stage.BONDS, "Bond the ports of", " that are on the same network", Outage.DISCONNECTED, detail);
    }

    private boolean carries(ElementId network, String protocol) {
        return after.find(network, Network.class).filter(each -> each.purpose() == Network.Purpose.STORAGE).isPresent()
                && after.all(SharedStorage.class).filter(array -> !Ports.on(array, network).isEmpty())
                        .anyMatch(array -> array.protocol().filter(protocol::equalsIgnoreCase).isPresent());
    }

    private static HardwareTask resizing(Resized size) {
        int amount = Math.abs(size.growth());
        String what = size.isOfMemory() ? new MemorySize(amount) + " of memory" : Count.of(amount, "CPU core");
        return new HardwareTask(Stage.SIZES, (size.growth() > 0 ? "Add %s to" : "Remove %s from").formatted(what), "")
                .causing(Outage.POWERED_OFF);
    }

    private List<HardwareTask> alterations(Altered value) {
        if (value.now().isEmpty()) {
            boolean hasMovedDisks = value.object() instanceof VirtualMachine
                    && of(value.object(), Altered.class).anyMatch(other -> other.key().equals(value.key()) && other.now().isPresent());
            return hasMovedDisks ? List.of() : List.of(new HardwareTask(Stage.DISCONNECTIONS,
                    "Remove %s from the %s of".formatted(words(value, value.old().orElseThrow(), before), value.key()), ""));
        }
        Object now = value.now().get();
        return switch (value.key()) {
            case "address" -> List.of(new HardwareTask(Stage.SETTINGS, "Use DHCP for", " on " + name(((Port) now).network())));
            case "luns" -> volumes((SharedStorage) value.object(), value.old().map(Lun.class::cast), (Lun) now, value);
            case "uplinks" -> isLinkedBack(value.object(), (ElementId) now) ? List.of()
                    : List.of(new HardwareTask(Stage.SWITCH_SETTINGS, "Link", linkedTo(value)));
            case "networks" -> List.of(new HardwareTask(Stage.SWITCH_SETTINGS, "Configure %s on".formatted(gained(value)), ""));
            case "bonded" -> all(Recabled.class).anyMatch(this::isSecondPort) ? List.of()
                    : List.of(new HardwareTask(Stage.BONDS, "Bond the ports on", ""));
            case "gateway" -> List.of(new HardwareTask(Stage.SETTINGS, "Give", " its own gateway to the clients")
                    .explained(" Route the service networks through the gateways of all sites."));
            case "storage", "disks" -> List.of(new HardwareTask(Stage.SETTINGS, "Move the disks of", lost(value) + " to " + gained(value))
                    .causing(Outage.POWERED_OFF).explained(resources(value.object()).findAny().isPresent() ? NEW_DISKS : ""));
            default -> List.of(alteration(value));
        };
    }

    private HardwareTask alteration(Altered value) {
        String key = value.key().equals("from") || value.key().equals("to") ? "end" : value.key();
        String now = words(value, value.now().orElseThrow(), after);
        return value.old().map(old -> new HardwareTask(Stage.SETTINGS, "Change the %s of".formatted(key),
                " from %s to %s".formatted(words(value, old, before), now)).causing(key.equals("feed") ? Outage.POWERED_OFF : Outage.NONE))
                .orElseGet(() -> new HardwareTask(Stage.SETTINGS, "Add %s to the %s of".formatted(now, key), ""));
    }

    /// A range needs more than `to` before it.
    private String linkedTo(Altered uplink) {
        long count = of(uplink.object(), Altered.class).filter(other -> other.key().equals(uplink.key()) && other.now().isPresent())
                .count();
        return (count > 2 ? " to each of " : " to ") + gained(uplink);
    }

    /// Two switches can name each other. The one that is listed later gets the sentence.
    private boolean isLinkedBack(PhysicalElement device, ElementId other) {
        return after.all(Switch.class).dropWhile(each -> !each.equals(device)).filter(each -> each.id().equals(other))
                .flatMap(each -> of(each, Altered.class)).anyMatch(back -> back.now().equals(Optional.of(device.id())));
    }

    private static List<ElementId> newMirrors(Altered volume) {
        List<ElementId> known = volume.old().map(Lun.class::cast).map(Lun::mirrors).orElse(List.of());
        return ((Lun) volume.now().orElseThrow()).mirrors().stream().filter(id -> !known.contains(id)).toList();
    }

    /// Names all volumes of an array that get the same mirrors and witness as this one, so that they become one step.
    private String mirroredAlike(Altered volume) {
        Lun own = (Lun) volume.now().orElseThrow();
        List<String> names = new ArrayList<>();
        for (Altered other : of(volume.object(), Altered.class).toList()) {
            if (other.now().orElse(null) instanceof Lun lun && lun.witness().equals(own.witness())
                    && newMirrors(other).equals(newMirrors(volume))) {
                names.add(lun.name());
            }
        }
        return Count.form(names.size(), "the volume ", "volumes ") + Ranges.all(names);
    }

    private List<HardwareTask> volumes(SharedStorage storage, Optional<Lun> old, Lun now, Altered value) {
        List<HardwareTask> tasks = new ArrayList<>();
        boolean isSbdDisk = after.cluster().sbd().filter(sbd -> sbd.disks().stream().anyMatch(now::holds)).isPresent();
        if (old.isEmpty() && now.mirrors().isEmpty()) {
            tasks.add(new HardwareTask(Stage.VOLUMES, isSbdDisk ? "Create an SBD LUN on" : "Create the volume %s on".formatted(now.name()),
                    ""));
        }
        String witness = listed(" in ", now.witness().stream());
        List<ElementId> mirrors = newMirrors(value);
        if (!mirrors.isEmpty()) {
            boolean isLocal = PlaceTree.of(after).isInMachine(storage);
            tasks.add(new HardwareTask(Stage.VOLUMES, (isLocal ? "Replicate %s from" : "Mirror %s of").formatted(mirroredAlike(value)),
                    " to " + names(mirrors) + (witness.isEmpty() ? "" : ", with a witness" + witness))
                    .explained(" The copy must be synchronous and fail over automatically%s.".formatted(isLocal ? ", as with DRBD" : "")));
        } else if (old.isPresent() && !witness.isEmpty() && !now.witness().equals(old.get().witness())) {
            tasks.add(new HardwareTask(Stage.VOLUMES, "Run the mirror witness of", witness).explained(" Register it with both arrays."));
        }
        List<ElementId> users = now.users().stream().filter(id -> old.filter(each -> !each.users().contains(id)).isPresent()).toList();
        if (!users.isEmpty()) {
            tasks.add(new HardwareTask(Stage.VOLUMES, "Map volume %s of".formatted(now.name()), " to " + names(users)));
        }
        boolean differsOtherwise = old.filter(each -> differ(each.size(), now.size()) || differ(each.device(), now.device())).isPresent();
        if (tasks.isEmpty() || differsOtherwise) {
            tasks.add(alteration(value));
        }
        return tasks;
    }

    private static boolean differ(Optional<?> old, Optional<?> now) {
        return old.isPresent() && now.isPresent() && !old.equals(now);
    }

    /// Names all items that a list gains.
    private String gained(Altered value) {
        return Ranges.all(of(value.object(), Altered.class).filter(other -> other.key().equals(value.key()))
                .flatMap(other -> other.now().stream()).map(item -> words(value, item, after)).toList());
    }

    private String lost(Altered value) {
        List<String> items = of(value.object(), Altered.class).filter(other -> other.key().equals(value.key()))
                .flatMap(other -> other.old().stream()).map(item -> words(value, item, before)).toList();
        return items.isEmpty() ? "" : " from " + Ranges.all(items);
    }

    /// Returns a value or an item as the design file has it, with the names of what it refers to.
    private static String words(Altered change, Object value, Topology topology) {
        Record object = (Record) change.object();
        boolean isItem = Components.get(object, change.key()) instanceof List<?>;
        Record changed = Components.with(object, change.key(), isItem ? List.of(value) : value);
        return ElementEntries.named((PhysicalElement) changed, topology).getOrDefault(change.key(), "nothing");
    }

    private <C extends HardwareChange> Stream<C> all(Class<C> type) {
        return changes.stream().filter(type::isInstance).map(type::cast);
    }

    private <C extends HardwareChange> Stream<C> of(Element object, Class<C> type) {
        return byObject.getOrDefault(object.id(), List.of()).stream().filter(type::isInstance).map(type::cast);
    }

    private boolean isMoved(Element object) {
        return of(object, Moved.class).findAny().isPresent();
    }

    private static String noun(PhysicalElement object, Topology topology) {
        return object instanceof SharedStorage storage ? StorageKind.of(storage, topology).noun()
                : object instanceof Host ? "host" : object instanceof VirtualMachine ? "VM" : Term.of(object).one();
    }

    private String powered(Equipment equipment) {
        return listed(", powered by ", equipment.supplies().stream().flatMap(supply -> supply.source().stream()));
    }

    private String cabled(Element object) {
        return listed(", connected to ", Ports.all(object).stream().flatMap(port -> port.through().stream()));
    }

    private String in(Optional<ElementId> place) {
        return listed(after.find(place, Machine.class).isPresent() ? " on " : " in ", place.stream());
    }

    /// Returns nothing if there are no objects.
    private String listed(String start, Stream<ElementId> ids) {
        return listed(start, ids, "");
    }

    private String listed(String start, Stream<ElementId> ids, String end) {
        List<ElementId> all = ids.toList();
        return all.isEmpty() ? "" : start + names(all) + end;
    }

    private String names(List<ElementId> ids) {
        return Ranges.sorted(ids.stream().map(this::name).toList());
    }

    private String name(ElementId id) {
        return after.find(id).or(() -> before.find(id)).map(Element::name).orElse(id.value());
    }
}
