package org.quorate.compose.impact;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.constraints.Subjects;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.services.Location;
import org.quorate.model.AclRole;
import org.quorate.model.CibRule;
import org.quorate.model.ClusterElement;
import org.quorate.model.Components;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Resource;
import org.quorate.model.Scenario;
import org.quorate.model.Tag;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.Placement;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Says by name what an edit does to the objects that the user did not choose. It compares two designs, and so reports the real result.
final class Effects {

    private static final int DESTINATIONS = 4;
    private static final int DELETED_NAMES = 8;

    private final Transition transition;
    private final Draft before;
    private final Draft after;
    private final Collection<ElementId> subjects;
    private final List<String> sentences = new ArrayList<>();

    Effects(Transition transition, Collection<ElementId> subjects) {
        this.transition = transition;
        before = transition.before();
        after = transition.after();
        this.subjects = subjects;
        addNewVms();
        addPlaces();
        transition.kindChanges().forEach(change -> addRaisedScores(change.now()));
        add(names(changed(LocationConstraint.class, (old, now) -> !old.rules().equals(now.rules()))), "has an adapted rule",
                "have adapted rules");
        addDeleted();
        addChangedSubjects();
        addStaleRules();
        add(names(changed(AclRole.class, (old, now) -> !old.permissions().equals(now.permissions()))), "has adapted permissions",
                "have adapted permissions");
        addGoals();
        addPorts();
        addEquipment();
        addScenarios();
    }

    List<String> sentences() {
        return List.copyOf(sentences);
    }

    private void add(List<String> names, String one, String many) {
        if (!names.isEmpty()) {
            sentences.add(Transition.listed(names, one, many));
        }
    }

    /// What only the balance of a fresh start moves between unchanged cluster nodes is named without its destination.
    private void addPlaces() {
        Map<String, List<String>> moved = new LinkedHashMap<>();
        Map<String, List<String>> staying = new LinkedHashMap<>();
        Map<String, List<String>> later = new LinkedHashMap<>();
        List<String> rebalanced = new ArrayList<>();
        List<String> stopped = new ArrayList<>();
        for (Resource service : transition.services().stream().filter(Transition::isSingle).toList()) {
            Optional<Node> old = Transition.place(before, transition.earlier(service).orElseThrow());
            Optional<Node> now = Transition.place(after, service);
            Optional<Node> destination = transition.destination(service);
            if (destination.isPresent()) {
                moved.computeIfAbsent(destination.get().name(), _ -> new ArrayList<>()).add(transition.name(service));
            } else if (now.isPresent() && !old.flatMap(transition::successor).equals(now)) {
                boolean wasClusterNode = before.facts().nodes().find(now.get().name()).filter(Node::isClusterNode).isPresent();
                if (transition.displaces(service) || !now.get().isClusterNode() || !wasClusterNode) {
                    boolean staysForNow = old.isPresent() && !transition.kindChanges().isEmpty();
                    (staysForNow ? later : moved).computeIfAbsent(now.get().name(), _ -> new ArrayList<>()).add(transition.name(service));
                } else {
                    rebalanced.add(transition.name(service));
                }
            } else if (now.isPresent() && old.filter(transition::changes).isPresent()) {
                staying.computeIfAbsent(now.get().name(), _ -> new ArrayList<>()).add(transition.name(service));
            } else if (now.isEmpty() && old.isPresent()) {
                stopped.add(transition.name(service));
            }
        }
        changed(VirtualMachine.class, (old, now) -> old.host().isPresent() && !old.host().equals(now.host())).forEach(vm -> after.topology()
                .find(vm.host(), Host.class).ifPresent(host -> moved.computeIfAbsent(host.name(), _ -> new ArrayList<>()).add(vm.name())));
        if (moved.size() > DESTINATIONS) {
            add(moved.values().stream().flatMap(List::stream).toList(), "moves to another node", "move to other nodes");
        } else {
            moved.forEach((node, names) -> add(names, "moves to " + node, "move to " + node));
        }
        later.forEach((node, names) -> add(names, "moves to " + node + " when the cluster restarts",
                "move to " + node + " when the cluster restarts"));
        add(rebalanced, "starts on another cluster node for balance", "start on other cluster nodes for balance");
        staying.forEach((node, names) -> add(names, "stays on " + node, "stay on " + node));
        add(stopped, "can no longer run", "can no longer run");
    }

