package org.quorate.export.change;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.designfile.ElementEntries;
import org.quorate.model.ClusterElement;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.ElementIds;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Tells hardware that comes or goes from hardware that one of two designs only describes better.
final class HardwareTurnover {

    private final HardwareMatch match;
    private final Topology before;
    private final Topology after;
    private final boolean describesRoom;
    private final List<PhysicalElement> installed = new ArrayList<>();
    private final List<PhysicalElement> unconfirmed = new ArrayList<>();
    private final List<PhysicalElement> removed = new ArrayList<>();

    HardwareTurnover(HardwareMatch match) {
        this.match = match;
        before = match.before();
        after = match.after();
        describesRoom = !before.all(PhysicalElement.class).allMatch(ElementEntries::hasOnlyName);
        if (has(before, PhysicalElement.class) && !match.unmatched(after, before).isEmpty()) {
            findAdditions(HardwareMatch.users(after));
        }
        if (has(after, PhysicalElement.class) && !match.unmatched(before, after).isEmpty()) {
            findRemovals(HardwareMatch.users(before));
        }
    }

    private void findRemovals(Map<ElementId, List<Element>> users) {
        Set<ElementId> omitted = withReferences(gapFillers(before, after, users), before, after);
        removed.addAll(onlyIn(before, after, users, omitted).reversed());
        removed.removeIf(element -> (element instanceof Machine && ElementEntries.hasOnlyName(element)) || isStillUsed(element));
    }

    /// An object of a kind that the earlier design lacks is new if something new or changed needs it.
    private void findAdditions(Map<ElementId, List<Element>> users) {
        List<PhysicalElement> fillers = gapFillers(after, before, users);
        Set<ElementId> described = withReferences(fillers, after, before);
        List<PhysicalElement> needed = new ArrayList<>(onlyIn(after, before, users, described));
        for (PhysicalElement element : match.unmatched(after, before)) {
            boolean hasUser = users.getOrDefault(element.id(), List.of()).stream()
                    .anyMatch(user -> user instanceof ClusterElement || match.counterpart(user, before).isPresent());
            boolean hasSbdDisk = element instanceof SharedStorage storage && storage.luns().stream().anyMatch(this::isNewSbdDisk);
            if (hasSbdDisk || (hasUser && !described.contains(element.id()))) {
                needed.add(element);
            }
        }
        Set<ElementId> added = withReferences(needed, after, before);
        Predicate<ElementId> isNew = id -> added.contains(id) && !described.contains(id);
        // A VM without a storage may have a local disk, so its storage can be new.
        Set<ElementId> existing = withReferences(fillers.stream().filter(each -> !(each instanceof SharedStorage)).toList(), after, before);
        for (PhysicalElement element : match.unmatched(after, before)) {
            boolean joinsNewSite = element instanceof SiteLink link && Stream.of(link.from(), link.to()).anyMatch(isNew);
            if (isNew.test(element.id()) || joinsNewSite) {
                installed.add(element);
            } else if (describesRoom && !existing.contains(element.id())) {
                unconfirmed.add(element);
            }
        }
    }

    /// Whether the earlier design has more than the names of machines, which is all that an import finds.
    boolean describesRoom() {
        return describesRoom;
    }

    boolean isNewSbdDisk(Lun volume) {
        return holdsSbdDisk(volume, after) && !holdsSbdDisk(volume, before)
                && !mentions(before.fenceDevices().toList(), volume.device().orElseThrow());
    }

    private static boolean holdsSbdDisk(Lun volume, Topology topology) {
        return topology.cluster().sbd().filter(sbd -> sbd.disks().stream().anyMatch(volume::holds)).isPresent();
    }

    /// Whether the later cluster still names an address or a device of earlier hardware, and no later hardware has it.
    boolean isStillUsed(Object hardware) {
        Stream<Object> parts = !(hardware instanceof Network network) ? Stream.of(hardware)
                : before.all(PhysicalElement.class).flatMap(each -> Ports.on(each, network.id()).stream());
        List<Object> configuration = Stream.<Object>concat(after.all(ClusterElement.class), after.cluster().sbd().stream()).toList();
        List<PhysicalElement> room = after.all(PhysicalElement.class).toList();
        return parts.flatMap(HardwareTurnover::handles).anyMatch(handle -> mentions(configuration, handle) && !mentions(room, handle));
    }

    /// Returns the texts by which a cluster's configuration can refer to hardware.
    private static Stream<String> handles(Object hardware) {
        Stream<String> own = switch (hardware) {
            case Port port -> port.fixedAddress().map(Addresses::plain).stream();
            case Pdu pdu -> pdu.address().stream();
            case SharedStorage storage -> Stream.concat(Stream.of(storage.name()),
                    storage.luns().stream().map(volume -> volume.device().orElse(volume.name())));
            default -> Stream.empty();
        };
        return hardware instanceof Element element ? Stream.concat(own, Ports.all(element).stream().flatMap(HardwareTurnover::handles))
                : own;
    }

