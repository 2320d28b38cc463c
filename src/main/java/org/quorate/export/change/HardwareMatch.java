package org.quorate.export.change;

import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Addresses;
import org.quorate.designfile.ElementEntries;
import org.quorate.model.ClusterElement;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.ElementIds;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// Tells hardware that comes or goes from hardware that one of two designs only describes better, or names differently.
public final class HardwareMatch {

    /// Each kind needs only kinds before it.
    private static final List<Class<? extends PhysicalElement>> KINDS = List.of(Site.class, Rack.class, Network.class, SiteLink.class,
            PowerFeed.class, Pdu.class, Switch.class, SharedStorage.class, Host.class, VirtualMachine.class);
    private static final Set<String> IDENTITY = Set.of("id", "name");
    private static final Set<String> UNCOMPARED = Set.of("interfaces", "resolves");

    private final Topology before;
    private final Topology after;
    /// The two ids of each renamed object, in both directions.
    private final Map<ElementId, ElementId> renamed = new HashMap<>();

    /// For an earlier id, that of the object which takes over its users, whether it is renamed or replaced.
    private final Map<ElementId, ElementId> successors = new HashMap<>();
    private final boolean describesRoom;
    private final List<PhysicalElement> installed = new ArrayList<>();
    private final List<PhysicalElement> unconfirmed = new ArrayList<>();
    private final List<PhysicalElement> removed = new ArrayList<>();

    public HardwareMatch(Topology before, Topology after) {
        this.before = before;
        this.after = after;
        describesRoom = !before.all(PhysicalElement.class).allMatch(ElementEntries::hasOnlyName);
        boolean haveHardware = has(before, PhysicalElement.class) && has(after, PhysicalElement.class);
        if (!haveHardware || unmatched(before, after).isEmpty() && unmatched(after, before).isEmpty()) {
            return;
        }
        Map<ElementId, List<Element>> earlierUsers = users(before);
        Map<ElementId, List<Element>> laterUsers = users(after);
        KINDS.reversed().forEach(kind -> findSuccessors(kind, earlierUsers, laterUsers));
        findAdditions(laterUsers);
        Set<ElementId> omitted = withReferences(gapFillers(before, after, earlierUsers), before, after);
        removed.addAll(onlyIn(before, after, earlierUsers, omitted).reversed());
        removed.removeIf(element -> element instanceof Machine && ElementEntries.hasOnlyName(element) || isStillUsed(element));
    }

    /// An object of a kind that the earlier design lacks is new if something new or changed needs it.
    private void findAdditions(Map<ElementId, List<Element>> users) {
        List<PhysicalElement> fillers = gapFillers(after, before, users);
        Set<ElementId> described = withReferences(fillers, after, before);
        List<PhysicalElement> needed = new ArrayList<>(onlyIn(after, before, users, described));
        for (PhysicalElement element : unmatched(after, before)) {
            boolean hasUser = users.getOrDefault(element.id(), List.of()).stream()
                    .anyMatch(user -> user instanceof ClusterElement || counterpart(user, before).isPresent());
            boolean hasSbdDisk = element instanceof SharedStorage storage && storage.luns().stream().anyMatch(this::isNewSbdDisk);
            if (hasSbdDisk || (hasUser && !described.contains(element.id()))) {
                needed.add(element);
            }
        }
        Set<ElementId> added = withReferences(needed, after, before);
        // A VM without a storage may have a local disk, so its storage can be new.
        Set<ElementId> existing = withReferences(fillers.stream().filter(each -> !(each instanceof SharedStorage)).toList(), after, before);
        for (PhysicalElement element : unmatched(after, before)) {
            if (added.contains(element.id()) && !described.contains(element.id())) {
                installed.add(element);
            } else if (describesRoom && !existing.contains(element.id())) {
                unconfirmed.add(element);
            }
        }
    }

    Topology before() {
        return before;
    }

    Topology after() {
        return after;
    }

    /// Whether the earlier design has more than the names of machines, which is all that an import finds.
    boolean describesRoom() {
        return describesRoom;
    }

