package org.quorate.export.deployment;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.preparation.HostRole;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.export.cib.BesideTheCib;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Bundle;
import org.quorate.model.ClusterNode;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;
import org.quorate.text.Folds;

/// Lists the steps that replace the pcs script for a cluster that crmsh manages. They avoid `crm cluster init`, which writes its own
/// corosync.conf and cluster properties.
///
/// Source: corosync-keygen(8), corosync-qdevice-net-certutil(8), crm(8)
record CrmshSteps(Topology topology, MachineGroup machines, DeploymentFiles files) {

    private static final String COROSYNC_FILE = "corosync.conf";
    private static final String PACEMAKER_KEY = "/etc/pacemaker/authkey";
    private static final String SEND_PACEMAKER_KEY = send(PACEMAKER_KEY, "-m 0400 -o hacluster -g haclient", PACEMAKER_KEY);

    List<DeploymentStep> startNodes(DeploymentStage stage) {
        List<DeploymentStep> steps = new ArrayList<>(stage.isFirst() ? createCluster() : List.of());
        steps.addAll(startRemotes(stage));
        return steps;
    }

    private List<DeploymentStep> createCluster() {
        List<DeploymentStep> steps = new ArrayList<>(List.of(installCorosyncFile(), distributeKeys()));
        topology.quorumDevice().filter(device -> !"off".equals(device.net().get("tls"))).flatMap(QuorumDevice::host)
                .map(this::createCertificates).ifPresent(steps::add);
        steps.add(startCluster());
        return steps;
    }

    private List<DeploymentStep> startRemotes(DeploymentStage stage) {
        MachineGroup remotes = stage.joining().only(HostRole.REMOTE_NODE, HostRole.GUEST_NODE);
        if (remotes.isEmpty()) {
            return List.of();
        }
        return List.of(
                new DeploymentStep("Distribute the authkey for Pacemaker Remote", machines.onFirstClusterNode(), List.of(),
                        List.of(remotes.loop(SEND_PACEMAKER_KEY, stage.file("remotes", ".txt"), files))),
                new DeploymentStep("Start Pacemaker Remote", remotes.onEach(), List.of("Continue only if no item fails."),
                        List.of("systemctl enable --now pacemaker_remote", "bash " + DeploymentSteps.HOST_SCRIPT)));
    }

    private String onClusterNodes(String command) {
        return machines.only(HostRole.CLUSTER_NODE).loop(command, "cluster-nodes.txt", files);
    }

    private DeploymentStep installCorosyncFile() {
        List<String> notes = new ArrayList<>(List.of("This node needs ssh access as root to all nodes, including itself."));
        String text = files.export("corosync");
        if (text.isEmpty()) {
            notes.add("The file is missing from the folder. Give each cluster node an address, and save the folder again.");
        } else {
            files.add(COROSYNC_FILE, text);
        }
        return new DeploymentStep("Install " + COROSYNC_FILE, machines.onFirstClusterNode(), notes,
                List.of(onClusterNodes(send(COROSYNC_FILE, "-m 0644", "/etc/corosync/" + COROSYNC_FILE))));
    }

    private DeploymentStep distributeKeys() {
        String key = ShellQuoting.word(topology.cluster().corosync().totem().getOrDefault("keyfile", "/etc/corosync/authkey"));
        List<String> commands = new ArrayList<>();
        commands.add("[ -s %1$s ] || corosync-keygen -k %1$s".formatted(key));
        commands.add(onClusterNodes(send(key, "-m 0400", key)));
        if (machines.has(HostRole.REMOTE_NODE) || machines.has(HostRole.GUEST_NODE)
                || topology.all(Bundle.class).anyMatch(bundle -> bundle.child().isPresent())) {
            commands.add(
                    "[ -s %1$s ] || head -c 384 /dev/urandom | base64 -w 0 | install -D -m 0400 /dev/stdin %1$s".formatted(PACEMAKER_KEY));
            commands.add(onClusterNodes(SEND_PACEMAKER_KEY));
        }
        return new DeploymentStep("Create and distribute the authkeys", machines.onFirstClusterNode(), List.of(), commands);
    }

    /// `install` creates a new file and keeps the old one as a backup, so a node can also send a file to itself. Both paths are quoted.
    private static String send(String source, String options, String target) {
        return "ssh \"root@$host\" %s <%s".formatted(ShellQuoting.word("install -bD " + options + " /dev/stdin " + target), source);
    }

    private DeploymentStep createCertificates(String qnetdHost) {
        Stream<String> nodes = topology.all(ClusterNode.class).map(ClusterNode::name);
        String arguments = ShellQuoting.words(Stream.concat(Stream.of(topology.cluster().name(), qnetdHost), nodes).toList());
        return new DeploymentStep("Create the certificates of the quorum device", machines.onFirstClusterNode(),
                List.of("This also needs ssh access as root to " + qnetdHost + "."),
                List.of("corosync-qdevice-net-certutil -Q -n " + arguments));
    }

    private DeploymentStep startCluster() {
        String services = topology.quorumDevice().isPresent() ? "corosync corosync-qdevice pacemaker" : "corosync pacemaker";
        return new DeploymentStep("Start the cluster", machines.onFirstClusterNode(),
                List.of("Repeat crm status until all cluster nodes are online. The cluster would later fence a missing node."),
                List.of(onClusterNodes("ssh \"root@$host\" systemctl enable --now --no-block " + services), "crm status"));
    }

    DeploymentStep load(DeploymentStage stage) {
        String file = stage.file("cluster", ".crm");
        files.add(file, files.export("crmsh", stage.design()));
        BesideTheCib.of(topology).forEach(files::markSupplied);
        Secrets secrets = stage.secrets();
        List<String> notes = new ArrayList<>(
                List.of(Loader.FILE + " shows no plan. It replaces objects that already exist, but keeps the settings of operators."));
        SbdFacts sbd = Facts.of(stage.design().topology()).sbd();
        if (sbd.waits()) {
            notes.add("crmsh accepts %s only if sbd runs on this node, and its file sets SBD_WATCHDOG_TIMEOUT to at most half that value."
                    .formatted(sbd.option()));
        }
        files.add(Loader.FILE, Loader.text());
        if (!secrets.names().isEmpty()) {
            files.markSupplied(SecretPlaceholder.omitted(List.copyOf(secrets.variables().keySet())));
            notes.add("%s asks for these secrets unless they are set: %s.".formatted(Loader.FILE, Folds.names(secrets.names(), ", ")));
        }
        String command = secrets.assignments().stream().map(" "::concat)
                .collect(Collectors.joining("", "python3 " + Loader.FILE + " " + file, ""));
        return new DeploymentStep(stage.title("Load the configuration"), machines.onFirstClusterNode(), notes, List.of(command));
    }
}