    private static boolean mentions(Object value, String handle) {
        Pattern word = Pattern.compile("(?<![\\w.])" + Pattern.quote(handle) + "(?!\\w)");
        return Components.contains(value, part -> part instanceof String text && word.matcher(text).find());
    }

    /// The new hardware, each object after those that it needs.
    List<PhysicalElement> installed() {
        return installed;
    }

    boolean isInstalled(ElementId id) {
        return installed.stream().anyMatch(element -> element.id().equals(id));
    }

    /// The hardware that may be new, or only newly described.
    List<PhysicalElement> unconfirmed() {
        return unconfirmed;
    }

    /// The hardware that goes, each object before those that it needs.
    List<PhysicalElement> removed() {
        return removed;
    }

    /// Returns the hardware that one design has and the other would have listed. A design without racks says nothing about any rack, and
    /// one with only the names of machines, as after an import, lists only those of the cluster.
    private List<PhysicalElement> onlyIn(Topology own, Topology other, Map<ElementId, List<Element>> users, Set<ElementId> described) {
        boolean hasOnlyNames = other.all(PhysicalElement.class).allMatch(ElementEntries::hasOnlyName);
        List<PhysicalElement> found = new ArrayList<>();
        for (PhysicalElement element : match.unmatched(own, other)) {
            boolean isOfCluster = users.getOrDefault(element.id(), List.of()).stream().anyMatch(ClusterElement.class::isInstance);
            boolean wouldBeListed = element instanceof Machine ? isOfCluster || !hasOnlyNames : has(other, element.getClass());
            if (wouldBeListed && !described.contains(element.id())) {
                found.add(element);
            }
        }
        return found;
    }

    /// Returns the objects that only one design has, and to which a common object refers where it has no value in the other design.
    private List<PhysicalElement> gapFillers(Topology own, Topology other, Map<ElementId, List<Element>> users) {
        List<PhysicalElement> fillers = new ArrayList<>();
        for (PhysicalElement element : match.unmatched(own, other)) {
            for (Element user : users.getOrDefault(element.id(), List.of())) {
                if (match.counterpart(user, other).filter(same -> fillsGap(same, withoutOptions(user), element.id())).isPresent()) {
                    fillers.add(element);
                    break;
                }
            }
        }
        return fillers;
    }

    /// Removes the references whose absence has a meaning. For example, a volume without a mirror is simulated as the only copy.
    private static Element withoutOptions(Element element) {
        return switch (element) {
            case SharedStorage storage -> storage.withLuns(storage.luns().stream().map(HardwareTurnover::withoutCopies).toList());
            case Switch device -> new Switch(device.id(), device.name(), device.place(), List.of(), device.supplies(), List.of());
            default -> element;
        };
    }

    private static Lun withoutCopies(Lun volume) {
        return new Lun(volume.name(), volume.device(), volume.size(), volume.users(), List.of(), Optional.empty());
    }

    /// Returns some objects that only one design has, and all such objects that they refer to.
    private Set<ElementId> withReferences(List<PhysicalElement> objects, Topology own, Topology other) {
        Deque<Element> queue = new ArrayDeque<>(objects);
        Set<ElementId> found = new HashSet<>();
        while (!queue.isEmpty()) {
            Element element = queue.remove();
            if (match.counterpart(element, other).isEmpty() && found.add(element.id())) {
                ElementIds.within(element).forEach(id -> own.find(id).ifPresent(queue::add));
            }
        }
        return found;
    }

    /// Whether the full value refers to an object at a place where the sparse one says nothing.
    private boolean fillsGap(Object sparse, Object full, ElementId id) {
        if (ElementIds.within(full).noneMatch(id::equals)) {
            return false;
        }
        return HardwareMatch.isUnstated(sparse) || switch (sparse) {
            case Optional<?> value -> fillsGap(value.orElseThrow(), ((Optional<?>) full).orElseThrow(), id);
            case List<?> items -> items.stream().anyMatch(item -> fillsGapOfItem(item, (List<?>) full, id));
            case ElementId _ -> false;
            case Record record -> HardwareMatch.parts(record).stream()
                    .anyMatch(part -> fillsGap(Components.get(record, part), Components.get((Record) full, part), id));
            default -> false;
        };
    }

    private boolean fillsGapOfItem(Object sparse, List<?> full, ElementId id) {
        return full.stream().anyMatch(item -> match.agree(sparse, item) && fillsGap(sparse, item, id));
    }

    private static boolean has(Topology topology, Class<? extends Element> kind) {
        return topology.all(kind).findAny().isPresent();
    }
}
