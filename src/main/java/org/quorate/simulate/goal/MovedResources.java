package org.quorate.simulate.goal;

import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// The resources whose node or role differs from the start state. Other failures than theirs need not be simulated again.
final class MovedResources {

    private final TrialRunner runner;
    private final Facts facts;
    private final Set<ElementId> resources = new HashSet<>();
    private final Set<Node> nodes = new HashSet<>();
    /// Another resource there can be ordered with a moved one, or get the node fenced.
    private final Set<String> targets = new HashSet<>();
    private final ClusterState state;
    private boolean areSticky = true;

    MovedResources(SearchContext context, ClusterCondition condition) {
        runner = context.runner();
        state = condition.running();
        facts = context.whatIf().facts();
        ClusterState start = context.whatIf().running().running();
        facts.topology().all(Primitive.class).filter(each -> !each.isFenceDevice() && !each.isRemoteConnection()).forEach(primitive -> {
            var before = start.roles(primitive.name());
            condition.running().roles(primitive.name()).forEach((node, role) -> {
                if (before.get(node) != role) {
                    add(primitive.name(), node, condition);
                    targets.add(node);
                    areSticky &= start.problem().instances(primitive.name()).stream().allMatch(start.problem()::isSticky);
                }
            });
        });
        condition.placement().forEach((instance, node) -> start.problem().replicaOf(instance)
                .filter(_ -> !node.equals(context.whatIf().running().placement().get(instance)))
                .ifPresent(_ -> add(instance, node, condition)));
    }

    /// A resource in a guest node also depends on the VM and its host.
    private void add(String resource, String node, ClusterCondition condition) {
        if (facts.resources().find(resource).orElse(null) instanceof Primitive primitive && resources.add(primitive.id())) {
            primitive.guestNode().flatMap(facts.nodes()::find).ifPresent(nodes::add);
        }
        if (facts.nodes().find(node).map(nodes::add).orElse(true)) {
            condition.running().problem().container(node)
                    .ifPresent(vm -> Optional.ofNullable(condition.placement().get(vm)).ifPresent(host -> add(vm, host, condition)));
        }
    }

    /// Without stickiness, any failure can move a resource to balance the load.
    boolean concern(GoalFailure failure) {
        if (!areSticky) {
            return true;
        }
        Part part = failure.parts().getFirst();
        if (failure.events().getFirst() instanceof Event.Crash) {
            return resources.contains(part.element()) || facts.topology().find(part.element()).stream()
                    .flatMap(crashed -> state.roles(crashed.name()).keySet().stream()).anyMatch(targets::contains);
        }
        Optional<Node> owner = facts.nodes().on(part.element());
        if (part.aspect() == Part.Aspect.PORT && owner.isPresent()) {
            return nodes.contains(owner.get());
        }
        Outage outage = runner.plan(failure).failures().outage();
        return !Collections.disjoint(runner.plan(failure).lost(), nodes) || !nodes.stream().allMatch(outage::works)
                || runner.changesPaths(failure);
    }
}
