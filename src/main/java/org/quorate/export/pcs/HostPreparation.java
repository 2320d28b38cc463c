package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.corosync.Encryption;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.corosync.PcsDefaults;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.ClusterNode;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;
import org.quorate.text.Ranges;

/// Lists the software, passwords and keys that hosts need before corosync.conf changes.
record HostPreparation(Topology before, Topology after, CorosyncChange change) {

    List<ManualStep> steps() {
        List<ManualStep> steps = new ArrayList<>();
        List<String> hosts = new ArrayList<>(change.joining().keySet());
        Procedure ofNodes = new Procedure(Procedure.Kind.CLUSTER_NODES, "Install the cluster software on " + Ranges.all(hosts));
        if (!hosts.isEmpty()) {
            steps.add(ManualStep.before(
                    "On %s, install pacemaker, corosync, pcs%s and the agents. Start pcsd, and open the cluster's ports."
                            .formatted(Ranges.all(hosts), change.device().isPresent() ? ", corosync-qdevice" : "")).partOf(ofNodes));
            steps.add(ManualStep.before(FormingText.DEFAULT_CLUSTER_NOTICE).partOf(ofNodes));
        }
        Optional<String> qnetd = change.device().flatMap(QuorumDevice::host);
        if (change.hasNewQnetdHost()) {
            if (before.quorumDevice().isEmpty()) {
                steps.add(ManualStep.before("On every cluster node, install corosync-qdevice."));
            }
            steps.add(ManualStep.before(("On %s, install corosync-qnetd and pcs. Start pcsd, and open the TCP ports 2224 and %s. "
                    + "Unless qnetd already runs there, run: pcs qdevice setup model net --enable --start")
                    .formatted(qnetd.orElseThrow(), change.qnetdPort())));
        }
        if (change.hasNewQnetdHost() || !hosts.isEmpty()) {
            qnetd.ifPresent(hosts::add);
            steps.add(ManualStep.before("On %s, set the password of hacluster. The script reads it from HACLUSTER_PASSWORD, or asks for it."
                    .formatted(Ranges.all(hosts))));
        }
        Procedure ofDevice = new Procedure(Procedure.Kind.QUORUM_DEVICE,
                "Set up the quorum device" + qnetd.map(", with qnetd on "::concat).orElse(""));
        steps.replaceAll(step -> step.partOf(change.hasNewQnetdHost() ? ofDevice : ofNodes));
        // A function of the script would log in by itself.
        if (change.deviceAfterRename().isPresent() && change.stops().getFirst().function().isEmpty()) {
            steps.add(ManualStep.before("Log in to the qnetd host: pcs host auth " + ShellQuoting.word(qnetd.orElseThrow())));
        }
        steps.addAll(unknownAddresses());
        corosyncKey().ifPresent(steps::add);
        return steps;
    }

    private List<ManualStep> unknownAddresses() {
        return after.all(ClusterNode.class).filter(node -> change.joining().containsKey(node.name()) && node.addresses().isEmpty())
                .map(node -> ManualStep.before("In the script's join_commands, add an addr= for each link of %s. Its addresses are unknown."
                        .formatted(node.name())).about(node.id()))
                .toList();
    }

    private Optional<ManualStep> corosyncKey() {
        if (needsKey(before) || !needsKey(after)) {
            return Optional.empty();
        }
        String file = after.cluster().corosync().totem().getOrDefault("keyfile", "/etc/corosync/authkey");
        return Optional.of(ManualStep.before("Check that every node has the same " + file
                + " (corosync-keygen creates one). Corosync now needs a key and does not start without it."));
    }

    /// A design that says nothing about encryption has the default of pcs, which encrypts knet.
    private static boolean needsKey(Topology topology) {
        Encryption encryption = Encryption.of(topology);
        return encryption.isSaid() ? encryption.needsKey() : ClusterSoftware.of(topology).exportedTransport().equals(PcsDefaults.TRANSPORT);
    }
}
