package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.ValueKey;
import org.quorate.export.pcs.Side.Item;
import org.quorate.export.pcs.command.LevelSteps;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Alert;
import org.quorate.model.ClusterElement;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Tag;

/// Constraints, fencing levels, tags, rights, alerts: what changes, or loses what it refers to for a moment, is removed first and made anew
/// last.
final class ObjectChanges {
    private static final String OTHERWISE = "removing this object";

    private final Side before;
    private final Side after;
    private final PcsVersion version;
    private final Set<ObjectKey> gone = new LinkedHashSet<>();
    private final Set<ObjectKey> made = new LinkedHashSet<>();

    /// @param lost names of resources and nodes that are gone at some time
    ObjectChanges(Side before, Side after, Set<String> lost, PcsVersion version) {
        this.version = version;
        this.before = before;
        this.after = after;
        Map<ObjectKey, Map<ValueKey, String>> old = values(before);
        Map<ObjectKey, Map<ValueKey, String>> now = values(after);
        Map<ObjectKey, ObjectKey> twins = ConfigurationValues.twins(old, now);
        before.objects().forEach((key, item) -> {
            Item other = after.objects().get(key);
            if (!item.isOfResources() && !twins.containsKey(key) && (other == null || !other.values().equals(item.values()))) {
                gone.add(key);
            }
        });
        after.objects().forEach((key, item) -> {
            if (!item.isOfResources() && !twins.containsValue(key) && (gone.contains(key) || !before.objects().containsKey(key))) {
                made.add(key);
            }
        });
        loseWith(lost, twins);
    }

    private static Map<ObjectKey, Map<ValueKey, String>> values(Side side) {
        Map<ObjectKey, Map<ValueKey, String>> values = new LinkedHashMap<>();
        side.objects().forEach((key, item) -> values.put(key, item.values().getOrDefault(key, Map.of())));
        return values;
    }

    /// what refers to something that is gone for a moment goes with it
    private void loseWith(Set<String> lost, Map<ObjectKey, ObjectKey> twins) {
        Set<String> names = new HashSet<>(lost);
        before.objects().forEach((key, item) -> {
            if (gone.contains(key)) {
                names.add(item.id());
            }
        });
        boolean grew = true;
        while (grew) {
            grew = false;
            for (Map.Entry<ObjectKey, Item> each : before.objects().entrySet()) {
                if (!each.getValue().isOfResources() && !gone.contains(each.getKey())
                        && each.getValue().references().stream().anyMatch(names::contains)) {
                    gone.add(each.getKey());
                    names.add(each.getValue().id());
                    ObjectKey key = twins.getOrDefault(each.getKey(), each.getKey());
                    if (after.objects().containsKey(key)) {
                        made.add(key);
                    }
                    grew = true;
                }
            }
        }
    }

    /// What goes, those first that refer to others.
    List<Step> removals() {
        List<Step> steps = new ArrayList<>();
        List<Item> constraints = new ArrayList<>();
        for (Item item : gone.stream().map(key -> before.objects().get(key)).sorted(Comparator.comparingInt(ObjectChanges::rank))
                .toList()) {
            ClusterElement element = item.element().flatMap(id -> before.topology().find(id, ClusterElement.class)).orElse(null);
            if (element instanceof Constraint) {
                constraints.add(item);
                continue;
            }
            steps.add(switch (element) {
                case FencingLevel level when isSole(level) ->
                        say(item, version.removeLevel(level.index(), LevelSteps.target(level.target())).toArray(String[]::new));
                case Tag tag when namesResources(tag) -> say(item, "tag", "remove", tag.name());
                case AclTarget user -> say(item, "acl", "user", "remove", user.name());
                case AclGroup group -> say(item, "acl", "group", "remove", group.name());
                case AclRole role -> say(item, "acl", "role", "remove", role.name());
                case Alert alert -> say(item, "alert", "remove", alert.name());
                case null, default -> ResourceChanges.drop(item, OTHERWISE);
            });
        }
        if (!constraints.isEmpty()) {
            steps.addFirst(new Step.Say(Stream.concat(Stream.of("constraint", "remove"), constraints.stream().map(Item::id)).toList(),
                    constraints.stream().flatMap(item -> item.element().stream()).toList()));
        }
        return steps;
    }

    private static int rank(Item item) {
        return switch (item.xml().name()) {
            case "acl_target", "acl_group" -> 0;
            case "acl_role" -> 1;
            case "tag" -> 2;
            default -> 3;
        };
    }

    private static Step say(Item item, String... words) {
        return new Step.Say(List.of(words), item.element().stream().toList());
    }

    private boolean isSole(FencingLevel level) {
        return before.topology().all(FencingLevel.class)
                .filter(other -> other.index().equals(level.index()) && other.target().equals(level.target())).count() == 1;
    }

    private boolean namesResources(Tag tag) {
        return tag.references().stream().noneMatch(name -> before.topology().named(Constraint.class, name).isPresent());
    }

    /// What is new, or there again, in the parts of the whole script.
    List<Part> parts() {
        Set<ElementId> wanted = new HashSet<>();
        after.objects().forEach((key, item) -> item.element().filter(_ -> made.contains(key)).ifPresent(wanted::add));
        return after.plan().parts().stream()
                .map(part -> part.withSteps(part.steps().stream().filter(step -> step.from().stream().anyMatch(wanted::contains)).toList()))
                .filter(part -> !part.steps().isEmpty()).toList();
    }
}
