package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.Host;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Ranges;

/// States what nodes need before SBD can fence them, with or without disks.
///
/// Sources: sbd(8); Red Hat articles 2800691 and 7034141; ClusterLabs/fence-agents issue 530 for VMware
final class SbdPrerequisites {

    private SbdPrerequisites() {
    }

    /// Returns sentences for the manual work.
    static List<String> of(Facts facts, List<Node> nodes) {
        List<Node> virtual = nodes.stream().filter(node -> facts.topology().find(node.machine(), VirtualMachine.class).isPresent())
                .toList();
        List<Node> physical = nodes.stream().filter(node -> !virtual.contains(node)).toList();
        List<Node> remote = nodes.stream().filter(node -> !node.isClusterNode()).toList();
        List<Node> onVmware = virtual.stream().filter(node -> isOnVmware(facts, node)).toList();
        List<String> work = new ArrayList<>();
        add(work, physical, "Install sbd on %s, and test the watchdog of each host. Most servers have one: run 'sbd query-watchdog' "
                + "before you buy any.");
        add(work, virtual, "Install sbd on %s, and give each VM a virtual watchdog.");
        add(work, onVmware, "Check that SBD suits %s. VMware has a virtual watchdog only since vSphere 7, and it can be late while a VM "
                + "is paused or migrates.");
        add(work, remote, "Enable sbd_remote on %s manually. Without it, resources can run twice.");
        if (facts.software().isOfFamily("rhel").orElse(true) && !(virtual.isEmpty() && remote.isEmpty())) {
            work.add("On RHEL, confirm that Red Hat supports SBD on these nodes (article 2800691). It restricts software watchdogs.");
        }
        return work;
    }

    private static void add(List<String> work, List<Node> nodes, String sentence) {
        if (!nodes.isEmpty()) {
            work.add(sentence.formatted(Ranges.of(nodes.stream().map(Node::name).toList())));
        }
    }

    private static boolean isOnVmware(Facts facts, Node node) {
        Optional<String> hypervisor = facts.topology().find(facts.endpoints().of(node).host(), Host.class).flatMap(Host::hypervisor);
        return hypervisor.filter(name -> name.matches("(?i).*(vmware|vsphere|esx).*")).isPresent();
    }
}