    private void addNewVms() {
        Map<String, List<String>> byHost = new LinkedHashMap<>();
        after.facts().resources().topLevel().filter(each -> transition.earlier(each).isEmpty() && transition.vm(each).isPresent())
                .forEach(vm -> Transition.place(after, vm)
                        .ifPresent(host -> byHost.computeIfAbsent(host.name(), _ -> new ArrayList<>()).add(transition.name(vm))));
        byHost.forEach((host, names) -> add(names, "runs on " + host, "run on " + host));
    }

    private void addRaisedScores(Node node) {
        for (Resource service : transition.services()) {
            for (LocationConstraint now : new Location(after, service.name(), after.fresh()).onNode(node.name()).toList()) {
                Optional<LocationConstraint> old = before.find(now.id(), LocationConstraint.class);
                int score = Location.score(now);
                if (score > old.map(Location::score).orElse(0)) {
                    sentences.add(old.map(was -> "The score of %s rises from %d to %d".formatted(now.name(), Location.score(was), score))
                            .orElse("The new constraint %s has score %d".formatted(now.name(), score)));
                    if (PlacementTrials.of(Placement.startable(after.facts())).failsBack(service, node, false).orElse(true)) {
                        sentences.add("%s fails back when %s returns, which is a second outage".formatted(service.name(), node.name()));
                    }
                }
            }
        }
    }

    /// A host and its node have one name, and are one object for the user.
    private void addDeleted() {
        Set<String> chosen = new HashSet<>();
        for (ElementId subject : subjects) {
            before.topology().find(subject).ifPresent(element -> chosen.add(element.name()));
            before.facts().nodes().on(subject).ifPresent(node -> chosen.add(node.name()));
        }
        List<Element> deleted = before.topology().elements().stream()
                .filter(each -> !after.topology().elements().contains(each.id()) && !chosen.contains(each.name())).toList();
        List<String> names = deleted.stream().filter(each -> !(each instanceof Constraint || each instanceof FencingLevel))
                .sorted(Comparator.comparing(each -> !(each instanceof Resource && before.placedWith(each).isPresent()))).map(Element::name)
                .distinct().toList();
        List<String> parts = new ArrayList<>(names.subList(0, Math.min(names.size(), DELETED_NAMES)));
        addCount(parts, names.size() - parts.size(), "more object");
        addCount(parts, deleted.stream().filter(Constraint.class::isInstance).count(), "constraint");
        addCount(parts, deleted.stream().filter(FencingLevel.class::isInstance).count(), "fencing level");
        if (!parts.isEmpty()) {
            sentences.add("Also deleted: " + Names.listed(parts));
        }
    }

    /// A member of a deleted group loses the group's place in sets, tags and patterns, and a pattern then matches its own name.
    private void addChangedSubjects() {
        for (Constraint now : after.facts().topology().all(Constraint.class).toList()) {
            Constraint old = before.facts().topology().find(now.id(), Constraint.class).orElse(null);
            if (old != null) {
                List<ElementId> earlier = remainingSubjects(old, before);
                List<ElementId> later = remainingSubjects(now, after);
                addSubjects(now.name() + " no longer applies to ", earlier, later);
                addSubjects(now.name() + " now applies to ", later, earlier);
            }
        }
    }

    private List<ElementId> remainingSubjects(Constraint constraint, Draft draft) {
        return Subjects.of(constraint, draft.facts().resources()).stream().map(Element::id)
                .filter(id -> before.topology().elements().contains(id) && after.topology().elements().contains(id)).toList();
    }

    private void addSubjects(String beginning, List<ElementId> subjects, List<ElementId> except) {
        Set<ElementId> others = Set.copyOf(except);
        List<Element> changed = subjects.stream().filter(id -> !others.contains(id)).flatMap(id -> after.topology().find(id).stream())
                .toList();
        if (!changed.isEmpty()) {
            sentences.add(beginning + Transition.listed(names(changed)));
        }
    }

    private void addStaleRules() {
        for (Node node : before.facts().nodes().all().stream().filter(each -> transition.successor(each).isEmpty()).toList()) {
            Predicate<Object> namesIt = part -> part instanceof CibRule.NodeExpression expression
                    && expression.attribute().equals("#uname") && expression.value().filter(node.name()::equalsIgnoreCase).isPresent();
            add(names(after.all(ClusterElement.class).filter(each -> Components.contains(each, namesIt)).toList()),
                    "has a rule that still names " + node.name(), "have rules that still name " + node.name());
        }
    }

