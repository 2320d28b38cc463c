package org.quorate.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.agents.RuntimeWriters;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Actions;
import org.quorate.export.pcs.CorosyncChange;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.simulate.quorum.QuorumOutlook;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.text.Names;

/// What is dangerous on the way from one design to the other: the only fencing of a node goes, or quorum is lost in between. New
/// nodes are no danger: the script starts each before it adds the next, or adds them all to a stopped cluster.
public final class Hazards {

    private final Design before;
    private final Design after;
    private final List<Hazard> found = new ArrayList<>();

    private Hazards(Design before, Design after) {
        this.before = before;
        this.after = after;
    }

    public static List<Hazard> of(Design before, Design after) {
        return of(before, after, Facts.of(before.topology()), Facts.of(after.topology()));
    }

    static List<Hazard> of(Design before, Design after, Facts old, Facts now) {
        Hazards hazards = new Hazards(before, after);
        hazards.fencing(old, now);
        hazards.disabledRemotes(old, now);
        hazards.newRoles(old, now);
        old.topology().all(Primitive.class).forEach(primitive -> hazards.hiddenMonitors(primitive, now.topology()));
        CorosyncChange change = CorosyncChange.of(before, after);
        hazards.leaving(change.withLeavingNodes().orElse(before.topology()));
        change.downtime(old).ifPresent(what -> hazards.found.add(new Hazard(what, change.whyNodesLeaveFirst().orElse(""), List.of(),
                false)));
        hazards.replicationState();
        hazards.stops(change);
        return List.copyOf(hazards.found);
    }

    private static List<String> fenceable(Facts facts) {
        return NodeFenceability.ofAll(facts).stream().filter(each -> !each.isImpossible()).map(each -> each.node().name()).toList();
    }

    private void fencing(Facts old, Facts now) {
        Set<String> fenceable = Set.copyOf(fenceable(now));
        List<String> lost =
                fenceable(old).stream().filter(node -> now.nodes().find(node).isPresent() && !fenceable.contains(node)).toList();
        if (!lost.isEmpty()) {
            found.add(new Hazard("%s can no longer be fenced.".formatted(Names.first(lost, 6)),
                    "Configure working fencing first.", lost, false));
        }
    }

    private void disabledRemotes(Facts old, Facts now) {
        List<String> fenced = now.nodes().of(Node.Kind.REMOTE).map(Node::name).filter(name -> old.nodes().find(name).isEmpty())
                .filter(name -> Reconnection.of(now, name).filter(each -> each.isFencedAtStartup(now)).isPresent()).toList();
        if (!fenced.isEmpty()) {
            found.add(new Hazard("Pacemaker fences %s, because a new remote node with a disabled connection is in an unknown state."
                    .formatted(Names.first(fenced, 6)), "Enable the connection, and use standby instead.", fenced, false));
        }
    }

    /// One machine cannot run Pacemaker and pacemaker_remote, and one name cannot belong to two nodes.
    private void newRoles(Facts old, Facts now) {
        List<String> names = new ArrayList<>();
        for (Node node : now.nodes().all()) {
            if (old.nodes().find(node.name()).filter(earlier -> earlier.isClusterNode() != node.isClusterNode()).isPresent()) {
                names.add(node.name());
            }
        }
        if (!names.isEmpty()) {
            found.add(new Hazard("One script cannot switch %s between a cluster node and a remote or guest node."
                    .formatted(Names.first(names, 6)), "Make two changes: remove the node, then add it in its new role.", names, false));
        }
    }

    /// No listed change shows it if a resource's own monitor hides several of its template.
    private void hiddenMonitors(Primitive old, Topology resolved) {
        Primitive now = resolved.named(Primitive.class, old.name()).orElse(old);
        List<String> inherited = resolved.templateOf(now).stream().flatMap(template -> template.operationSet().list().stream())
                .filter(operation -> operation.name().equals("monitor")).map(Operation::interval).toList();
        List<String> earlier = Actions.monitors(old).map(Operation::interval).toList();
        List<String> later = Actions.monitors(now).map(Operation::interval).toList();
        List<String> ended = earlier.stream().filter(interval -> inherited.contains(interval) && !later.contains(interval)).toList();
        if (later.size() < earlier.size() && !ended.isEmpty()) {
            found.add(new Hazard("%s is no longer monitored every %s, because its own operations hide the monitors of template %s."
                    .formatted(now.name(), Names.listed(ended), now.template().orElseThrow()),
                    "Give the resource every monitor that it needs.", List.of(), false));
        }
    }

    private void replicationState() {
        for (String resource : new RuntimeWriters(after.topology()).withoutStateOf(new RuntimeWriters(before.topology()))) {
            found.add(new Hazard(resource + " starts without its replication state, so a stale replica can be promoted.",
                    "Keep the old name, or first check that all replicas are in sync.", List.of(), false));
        }
    }

    /// nodes leave one after the other, each while it still counts
    private void leaving(Topology start) {
        Topology present = start;
        for (ClusterNode node : start.all(ClusterNode.class)
                .filter(each -> after.topology().named(ClusterNode.class, each.name()).isEmpty()).toList()) {
            if (isQuorate(present, List.of()) && !isQuorate(present, List.of(node.name()))) {
                found.add(new Hazard("Quorum is lost when %s is removed.".formatted(node.name()), "Add other nodes first.",
                        List.of(node.name()), false));
            }
            present = present.withElements(present.elements().without(List.of(node.id())));
        }
    }

    private static boolean isQuorate(Topology topology, List<String> lost) {
        return QuorumOutlook.of(Facts.of(topology)).afterLossOf(lost).isQuorate();
    }

    private void stops(CorosyncChange change) {
        String keepingIds = change.changesNodeIds() ? " To keep a node's present id, set its nodeId in the design." : "";
        for (CorosyncChange.Outage outage : change.outages()) {
            found.add(new Hazard("The cluster must be stopped on all nodes: %s.".formatted(String.join("; ", outage.reasons())),
                    outage.effect() + keepingIds, List.of(), true));
        }
        change.warnings().forEach(warning -> found.add(new Hazard(warning, "", List.of(), false)));
    }
}
