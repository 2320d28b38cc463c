package org.quorate.diff;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.designfile.ElementEntries;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.ObjectKey.Type;
import org.quorate.export.change.ValueChange;
import org.quorate.export.change.ValueKey;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Info;
import org.quorate.model.Note;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.model.TypicalTimes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Ranges;

/// Differences between two designs outside the cluster and its hardware. No script applies them.
public final class MetadataChanges {

    private static final String TASKS = "outside";

    private MetadataChanges() {
    }

    private record Entry(Optional<ElementId> element, Map<String, String> values) {
    }

    /// In the order of the later design; what is gone comes last.
    public static List<ObjectChange> between(Design before, Design after) {
        Map<ObjectKey, Entry> old = entries(before);
        Map<ObjectKey, Entry> now = entries(after);
        old.put(Type.PLATFORMS.key(), new Entry(Optional.empty(), NodePlatforms.stated(before.topology(), after.topology())));
        now.put(Type.PLATFORMS.key(), new Entry(Optional.empty(), NodePlatforms.stated(after.topology(), before.topology())));
        Set<ObjectKey> keys = new LinkedHashSet<>(now.keySet());
        keys.addAll(old.keySet());
        Entry none = new Entry(Optional.empty(), Map.of());
        List<ObjectChange> changes = new ArrayList<>();
        for (ObjectKey key : keys) {
            List<ValueChange> values = ValueChange.between(ValueKey.byKey(old.getOrDefault(key, none).values()),
                    ValueKey.byKey(now.getOrDefault(key, none).values())).stream()
                    .map(value -> isOfTasks(key, value) ? value.ofList(tasks(before), tasks(after)) : value).toList();
            Kind kind = !old.containsKey(key) ? Kind.ADDED : now.containsKey(key) ? Kind.CHANGED : Kind.REMOVED;
            if (!values.isEmpty()) {
                changes.add(new ObjectChange(ObjectChange.Part.DESIGN, kind, key, key.noun(), key.name(),
                        now.getOrDefault(key, old.getOrDefault(key, none)).element(), values));
            }
        }
        return List.copyOf(changes);
    }

    private static boolean isOfTasks(ObjectKey key, ValueChange value) {
        return key.type() == Type.DESCRIPTION && value.key().equals(ValueKey.of(TASKS));
    }

    private static List<String> tasks(Design design) {
        return design.info().listedTasks().stream()
                .map(task -> ElementEntries.of(Info.EMPTY.withTasks(List.of(task))).getOrDefault(TASKS, "")).toList();
    }

    /// Returns the changes without the new tasks, for a text whose steps have them.
    public static List<ObjectChange> withoutNewTasks(List<ObjectChange> changes) {
        List<ObjectChange> rest = new ArrayList<>();
        for (ObjectChange change : changes) {
            List<ValueChange> values = new ArrayList<>();
            for (ValueChange value : change.values()) {
                boolean hasTasks = isOfTasks(change.key(), value) && !value.items().isEmpty();
                values.addAll(hasTasks ? value.items().stream().filter(task -> task.before().isPresent()).toList() : List.of(value));
            }
            if (!values.isEmpty()) {
                rest.add(new ObjectChange(change.part(), change.kind(), change.key(), change.noun(), change.name(), change.element(),
                        values));
            }
        }
        return rest;
    }

    private static Map<ObjectKey, Entry> entries(Design design) {
        Map<ObjectKey, Entry> entries = new LinkedHashMap<>();
        entries.put(Type.DESCRIPTION.key(), new Entry(Optional.empty(), ElementEntries.of(design.info())));
        entries.put(Type.INTENTIONS.key(), new Entry(Optional.empty(), ElementEntries.of(design.topology().intentions())));
        byKey(design.topology().all(Note.class).toList(), Type.NOTE, Note::name)
                .forEach((key, note) -> entries.put(key, new Entry(Optional.of(note.id()), Map.of("text", note.text()))));
        entries.put(Type.TIMES.key(), new Entry(Optional.empty(), times(design)));
        entries.put(Type.CHECK_SETTINGS.key(), new Entry(Optional.empty(), ElementEntries.of(with(design.settings(), List.of()))));
        goals(design).forEach((key, goal) -> entries.put(key, new Entry(Optional.empty(), ElementEntries.of(goal))));
        waivers(design).forEach((key, waiver) -> entries.put(key, new Entry(Optional.empty(), ElementEntries.of(waiver))));
        scenarios(design).forEach((key, scenario) -> entries.put(key, new Entry(Optional.empty(), ElementEntries.of(scenario))));
        return entries;
    }

    private static Map<String, String> times(Design design) {
        Map<String, String> times = new LinkedHashMap<>();
        design.topology().all(Primitive.class).forEach(resource -> TypicalTimes.KEYS.forEach(operation -> resource.times()
                .of(operation).ifPresent(seconds -> times.put(operation + " of " + resource.name(), seconds + " s"))));
        return times;
    }

    private static Map<ObjectKey, Settings.Waiver> waivers(Design design) {
        return byKey(design.settings().waivers(),
                Type.ACCEPTANCE, waiver -> waiver.rule() + waiver.object().map(id -> " for " + id.value()).orElse("")
                        + waiver.failure().map(" (%s)"::formatted).orElse(""));
    }

    private static Map<ObjectKey, ServiceGoal> goals(Design design) {
        return byKey(design.goals(), Type.GOAL, goal -> goal.services().isEmpty() ? "all other services" : Ranges.sorted(goal.services()));
    }

    private static Map<ObjectKey, Scenario> scenarios(Design design) {
        return byKey(design.scenarios(), Type.SCENARIO, Scenario::name);
    }

    /// Those with one key are numbered.
    private static <T> Map<ObjectKey, T> byKey(List<T> all, Type type, Function<T, String> name) {
        Map<ObjectKey, T> byKey = new LinkedHashMap<>();
        for (T each : all) {
            ObjectKey free = type.key(name.apply(each));
            for (int number = 2; byKey.containsKey(free); number++) {
                free = type.key(name.apply(each) + " (" + number + ")");
            }
            byKey.put(free, each);
        }
        return byKey;
    }

    private static Settings with(Settings settings, List<Settings.Waiver> waivers) {
        return new Settings(waivers, settings.severities(), settings.profile());
    }

    /// The later design with what has this key as it was before.
    static Design restored(ObjectKey key, Design before, Design after) {
        return switch (key.type()) {
            case DESCRIPTION -> after.withInfo(before.info());
            case INTENTIONS -> after.withTopology(Components.with(after.topology(), "intentions", before.topology().intentions()));
            case TIMES -> Edit.put("", after.topology().all(Primitive.class).map(each -> each.withTimes(
                    before.topology().named(Primitive.class, each.name()).map(Primitive::times).orElse(TypicalTimes.UNKNOWN))).toList())
                    .apply(after);
            case PLATFORMS -> NodePlatforms.restored(before.topology(), after);
            case CHECK_SETTINGS -> after.withSettings(with(before.settings(), after.settings().waivers()));
            case GOAL -> after.withGoals(restored(key, goals(before), goals(after)));
            default -> after.withScenarios(restored(key, scenarios(before), scenarios(after)))
                    .withSettings(with(after.settings(), restored(key, waivers(before), waivers(after))));
        };
    }

    private static <T> List<T> restored(ObjectKey key, Map<ObjectKey, T> before, Map<ObjectKey, T> after) {
        Optional.ofNullable(before.get(key)).ifPresentOrElse(old -> after.put(key, old), () -> after.remove(key));
        return List.copyOf(after.values());
    }
}
