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
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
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
    private final List<PhysicalElement> installed = new ArrayList<>();
    private final List<PhysicalElement> removed = new ArrayList<>();

    public HardwareMatch(Topology before, Topology after) {
        this.before = before;
        this.after = after;
        boolean haveHardware = has(before, PhysicalElement.class) && has(after, PhysicalElement.class);
        if (!haveHardware || unmatched(before, after).isEmpty() && unmatched(after, before).isEmpty()) {
            return;
        }
        Map<ElementId, List<Element>> earlierUsers = users(before);
        Map<ElementId, List<Element>> laterUsers = users(after);
        KINDS.reversed().forEach(kind -> findRenames(kind, earlierUsers, laterUsers));
        installed.addAll(onlyIn(after, before, laterUsers));
        removed.addAll(onlyIn(before, after, earlierUsers).reversed());
        removed.removeIf(element -> element instanceof Machine && ElementEntries.hasOnlyName(element));
    }

    /// The new hardware, each object after those that it needs.
    public List<PhysicalElement> installed() {
        return installed;
    }

    /// The hardware that goes, each object before those that it needs.
    public List<PhysicalElement> removed() {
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
    public boolean agree(Object earlier, Object later) {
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

    private static boolean isUnstated(Object value) {
        return value.equals(Optional.empty()) || value.equals(List.of()) || value.equals(false);
    }

    private static List<String> parts(Record record) {
        return Arrays.stream(record.getClass().getRecordComponents()).map(RecordComponent::getName)
                .filter(name -> !(record instanceof Element && IDENTITY.contains(name)) && !UNCOMPARED.contains(name)).toList();
    }

    /// An object is renamed if a new one agrees with it, and has its users or its addresses.
    private void findRenames(Class<? extends PhysicalElement> kind, Map<ElementId, List<Element>> earlierUsers,
            Map<ElementId, List<Element>> laterUsers) {
        Map<Set<?>, List<PhysicalElement>> candidates = new HashMap<>();
        for (PhysicalElement now : unmatched(after, before, kind)) {
            for (Set<?> mark : marks(now, laterUsers, id -> id)) {
                candidates.computeIfAbsent(mark, _ -> new ArrayList<>()).add(now);
            }
        }
        for (PhysicalElement old : unmatched(before, after, kind)) {
            Optional<PhysicalElement> same = marks(old, earlierUsers, id -> renamed.getOrDefault(id, id)).stream()
                    .flatMap(mark -> candidates.getOrDefault(mark, List.of()).stream())
                    .filter(now -> !renamed.containsKey(now.id()) && agree(old, now, this::mayBeSame)).findFirst();
            if (same.isPresent()) {
                renamed.put(old.id(), same.get().id());
                renamed.put(same.get().id(), old.id());
            }
        }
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
    private List<PhysicalElement> onlyIn(Topology own, Topology other, Map<ElementId, List<Element>> users) {
        boolean hasOnlyNames = other.all(PhysicalElement.class).allMatch(ElementEntries::hasOnlyName);
        Set<ElementId> described = described(own, other, users);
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

    /// Returns what a common object refers to where it has no value in the other design, and whatever that refers to.
    private Set<ElementId> described(Topology own, Topology other, Map<ElementId, List<Element>> users) {
        Deque<Element> described = new ArrayDeque<>();
        for (PhysicalElement element : unmatched(own, other)) {
            for (Element user : users.getOrDefault(element.id(), List.of())) {
                // A volume without a mirror is simulated as the only copy, so a mirror is never a mere description.
                Element stated = user instanceof SharedStorage storage ? storage.withoutMirrors() : user;
                if (counterpart(user, other).filter(same -> fillsGap(same, stated, element.id())).isPresent()) {
                    described.add(element);
                    break;
                }
            }
        }
        Set<ElementId> existing = new HashSet<>();
        while (!described.isEmpty()) {
            Element element = described.remove();
            if (existing.add(element.id())) {
                ElementIds.within(element).forEach(id -> own.find(id).ifPresent(described::add));
            }
        }
        return existing;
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
