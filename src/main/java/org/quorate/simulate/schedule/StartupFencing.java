package org.quorate.simulate.schedule;

import java.util.HashMap;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Fencing;
import org.quorate.model.ClusterNode;

/// Finds the fencing that a cold start needs and that no device can do. The scheduler plans it anyway, and the starts wait for it.
///
/// Source: lib/pengine/unpack.c (`handle_startup_fencing`), lib/pacemaker/pcmk_sched_fencing.c (`pcmk__order_vs_unfence`)
public final class StartupFencing {

    private StartupFencing() {
    }

    /// Whether Pacemaker must fence a node that never joins, and cannot.
    public static boolean failsFor(Facts facts, ClusterNode absent) {
        return facts.fencing().fencesUnseenNodes() && !facts.fencing().isByWatchdog() && lacksDevice(facts, absent.name());
    }

    /// Returns the primitives that never start, by name. One node without unfencing blocks all nodes, because starts wait for its probes.
    static Map<String, Reason> blocked(Facts facts, SchedulingProblem problem) {
        boolean fencingFails = facts.strays().stream().anyMatch(node -> failsFor(facts, node));
        boolean unfencingFails =
                problem.options.unfencing() && facts.nodes().clusterNodes().stream().anyMatch(node -> lacksDevice(facts, node.name()));
        Map<String, Reason> blocked = new HashMap<>();
        for (Item item : problem.items) {
            if (item.isPrimitive() && item.requires == Item.Requires.FENCING) {
                if (fencingFails) {
                    blocked.put(problem.configured(item.id), Reason.STARTUP_FENCING);
                } else if (unfencingFails && !"fencing".equals(item.meta.get("requires"))) {
                    blocked.put(problem.configured(item.id), Reason.UNFENCING);
                }
            }
        }
        return blocked;
    }

    /// A cluster without any fence device has a reason of its own. No node registers a device that is banned everywhere.
    private static boolean lacksDevice(Facts facts, String node) {
        Fencing fencing = facts.fencing();
        return fencing.isEnabled() && fencing.isKnown() && !fencing.devices().isEmpty()
                && fencing.covering(node).allMatch(device -> facts.fencePaths().executors(device).isEmpty());
    }
}
