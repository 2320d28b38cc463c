package org.quorate.simulate.schedule;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps an instance on its node if the nodes that it prefers can be reserved for other instances, for [CurrentPlacement].
///
/// Source: Pacemaker 3.0.0, lib/pacemaker/pcmk_sched_instances.c (`assign_instance_early`)
final class ReservingInstances extends Instances {

    /// The state of an instance or group member before an attempt.
    private record Saved(Rsc rsc, Table table, Role next, @Nullable Reason reason, Obstacle obstacle) {

        Saved(Rsc rsc) {
            this(rsc, rsc.table.copy(), rsc.next, rsc.reason, rsc.obstacle);
        }

        void restore(Work work) {
            work.unassign(rsc);
            rsc.provisional = true;
            rsc.table = table.copy();
            rsc.next = next;
            rsc.reason = reason;
            rsc.obstacle = obstacle;
        }
    }

    ReservingInstances(Work work, Assigner assigner, ScoreMerge merge) {
        super(work, assigner, merge);
    }

    @Override
    void prepare(Rsc parent, Rsc instance, boolean hasSpareNodes) {
        // instances inherit all colocations at any time
    }

    @Override
    boolean keep(Rsc parent, Rsc instance, int current, int unplaced) {
        List<Saved> before = Stream.concat(Stream.of(instance), instance.children.stream()).map(Saved::new).toList();
        int[] counts = parent.counts.clone();
        int chosen = -1;
        for (int reserved = 0; reserved < unplaced; reserved++) {
            restrictRunning(parent, instance, current);
            chosen = assigner.assign(instance, current);
            if (chosen == current) {
                break;
            }
            if (chosen < 0) {
                // the members of a cloned group get no second attempt
                before.getFirst().restore(work);
                break;
            }
            count(parent, chosen);
            before.forEach(saved -> saved.restore(work));
        }
        parent.counts = counts;
        return chosen == current;
    }
}
