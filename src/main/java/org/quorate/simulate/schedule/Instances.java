package org.quorate.simulate.schedule;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Spreads the instances of a clone, or the containers of a bundle, over nodes.
///
/// Source: lib/pacemaker/pcmk_sched_clone.c (`distribute_children`, `allocate_instance`, `can_run_instance`)
abstract class Instances {

    final Work work;
    final Assigner assigner;
    private final ScoreMerge merge;

    Instances(Work work, Assigner assigner, ScoreMerge merge) {
        this.work = work;
        this.assigner = assigner;
        this.merge = merge;
    }

    /// Prepares an instance for an attempt to assign it.
    abstract void prepare(Rsc parent, Rsc instance, boolean hasSpareNodes);

    /// Tries to assign an instance to its current node.
    ///
    /// @param unplaced how many instances may still be placed, including this one
    abstract boolean keep(Rsc parent, Rsc instance, int current, int unplaced);

    Comparator<Rsc> order() {
        return new InstanceOrder(work, merge);
    }

    /// @param instances in the order in which they are to be assigned
    void distribute(Rsc parent, List<Rsc> instances) {
        int most = parent.item.cloneMax;
        int available = 0;
        Arrays.fill(parent.counts, 0);
        for (int node = 0; node < work.nodes; node++) {
            available += parent.table.at(node) != Scores.ABSENT && work.standing.isAvailable(node) ? 1 : 0;
        }
        boolean all = most < available;
        int best = Math.max(1, available == 0 ? 0 : most / available);
        int placed = 0;
        for (Rsc instance : instances) {
            if (placed < most && instance.isActive() && instance.provisional && !instance.failed) {
                int current = work.current(instance);
                if (work.canKeepOn(current) && parent.counts[current] < best && !instance.allocating) {
                    prepare(parent, instance, all);
                    if (instance.table.at(current) >= 0 && keep(parent, instance, current, most - placed)) {
                        count(parent, current);
                        placed++;
                    }
                }
            }
        }
        for (Rsc instance : instances) {
            if (instance.provisional && placed >= most) {
                work.ban(instance, ScoreOrigin.INSTANCE_LIMIT);
                limit(instance);
            } else if (instance.provisional && !instance.allocating && assign(parent, instance, all) >= 0) {
                placed++;
            }
        }
        for (Rsc instance : instances) {
            if (instance.provisional && !instance.allocating) {
                settle(instance);
            }
        }
    }

    private static void limit(Rsc instance) {
        instance.reason = Reason.INSTANCES;
        instance.children.forEach(Instances::limit);
    }

    /// what was not placed stays unassigned: nobody asks for it again
    private static void settle(Rsc instance) {
        instance.next = Role.STOPPED;
        instance.children.forEach(Instances::settle);
    }

    private int assign(Rsc parent, Rsc instance, boolean hasSpareNodes) {
        prepare(parent, instance, hasSpareNodes);
        restrict(parent, instance);
        int chosen = assigner.assign(instance, Assigner.NO_PREFERENCE);
        count(parent, chosen);
        return chosen;
    }

    static void count(Rsc parent, int chosen) {
        if (chosen >= 0 && parent.table.at(chosen) != Scores.ABSENT) {
            parent.counts[chosen]++;
        }
    }

    /// Bans an instance from the nodes that cannot take another one.
    void restrict(Rsc parent, Rsc instance) {
        instance.table.exclude(node -> obstacle(parent, instance, node));
        instance.children.forEach(member -> member.table.exclude(node -> instance.table.at(node) == Scores.ABSENT ? null : obstacle(parent, instance, node)));
    }

    /// The same for a running instance. If it is certain to stay, only its node remains, which saves a test of every other node.
    void restrictRunning(Rsc parent, Rsc instance, int current) {
        if (dependsOnlyOnScores(parent, instance) && obstacle(parent, instance, current) == null && instance.table.isHighest(current)) {
            int score = instance.table.at(current);
            instance.table = Table.only(current);
            instance.table.set(current, score);
        } else {
            restrict(parent, instance);
        }
    }

    /// Whether no colocation, promotion, capacity or explanation reads the scores of the other nodes.
    private boolean dependsOnlyOnScores(Rsc parent, Rsc instance) {
        boolean isPlainClone = parent.item.variant == Variant.CLONE && parent.parent == null && !parent.item.promotable;
        return isPlainClone && instance.item.isPrimitive() && !isColocated(parent) && !isColocated(instance)
                && work.options.strategy() == ClusterOptions.Strategy.DEFAULT && !instance.table.isRecording();
    }

    private static boolean isColocated(Rsc rsc) {
        return !rsc.thisWith.isEmpty() || !rsc.withThis.isEmpty();
    }

    private @Nullable ScoreOrigin obstacle(Rsc parent, Rsc instance, int node) {
        if (!work.standing.isAvailable(node)) {
            return ScoreOrigin.UNAVAILABLE;
        }
        if (parent.table.at(node) < 0) {
            return ScoreOrigin.PARENT;
        }
        return instance.item.orphan || parent.counts[node] >= parent.item.cloneNodeMax ? ScoreOrigin.INSTANCE_LIMIT : null;
    }
}
