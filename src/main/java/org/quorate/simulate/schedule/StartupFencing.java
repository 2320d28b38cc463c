package org.quorate.simulate.schedule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.ClusterNode;

/// Finds the fencing that a cold start needs and that no device can do. The scheduler plans it anyway, and the starts wait for it.
///
/// Source: lib/pengine/unpack.c (`handle_startup_fencing`), lib/pacemaker/pcmk_sched_fencing.c (`pcmk__order_vs_unfence`)
public final class StartupFencing {

    /// Older versions assume that a remote node is unfenced when its watchdog timeout has expired. [#gap] reports
    /// that an unknown version is taken as older.
    private static final String WATCHDOG_CANNOT_UNFENCE_SINCE = "2.1.8";

    private StartupFencing() {
    }

    /// Whether Pacemaker must fence a node that never joins, and cannot.
    public static boolean failsFor(Facts facts, ClusterNode absent) {
        return facts.fencing().fencesUnseenNodes() && !facts.fencing().isByWatchdog() && lacksDevice(facts, absent.name());
    }

    /// Returns the primitives that never start, by name. One node without unfencing blocks all nodes, because starts wait for its probes.
    static Map<String, Reason> blocked(Facts facts, FreshStart planned) {
        SchedulingProblem problem = planned.problem();
        List<SchedulerNode> remotes = problem.options.unfencing() ? remotesWithoutUnfencing(facts, planned, facts.version().isAtLeast(
                WATCHDOG_CANNOT_UNFENCE_SINCE)) : List.of();
        boolean fencingFails = facts.strays().stream().anyMatch(node -> failsFor(facts, node));
        boolean unfencingFails =
                problem.options.unfencing() && facts.nodes().clusterNodes().stream().anyMatch(node -> lacksDevice(facts, node.name()));
        Map<String, Reason> blocked = new HashMap<>();
        for (Item item : problem.items) {
            if (item.isPrimitive() && item.requires == Item.Requires.FENCING) {
                if (fencingFails) {
                    blocked.put(problem.configured(item.id), Reason.STARTUP_FENCING);
                } else if (!"fencing".equals(item.meta.get("requires"))
                        && (unfencingFails || remotes.stream().anyMatch(remote -> StartProbes.isProbed(item, remote)))) {
                    blocked.put(problem.configured(item.id), Reason.UNFENCING);
                }
            }
        }
        return blocked;
    }

    /// Returns the assumption about an inexact version, if it decides whether resources start.
    public static Optional<Gap> gap(Facts facts) {
        boolean isOpen = facts.version().mayBe(WATCHDOG_CANNOT_UNFENCE_SINCE) && !facts.version().isAtLeast(WATCHDOG_CANNOT_UNFENCE_SINCE);
        if (!isOpen || RemoteWatchdogs.of(facts).isEmpty()) {
            return Optional.empty();
        }
        FreshStart planned = FreshStart.unblocked(facts);
        boolean decides = planned.problem().options.unfencing() && remotesWithoutUnfencing(facts, planned, false).isEmpty()
                && !remotesWithoutUnfencing(facts, planned, true).isEmpty();
        return !decides ? Optional.empty() : Optional.of(new Gap("whether a watchdog unfences a remote node", "yes, as in 2.1.5",
                ("Assuming that a watchdog unfences remote nodes. From Pacemaker %s, starts wait for a device that can unfence them. "
                        + "Specify the exact Pacemaker version in the design").formatted(WATCHDOG_CANNOT_UNFENCE_SINCE)));
    }

    /// Source: daemons/fenced/fenced_remote.c (`request_peer_fencing`, `is_watchdog_fencing`); observed with 2.1.5 and 3.0.0
    private static List<SchedulerNode> remotesWithoutUnfencing(Facts facts, FreshStart planned, boolean needsDevice) {
        Fencing fencing = facts.fencing();
        if (!fencing.isEnabled() || !fencing.isKnown() || fencing.devices().isEmpty() || StartProbes.areDisabled(planned.problem())) {
            return List.of();
        }
        Set<Node> unfencedByWatchdog = needsDevice ? Set.of() : Set.copyOf(RemoteWatchdogs.of(facts));
        return facts.nodes().of(Node.Kind.REMOTE).filter(node -> !unfencedByWatchdog.contains(node))
                .filter(node -> fencing.covering(node.name()).noneMatch(StartupFencing::unfencesRemoteNode))
                .flatMap(node -> planned.problem().node(node.name()).stream())
                .filter(node -> StartProbes.runsProbes(planned.startup(), node)).toList();
    }

    /// Any device that can execute "on" unfences a node, even a BMC. `fence_kdump` lacks that action. A watchdog or a reservation agent
    /// must execute it on the target, which a remote node cannot do.
    ///
    /// Source: daemons/fenced/fenced_commands.c (`can_fence_host_with_device`, `localhost_is_eligible`)
    private static boolean unfencesRemoteNode(FenceDevice device) {
        return device.agent() != FenceAgent.KDUMP && device.agent() != FenceAgent.WATCHDOG
                && !device.behaviour().is(AgentTrait.RESERVATION);
    }

    /// A cluster without any fence device has a reason of its own. No node registers a device that is banned everywhere.
    private static boolean lacksDevice(Facts facts, String node) {
        Fencing fencing = facts.fencing();
        return fencing.isEnabled() && fencing.isKnown() && !fencing.devices().isEmpty()
                && fencing.covering(node).allMatch(device -> FencePaths.of(facts).executors(device).isEmpty());
    }
}
