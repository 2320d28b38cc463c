package org.quorate.rules.remote.spread;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Preferences;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.Rule;
import org.quorate.text.Names;

final class Rem21PreferenceIsNotConfinement implements Rule {

    @Override
    public String id() {
        return "REM-21";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.resources().topLevel()
                .filter(resource -> facts.resources().primitives(resource).noneMatch(Preferences::runsOnClusterNodesOnly))
                .flatMap(resource -> problem(facts, resource).stream());
    }

    private static Optional<Problem> problem(Facts facts, Resource resource) {
        List<Node> preferred = facts.locations().preferred(resource);
        if (preferred.isEmpty() || preferred.stream().anyMatch(node -> node.kind() != Node.Kind.GUEST)) {
            return Optional.empty();
        }
        Set<String> names = preferred.stream().map(Node::name).collect(Collectors.toCollection(HashSet::new));
        // An exclusive constraint allows its node on purpose, whatever its score.
        for (LocationConstraint each : facts.locations().of(resource)) {
            if (each.discovery().equals(Optional.of("exclusive")) && each.place() instanceof LocationConstraint.OnNode on) {
                names.add(on.node());
            }
        }
        List<Node> places = facts.colocations().places(resource, facts.locations());
        List<Node> others = places.stream().filter(node -> !names.contains(node.name())).toList();
        // a preference that a colocation overrules says nothing of where it is meant to run
        if (others.isEmpty() || others.size() == places.size()) {
            return Optional.empty();
        }
        List<LocationConstraint> wishes = facts.locations().of(resource);
        Problem problem = Problem.of(resource.name() + " prefers " + preferred.stream().map(Node::name).collect(Collectors.joining(", "))
                + " but can also start on "
                + Names.first(others.stream().map(Node::name).toList(), 1) + ".", resource.id())
                .because("If the guest node is down, the resource starts on a node that may lack its software and data.");
        // confined to one node, it would be down with that node
        return Optional.of(preferred.size() < 2 ? problem : problem.fix(ResourceRemedy.confine(resource.name(), wishes)));
    }
}
