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
import org.quorate.export.change.ValueChange;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Note;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.model.Settings;
import org.quorate.model.TypicalTimes;
import org.quorate.model.edit.Edit;

/// Differences between two designs outside the cluster and its hardware. No script applies them.
public final class MetadataChanges {

    public static final String DESCRIPTION = "description";
    private static final String INTENTIONS = "intentions";
    private static final String TIMES = "typical times";
    private static final String SETTINGS = "settings of the check";

    private MetadataChanges() {
    }

    private record Entry(Optional<ElementId> element, Map<String, String> values) {
    }

    /// In the order of the later design; what is gone comes last.
    public static List<ObjectChange> between(Design before, Design after) {
        Map<String, Entry> old = entries(before);
        Map<String, Entry> now = entries(after);
        Set<String> titles = new LinkedHashSet<>(now.keySet());
        titles.addAll(old.keySet());
        Entry none = new Entry(Optional.empty(), Map.of());
        List<ObjectChange> changes = new ArrayList<>();
        for (String title : titles) {
            List<ValueChange> values = ValueChange.between(old.getOrDefault(title, none).values(), now.getOrDefault(title, none).values());
            Kind kind = !old.containsKey(title) ? Kind.ADDED : now.containsKey(title) ? Kind.CHANGED : Kind.REMOVED;
            if (!values.isEmpty()) {
                changes.add(new ObjectChange(ObjectChange.Part.DESIGN, kind, title,
                        now.getOrDefault(title, old.getOrDefault(title, none)).element(), values));
            }
        }
        return List.copyOf(changes);
    }

    private static Map<String, Entry> entries(Design design) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        entries.put(DESCRIPTION, new Entry(Optional.empty(), ElementEntries.of(design.info())));
        entries.put(INTENTIONS, new Entry(Optional.empty(), ElementEntries.of(design.topology().intentions())));
        titled(design.topology().all(Note.class).toList(), note -> "note " + note.name())
                .forEach((title, note) -> entries.put(title, new Entry(Optional.of(note.id()), Map.of("text", note.text()))));
        entries.put(TIMES, new Entry(Optional.empty(), times(design)));
        entries.put(SETTINGS, new Entry(Optional.empty(), ElementEntries.of(with(design.settings(), List.of()))));
        waivers(design).forEach((title, waiver) -> entries.put(title, new Entry(Optional.empty(), ElementEntries.of(waiver))));
        scenarios(design).forEach((title, scenario) -> entries.put(title, new Entry(Optional.empty(), ElementEntries.of(scenario))));
        return entries;
    }

    private static Map<String, String> times(Design design) {
        Map<String, String> times = new LinkedHashMap<>();
        design.topology().all(Primitive.class).forEach(resource -> TypicalTimes.OPERATIONS.forEach(operation -> resource.times()
                .of(operation).ifPresent(seconds -> times.put(operation + " of " + resource.name(), seconds + " s"))));
        return times;
    }

    private static Map<String, Settings.Waiver> waivers(Design design) {
        return titled(design.settings().waivers(),
                waiver -> "acceptance of " + waiver.rule() + waiver.object().map(id -> " for " + id.value()).orElse(""));
    }

    private static Map<String, Scenario> scenarios(Design design) {
        return titled(design.scenarios(), scenario -> "scenario " + scenario.name());
    }

    /// Those with one title are numbered.
    private static <T> Map<String, T> titled(List<T> all, Function<T, String> title) {
        Map<String, T> titled = new LinkedHashMap<>();
        for (T each : all) {
            String free = title.apply(each);
            for (int number = 2; titled.containsKey(free); number++) {
                free = title.apply(each) + " (" + number + ")";
            }
            titled.put(free, each);
        }
        return titled;
    }

    private static Settings with(Settings settings, List<Settings.Waiver> waivers) {
        return new Settings(waivers, settings.severities(), settings.profile());
    }

    /// The later design with what has this title as it was before.
    static Design restored(String title, Design before, Design after) {
        return switch (title) {
            case DESCRIPTION -> after.withInfo(before.info());
            case INTENTIONS -> after.withTopology(Components.with(after.topology(), "intentions", before.topology().intentions()));
            case TIMES -> Edit.put("", after.topology().all(Primitive.class).map(each -> each.withTimes(
                    before.topology().named(Primitive.class, each.name()).map(Primitive::times).orElse(TypicalTimes.UNKNOWN))).toList())
                    .apply(after);
            case SETTINGS -> after.withSettings(with(before.settings(), after.settings().waivers()));
            default -> after.withScenarios(restored(title, scenarios(before), scenarios(after)))
                    .withSettings(with(after.settings(), restored(title, waivers(before), waivers(after))));
        };
    }

    private static <T> List<T> restored(String title, Map<String, T> before, Map<String, T> after) {
        Optional.ofNullable(before.get(title)).ifPresentOrElse(old -> after.put(title, old), () -> after.remove(title));
        return List.copyOf(after.values());
    }
}
