package org.quorate.export.pcs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.ValueKey;
import org.quorate.export.pcs.Side.Item;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// What has to be done to resources. Those that share a resource before and after belong together: pcs changes them command by command, or,
/// where it has no words for one of them, they are written as XML.
final class ResourceChanges {
    private static final String RESOURCES = "resources";
    private static final String TEMPLATES = "templates";
    private static final String OTHERWISE = "this change to a resource";
    private static final String BESIDE_TEMPLATES = "removing a resource while templates exist";

    private final Side before;
    private final Side after;
    private final PcsVersion version;
    private final List<Step> removals = new ArrayList<>();
    private final List<Step> changes = new ArrayList<>();
    private final Set<String> lost = new HashSet<>();

    /// Outermost resources that have something in common.
    private record Family(List<Item> old, List<Item> now) {
        /// Whether it is the same XML element before and after.
        boolean isReplaceable() {
            return old.size() == 1 && now.size() == 1 && old.getFirst().id().equals(now.getFirst().id())
                    && old.getFirst().xml().name().equals(now.getFirst().xml().name());
        }

        Set<String> names(boolean wanted) {
            Set<String> names = new LinkedHashSet<>();
            (wanted ? now : old).forEach(item -> names.addAll(within(item)));
            return names;
        }
    }

    ResourceChanges(Side before, Side after, PcsVersion version) {
        this.before = before;
        this.after = after;
        this.version = version;
        // what goes comes first: pcs refuses a new resource with the guest node or the unique parameters of one that is still there
        families().stream().filter(family -> !values(family.old()).equals(values(family.now())))
                .sorted(Comparator.comparing((Family family) -> !family.now().isEmpty()).thenComparing(family -> !hasNode(family)))
                .forEach(this::change);
    }

    /// Whether the earlier resources provide a remote or guest node, whose name or address another resource may take over.
    private boolean hasNode(Family family) {
        return resources(before, family.names(false)).stream().anyMatch(resource -> resource instanceof Primitive primitive
                && (before.topology().isRemoteConnection(primitive) || primitive.meta("remote-node").isPresent()));
    }

    /// What has to come before everything else.
    List<Step> removals() {
        return List.copyOf(removals);
    }

    List<Step> changes() {
        return List.copyOf(changes);
    }

    /// Templates that are new or other ones, before there are resources made from them.
    List<Step> templates() {
        List<Step> steps = new ArrayList<>();
        after.objects().forEach((key, item) -> {
            Item old = before.objects().get(key);
            if (item.isTemplate() && old == null) {
                steps.addAll(after.pieces().insert(RESOURCES, item.id(), TEMPLATES, item.element().stream().toList()));
            } else if (item.isTemplate() && old != null && !old.values().equals(item.values())) {
                steps.addAll(after.pieces().replace(RESOURCES, item.id(), TEMPLATES, item.element().stream().toList()).toList());
            }
        });
        return steps;
    }

    /// Templates that go, once no resource is made from them.
    List<Step> oldTemplates() {
        return before.objects().entrySet().stream()
                .filter(each -> each.getValue().isTemplate() && !after.objects().containsKey(each.getKey()))
                .map(each -> drop(each.getValue(), TEMPLATES)).toList();
    }

    /// The names of resources that are gone at some time, and what refers to them with them.
    Set<String> lost() {
        return Set.copyOf(lost);
    }

    private static Map<ObjectKey, Map<ValueKey, String>> values(List<Item> items) {
        Map<ObjectKey, Map<ValueKey, String>> values = new LinkedHashMap<>();
        items.forEach(item -> values.putAll(item.values()));
        return values;
    }

    /// The ids of a resource and of those within it.
    private static List<String> within(Item item) {
        Stream<String> inner =
                item.xml().all().filter(part -> Set.of("primitive", "group", "clone", "master", "bundle").contains(part.name()))
                        .flatMap(part -> part.attribute("id").stream());
        return Stream.concat(Stream.of(item.id()), inner).distinct().toList();
    }

