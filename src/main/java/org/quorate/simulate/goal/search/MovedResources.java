package org.quorate.simulate.goal.search;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// The resources whose node or role differs from the start state, and those that are [coupled][Couplings] to them.
final class MovedResources {

    private final SearchContext context;
    private final Facts facts;
    private final ClusterCondition condition;
    private final Map<String, String> changes = new TreeMap<>();
    /// Top-level resources.
    private final Set<String> coupled = new HashSet<>();
    /// The nodes on which they run, with the nodes that run these nodes or their connections.
    private final Set<Node> nodes = new HashSet<>();

    MovedResources(SearchContext context, ClusterCondition condition) {
        this.context = context;
        this.condition = condition;
        facts = context.whatIf().facts();
        ClusterCondition start = context.whatIf().running();
        SchedulingProblem problem = start.running().problem();
        condition.placement().forEach((instance, node) -> {
            boolean isPromoted = problem.isPromotable(instance) && condition.running().isPromoted(instance, node);
            boolean wasPromoted = problem.isPromotable(instance) && start.running().isPromoted(instance, node);
            if (!node.equals(start.placement().get(instance)) || isPromoted != wasPromoted) {
                changes.put(instance, isPromoted ? "promoted on " + node : node);
                coupled.addAll(context.couplings().of(problem.configured(instance)));
            }
        });
        condition.placement().forEach((instance, node) -> {
            if (changes.containsKey(instance) || isCoupled(problem.configured(instance))) {
                add(node);
                facts.nodes().find(instance).ifPresent(nodes::add);
            }
        });
    }

    /// Returns the new node and role of each moved instance. Two moves with the same changes lead to the same state.
    Map<String, String> changes() {
        return changes;
    }

    private void add(String node) {
        if (facts.nodes().find(node).map(nodes::add).orElse(true)) {
            String carrier = condition.running().problem().container(node).orElse(node);
            String host = condition.placement().get(carrier);
            if (host != null) {
                add(host);
            }
        }
    }

    private boolean isCoupled(String resource) {
        return facts.resources().find(resource).filter(found -> coupled.contains(facts.resources().outermost(found).name())).isPresent();
    }

    /// Whether one of some failures can have another result than in the start state. A crash can get the node of its resource fenced.
    boolean areAffectedBy(List<GoalFailure> failures) {
        for (GoalFailure single : failures) {
            FailureScope scope = context.scope(single);
            Part part = single.parts().getFirst();
            if (facts.nodes().on(part.element()).filter(nodes::contains).isPresent() || !Collections.disjoint(scope.nodes(), nodes)
                    || scope.resources().stream().anyMatch(resource -> isCoupled(resource) || runsBeside(resource))) {
                return true;
            }
        }
        return false;
    }

    /// The failure of a connection gets its remote node fenced, and not the node that runs it.
    private boolean runsBeside(String primitive) {
        SchedulingProblem problem = condition.running().problem();
        for (String instance : problem.instances(primitive)) {
            if (!problem.isConnection(instance)
                    && facts.nodes().find(condition.placement().getOrDefault(instance, "")).filter(nodes::contains).isPresent()) {
                return true;
            }
        }
        return false;
    }
}
