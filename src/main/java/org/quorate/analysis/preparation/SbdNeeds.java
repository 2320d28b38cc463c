package org.quorate.analysis.preparation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.Host;
import org.quorate.model.Sbd;

/// Derives the needs of SBD on cluster nodes, and on the remote nodes that a disk or their watchdog fences.
///
/// Source: sbd(8), its src/sbd.sysconfig and its systemd units
final class SbdNeeds {

    private static final String DEVICE = "SBD_WATCHDOG_DEV";
    private static final String TIMEOUT = "SBD_WATCHDOG_TIMEOUT";
    private static final String DISKS = "SBD_DEVICE";
    private static final long SYSTEMD_START_SECONDS = 90;

    private final Facts facts;
    private final NeedList list;
    private final Optional<Sbd> design;
    private final Map<String, String> options;
    private final List<String> disks;

    SbdNeeds(Facts facts, NeedList list) {
        this.facts = facts;
        this.list = list;
        design = facts.topology().cluster().sbd();
        options = design.map(Sbd::options).orElse(Map.of());
        disks = facts.sbd().disks().value().orElse(List.of());
    }

    void add() {
        Set<Node> watched = Set.copyOf(RemoteWatchdogs.of(facts));
        for (Node node : facts.nodes().all()) {
            if (node.isClusterNode() && facts.sbd().isRunning()) {
                list.add(node.element(), ofClusterNode(node));
            } else if (node.kind() == Node.Kind.REMOTE && (watched.contains(node) || facts.fencing().isByDisk(node))) {
                list.add(node.element(), ofRemoteNode(node));
            } else if (facts.origins().sbd()) {
                list.add(node.element(), List.of(new Need.Service(node.isClusterNode() ? "sbd" : "sbd_remote", Need.ServiceState.UNUSED)));
            }
        }
    }

    private List<Need> ofClusterNode(Node node) {
        Map<String, String> settings = new TreeMap<>();
        if (design.isPresent() && facts.sbd().isWithoutDisks()) {
            settings.put(TIMEOUT, Long.toString(facts.sbd().watchdogTimeout() / 1000));
        }
        design.ifPresent(_ -> settings.put("SBD_PACEMAKER", "yes"));
        settings.putAll(options);
        // it holds the name of one node
        settings.remove("SBD_OPTS");
        Optional<String> watchdog = Optional.ofNullable(options.get(DEVICE)).or(() -> ownWatchdog(node));
        List<Need> needs = common(watchdog, disks, settings);
        // sbd advises a fifth more than the delay
        long seconds = Math.ceilDiv(facts.sbd().startDelay() * 6 / 5, 1000);
        if (seconds > SYSTEMD_START_SECONDS) {
            needs.add(new Need.StartTimeout("sbd", seconds));
        }
        needs.add(new Need.SbdDaemon("sbd", "corosync"));
        return needs;
    }

    /// pacemaker_remote does not wait for sbd_remote, so a start delay would leave the node without SBD for that time.
    private List<Need> ofRemoteNode(Node node) {
        Map<String, String> settings = new TreeMap<>(Map.of("SBD_PACEMAKER", "yes", SbdDefaults.DELAY_START, "no"));
        long seconds = RemoteWatchdogs.timeoutSeconds(facts);
        design.ifPresent(_ -> settings.put(TIMEOUT, Long.toString(seconds)));
        Optional<String> watchdog = ownWatchdog(node).or(() -> Optional.ofNullable(options.get(DEVICE)));
        List<Need> needs = common(watchdog, facts.fencing().isByDisk(node) ? disks : List.of(), settings);
        if (design.isEmpty() && facts.sbd().waits()) {
            needs.add(new Need.WatchdogTimeoutLimit(seconds));
        }
        needs.add(new Need.SbdDaemon("sbd_remote", "pacemaker_remote"));
        return needs;
    }

    private List<Need> common(Optional<String> statedWatchdog, List<String> ownDisks, Map<String, String> settings) {
        String watchdog = statedWatchdog.orElse(SbdDefaults.WATCHDOG_DEVICE);
        List<Need> needs = new ArrayList<>(List.of(list.program("sbd"), new Need.Watchdog(watchdog)));
        ownDisks.forEach(disk -> needs.add(new Need.SbdDisk(disk, header("watchdog"), header("msgwait"))));
        if (design.isEmpty()) {
            needs.add(new Need.ManualCheck("the SBD settings that the design does not specify"));
        }
        if (design.isPresent() || statedWatchdog.isPresent()) {
            needs.add(new Need.SbdSetting(DEVICE, watchdog, SbdDefaults.WATCHDOG_DEVICE));
        }
        if (!facts.sbd().disks().isUnknown()) {
            needs.add(new Need.SbdSetting(DISKS, String.join(";", ownDisks), ""));
        }
        settings.forEach((name, value) -> {
            if (!name.equals(DEVICE) && !name.equals(DISKS) && !value.isEmpty()) {
                needs.add(new Need.SbdSetting(name, value, SbdDefaults.OPTIONS.getOrDefault(name, "")));
            }
        });
        return needs;
    }

    private Optional<Integer> header(String timeout) {
        return design.map(sbd -> sbd.header().get(timeout));
    }

    private Optional<String> ownWatchdog(Node node) {
        return facts.topology().find(node.machine(), Host.class).flatMap(Host::watchdog).filter(path -> path.startsWith("/"));
    }
}
