package org.quorate.export;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Info;
import org.quorate.model.OutsideTask;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.TaskGroup;
import org.quorate.model.edit.Edit;

/// Divides a deployment at the tasks between its stages. A stage is the design without the resources that open tasks block, so each
/// export format can deploy it, and the next stage is an ordinary update.
public final class DeploymentStages {

    private final Facts facts;
    private final Set<Resource> postponed = new LinkedHashSet<>();
    private final Set<Node> laterNodes;

    private DeploymentStages(Facts facts, Set<Node> laterNodes) {
        this.facts = facts;
        this.laterNodes = laterNodes;
    }

    public static int count(Info info) {
        return pauses(info).size() + 1;
    }

    /// Returns the design of a stage, counted from 1. The last stage is the whole design.
    ///
    /// @throws IllegalArgumentException with a sentence for users
    public static Design design(Design whole, int stage) {
        Info info = whole.info();
        if (stage < 1 || stage > count(info)) {
            throw new IllegalArgumentException("Stage %d does not exist. %s".formatted(stage,
                    count(info) == 1 ? "The design has no task between stages." : "Use 1 to " + count(info) + "."));
        }
        List<String> blocked = pauses(info).stream().skip(stage - 1L).flatMap(group -> group.blocks().stream()).toList();
        List<ElementId> omitted = new DeploymentStages(Facts.of(whole.topology()), Set.of()).withDependents(blocked);
        String title = "%s (stage %d of %d)".formatted(info.title(), stage, count(info)).strip();
        return Edit.remove("", omitted).apply(whole).withInfo(Components.with(info, "title", title));
    }

    /// Returns the given resources, and those that must not start before them or before the given nodes have joined.
    public static List<ElementId> waitingFor(Facts facts, Set<Node> nodes, List<String> resources) {
        return new DeploymentStages(facts, nodes).withDependents(resources);
    }

    /// Explains how to deploy a design that has several stages.
    public static Optional<String> instruction(Info info) {
        return count(info) == 1 ? Optional.empty()
                : Optional.of("The first deployment has %d stages. Export each with 'quorate export --stage N', and apply them in order."
                        .formatted(count(info)));
    }

    /// Names one resource that each stage after the first adds, up to the stage that `design` is.
    public static List<String> firstResources(Design design) {
        return pauses(design.info()).stream().flatMap(group -> group.blocks().stream().limit(1))
                .takeWhile(name -> design.topology().named(Resource.class, name).isPresent()).toList();
    }

    private static List<TaskGroup> pauses(Info info) {
        return TaskGroup.of(info).stream().filter(group -> group.when() == OutsideTask.When.BETWEEN).toList();
    }

    private List<ElementId> withDependents(List<String> blocked) {
        for (String name : blocked) {
            if (!facts.resources().exists(name)) {
                throw new IllegalArgumentException("A task blocks resource %s, which does not exist. Correct the task.".formatted(name));
            }
            postpone(name);
        }
        int known;
        do {
            known = postponed.size();
            postponeConstrained();
            postponeLaterMembers();
            postponeResidents();
        } while (postponed.size() > known);
        return postponed.stream().map(Resource::id).toList();
    }

    private void postponeConstrained() {
        facts.startOrder().orders().stream().filter(order -> order.isMandatory() && isPostponed(order.first()))
                .filter(order -> List.of("start", "promote").contains(order.waitingAction())).forEach(order -> postpone(order.then()));
        facts.colocations().all().stream().filter(colocation -> colocation.weight() >= Score.LIMIT && isPostponed(colocation.with()))
                .forEach(colocation -> postpone(colocation.resource()));
    }

    private void postponeLaterMembers() {
        facts.topology().all(Group.class).flatMap(group -> group.members().stream().dropWhile(member -> !isPostponed(member)))
                .forEach(this::postpone);
    }

    /// Without its node, a resource would lose its location constraints and start elsewhere.
    private void postponeResidents() {
        Set<Node> absent = facts.remotes().stream()
                .filter(remote -> laterNodes.contains(remote.node()) || postponed.contains(remote.resource())).map(Remote::node)
                .collect(Collectors.toSet());
        Predicate<List<Node>> areAbsent = nodes -> !nodes.isEmpty() && absent.containsAll(nodes);
        facts.resources().topLevel()
                .filter(each -> areAbsent.test(facts.locations().allowed(each)) || areAbsent.test(facts.locations().preferred(each)))
                .forEach(each -> postpone(each.name()));
    }

    private void postpone(String name) {
        parts(name).forEach(postponed::add);
    }

    private boolean isPostponed(String name) {
        return parts(name).anyMatch(postponed::contains);
    }

    private Stream<Resource> parts(String name) {
        return facts.resources().find(name).stream()
                .flatMap(resource -> Stream.concat(Stream.of(resource), facts.resources().primitives(resource)));
    }
}
