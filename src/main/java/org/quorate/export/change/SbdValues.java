package org.quorate.export.change;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.CibBoolean;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Sbd;
import org.quorate.model.Topology;

/// Compares SBD settings by their effect, so that defaults and the values that pcs writes are no differences.
///
/// Source: sbd 1.5.2 src/sbd.sysconfig; pcs 0.11.5 lib/sbd.py, lib/commands/sbd.py (`enable_sbd`)
public final class SbdValues {

    /// The section of the timeouts that are written on the disks.
    public static final String HEADER = "header ";
    private static final String WATCHDOG = "SBD_WATCHDOG_DEV";
    private static final String DEFAULT_WATCHDOG = "/dev/watchdog";
    private static final String TIE_BREAKER = "auto_tie_breaker";
    private static final List<String> SWITCHES = List.of("SBD_DELAY_START", "SBD_PACEMAKER");

    private SbdValues() {
    }

    /// Returns the settings that differ. Enabling or disabling SBD changes at least `disks`.
    public static List<ValueChange> between(Topology before, Topology after) {
        return ValueChange.between(ValueKey.byKey(of(before, after).orElse(Map.of())), ValueKey.byKey(of(after, before).orElse(Map.of())));
    }

    /// The settings of a topology, without the options that have the same effect in the other one.
    static Optional<Map<String, String>> of(Topology topology, Topology other) {
        return topology.cluster().sbd().map(sbd -> {
            Map<String, String> values = new LinkedHashMap<>(sbd.options());
            other.cluster().sbd().ifPresent(otherSbd -> {
                values.keySet().removeIf(option -> effective(sbd, option).equals(effective(otherSbd, option)));
                if (!otherSbd.options().containsKey(WATCHDOG) && isWatchdogOfHosts(effective(sbd, WATCHDOG), other, isRunning(topology))) {
                    values.remove(WATCHDOG);
                }
                // The files of a cluster may lack the header, and then it is unknown.
                boolean areComplete = !isRunning(topology) && !isRunning(other);
                sbd.header().forEach((name, seconds) -> {
                    if (areComplete || otherSbd.header().containsKey(name)) {
                        values.put(HEADER + name, seconds.toString());
                    }
                });
            });
            values.put("disks", String.join(" ", sbd.disks()));
            return values;
        });
    }

    /// Adds `auto_tie_breaker` to a design if the other one is a cluster in which pcs has set that option for diskless SBD.
    /// pcs leaves the option in place when the number of nodes becomes odd.
    public static Design withTieBreakerOf(Design other, Design design) {
        boolean isSetByPcs = isRunning(other.topology()) && reliesOnNodeVotes(other.topology())
                && other.topology().cluster().corosync().isQuorumOptionOn(TIE_BREAKER);
        return isSetByPcs && leavesTieBreakerToPcs(design.topology()) ? withTieBreaker(design) : design;
    }

    /// Adds `auto_tie_breaker` to the later design if the change makes pcs set that option.
    public static Design withTieBreakerAfter(Design before, Design after) {
        boolean isSetByPcs = !needsTieBreaker(before.topology()) && needsTieBreaker(after.topology());
        return isSetByPcs ? withTieBreaker(after) : after;
    }

    /// Whether a design with diskless SBD accepts whatever pcs sets. One that was imported describes the whole corosync.conf.
    public static boolean leavesTieBreakerToPcs(Topology topology) {
        return reliesOnNodeVotes(topology) && !isRunning(topology) && !topology.cluster().corosync().quorum().containsKey(TIE_BREAKER);
    }

    private static Design withTieBreaker(Design design) {
        Topology topology = design.topology();
        Map<String, String> quorum = new LinkedHashMap<>(topology.cluster().corosync().quorum());
        quorum.put(TIE_BREAKER, "1");
        quorum.remove("two_node");
        return design.withTopology(topology.withCluster(topology.cluster().withCorosync(topology.cluster().corosync().withQuorum(quorum))));
    }

    private static boolean needsTieBreaker(Topology topology) {
        return reliesOnNodeVotes(topology) && topology.all(ClusterNode.class).count() % 2 == 0;
    }

    private static boolean reliesOnNodeVotes(Topology topology) {
        return topology.cluster().sbd().filter(sbd -> sbd.disks().isEmpty()).isPresent() && topology.quorumDevice().isEmpty();
    }

    /// Whether the topology was read from a cluster that runs sbd.
    public static boolean isRunning(Topology topology) {
        return topology.cluster().property("have-watchdog").filter(CibBoolean::isTrue).isPresent();
    }

    private static String effective(Sbd sbd, String option) {
        String value = Objects.requireNonNullElse(sbd.options().get(option), "");
        if (SWITCHES.contains(option) && (CibBoolean.isTrue(value) || CibBoolean.isFalse(value))) {
            return CibBoolean.isTrue(value) ? "yes" : "no";
        }
        return value.isEmpty() ? SbdDefaults.OPTIONS.getOrDefault(option, "") : value;
    }

    /// Without `SBD_WATCHDOG_DEV`, each node gets the watchdog of its host.
    ///
    /// @param isOfOneNode whether the device comes from the file of a single node
    private static boolean isWatchdogOfHosts(String device, Topology topology, boolean isOfOneNode) {
        List<String> devices = topology.all(ClusterNode.class).map(node -> topology.find(node.machine(), Host.class)
                .flatMap(Host::watchdog).filter(path -> path.startsWith("/")).orElse(DEFAULT_WATCHDOG)).distinct().toList();
        return devices.contains(device) && (isOfOneNode || devices.size() == 1);
    }
}
