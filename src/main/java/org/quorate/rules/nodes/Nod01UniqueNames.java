package org.quorate.rules.nodes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Nod01UniqueNames extends BuiltInRule {

    Nod01UniqueNames() {
        super(declare("NOD-01").inputs(RequiredInputs.ANY_FILE.only()).goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().clusterNodes().stream()
                .collect(Collectors.groupingBy(node -> node.name().toLowerCase(Locale.ROOT), LinkedHashMap::new, Collectors.toList()))
                .values().stream().filter(same -> same.size() > 1).map(Nod01UniqueNames::problem);
    }

    private static Problem problem(List<Node> same) {
        return Problem.of("%d cluster nodes are named %s.".formatted(same.size(), same.getFirst().name()),
                same.stream().map(Node::element).toList())
                .because("Constraints, node attributes and fencing settings that use this name are ambiguous.");
    }
}
