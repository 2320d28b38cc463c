package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.Node;
import org.quorate.model.Host;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// States what nodes need before SBD can fence them, with or without disks.
///
/// Sources: sbd(8); Red Hat articles 2800691 and 7034141; ClusterLabs/fence-agents issue 530 for VMware
record SbdInstructions(Delta delta) {

    List<Instruction> all() {
        List<Instruction> work = new ArrayList<>(ofNodes());
        List<String> disks = disks(delta.later());
        boolean hasNewDisks = !disks(delta.earlier()).containsAll(disks);
        List<Node> users = hasNewDisks ? delta.later().nodes().all().stream().filter(delta.later().fencing()::isByDisk).toList()
                : newly((facts, node) -> facts.fencing().isByDisk(node));
        if (hasNewDisks) {
            work.add(Instruction.ofCluster("Use a raw shared volume for each SBD disk, never DRBD or a logical volume"));
        }
        add(work, users, "Give %s a path to " + Count.form(disks.size(), "the SBD disk", "each SBD disk"));
        if (hasNewDisks) {
            work.add(Instruction.ofCluster("Restart the whole cluster, because sbd reads its disks only when it starts"));
            unmonitoredDevice().filter(_ -> disks.size() > 1).ifPresent(device -> work.add(Instruction.ofCluster(
                    "Watch the log of sbd for lost disks. %s has no monitor, because one lost disk would fail it".formatted(device))));
        }
        return work;
    }

    private Optional<String> unmonitoredDevice() {
        return delta.later().fencing().devices().stream().filter(device -> device.agent() == FenceAgent.SBD)
                .filter(device -> device.primitive().operationSet().list().stream().noneMatch(each -> each.name().equals("monitor")))
                .map(FenceDevice::name).findFirst();
    }

    private List<Instruction> ofNodes() {
        List<Node> nodes = newly(SbdInstructions::runsSbd);
        List<Node> virtual = nodes.stream().filter(node -> delta.after().find(node.machine(), VirtualMachine.class).isPresent()).toList();
        List<Node> remote = nodes.stream().filter(node -> !node.isClusterNode()).toList();
        List<Instruction> work = new ArrayList<>();
        if (delta.later().software().isOfFamily("rhel").orElse(true)) {
            add(work, nodes.stream().filter(node -> virtual.contains(node) || remote.contains(node)).toList(),
                    "On RHEL, confirm that Red Hat supports SBD on %s (article 2800691): it restricts software watchdogs");
        }
        add(work, virtual.stream().filter(this::isOnVmware).toList(),
                "Check that SBD suits %s: VMware's watchdog needs vSphere 7, and can be late while a VM is paused or migrates");
        add(work, Delta.without(nodes, virtual), "Run 'sbd query-watchdog' on %s, and buy a watchdog only for a server that has none");
        add(work, virtual, "Give %s a virtual watchdog");
        add(work, nodes, "Install sbd on %s");
        add(work, remote, "Enable sbd_remote on %s, or resources can run twice");
        return work;
    }

    /// Returns the nodes for which something holds only after the change. A guest node is fenced through its VM.
    private List<Node> newly(BiPredicate<Facts, Node> holds) {
        return delta.later().nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST && holds.test(delta.later(), node))
                .filter(node -> delta.earlier().nodes().find(node.name()).filter(old -> holds.test(delta.earlier(), old)).isEmpty())
                .toList();
    }

    private static boolean runsSbd(Facts facts, Node node) {
        return node.isClusterNode() ? facts.fencing().isByWatchdog() || facts.sbd().hasDisks()
                : facts.fencing().isByWatchdog(node) || facts.fencing().isByDisk(node);
    }

    private static List<String> disks(Facts facts) {
        return facts.sbd().disks().value().orElse(List.of());
    }

    private static void add(List<Instruction> work, List<Node> nodes, String pattern) {
        if (!nodes.isEmpty()) {
            work.add(Instruction.about(pattern.formatted(Ranges.all(nodes.stream().map(Node::name).toList())), Delta.elements(nodes)));
        }
    }

    private boolean isOnVmware(Node node) {
        Optional<String> hypervisor = delta.after().find(delta.later().endpoints().of(node).host(), Host.class).flatMap(Host::hypervisor);
        return hypervisor.filter(name -> name.matches("(?i).*(vmware|vsphere|esx).*")).isPresent();
    }
}
