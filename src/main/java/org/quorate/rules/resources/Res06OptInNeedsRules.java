package org.quorate.rules.resources;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;

final class Res06OptInNeedsRules extends BuiltInRule {

    Res06OptInNeedsRules() {
        super(declare("RES-06").inputs(RequiredInputs.CIB.andNodes()).coverage(Coverage.PLACEMENT)
                .fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (facts.locations().isSymmetric()) {
            return Stream.empty();
        }
        List<String> hosts = facts.nodes().clusterNodes().stream().map(Node::name).toList();
        return facts.resources().topLevel().filter(resource -> facts.resources().primitives(resource).noneMatch(facts::isFenceDevice))
                .filter(resource -> facts.locations().allowed(resource).isEmpty())
                .map(resource -> offered(Problem.of("No location constraint allows %s on any node."
                        .formatted(resource.name()), resource.id())
                .because("The cluster is opt-in (symmetric-cluster=false), so the resource never starts."),
                        resource, hosts));
    }

    private static Problem offered(Problem problem, Resource resource, List<String> hosts) {
        return hosts.isEmpty() ? problem : problem.fix(ResourceRemedy.admit(resource.name(), hosts));
    }
}
