package org.quorate.export.change;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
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

/// Finds the hardware of one design in another, even if it is renamed or replaced there.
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

    public HardwareMatch(Topology before, Topology after) {
        this.before = before;
        this.after = after;
        if (!unmatched(before, after).isEmpty() && !unmatched(after, before).isEmpty()) {
            Map<ElementId, List<Element>> earlierUsers = users(before);
            Map<ElementId, List<Element>> laterUsers = users(after);
            KINDS.reversed().forEach(kind -> findSuccessors(kind, earlierUsers, laterUsers));
        }
    }

    Topology before() {
        return before;
    }

    Topology after() {
        return after;
    }

    /// Returns the id of the object that has the role of an earlier one in the later design.
    public ElementId successor(ElementId id) {
        return successors.getOrDefault(id, id);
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

    static List<String> parts(Record record) {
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

    Optional<? extends Element> counterpart(Element element, Topology other) {
        return element instanceof PhysicalElement
                ? other.elements().find(renamed.getOrDefault(element.id(), element.id()), element.getClass())
                : other.named(element.getClass(), element.name());
    }

    List<PhysicalElement> unmatched(Topology own, Topology other) {
        return KINDS.stream().flatMap(kind -> unmatched(own, other, kind).stream()).toList();
    }

    private List<PhysicalElement> unmatched(Topology own, Topology other, Class<? extends PhysicalElement> kind) {
        return own.all(kind).filter(element -> counterpart(element, other).isEmpty()).map(PhysicalElement.class::cast).toList();
    }

    /// Returns the elements that refer to each object.
    static Map<ElementId, List<Element>> users(Topology topology) {
        Map<ElementId, List<Element>> users = new HashMap<>();
        for (Element user : topology.elements()) {
            for (ElementId id : ElementIds.within(user).filter(id -> !id.equals(user.id())).distinct().toList()) {
                users.computeIfAbsent(id, _ -> new ArrayList<>()).add(user);
            }
        }
        return users;
    }
}
