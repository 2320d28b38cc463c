package org.quorate.model.edit;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.model.Topology;

/// Takes back a removal after other edits have followed it: what went comes back with all that referred to it, and the later edits stay.
public final class Reinstatement {

    private Reinstatement() {
    }

    /// @param before the design before the removal
    /// @param after  right after it
    /// @return empty when something of what went is there again, or something else has its name
    public static Optional<Design> of(Design before, Design after, Design now) {
        Set<ElementId> gone = elements(before).without(elements(after).ids()).ids();
        Set<String> names = gone.stream().flatMap(id -> before.topology().find(id).stream()).map(Element::name).collect(Collectors.toSet());
        boolean taken = elements(now).stream().anyMatch(element -> gone.contains(element.id())
                || names.contains(element.name())
                        && after.topology().find(element.id()).filter(was -> was.name().equals(element.name())).isEmpty());
        if (taken) {
            return Optional.empty();
        }
        Edit since = since(after, now);
        return Optional.of(together(since.apply(before), since.apply(after), now));
    }

    /// What has been renamed or removed since concerns what comes back as well.
    private static Edit since(Design after, Design now) {
        Edit since = Edit.remove("", List.copyOf(elements(after).without(elements(now).ids()).ids()));
        for (Element element : elements(now)) {
            if (after.topology().find(element.id()).filter(was -> !was.name().equals(element.name())).isPresent()) {
                since = since.then(Edit.rename(element.id(), element.name()));
            }
        }
        return since;
    }

    private static Design together(Design before, Design after, Design now) {
        StoredDevices devices = new StoredDevices(elements(before));
        List<Element> all = new ArrayList<>();
        for (Element was : elements(before)) {
            Optional<Element> present = now.topology().find(was.id());
            Optional<Element> left = after.topology().find(was.id());
            all.add(present.isPresent() && left.isPresent() && present.get().getClass() == was.getClass()
                    ? merged(was, left.get(), present.get(), devices) : present.orElse(was));
        }
        elements(now).without(elements(before).ids()).forEach(all::add);
        Topology topology = now.topology().withElements(Elements.of(all))
                .withCluster(components(before.topology().cluster(), after.topology().cluster(), now.topology().cluster()));
        return now.withTopology(topology).withDiagram(before.diagram().without(elements(after).ids()).with(now.diagram().spots()))
                .withScenarios(scenarios(before.scenarios(), after.scenarios(), now.scenarios()))
                .withGoals(GoalReferences.restored(before, after, now))
                .withInfo(components(before.info(), after.info(), now.info()))
                .withSettings(components(before.settings(), after.settings(), now.settings()));
    }

    private static Element merged(Element before, Element after, Element now, StoredDevices devices) {
        Element merged = (Element) components((Record) before, (Record) after, (Record) now);
        Optional<Primitive> was = devices.asDevice(before);
        Optional<Primitive> left = devices.asDevice(after);
        return was.isEmpty() || left.isEmpty() ? merged
                : devices.withParameters(merged, device -> FenceTargetEditor.INSTANCE.restored(was.get(), left.get(), device));
    }

    /// What the removal changed and nobody else has is as before; what it took out of a list is in it again.
    private static <R extends Record> R components(R before, R after, R now) {
        R merged = now;
        for (RecordComponent component : now.getClass().getRecordComponents()) {
            Object left = Components.get(after, component.getName());
            if (left.equals(Components.get(now, component.getName()))) {
                merged = Components.with(merged, component.getName(), Components.get(before, component.getName()));
            } else if (left instanceof List<?> rest && Components.get(before, component.getName()) instanceof List<?> all
                    && all.containsAll(rest)
                    && Components.get(now, component.getName()) instanceof List<?> present) {
                merged = Components.with(merged, component.getName(), refilled(all, rest, present));
            }
        }
        return merged;
    }

    /// Each behind the one that it followed.
    private static List<Object> refilled(List<?> before, List<?> after, List<?> now) {
        List<Object> all = new ArrayList<>(now);
        int at = 0;
        for (Object item : before) {
            if (!after.contains(item) && !all.contains(item)) {
                all.add(at, item);
            }
            at = all.contains(item) ? all.indexOf(item) + 1 : at;
        }
        return List.copyOf(all);
    }

    private static List<Scenario> scenarios(List<Scenario> before, List<Scenario> after, List<Scenario> now) {
        List<Scenario> all = new ArrayList<>();
        for (Scenario was : before) {
            Optional<Scenario> present = named(now, was);
            (present.equals(named(after, was)) ? Optional.of(was) : present).ifPresent(all::add);
        }
        now.stream().filter(scenario -> named(before, scenario).isEmpty()).forEach(all::add);
        return all;
    }

    private static Optional<Scenario> named(List<Scenario> all, Scenario like) {
        return all.stream().filter(each -> each.name().equals(like.name())).findFirst();
    }

    private static Elements elements(Design design) {
        return design.topology().elements();
    }
}
