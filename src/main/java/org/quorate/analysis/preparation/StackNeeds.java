package org.quorate.analysis.preparation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.firewall.ListeningPorts;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.Bundle;
import org.quorate.model.ElementId;
import org.quorate.model.Numbers;

/// Derives the needs of Corosync, Pacemaker, qnetd and the cluster shell.
///
/// Source: pcs(8), pcs/lib/commands/remote_node.py, corosync-qnetd(8); Pacemaker Explained, "Host-Local Configuration"
final class StackNeeds {

    private static final int QNETD_PORT = 5403;
    private static final String SSH_PORT = "22/tcp";

    private final Facts facts;
    private final NeedList list;
    private final ListeningPorts listening;
    private final boolean usesPcs;
    private final List<HostRole> roles;
    private final Map<ElementId, String> remotePorts = new HashMap<>();

    StackNeeds(Facts facts, NeedList list, ListeningPorts listening) {
        this.facts = facts;
        this.list = list;
        this.listening = listening;
        usesPcs = !facts.software().usesCrmsh();
        roles = list.hosts().stream().map(PreparedHost::role).distinct().toList();
        facts.remotes().forEach(remote -> remotePorts.put(remote.node().element(), remote.port()));
    }

    List<Need> programs(PreparedHost host) {
        List<String> programs = new ArrayList<>(switch (host.role()) {
            case CLUSTER_NODE -> List.of("corosync", "pacemakerd", "crm_mon");
            case REMOTE_NODE, GUEST_NODE -> List.of("pacemaker-remoted", "crm_mon");
            case QNETD_HOST -> List.of("corosync-qnetd");
        });
        boolean isClusterNode = host.role() == HostRole.CLUSTER_NODE;
        if (isClusterNode && roles.contains(HostRole.QNETD_HOST)) {
            programs.add("corosync-qdevice");
        }
        if (usesPcs || isClusterNode) {
            programs.add(usesPcs ? "pcs" : "crm");
        }
        return programs.stream().map(list::program).toList();
    }

    List<Need> network(PreparedHost host) {
        List<Need> needs = new ArrayList<>(List.of(new Need.TimeSynchronisation(list.packages("chronyd")), new Need.OwnAddresses()));
        if (host.role() != HostRole.QNETD_HOST) {
            needs.add(new Need.NameResolution(host.role() == HostRole.CLUSTER_NODE ? roles : List.of(HostRole.CLUSTER_NODE)));
        }
        listening.of(host.element())
                .forEach((port, use) -> needs.add(new Need.OpenPort(port, use, listening.subnets(host.element(), port))));
        listening.usesWithUnknownPorts(host.element())
                .forEach(use -> needs.add(new Need.ManualCheck("open ports for %s that the design does not specify".formatted(use))));
        if (listening.of(host.element()).containsKey(SSH_PORT)) {
            needs.addAll(List.of(list.program("sshd"), new Need.ManualCheck("SSH login with a key from the other nodes")));
        }
        return needs;
    }

    List<Need> services(PreparedHost host) {
        List<Need> needs = new ArrayList<>();
        if (usesPcs) {
            needs.addAll(List.of(new Need.HaclusterPassword(), new Need.Service("pcsd", Need.ServiceState.RUNNING)));
        }
        needs.addAll(switch (host.role()) {
            case CLUSTER_NODE -> ofClusterNode();
            case REMOTE_NODE, GUEST_NODE -> ofRemote(remotePorts.getOrDefault(host.element(), Remote.DEFAULT_PORT));
            case QNETD_HOST -> List.of(new Need.Qnetd(qnetdPort()));
        });
        return needs;
    }

    private List<Need> ofClusterNode() {
        List<Need> needs = new ArrayList<>();
        if (!facts.topology().cluster().name().isEmpty()) {
            needs.add(new Need.NoOtherCluster(facts.topology().cluster().name()));
        }
        needs.addAll(List.of(deployed("corosync"), deployed("pacemaker")));
        if (roles.contains(HostRole.QNETD_HOST)) {
            needs.add(deployed("corosync-qdevice"));
        }
        logFolder().ifPresent(folder -> needs.add(new Need.ExistingPath(folder, "the log of Corosync")));
        needs.add(new Need.Authkey("corosync"));
        if (!remotePorts.isEmpty() || facts.topology().all(Bundle.class).anyMatch(bundle -> bundle.child().isPresent())) {
            needs.add(new Need.Authkey("pacemaker"));
        }
        return needs;
    }

    /// Corosync does not start without this folder. Its package creates only the default one.
    private Optional<String> logFolder() {
        Map<String, String> logging = facts.topology().cluster().corosync().logging();
        return Optional.ofNullable(logging.get("logfile")).filter(file -> "yes".equals(logging.get("to_logfile")) && file.startsWith("/"))
                .map(file -> file.substring(0, file.lastIndexOf('/') + 1));
    }

    private static Need deployed(String unit) {
        return new Need.Service(unit, Need.ServiceState.STARTED_BY_DEPLOYMENT);
    }

    private static List<Need> ofRemote(String port) {
        List<Need> needs = new ArrayList<>(
                List.of(new Need.Service("pacemaker_remote", Need.ServiceState.STOPPED_UNTIL_JOINED), new Need.Authkey("pacemaker")));
        if (!port.equals(Remote.DEFAULT_PORT)) {
            needs.add(new Need.PacemakerSetting("PCMK_remote_port", port));
        }
        return needs;
    }

    private int qnetdPort() {
        return facts.topology().quorumDevice().flatMap(device -> Numbers.integer(device.net().get("port"))).orElse(QNETD_PORT);
    }
}
