package org.quorate.export.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.designfile.ElementEntries;
import org.quorate.export.change.HardwareChange.Added;
import org.quorate.export.change.HardwareChange.Altered;
import org.quorate.export.change.HardwareChange.Moved;
import org.quorate.export.change.HardwareChange.Recabled;
import org.quorate.export.change.HardwareChange.Removed;
import org.quorate.export.change.HardwareChange.Replaced;
import org.quorate.export.change.HardwareChange.Repowered;
import org.quorate.export.change.HardwareChange.Resized;
import org.quorate.export.change.HardwareChange.Unconfirmed;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.ElementIds;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.NvSet;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resolution;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.simulate.goal.search.MissingCapacity;

/// Lists the differences in the hardware of two designs. A place, cable or size that only one of them states describes what exists, and is
/// no change.
public final class HardwareChanges {

    /// The keys of labels and measurements. The steps for addresses and for SBD cover the last two.
    private static final Set<String> NO_WORK = Set.of("id", "name", "letter", "purpose", "roundTrip", "address", "watchdog");
    private static final Set<String> PLACES = Set.of("place", "rack", "site", "host", "zone");

    /// The keys for which a design has no way to say "none", so that a first value can be work.
    private static final Set<String> ABILITIES = Set.of("gateway", "bonded", "uplinks", "luns", "storage", "disks");

    private final Topology before;
    private final Topology after;
    private final HardwareMatch match;
    private final HardwareTurnover turnover;
    private final List<HardwareChange> changes = new ArrayList<>();

    /// An item of a list in both designs, or in one of them.
    private record Versions<T>(Optional<T> old, Optional<T> now) {}

    private HardwareChanges(HardwareMatch match) {
        this.match = match;
        turnover = new HardwareTurnover(match);
        before = match.before();
        after = match.after();
    }

    /// New objects come first, each after those that it needs. Removed objects come last.
    public static List<HardwareChange> of(HardwareMatch match) {
        return new HardwareChanges(match).all();
    }

    private List<HardwareChange> all() {
        turnover.installed().forEach(element -> changes.add(new Added(element)));
        turnover.unconfirmed().forEach(element -> changes.add(new Unconfirmed(new Added(element))));
        for (PhysicalElement now : after.all(PhysicalElement.class).toList()) {
            Optional<PhysicalElement> old = match.earlier(now);
            if (old.isEmpty()) {
                addParts(now);
            } else if (!old.get().equals(now)) {
                compare(old.get(), now);
            }
        }
        before.quorumDevice().ifPresent(old -> after.quorumDevice().ifPresent(now -> comparePlaces(old, now)));
        if (changes.stream().noneMatch(Resized.class::isInstance)) {
            compareUtilization();
        }
        turnover.removed().forEach(element -> changes.add(new Removed(element)));
        return List.copyOf(changes);
    }

    /// The uplinks and volumes of a new object are work of their own.
    private void addParts(PhysicalElement added) {
        boolean isCertain = turnover.installed().contains(added);
        if ((added instanceof Switch || added instanceof SharedStorage) && (isCertain || turnover.unconfirmed().contains(added))) {
            String key = added instanceof Switch ? "uplinks" : "luns";
            for (Object part : (List<?>) Components.get((Record) added, key)) {
                HardwareChange change = new Altered(added, key, Optional.empty(), Optional.of(part));
                changes.add(isCertain ? change : new Unconfirmed(change));
            }
        }
    }

    private void compare(PhysicalElement old, PhysicalElement now) {
        if (old instanceof Switch former && !old.id().equals(now.id()) && !old.name().equals(now.name())) {
            changes.add(new Replaced((Switch) now, former));
        }
        comparePlaces(old, now);
        for (String key : ElementEntries.of(now).keySet()) {
            if (NO_WORK.contains(key) || PLACES.contains(key)) {
                continue;
            }
            switch (key) {
                case "ports", "port" -> comparePorts(now, Ports.of(old), Ports.of(now), false);
                case "supplies" -> compareSupplies((Equipment) old, (Equipment) now);
                case "controller" -> compareBmcs((Host) old, (Host) now);
                default -> compareValues(now, key, Components.get((Record) old, key), Components.get((Record) now, key));
            }
        }
    }

