package org.quorate.simulate.whatif.reach;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureIndex;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.Lazy;
import org.quorate.simulate.whatif.membership.Membership;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.PathEffects;

/// Finds the resources of a running cluster whose paths an outage can change, so that [ReachStage] can skip the others.
public final class RunningPaths {

    private final Facts facts;
    private final Reach reach;
    private final ClusterCondition running;
    private final Lazy<FailureIndex<Reach.User>> disturbed;

    public RunningPaths(Facts facts, ClusterCondition running) {
        this.facts = facts;
        this.running = running;
        reach = Reach.of(facts);
        disturbed = new Lazy<>(() -> new FailureIndex<>(FaultTree.of(facts), List.copyOf(reach.users()), this::isDisturbed));
    }

    /// @param failures in the running cluster
    public PathEffects after(Failures failures, Membership membership) {
        boolean keepsMembers = membership.votes().size() == 1 && membership.votes().getFirst().nodes().containsAll(running.up());
        Collection<Reach.User> users = keepsMembers ? disturbed.get().matching(failures.outage()) : reach.users();
        return new ReachStage(facts, running.paths(), failures, membership, users).effects();
    }

    private boolean isDisturbed(Reach.User user, Outage outage) {
        List<Node> nodes = running.running().problem().instances(user.name()).stream().map(running.placement()::get)
                .filter(Objects::nonNull).flatMap(name -> facts.nodes().find(name).stream()).toList();
        return nodes.isEmpty() || !user.primitive().machine().map(outage::works).orElse(true)
                || !nodes.stream().allMatch(node -> hasAllPaths(user, node, outage));
    }

    private boolean hasAllPaths(Reach.User user, Node node, Outage outage) {
        boolean isUp = node.isClusterNode() ? running.up().contains(node.name()) : outage.works(node);
        return isUp && running.paths().limits().attributes(node.name()).isEmpty()
                && reach.routes(user, node, Optional.empty()).stream().allMatch(route -> route.isOpen(outage));
    }
}
