package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.export.change.SbdValues;
import org.quorate.model.Host;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Lists what nodes need before SBD can fence them, with or without disks. The cluster runs during this work.
///
/// Sources: sbd(8); Red Hat articles 2800691 and 7034141; ClusterLabs/fence-agents issue 530 for VMware
record SbdPreparation(Facts before, Facts after) {

    Procedure procedure() {
        List<Node> nodes = newly(SbdPreparation::runsSbd);
        if (!nodes.isEmpty()) {
            return new Procedure(Procedure.Kind.SBD, "Set up SBD on " + names(nodes));
        }
        boolean isRemoval = before.topology().cluster().sbd().isPresent() && after.topology().cluster().sbd().isEmpty();
        return new Procedure(Procedure.Kind.SBD, isRemoval ? "Disable SBD" : "Change the SBD setup");
    }

    List<ManualStep> steps() {
        List<ManualStep> steps = new ArrayList<>(ofNodes());
        add(steps, unconfirmed(), "Check that sbd runs on %s, because fencing now relies on it: pcs stonith sbd status",
                "Fencing now relies on sbd on %s.");
        List<String> disks = disks(after);
        boolean hasNewDisks = !disks(before).containsAll(disks);
        List<Node> users = hasNewDisks ? after.nodes().all().stream().filter(after.fencing()::isByDisk).toList()
                : newly((facts, node) -> facts.fencing().isByDisk(node));
        add(steps, users, "Give %s a path to " + Count.form(disks.size(), "the SBD disk.", "each SBD disk.")
                + (hasNewDisks ? " Use a raw shared volume, never DRBD or a logical volume." : ""));
        if (hasNewDisks && disks.size() > 1) {
            unmonitoredDevice().ifPresent(device -> steps.add(ManualStep.after(
                    "Watch the log of sbd for lost disks. %s has no monitor, because one lost disk would fail it.".formatted(device))
                    .cautioning("Only the log of sbd shows a lost disk.")));
        }
        return steps;
    }

    /// A cluster's files get their SBD settings from the design, so only the CIB can confirm that sbd runs.
    private List<Node> unconfirmed() {
        if (before.topology().cluster().sbd().isEmpty() || SbdValues.isRunning(before.topology())) {
            return List.of();
        }
        List<Node> installing = newly(SbdPreparation::runsSbd);
        return newly((facts, node) -> facts.fencing().isByWatchdog(node) || facts.fencing().isByDisk(node)).stream()
                .filter(node -> !installing.contains(node)).toList();
    }

    /// Returns the remote nodes that run sbd only after the change, although the cluster already has them.
    List<Node> convertedRemotes() {
        return newly(SbdPreparation::runsSbd).stream().filter(node -> !node.isClusterNode() && before.nodes().find(node.name()).isPresent())
                .toList();
    }

    static boolean runsSbd(Facts facts, Node node) {
        return node.isClusterNode() ? facts.sbd().isRunning() || facts.fencing().isByWatchdog() || facts.sbd().hasDisks()
                : RemoteWatchdogs.needsSbd(facts, node);
    }

    static List<String> disks(Facts facts) {
        return facts.sbd().disks().value().orElse(List.of());
    }

    /// Adds a step for some nodes, unless there are none.
    static void add(List<ManualStep> steps, List<Node> nodes, String form) {
        if (!nodes.isEmpty()) {
            steps.add(ManualStep.before(form.formatted(names(nodes))).about(nodes.getFirst().element()));
        }
    }

    private static void add(List<ManualStep> steps, List<Node> nodes, String form, String caution) {
        add(steps, nodes, form);
        if (!nodes.isEmpty()) {
            steps.add(steps.removeLast().cautioning(caution.formatted(names(nodes))));
        }
    }

    static String names(List<Node> nodes) {
        return Ranges.all(nodes.stream().map(Node::name).toList());
    }

    private List<ManualStep> ofNodes() {
        List<Node> nodes = newly(SbdPreparation::runsSbd);
        List<Node> virtual = nodes.stream().filter(node -> after.topology().find(node.machine(), VirtualMachine.class).isPresent())
                .toList();
        List<Node> remote = nodes.stream().filter(node -> !node.isClusterNode()).toList();
        List<ManualStep> steps = new ArrayList<>();
        if (!nodes.isEmpty() && after.software().isOfFamily("rhel").orElse(true)) {
            add(steps, nodes.stream().filter(node -> virtual.contains(node) || remote.contains(node)).toList(),
                    "On RHEL, confirm that Red Hat supports SBD on %s (article 2800691): it restricts software watchdogs.",
                    "Red Hat may not support SBD on %s.");
        }
        add(steps, virtual.stream().filter(this::isOnVmware).toList(),
                "Check that SBD suits %s: VMware's watchdog needs vSphere 7, and can be late while a VM is paused or migrates.",
                "VMware's watchdog can be late on %s.");
        add(steps, virtual, "Give %s a virtual watchdog.");
        add(steps, nodes, "Install sbd on %s.");
        add(steps, nodes.stream().filter(node -> !virtual.contains(node)).toList(),
                "Run 'sbd query-watchdog' on %s, and buy a watchdog only for a server that has none.");
        add(steps, remote, "Enable sbd_remote on %s with the cluster's SBD settings, or resources can run twice.",
                "Without sbd_remote on %s, resources can run twice.");
        return steps;
    }

    private Optional<String> unmonitoredDevice() {
        return after.fencing().devices().stream().filter(device -> device.agent() == FenceAgent.SBD)
                .filter(device -> device.primitive().operationSet().list().stream().noneMatch(each -> each.name().equals("monitor")))
                .map(FenceDevice::name).findFirst();
    }

    /// Returns the nodes for which something holds only after the change. A guest node is fenced through its VM.
    private List<Node> newly(BiPredicate<Facts, Node> holds) {
        return after.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST && holds.test(after, node))
                .filter(node -> before.nodes().find(node.name()).filter(old -> holds.test(before, old)).isEmpty()).toList();
    }

    private boolean isOnVmware(Node node) {
        Optional<String> hypervisor = after.topology().find(Endpoints.of(after).of(node).host(), Host.class).flatMap(Host::hypervisor);
        return hypervisor.filter(name -> name.matches("(?i).*(vmware|vsphere|esx).*")).isPresent();
    }
}