    /// A rack instead of its site, or the reverse, is only more or less exact, unless the rack is new.
    private void comparePlaces(Element old, Element now) {
        if (match.agree(PlaceTree.place(old), PlaceTree.place(now))) {
            return;
        }
        ElementId origin = PlaceTree.place(old).orElseThrow();
        ElementId place = PlaceTree.place(now).orElseThrow();
        boolean isNested = PlaceTree.of(after).isIn(place, origin) || PlaceTree.of(before).isIn(origin, place);
        boolean isInMachine = before.find(origin, Machine.class).isPresent() || after.find(place, Machine.class).isPresent();
        if (!isNested || isInMachine || turnover.isInstalled(place) || now instanceof QuorumDevice) {
            changes.add(new Moved(now, place));
        }
    }

    private void comparePorts(PhysicalElement owner, List<Port> old, List<Port> now, boolean isOfBmc) {
        if (old.isEmpty() || now.isEmpty()) {
            return;
        }
        for (Versions<Port> port : paired(old, now, (one, other) -> match.agree(one.network(), other.network()))) {
            boolean isInBoth = port.old().isPresent() && port.now().isPresent();
            boolean isOmitted = port.now().isEmpty() && turnover.isStillUsed(port.old().orElseThrow());
            if (isInBoth ? !match.agree(port.old().get().through(), port.now().get().through()) : !isOmitted) {
                changes.add(new Recabled(owner, port.old(), port.now(), isOfBmc));
            }
            if (isInBoth && !match.agree(port.old().get().address(), port.now().get().address())) {
                changes.add(new Altered(owner, "address", Optional.of(port.old().get()), Optional.of(port.now().get())));
            }
        }
    }

    private void compareSupplies(Equipment old, Equipment now) {
        if (old.supplies().isEmpty()) {
            return;
        }
        for (Versions<PowerSupply> supply : paired(old.supplies(), now.supplies(), (_, _) -> true)) {
            if (!match.agree(supply.old(), supply.now()) || supply.old().isEmpty() || supply.now().isEmpty()) {
                changes.add(new Repowered(now, supply.old(), supply.now()));
            }
        }
    }

    private void compareBmcs(Host old, Host now) {
        comparePorts(now, bmcCable(old), bmcCable(now), true);
        UnaryOperator<ManagementController> rest = bmc -> bmc.withAddress(Optional.empty()).withPort(Optional.empty());
        compareValues(now, "controller", old.controller().map(rest), now.controller().map(rest));
    }

    private static List<Port> bmcCable(Host host) {
        return host.controller().flatMap(ManagementController::port).map(port -> new Port(port.network(), port.through(), Optional.empty()))
                .stream().toList();
    }

    private void compareValues(PhysicalElement owner, String key, Object old, Object now) {
        boolean isFirstValue = HardwareMatch.isUnstated(old);
        if (isFirstValue && !ABILITIES.contains(key)) {
            return;
        }
        if (old instanceof List<?> items) {
            for (Versions<Object> item : paired(List.<Object>copyOf(items), List.<Object>copyOf((List<?>) now),
                    HardwareChanges::isSameVolume)) {
                addAltered(new Altered(owner, key, item.old(), item.now()), isFirstValue);
            }
        } else if (key.equals("gateway") || key.equals("bonded")) {
            if (isOn(now) && !isOn(old)) {
                addAltered(new Altered(owner, key, Optional.empty(), Optional.of(true)), isFirstValue);
            }
        } else if (!match.agree(old, now)) {
            boolean isSize = key.equals("memory") || key.equals("cores");
            changes.add(isSize ? new Resized(owner, key.equals("memory"), amount(now) - amount(old))
                    : new Altered(owner, key, Optional.of(old), Optional.of(now)));
        }
    }

    private static boolean isOn(Object value) {
        return value.equals(true) || value.equals(Optional.of(true));
    }