    private static void addCount(List<String> parts, long count, String noun) {
        if (count > 0) {
            parts.add(Count.of(count, noun));
        }
    }

    private void addGoals() {
        List<String> lost = withGoalOnlyIn(before, after);
        List<String> heirs = withGoalOnlyIn(after, before);
        if (!lost.isEmpty()) {
            String goals = Count.form(lost.size(), "goal", "goals") + " of " + Transition.listed(lost);
            sentences.add(heirs.isEmpty() ? "The " + goals + Count.form(lost.size(), " is deleted", " are deleted")
                    : Transition.listed(heirs, "takes", "take") + " over the " + goals);
        }
    }

    /// Compares ids, because a change of role can rename the resource of a VM.
    private static List<String> withGoalOnlyIn(Draft draft, Draft other) {
        Set<ElementId> others = withGoal(other).map(Element::id).collect(Collectors.toSet());
        return withGoal(draft).filter(each -> !others.contains(each.id())).map(Element::name).toList();
    }

    private static Stream<Element> withGoal(Draft draft) {
        Set<String> names = draft.design().goals().stream().flatMap(goal -> goal.services().stream()).collect(Collectors.toSet());
        return draft.topology().elements().stream()
                .filter(each -> (each instanceof Resource || each instanceof Tag) && names.contains(each.name()));
    }

    private void addPorts() {
        addPorts(now -> before.topology().find(now.id()).map(old -> Ports.of(old).size() - Ports.of(now).size()).orElse(0), "deleted");
        addPorts(now -> LoosePorts.positions(transition, now).size(), "left without a switch");
        List<String> bmcs = names(changed(Host.class, (old, now) -> isCabled(old.bmcPort()) && !isCabled(now.bmcPort())));
        if (!bmcs.isEmpty()) {
            sentences.add("The " + Count.form(bmcs.size(), "BMC of ", "BMCs of ") + Transition.listed(bmcs, "is", "are") + " disconnected");
        }
        add(names(changed(Network.class, (old, now) -> old.bonded() && !now.bonded())), "is no longer bonded", "are no longer bonded");
    }

    private static boolean isCabled(Optional<Port> port) {
        return port.flatMap(Port::through).isPresent();
    }

    private void addPorts(Function<Element, Integer> affected, String state) {
        List<Element> owners = after.topology().elements().stream().filter(each -> affected.apply(each) > 0).toList();
        int count = owners.stream().mapToInt(affected::apply).sum();
        if (count > 0) {
            sentences.add("%s of %s %s %s".formatted(Count.of(count, "port"), Transition.listed(names(owners)),
                    Count.form(count, "is", "are"), state));
        }
    }

    private void addEquipment() {
        add(names(changed(Equipment.class, (old, now) -> !old.supplies().equals(now.supplies()))), "loses a power connection",
                "lose a power connection");
        add(names(changed(Pdu.class, (old, now) -> old.feed().isPresent() && now.feed().isEmpty())), "loses its power feed",
                "lose their power feed");
        add(names(changed(VirtualMachine.class, (old, now) -> now.storage().size() < old.storage().size())), "loses shared storage",
                "lose shared storage");
        add(names(changed(Element.class, (old, now) -> before.topology().find(PlaceTree.place(old), Machine.class)
                .filter(machine -> !after.topology().elements().contains(machine.id())).isPresent() && PlaceTree.place(now).isEmpty())),
                "has no host any more", "have no host any more");
    }

    private void addScenarios() {
        List<String> left = after.design().scenarios().stream().map(Scenario::name).toList();
        List<String> lost = before.design().scenarios().stream().map(Scenario::name).filter(name -> !left.contains(name))
                .map(name -> "“" + name + "”").toList();
        if (!lost.isEmpty()) {
            sentences.add("The " + Count.form(lost.size(), "scenario ", "scenarios ") + Names.listed(lost, 3)
                    + Count.form(lost.size(), " is deleted", " are deleted"));
        }
    }

    /// Returns the remaining objects of a type that have changed in some way.
    private <E extends Element> List<E> changed(Class<E> type, BiPredicate<E, E> isChanged) {
        return after.all(type).filter(now -> before.find(now.id(), type).filter(old -> isChanged.test(old, now)).isPresent()).toList();
    }

    private static List<String> names(List<? extends Element> elements) {
        return elements.stream().map(Element::name).toList();
    }
}
