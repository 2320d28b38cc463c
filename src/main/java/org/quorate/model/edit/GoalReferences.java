package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Names;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Resource;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.model.SiteCable;
import org.quorate.model.Tag;

/// Updates goals and accepted risks when objects are renamed, deleted or restored.
final class GoalReferences {

    /// The `failure` of this rule's waivers names objects.
    private static final String MISSED_GOAL = "GOAL-01";
    /// The name in each event of a failure such as `crash:web`, `cable:sw-1/sw-3` or `host:n1/psu1,host:n1/psu2`.
    private static final Pattern FAILED_OBJECT =
            Pattern.compile(
                    "(?:(?<=^|,)|(?<=^cable:[^,]{1,400}/))(?<verb>crash:|fail:|return:|cold-start-without:|cable:|)(?<name>[^,/@]+)");

    private GoalReferences() {
    }

    /// @param after the design in which the object has its new name
    static Design renamed(Elements before, Design after, Element element, String name) {
        boolean isService = element instanceof Resource || element instanceof Tag;
        List<ServiceGoal> goals = after.goals().stream().map(goal -> goal
                .withServices(goal.services().stream().map(each -> isService && each.equals(element.name()) ? name : each).toList()))
                .toList();
        return withRisks(before, after.withGoals(goals));
    }

    /// A goal that loses its last service is deleted, because a goal without services would apply to all.
    static Design removed(Elements before, Design after) {
        Elements left = after.topology().elements();
        return withRisks(before, after.withGoals(after.goals().stream().flatMap(goal -> kept(goal, before, left).stream()).toList()));
    }

    private static Optional<ServiceGoal> kept(ServiceGoal goal, Elements before, Elements left) {
        Set<String> seen = new HashSet<>();
        List<String> services = goal.services().stream().flatMap(name -> heirs(name, before, left, seen).stream()).toList();
        return services.isEmpty() && !goal.services().isEmpty() ? Optional.empty() : Optional.of(goal.withServices(services));
    }

    /// The members of a deleted group, clone, bundle or tag keep its goal.
    static List<String> heirs(String name, Elements before, Elements left, Set<String> seen) {
        if (!seen.add(name)) {
            return List.of();
        }
        Optional<Element> named = service(before, name);
        if (named.isEmpty() || left.contains(named.get().id())) {
            return List.of(name);
        }
        List<String> members = switch (named.get()) {
            case Resource resource -> resource.children();
            case Tag tag -> tag.references();
            default -> List.of();
        };
        return members.stream().filter(member -> service(before, member).isPresent())
                .flatMap(member -> heirs(member, before, left, seen).stream()).toList();
    }

    private static Optional<Element> service(Elements elements, String name) {
        return elements.stream().filter(each -> (each instanceof Resource || each instanceof Tag) && each.name().equals(name)).findFirst();
    }

    /// Drops the risks of deleted objects, so that a later object with the same name does not inherit their acceptance.
    private static Design withRisks(Elements before, Design after) {
        List<Settings.Waiver> all = after.settings().waivers();
        if (all.stream().noneMatch(waiver -> waiver.rule().equals(MISSED_GOAL))) {
            return after;
        }
        Elements left = after.topology().elements();
        Names oldNames = Names.of(before);
        Names newNames = Names.of(left);
        List<Settings.Waiver> waivers = new ArrayList<>();
        for (Settings.Waiver waiver : all) {
            if (!waiver.rule().equals(MISSED_GOAL)) {
                waivers.add(waiver);
            } else if (!isServiceGone(waiver, before, left) && !isFailureGone(waiver, oldNames, left)) {
                waivers.add(Components.with(waiver, "failure", waiver.failure().map(each -> reworded(each, oldNames, newNames))));
            }
        }
        return waivers.equals(all) ? after : after.withSettings(after.settings().withWaivers(waivers));
    }

    private static boolean isServiceGone(Settings.Waiver waiver, Elements before, Elements left) {
        return waiver.object().isPresent() && before.ids().stream().anyMatch(waiver::covers)
                && left.ids().stream().noneMatch(waiver::covers);
    }

    private static boolean isFailureGone(Settings.Waiver waiver, Names oldNames, Elements left) {
        return FAILED_OBJECT.matcher(waiver.failure().orElse("")).results().flatMap(word -> meant(word.group("name"), oldNames).stream())
                .anyMatch(id -> !left.contains(id));
    }

    /// The type before a name comes and goes with another object of that name. The ends of a cable have none.
    private static String reworded(String failure, Names oldNames, Names newNames) {
        return FAILED_OBJECT.matcher(failure).replaceAll(word -> {
            String name = meant(word.group("name"), oldNames).filter(id -> !oldNames.of(id).equals(newNames.of(id))).map(newNames::of)
                    .orElse(word.group("name"));
            boolean isInCable = word.group("verb").equals(SiteCable.PREFIX) || failure.startsWith("/", word.start() - 1);
            return Matcher.quoteReplacement(word.group("verb") + (isInCable ? name.substring(name.indexOf(':') + 1) : name));
        });
    }

    /// The name of a node and its host means the host.
    private static Optional<ElementId> meant(String name, Names names) {
        return names.find(name).stream().min(Comparator.comparing(each -> !(each instanceof PhysicalElement))).map(Element::id);
    }

    /// Restores the goals that a deletion changed. If one was edited since, its deleted services return in a goal of their own.
    static List<ServiceGoal> restored(Design before, Design after, Design now) {
        List<ServiceGoal> goals = new ArrayList<>(now.goals());
        for (int i = 0; i < before.goals().size(); i++) {
            ServiceGoal was = before.goals().get(i);
            Optional<ServiceGoal> rest = kept(was, before.topology().elements(), after.topology().elements());
            List<String> lost = new ArrayList<>(was.services());
            rest.ifPresent(each -> lost.removeAll(each.services()));
            int position = rest.map(goals::indexOf).orElse(-1);
            if (position >= 0) {
                goals.set(position, was);
            } else if (!lost.isEmpty()) {
                goals.add(Math.min(i, goals.size()), was.withServices(lost));
            }
        }
        return goals;
    }
}