    boolean isNewSbdDisk(Lun volume) {
        return holdsSbdDisk(volume, after) && !holdsSbdDisk(volume, before);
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
        return parts.flatMap(HardwareMatch::handles).anyMatch(handle -> mentions(configuration, handle) && !mentions(room, handle));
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
        return hardware instanceof Element element ? Stream.concat(own, Ports.all(element).stream().flatMap(HardwareMatch::handles)) : own;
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

    /// Returns the id of the object that has the role of an earlier one in the later design.
    public ElementId successor(ElementId id) {
        return successors.getOrDefault(id, id);
    }

    /// The hardware that goes, each object before those that it needs.
    List<PhysicalElement> removed() {
        return removed;
    }

    /// Returns an object of the later design as the earlier one has it.
    public Optional<PhysicalElement> earlier(PhysicalElement element) {
        return counterpart(element, before).map(PhysicalElement.class::cast);
    }

    /// Returns the differences in how cluster objects are linked to hardware, apart from renames.
    public List<ObjectChange> links() {
        return HardwareLinks.between(before, after, id -> renamed.getOrDefault(id, id));
    }

    /// Whether two values can describe the same thing: they differ only where one of them says nothing.
    boolean agree(Object earlier, Object later) {
        return agree(earlier, later, (old, now) -> renamed.getOrDefault(old, old).equals(now));
    }

    /// A switch that is off, such as `bonded`, is left out of a design file, and so says nothing.
    private static boolean agree(Object earlier, Object later, BiPredicate<ElementId, ElementId> isSame) {
        if (isUnstated(earlier) || isUnstated(later)) {
            return true;
        }
        return switch (earlier) {
            case ElementId id -> isSame.test(id, (ElementId) later);
            case Optional<?> value -> agree(value.orElseThrow(), ((Optional<?>) later).orElseThrow(), isSame);
            case List<?> items -> agreeInAnyOrder(items, (List<?>) later, isSame);
            case Record record -> parts(record).stream()
                    .allMatch(part -> agree(Components.get(record, part), Components.get((Record) later, part), isSame));
            default -> earlier.equals(later);
        };
    }

    private static boolean agreeInAnyOrder(List<?> earlier, List<?> later, BiPredicate<ElementId, ElementId> isSame) {
        List<Object> left = new ArrayList<>(later);
        for (Object old : earlier) {
            left.stream().filter(now -> agree(old, now, isSame)).findFirst().ifPresent(left::remove);
        }
        return earlier.size() == later.size() && left.isEmpty();
    }

    static boolean isUnstated(Object value) {
        return value.equals(Optional.empty()) || value.equals(List.of()) || value.equals(false);
    }

    private static List<String> parts(Record record) {
        return Arrays.stream(record.getClass().getRecordComponents()).map(RecordComponent::getName)
                .filter(name -> !(record instanceof Element && IDENTITY.contains(name)) && !UNCOMPARED.contains(name)).toList();
    }

    /// The successor of an object has its users or its addresses. If it also agrees with the object, that is only renamed.
    private void findSuccessors(Class<? extends PhysicalElement> kind, Map<ElementId, List<Element>> earlierUsers,
            Map<ElementId, List<Element>> laterUsers) {
        Map<Set<?>, List<PhysicalElement>> candidates = new HashMap<>();
        for (PhysicalElement now : unmatched(after, before, kind)) {
            for (Set<?> mark : marks(now, laterUsers, id -> id)) {
                candidates.computeIfAbsent(mark, _ -> new ArrayList<>()).add(now);
            }
        }
        for (PhysicalElement old : unmatched(before, after, kind)) {
            List<Set<?>> marks = marks(old, earlierUsers, this::successor);
            Optional<PhysicalElement> same = heirs(marks, candidates).filter(now -> agree(old, now, this::mayBeSame)).findFirst();
            same.or(() -> heirs(marks.stream().filter(mark -> !mark.isEmpty()).toList(), candidates).findFirst())
                    .ifPresent(heir -> successors.put(old.id(), heir.id()));
            if (same.isPresent()) {
                renamed.put(old.id(), same.get().id());
                renamed.put(same.get().id(), old.id());
            }
        }
    }

    private Stream<PhysicalElement> heirs(List<Set<?>> marks, Map<Set<?>, List<PhysicalElement>> candidates) {
        return marks.stream().flatMap(mark -> candidates.getOrDefault(mark, List.of()).stream())
                .filter(now -> !successors.containsValue(now.id()));
    }

    /// What an object refers to may be renamed too.
    private boolean mayBeSame(ElementId old, ElementId now) {
        return old.equals(now) || !after.elements().contains(old) && !before.elements().contains(now);
    }

    /// Returns the sets by which an object is recognised: its addresses, if it has any, and its users of other kinds.
    private static List<Set<?>> marks(PhysicalElement element, Map<ElementId, List<Element>> users, UnaryOperator<ElementId> laterId) {
        Set<Object> keys = new HashSet<>();
        for (Element user : users.getOrDefault(element.id(), List.of())) {
            if (user.getClass() != element.getClass()) {
                keys.add(user instanceof PhysicalElement ? laterId.apply(user.id()) : List.of(user.getClass(), user.name()));
            }
        }
        Set<String> addresses = new HashSet<>();
        if (element instanceof Machine machine) {
            machine.ports().stream().filter(port -> !port.isDynamic()).forEach(port -> port.address().ifPresent(addresses::add));
        }
        if (element instanceof Host host) {
            host.controller().flatMap(ManagementController::address).ifPresent(addresses::add);
        }
        return addresses.isEmpty() ? List.of(keys) : List.of(addresses, keys);
    }

    /// Returns the hardware that one design has and the other would have listed. A design without racks says nothing about any rack, and
    /// one with only the names of machines, as after an import, lists only those of the cluster.
    private List<PhysicalElement> onlyIn(Topology own, Topology other, Map<ElementId, List<Element>> users, Set<ElementId> described) {
        boolean hasOnlyNames = other.all(PhysicalElement.class).allMatch(ElementEntries::hasOnlyName);
        List<PhysicalElement> found = new ArrayList<>();
        for (PhysicalElement element : unmatched(own, other)) {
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
        for (PhysicalElement element : unmatched(own, other)) {
            for (Element user : users.getOrDefault(element.id(), List.of())) {
                if (counterpart(user, other).filter(same -> fillsGap(same, withoutOptions(user), element.id())).isPresent()) {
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
            case SharedStorage storage -> storage.withLuns(storage.luns().stream().map(HardwareMatch::withoutCopies).toList());
            case Switch device -> new Switch(device.id(), device.name(), device.place(), List.of(), device.supplies());
            default -> element;
        };
    }

    private static Lun withoutCopies(Lun volume) {
        return new Lun(volume.name(), volume.device(), volume.size(), volume.users());
    }

    /// Returns some objects that only one design has, and all such objects that they refer to.
    private Set<ElementId> withReferences(List<PhysicalElement> objects, Topology own, Topology other) {
        Deque<Element> queue = new ArrayDeque<>(objects);
        Set<ElementId> found = new HashSet<>();
        while (!queue.isEmpty()) {
            Element element = queue.remove();
            if (counterpart(element, other).isEmpty() && found.add(element.id())) {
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
        return isUnstated(sparse) || switch (sparse) {
            case Optional<?> value -> fillsGap(value.orElseThrow(), ((Optional<?>) full).orElseThrow(), id);
            case List<?> items -> items.stream().anyMatch(item -> fillsGapOfItem(item, (List<?>) full, id));
            case ElementId _ -> false;
            case Record record -> parts(record).stream()
                    .anyMatch(part -> fillsGap(Components.get(record, part), Components.get((Record) full, part), id));
            default -> false;
        };
    }

    private boolean fillsGapOfItem(Object sparse, List<?> full, ElementId id) {
        return full.stream().anyMatch(item -> agree(sparse, item) && fillsGap(sparse, item, id));
    }

    private Optional<? extends Element> counterpart(Element element, Topology other) {
        return element instanceof PhysicalElement
                ? other.elements().find(renamed.getOrDefault(element.id(), element.id()), element.getClass())
                : other.named(element.getClass(), element.name());
    }

    private List<PhysicalElement> unmatched(Topology own, Topology other) {
        return KINDS.stream().flatMap(kind -> unmatched(own, other, kind).stream()).toList();
    }

    private List<PhysicalElement> unmatched(Topology own, Topology other, Class<? extends PhysicalElement> kind) {
        return own.all(kind).filter(element -> counterpart(element, other).isEmpty()).map(PhysicalElement.class::cast).toList();
    }

    /// Returns the elements that refer to each object.
    private static Map<ElementId, List<Element>> users(Topology topology) {
        Map<ElementId, List<Element>> users = new HashMap<>();
        for (Element user : topology.elements()) {
            for (ElementId id : ElementIds.within(user).filter(id -> !id.equals(user.id())).distinct().toList()) {
                users.computeIfAbsent(id, _ -> new ArrayList<>()).add(user);
            }
        }
        return users;
    }

    private static boolean has(Topology topology, Class<? extends Element> kind) {
        return topology.all(kind).findAny().isPresent();
    }
}
