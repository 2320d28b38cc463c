package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.export.change.Handover;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.simulate.quorum.QuorumOutlook;

/// Empties and shuts down each machine whose name or address goes to a new one. Its node stops cleanly, so that it is not fenced, and
/// returns only after the push, because until then its fence devices power off the old machine.
final class HandoverSteps {

    private final Facts before;
    private final Facts after;
    private final List<Handover> handovers;

    HandoverSteps(Facts before, Facts after) {
        this.before = before;
        this.after = after;
        handovers = Handover.between(before, after);
    }

    /// The connections and VM resources that the steps disable before the push.
    List<String> disabledResources() {
        return handovers.stream().flatMap(handover -> runningResource(handover.old(), before).stream()).toList();
    }

    /// Those of them that a step enables again after the push.
    List<String> pausedResources() {
        return disabledResources().stream().filter(name -> RemoteNodeSteps.letsRun(after, name)).toList();
    }

    List<ManualStep> all() {
        List<ManualStep> steps = new ArrayList<>();
        handovers.forEach(handover -> steps(handover).forEach(step -> steps.add(step.about(handover.old().id()))));
        return steps;
    }

    private List<ManualStep> steps(Handover handover) {
        List<ManualStep> steps = new ArrayList<>();
        String old = handover.old().name();
        Optional<String> member = clusterNode(handover);
        if (member.filter(this::leavesBeforeItsHeirJoins).isPresent()) {
            return List.of();
        }
        if (member.isPresent()) {
            if (!canPause(member.get())) {
                return List.of(ManualStep.before(("Split this change, and do not run this script: %s needs the name or address of %s. "
                        + "First remove the node %s and shut it down. Then add the new node.")
                        .formatted(label(handover.heir()), label(handover.old()), member.get())));
            }
            String node = ShellQuoting.word(member.get());
            steps.add(ManualStep.before("Move the services off %s: pcs cluster stop %s".formatted(old, node)));
            steps.add(ManualStep.after("Start %s on its new machine: pcs cluster start %s --wait".formatted(member.get(), node)));
        }
        runningResource(handover.old(), before).ifPresent(resource -> {
            steps.add(RemoteNodeSteps.disabling(old, resource));
            if (pausedResources().contains(resource)) {
                steps.add(RemoteNodeSteps.enabling(handover.heir().name(), resource));
            }
        });
        steps.add(ManualStep.before(shutdown(handover)));
        return steps;
    }

    private String shutdown(Handover handover) {
        Element heir = handover.heir();
        boolean isManagedVm = heir instanceof Primitive
                || resource(heir, after).filter(each -> !before.topology().isRemoteConnection(each)).isPresent();
        boolean isNode = heir instanceof Primitive || after.nodes().on(heir.id()).isPresent();
        String software = clusterNode(handover).isPresent() ? ", with the cluster software, corosync.conf and keys, but no autostart"
                : isNode ? ", with Pacemaker's key, and enable pacemaker_remote there" : "";
        String old = heir instanceof Primitive ? "the machine of " + handover.old().name() : label(handover.old());
        return (heir instanceof Primitive ? "Unless they are the same machine, copy" : "Copy")
                + " the current data of %s to %s%s. Shut down %1$s, and keep it off, because its name or address must not exist twice. "
                        .formatted(old, label(heir), software)
                + (isManagedVm ? "Shut down the new VM too, because the cluster must start it." : "Then start the new machine.");
    }

    /// The script has its own step for that, between two functions.
    private boolean leavesBeforeItsHeirJoins(String node) {
        CorosyncChange change = CorosyncChange.of(Design.of(before.topology()), Design.of(after.topology()));
        return change.takeovers().stream().anyMatch(takeover -> takeover.old().equals(node));
    }

    /// Whether a cluster node continues on the new machine, and quorum does without all such nodes until the push.
    private boolean canPause(String node) {
        List<String> stopped = handovers.stream().flatMap(handover -> clusterNode(handover).stream()).toList();
        return after.nodes().find(node).filter(Node::isClusterNode).isPresent() && QuorumOutlook.of(before).afterLossOf(stopped)
                .isQuorate();
    }

    private Optional<String> clusterNode(Handover handover) {
        return before.nodes().on(handover.old().id()).filter(Node::isClusterNode).map(Node::name);
    }

    private static Optional<String> runningResource(Element machine, Facts facts) {
        return resource(machine, facts).map(Primitive::name).filter(name -> RemoteNodeSteps.letsRun(facts, name));
    }

    /// Returns the connection to a machine, or else its VM resource.
    private static Optional<Primitive> resource(Element machine, Facts facts) {
        return machine instanceof Primitive resource ? Optional.of(resource)
                : facts.nodes().on(machine.id()).flatMap(node -> facts.topology().find(node.element(), Primitive.class))
                        .or(() -> new SafeShutdown(facts).resource(machine.id()));
    }

    private static String label(Element machine) {
        return (machine instanceof Host ? "the host " : machine instanceof Machine ? "the VM " : "the VM of ") + machine.name();
    }
}