    private List<Family> families() {
        List<Item> all = new ArrayList<>(after.resources().values());
        int firstOld = all.size();
        all.addAll(before.resources().values());
        Map<String, List<Integer>> holders = new HashMap<>();
        for (int index = 0; index < all.size(); index++) {
            for (String name : within(all.get(index))) {
                holders.computeIfAbsent(name, _ -> new ArrayList<>()).add(index);
            }
        }
        List<Family> families = new ArrayList<>();
        for (Item item : all) {
            SortedSet<Integer> members = new TreeSet<>();
            Deque<String> open = new ArrayDeque<>(List.of(item.id()));
            while (!open.isEmpty()) {
                for (int holder : Objects.requireNonNullElse(holders.remove(open.pop()), List.<Integer>of())) {
                    if (members.add(holder)) {
                        open.addAll(within(all.get(holder)));
                    }
                }
            }
            if (!members.isEmpty()) {
                families.add(new Family(members.tailSet(firstOld).stream().map(all::get).toList(),
                        members.headSet(firstOld).stream().map(all::get).toList()));
            }
        }
        return families;
    }

    private void change(Family family) {
        Optional<String> reason =
                before.unsaid(elements(before, family.names(false))).or(() -> after.unsaid(elements(after, family.names(true))));
        Optional<ResourceCommands> commands = reason.isPresent() && !canRegroup(family) ? Optional.empty()
                : ResourceCommands.of(resources(before, family.names(false)), resources(after, family.names(true)), before, after, version);
        if (commands.isPresent() && !commands.get().lost().isEmpty() && !version.removesBesideTemplates() && hasTemplates()) {
            written(family, BESIDE_TEMPLATES);
        } else if (commands.isPresent()) {
            changes.addAll(commands.get().steps());
            lost.addAll(commands.get().lost());
        } else {
            written(family, reason.orElse(OTHERWISE));
        }
    }

    /// Whether commands can avoid deleting the resources and creating them again.
    private boolean canRegroup(Family family) {
        return !family.isReplaceable()
                && Regrouping.isPossible(resources(before, family.names(false)), resources(after, family.names(true)))
                && family.now().stream().allMatch(item -> after.pieces().shared(RESOURCES, item.id()).isEmpty());
    }

    private boolean hasTemplates() {
        return Stream.of(before, after).flatMap(side -> side.resources().values().stream())
                .anyMatch(item -> item.xml().all().anyMatch(part -> part.attribute("template").isPresent()));
    }

    private static List<Resource> resources(Side side, Collection<String> names) {
        return names.stream().flatMap(name -> side.topology().named(Resource.class, name).stream()).toList();
    }

    private static Set<ElementId> elements(Side side, Collection<String> names) {
        Set<ElementId> ids = new LinkedHashSet<>();
        resources(side, names).forEach(resource -> ids.add(resource.id()));
        return ids;
    }

    private void written(Family family, String reason) {
        if (family.isReplaceable()) {
            Item now = family.now().getFirst();
            lost.addAll(family.names(false));
            lost.removeAll(family.names(true));
            changes.addAll(after.pieces().replace(RESOURCES, now.id(), reason, List.copyOf(elements(after, family.names(true)))).toList());
            return;
        }
        lost.addAll(family.names(false));
        family.old().forEach(item -> removals.add(drop(item, reason)));
        family.now().forEach(
                item -> changes.addAll(after.pieces().insert(RESOURCES, item.id(), reason, List.copyOf(elements(after, within(item))))));
    }

    static Step drop(Item item, String reason) {
        return new Step.Drop(item.section(),
                org.quorate.cib.XmlText.of(new XmlElement(item.xml().name(), Map.of("id", item.id()), List.of())).strip(), reason,
                item.element().stream().toList());
    }
}
