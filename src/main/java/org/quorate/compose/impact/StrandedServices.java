package org.quorate.compose.impact;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Colocations;
import org.quorate.analysis.constraints.Locations;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Resources;
import org.quorate.compose.Draft;
import org.quorate.compose.services.Location;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Machine;
import org.quorate.model.Resource;
import org.quorate.model.ServiceGoal;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

/// Asks about the services that lose all the nodes for which they were meant. Without their constraints, they would run anywhere.
final class StrandedServices {

    private final Transition transition;
    private final List<Resource> stranded = new ArrayList<>();
    private final Set<Node> lost = new LinkedHashSet<>();

    private StrandedServices(Transition transition) {
        this.transition = transition;
        for (Resource service : transition.services()) {
            List<Node> homes = homes(service);
            if (!homes.isEmpty() && homes.stream().allMatch(home -> isLost(home, service))) {
                stranded.add(service);
                lost.addAll(homes);
            }
        }
    }

    static Optional<Question> question(Transition transition) {
        boolean hasDestination = !transition.after().facts().nodes().clusterNodes().isEmpty();
        if (!hasDestination || transition.before().facts().nodes().all().stream().noneMatch(transition::changes)) {
            return Optional.empty();
        }
        return Optional.of(new StrandedServices(transition)).filter(found -> !found.stranded.isEmpty()).map(StrandedServices::question);
    }

    /// A service that prefers only guest nodes is installed in them. Any other preference is only a wish.
    private List<Node> homes(Resource service) {
        Facts facts = transition.before().facts();
        Resource earlier = facts.resources().outermost(transition.earlier(service).orElseThrow());
        List<Node> preferred = Transition.preferred(transition.before(), earlier);
        boolean livesInGuests =
                Transition.isSingle(earlier) && !preferred.isEmpty() && preferred.stream().allMatch(node -> node.kind() == Node.Kind.GUEST);
        return livesInGuests ? preferred : facts.colocations().places(earlier, facts.locations());
    }

    private boolean isLost(Node home, Resource service) {
        Locations locations = transition.after().facts().locations();
        return transition.changes(home) && transition.successor(home).filter(now -> locations.allows(service, now)).isEmpty();
    }

    /// The deletion is the last answer, so that it is never the default.
    private Question question() {
        List<String> names = stranded.stream().map(transition::name).toList();
        boolean hasVms = stranded.stream().anyMatch(each -> transition.vm(each).isPresent());
        String what = names.size() == 1 ? names.getFirst() : hasVms ? "resources" : "services";
        List<Question.Answer> answers = new ArrayList<>();
        answers.add(new Question.Answer("Move " + what, "any cluster node", Edit.of("", design -> moved(design, Optional.empty()))));
        for (Node node : transition.after().facts().nodes().all()) {
            if (node.isClusterNode() || !hasVms) {
                answers.add(new Question.Answer("Move " + what, node.name(), Edit.of("", design -> moved(design, Optional.of(node)))));
            }
        }
        boolean areMachinesKept = lost.stream().allMatch(node -> transition.after().topology().find(node.machine(), Machine.class)
                .isPresent());
        String delete = areMachinesKept ? "Delete " : "Also delete ";
        answers.add(new Question.Answer(delete + what, deletion()));
        return new Question(Transition.listed(names, "is", "are") + " meant to run only on "
                + Transition.listed(lost.stream().map(Node::name).toList()), answers);
    }

    private Edit deletion() {
        Resources resources = transition.after().facts().resources();
        List<ElementId> ids = new ArrayList<>();
        for (Resource service : stranded) {
            ids.add(service.id());
            resources.primitives(service).forEach(primitive -> ids.add(transition.vm(primitive).map(Element::id).orElse(primitive.id())));
        }
        return Edit.of("", design -> design.withGoals(design.goals().stream().map(this::inherited).toList())).then(Edit.remove("", ids));
    }

    /// A VM that the cluster still manages takes over the goals of the services inside it.
    private ServiceGoal inherited(ServiceGoal goal) {
        Draft after = transition.after();
        Resources resources = after.facts().resources();
        Set<String> names = new LinkedHashSet<>(goal.services());
        for (Resource service : stranded) {
            if (goal.services().stream().flatMap(name -> resources.meant(name).stream()).anyMatch(name -> resources.isIn(name, service))) {
                homes(service).stream().flatMap(home -> after.topology().find(home.machine(), VirtualMachine.class).stream())
                        .filter(vm -> after.role(vm) == MachineRole.OPAQUE).flatMap(vm -> after.resourceOf(vm).stream())
                        .forEach(heir -> names.add(heir.name()));
            }
        }
        return goal.withServices(List.copyOf(names));
    }

    /// @param destination empty: any cluster node
    private Design moved(Design design, Optional<Node> destination) {
        Facts facts = transition.after().facts();
        List<Node> targets = destination.map(List::of).orElseGet(facts.nodes()::clusterNodes);
        List<ElementId> obstacles = stranded.stream().flatMap(service -> obstacles(service, targets)).toList();
        Design moved = Edit.remove("", obstacles).apply(design);
        for (Resource service : stranded.stream().filter(each -> !followsAnother(each)).toList()) {
            Draft draft = transition.after().next(moved);
            Location location = new Location(draft, service.name(), draft.fresh());
            List<Element> constraints = new ArrayList<>();
            if (destination.map(Node::isClusterNode).orElse(true) && location.keeping().isEmpty()
                    && !draft.facts().locations().allowed(service).stream().allMatch(Node::isClusterNode)) {
                constraints.add(location.onClusterNodes());
            }
            for (Node target : targets) {
                if (!target.isClusterNode()) {
                    moved = location.on(service.name(), target, service.id()).getFirst().edit().apply(moved);
                } else if (destination.isPresent() || !facts.locations().isSymmetric()) {
                    constraints.add(location.preference(target.name()));
                }
            }
            moved = Edit.put("", constraints).apply(moved);
        }
        return moved;
    }

    private boolean followsAnother(Resource service) {
        Colocations colocations = transition.after().facts().colocations();
        return colocations.followed(service).stream()
                .anyMatch(leader -> stranded.contains(leader) && !colocations.followed(leader).contains(service));
    }

    /// Returns the service's own constraints that name a lost node, confine it, or ban it from all targets.
    private Stream<ElementId> obstacles(Resource service, List<Node> targets) {
        Facts facts = transition.after().facts();
        Set<String> lostNames = lost.stream().map(Node::name).collect(Collectors.toSet());
        return facts.locations().of(service).stream()
                .filter(each -> each.subject() instanceof LocationConstraint.Named(String name) && facts.resources().isIn(name, service))
                .filter(each -> Components.contains(each.place(), lostNames::contains) || each.discovery().equals(Optional.of("exclusive"))
                        || targets.stream().allMatch(target -> facts.locations().bans(service, target).contains(each)))
                .map(LocationConstraint::id);
    }
}
