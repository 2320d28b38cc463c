package org.quorate.simulate.explain;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Clone;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.text.Count;

/// Explains the instances that a clone has only because the default `clone-max` counts the nodes on which it never runs.
///
/// Source: Pacemaker lib/pengine/clone.c (`clone_unpack`, `pe__clone_default`); crm_simulate 2.1.5
final class SurplusInstances {
    private static final String CLONE_MAX = "clone-max";

    private SurplusInstances() {
    }

    /// Returns sentences; empty if the clone has its own limit, or can use all remote and guest nodes.
    ///
    /// @param instances the number that the scheduler creates
    static Optional<String> of(Facts facts, Resource resource, int instances, ScoreTable table) {
        if (!(resource instanceof Clone clone) || clone.meta(CLONE_MAX).isPresent()
                || NvSet.text(facts.topology().cluster().resourceDefaults(), CLONE_MAX).isPresent()) {
            return Optional.empty();
        }
        List<NodeScore> excluded = table.others().stream().filter(node -> node.total().orElse(-1) < 0)
                .filter(node -> !Exclusions.isOnlyUnavailable(node)).toList();
        boolean takesSeveral = clone.meta("clone-node-max").filter(most -> !most.strip().equals("1")).isPresent();
        if (takesSeveral || excluded.stream().allMatch(node -> node.kind() == Node.Kind.CLUSTER)) {
            return Optional.empty();
        }
        return Optional.of(("clone-max defaults to the number of nodes (%d), including remote and guest nodes, so the cluster status "
                + "shows %s as Stopped. To avoid that, set clone-max=%d.")
                .formatted(instances, Count.of(excluded.size(), "surplus instance"), instances - excluded.size()));
    }
}
