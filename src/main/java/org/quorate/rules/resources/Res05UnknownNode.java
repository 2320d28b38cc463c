package org.quorate.rules.resources;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.NodeAliases;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.Bundle;
import org.quorate.model.ClusterPart;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

final class Res05UnknownNode extends BuiltInRule {

    Res05UnknownNode() {
        super(declare("RES-05")
                .inputs(RequiredInputs.CIB.only(ClusterPart.NODES, ClusterPart.RESOURCES, ClusterPart.PARAMETERS).andNodes())
                .goalImpact(GoalImpact.SIMULATED).traits(Trait.MISSPELLING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Set<String> known = facts.nodes().all().stream().map(node -> node.name().toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
        return facts.topology().all(LocationConstraint.class).flatMap(location -> node(location)
                .filter(name -> !known.contains(name.toLowerCase(Locale.ROOT)) && !isReplica(facts, name)).stream()
                .map(name -> problem(facts, location, name)));
    }

    private static Optional<String> node(LocationConstraint location) {
        return location.place() instanceof LocationConstraint.OnNode(String name, Score _) ? Optional.of(name) : Optional.empty();
    }

    /// the guest nodes of a bundle are called like it, with a number
    private static boolean isReplica(Facts facts, String name) {
        String bundle = name.replaceFirst("-\\d+$", "");
        return !bundle.equals(name) && facts.resources().find(bundle).filter(Bundle.class::isInstance).isPresent();
    }

    private static Problem problem(Facts facts, LocationConstraint location, String name) {
        Problem problem = Problem.of("Location constraint %s refers to node %s, which does not exist."
                .formatted(location.name(), name), location.id())
                .because("Pacemaker silently ignores the constraint.")
                .atValue(name);
        List<String> nodes = facts.nodes().all().stream().map(Node::name).toList();
        Optional<String> nearest = NodeAliases.find(facts, name).map(Node::name)
                .or(() -> NearestName.certain(name, nodes).filter(right -> NearestName.otherIn(location.name(), right, nodes).isEmpty()));
        if (nearest.isPresent()) {
            return problem.fix(spelled(location, nearest.get())).fix(Remedy.remove(location));
        }
        for (String candidate : NearestName.candidates(name, nodes)) {
            problem = problem.choice(spelled(location, candidate));
        }
        return problem.choice(Remedy.remove(location));
    }

    private static Edit spelled(LocationConstraint location, String node) {
        return Remedy.change("Change the node to %s".formatted(node), location.id(), LocationConstraint.class, each ->
                each.place() instanceof LocationConstraint.OnNode(String _, Score score) ? each.withPlace(new LocationConstraint.OnNode(node, score)) : each);
    }
}
