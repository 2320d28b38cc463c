package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Probes;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.simulate.sizing.Sizing;
import org.quorate.text.Count;

final class Res16ProbeLoad extends BuiltInRule {

    private static final int MANY_PROBES = 1000;
    private static final int MANY_REMOTES = 16;

    Res16ProbeLoad() {
        super(declare("RES-16").goalImpact(GoalImpact.HARMLESS).inputs(RequiredInputs.CIB.andNodes()).coverage(Coverage.WARNINGS));
    }

    /// The rough count decides whether the exact one, which needs the scheduler, is worth computing.
    @Override
    public Stream<Problem> check(Facts facts) {
        Probes probes = facts.probes();
        long remotes = facts.nodes().all().stream().filter(node -> !node.isClusterNode()).count();
        if (probes.count() <= MANY_PROBES || remotes <= MANY_REMOTES || probes.everywhere().isEmpty()) {
            return Stream.empty();
        }
        long count = Sizing.probes(facts).total();
        return count <= MANY_PROBES ? Stream.empty() : Stream.of(Problem.of("The first cluster start requires %d probes, because %s probed on every node."
                .formatted(count, Count.of(probes.everywhere().size(), "resource is", "resources are")),
                        probes.everywhere().stream().map(Resource::id).toList())
                .because("Probing %d nodes, including %d remote or guest nodes, slows the start."
                        .formatted(facts.nodes().all().size(), remotes)));
    }
}