    private static int amount(Object value) {
        return (Integer) ((Optional<?>) value).orElseThrow();
    }

    /// A volume without a mirror is simulated as the only copy, so a first mirror is work. So is all that involves new hardware.
    private void addAltered(Altered change, boolean isFirstValue) {
        Optional<Lun> old = change.old().filter(Lun.class::isInstance).map(Lun.class::cast);
        Optional<Lun> now = change.now().filter(Lun.class::isInstance).map(Lun.class::cast);
        boolean isMirrored = now.filter(volume -> !volume.mirrors().isEmpty()).isPresent()
                && old.filter(volume -> !volume.mirrors().isEmpty()).isEmpty();
        boolean isOfNewHardware = ElementIds.within(change.now()).anyMatch(turnover::isInstalled)
                || (old.isEmpty() && now.filter(turnover::isNewSbdDisk).isPresent());
        boolean onlySaysMore = old.isPresent() && now.isPresent() && match.agree(old, now);
        if (isMirrored || isOfNewHardware || !(isFirstValue || onlySaysMore)) {
            changes.add(change);
        } else if (turnover.describesRoom() && (isFirstValue || (old.orElseThrow().witness().isEmpty() && now.orElseThrow().witness()
                .isPresent()))) {
            changes.add(new Unconfirmed(change));
        }
    }

    private static boolean isSameVolume(Object old, Object now) {
        return old instanceof Lun volume && volume.name().equals(((Lun) now).name());
    }

    /// Returns the items that differ. One that is like an item of the other list, or is the same part, is paired with it.
    private <T> List<Versions<T>> paired(List<T> old, List<T> now, BiPredicate<T, T> isSamePart) {
        List<T> lost = new ArrayList<>(old);
        List<T> gained = new ArrayList<>(now);
        takePairs(lost, gained, Object::equals);
        List<Versions<T>> versions = takePairs(lost, gained, match::agree);
        versions.removeIf(pair -> pair.old().orElseThrow() instanceof ElementId);
        versions.addAll(takePairs(lost, gained, isSamePart));
        gained.forEach(item -> versions.add(new Versions<>(Optional.empty(), Optional.of(item))));
        lost.forEach(item -> versions.add(new Versions<>(Optional.of(item), Optional.empty())));
        return versions;
    }

    /// Removes the items that belong together from both lists, and returns them.
    private static <T> List<Versions<T>> takePairs(List<T> old, List<T> now, BiPredicate<T, T> belongTogether) {
        List<Versions<T>> pairs = new ArrayList<>();
        for (T item : List.copyOf(old)) {
            Optional<T> partner = now.stream().filter(other -> belongTogether.test(item, other)).findFirst();
            if (partner.isPresent()) {
                old.remove(item);
                now.remove(partner.get());
                pairs.add(new Versions<>(Optional.of(item), partner));
            }
        }
        return pairs;
    }

    /// A node that offers more memory may need more.
    private void compareUtilization() {
        for (Element now : after.elements()) {
            int memory = offeredMemory(after, now);
            int earlier = memory == 0 ? 0 : before.named(now.getClass(), now.name()).map(old -> offeredMemory(before, old)).orElse(0);
            if (earlier > 0 && memory > earlier) {
                changes.add(new Unconfirmed(new Resized(now, true, memory - earlier)));
            }
        }
    }

    /// Returns the MiB in the utilization of a node, or else 0.
    public static int offeredMemory(Topology topology, Element element) {
        List<NvSet> utilization = switch (element) {
            case ClusterNode node -> new Resolution(topology).of(node).utilization();
            case RemoteNodeEntry node -> new Resolution(topology).of(node).utilization();
            case Primitive connection when topology.isRemoteConnection(connection) -> new Resolution(topology).of(connection).utilization();
            default -> List.of();
        };
        return Capacity.amounts(utilization).entrySet().stream().filter(each -> MissingCapacity.isInMebibytes(each.getKey(), each
                .getValue()))
                .mapToInt(Map.Entry::getValue).max().orElse(0);
    }
}
