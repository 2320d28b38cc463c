package org.quorate.rules.remote.spread;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.GuestPreference;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Names;

final class Rem21PreferenceIsNotConfinement extends BuiltInRule {

    Rem21PreferenceIsNotConfinement() {
        super(declare("REM-21").fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        PlacementTrials trials = PlacementTrials.of(facts);
        return facts.resources().topLevel()
                .flatMap(resource -> GuestPreference.of(facts, resource).flatMap(found -> confirmed(trials, resource, found))
                        .map(found -> problem(facts, resource, found)).stream());
    }

    private static Optional<GuestPreference> confirmed(PlacementTrials trials, Resource resource, GuestPreference found) {
        List<Node> strays = found.strays().stream().filter(node -> trials.mayRunOn(resource, node)).toList();
        return strays.isEmpty() ? Optional.empty() : Optional.of(new GuestPreference(found.preferred(), strays));
    }

    private static Problem problem(Facts facts, Resource resource, GuestPreference found) {
        List<Node> preferred = found.preferred();
        List<LocationConstraint> wishes = facts.locations().of(resource);
        Problem problem = Problem.of(resource.name() + " prefers " + preferred.stream().map(Node::name).collect(Collectors.joining(", "))
                + " but can also start on "
                + Names.first(found.strays().stream().map(Node::name).toList(), 1) + ".", resource.id())
                .because("If the guest node is down, the resource starts on a node that may lack its software and data.");
        // confined to one node, it would be down with that node
        return preferred.size() < 2 ? problem : problem.fix(ResourceRemedy.confine(resource.name(), wishes));
    }
}
