package org.quorate.rules.remote.names;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.remote.FreeName;

final class Rem05NamesUnique extends BuiltInRule {

    Rem05NamesUnique() {
        super(declare("REM-05").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.REPAIRS_NODE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<String, List<Node>> byName = facts.nodes().all().stream().filter(node -> !node.isClusterNode())
                .collect(Collectors.groupingBy(node -> node.name().toLowerCase(Locale.ROOT), LinkedHashMap::new, Collectors.toList()));
        return byName.values().stream().filter(same -> same.size() > 1).map(same -> problem(facts, same));
    }

    private static Problem problem(Facts facts, List<Node> same) {
        Node last = same.getLast();
        String wanted = last.name() + "-" + same.size();
        Problem problem = Problem.of(same.size() + " guest or remote nodes are named " + same.getFirst().name() + ".", same.stream()
                .map(Node::element).toList())
                .because("Pacemaker can start the node on two hosts at the same time.")
                .at("remote-node");
        return switch (last.kind()) {
            case GUEST -> FreeName.rename(facts, problem, last, wanted);
            case REMOTE -> problem.fix(Edit.rename(last.element(), FreeName.of(facts, wanted)));
            case CLUSTER -> problem;
        };
    }
}
