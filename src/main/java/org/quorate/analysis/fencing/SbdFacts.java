package org.quorate.analysis.fencing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.agents.AgentDescriptions;
import org.quorate.analysis.effective.Known;
import org.quorate.analysis.effective.Known.Source;
import org.quorate.analysis.effective.Origins;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.analysis.software.PropertyEdit;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.votes.QdeviceTimes;
import org.quorate.analysis.work.Lazy;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.CibBoolean;
import org.quorate.model.ClusterNode;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Sbd;
import org.quorate.model.Topology;

/// What is known of sbd, the daemon that resets its own node. Its settings stand in `/etc/sysconfig/sbd` (`/etc/default/sbd`) on each node,
/// never in a CIB.
///
/// Source: Pacemaker lib/common/watchdog.c, daemons/fenced/fenced_cib.c (`get_fencing_watchdog_timeout`); sbd(8)
public final class SbdFacts {

    /// what `sbd create` writes to the disks unless it is told otherwise, in ms
    public static final long MESSAGE_WAIT = 10_000;
    /// The Pacemaker version since which sbd on a remote node does not see the cluster.
    public static final String BLIND_SINCE = "2.0.5";

    private static final long WATCHDOG_TIMEOUT = 5_000;

    private final Topology topology;
    private final Lazy<List<Primitive>> diskDevices;
    private final PacemakerVersion version;
    private final AgentDescriptions agents;
    private final Origins origins;
    private final Supplier<Boolean> waits = new Lazy<>(() -> wanted().filter(value -> !value.strip().matches("[+-]?0+[a-z]*")).isPresent());
    private final Supplier<Boolean> hinted = new Lazy<>(this::isHinted);
    private final Supplier<Boolean> byWatchdog = new Lazy<>(() -> waits() && isRunning() && disks().value().isEmpty());

    public SbdFacts(Topology topology, PacemakerVersion version, AgentDescriptions agents, Origins origins) {
        this.topology = topology;
        diskDevices = new Lazy<>(() -> topology.fenceDevices().filter(this::isDisk).toList());
        this.version = version;
        this.agents = agents;
        this.origins = origins;
    }

    /// The disks over which nodes are told to reset themselves; absent: there are none, the watchdog works alone.
    public Known<List<String>> disks() {
        Optional<Sbd> told = topology.cluster().sbd();
        List<String> named = told.map(Sbd::disks).orElse(List.of());
        if (!named.isEmpty()) {
            return Known.of(named, Source.DESIGN);
        }
        if (told.isPresent() && !hasHeader() && !isPartOnly(told.get())) {
            return Known.absent(Source.DESIGN);
        }
        List<String> ofDevices = diskDevices.get().stream().flatMap(SbdFacts::disks).distinct().toList();
        if (!ofDevices.isEmpty()) {
            return Known.of(ofDevices, Source.CIB);
        }
        return hasHeader() || told.isPresent() || !origins.sbd() && isHinted() ? Known.unknown() : Known.absent(Source.DESIGN);
    }

    /// Whether somebody has told an option of sbd beside a CIB whose fence devices need disks, and nothing of the disks.
    private boolean isPartOnly(Sbd told) {
        return topology.cluster().importedCib() && !told.options().containsKey("SBD_DEVICE")
                && !diskDevices.get().isEmpty();
    }

    /// whether somebody says what stands on the disks, and so that there are some
    private boolean hasHeader() {
        return topology.cluster().sbd().filter(sbd -> !sbd.header().isEmpty()).isPresent();
    }

    private boolean isDisk(Primitive device) {
        return FenceAgent.of(agents.of(device)) == FenceAgent.SBD;
    }

    /// Returns the disks that an SBD fence device writes to.
    public static Stream<String> disks(Primitive device) {
        return Stream.of("devices", "sbd_device").flatMap(name -> device.parameter(name).stream())
                .flatMap(value -> Stream.of(value.split("[,;\\s]+"))).filter(disk -> !disk.isEmpty());
    }

    /// whether the CIB has traces of sbd
    private boolean isHinted() {
        return haveWatchdog().orElse(false) || waits() || !diskDevices.get().isEmpty();
    }

    /// `have-watchdog`: the controller writes down whether it found sbd.
    private Optional<Boolean> haveWatchdog() {
        return topology.cluster().property("have-watchdog").map(CibBoolean::isTrue);
    }

    /// Whether nodes are taken for dead after a time, since their watchdog must have reset them: a `stonith-watchdog-timeout` above 0, and
    /// sbd without disks.
    /// Where sbd's settings are not known it counts as running without disks: Pacemaker does not stay up with that option and no sbd, and
    /// pcs refuses it beside disks.
    public boolean isByWatchdog() {
        return byWatchdog.get();
    }

    /// Whether the nodes are told by way of disks, wherever that shows.
    public boolean hasDisks() {
        return disks().value().isPresent() || hasHeader() || !diskDevices.get().isEmpty();
    }

    /// How long whoever writes a message to the disks waits until it counts as read, in ms: `msgwait` of their header.
    public Optional<Long> messageWait() {
        return topology.cluster().sbd().map(sbd -> sbd.header().get("msgwait")).map(seconds -> 1000L * seconds);
    }

    /// Whether sbd runs, and nobody says after what time it resets its node.
    public boolean isTimeoutUnknown() {
        return isRunning() && topology.cluster().sbd().isEmpty();
    }

    /// Whether sbd runs on the cluster nodes, as far as anything says so.
    public boolean isRunning() {
        return topology.cluster().sbd().isPresent() || !origins.sbd() && haveWatchdog().orElseGet(hinted);
    }

    /// Whether sbd watches Pacemaker and corosync. If not, quorum neither saves a node that has lost its disks nor resets one without
    /// disks.
    ///
    /// Source: ClusterLabs/sbd src/sbd-inquisitor.c (`check_pcmk`, `cluster_alive`)
    public boolean asksPacemaker() {
        return topology.cluster().sbd().map(sbd -> sbd.options().get("SBD_PACEMAKER")).map(CibBoolean::isTrue).orElse(true);
    }

    /// Whether it runs without disks. Where they are not known there are none, unless a fence device needs them.
    public boolean isWithoutDisks() {
        return isRunning() && !hasDisks();
    }

    /// Whether an `auto_tie_breaker` that nobody has spoken of has to be taken for granted: pcs writes one for an even number of nodes that
    /// have sbd without disks.
    ///
    /// Source: ClusterLabs/pcs pcs/lib/sbd.py (`atb_has_to_be_enabled_pre_enable_check`)
    public boolean breaksTies() {
        Map<String, String> told = topology.cluster().corosync().quorum();
        return !origins.corosync() && !told.containsKey("auto_tie_breaker") && !told.containsKey("two_node") && isWithoutDisks()
                && topology.quorumDevice().isEmpty() && topology.all(ClusterNode.class).count() % 2 == 0;
    }

    /// Whether the watchdog waits at least as long as a quorum device may take to answer: else sbd does not trust its quorum.
    ///
    /// Source: ClusterLabs/sbd src/sbd-cluster.c (`sbd_cpg_membership_health_update`), which reckons in whole seconds
    public boolean outlasts(QuorumDevice device) {
        return QdeviceTimes.of(device).syncTimeout() / 1000 <= watchdogTimeout() / 1000;
    }

    /// Whether sbd is older than 1.4.2, which was the first not to trust a quorum device that may take longer than the watchdog. Pacemaker
    /// says so: distributions have had 1.4.2 since Pacemaker 2.0.5.
    ///
    /// Source: ClusterLabs/sbd sbd.spec, and commit 4c3e404
    public boolean trustsSlowDevices() {
        return version.isBefore("2.0.5");
    }

    /// Whether sbd is older than 1.3.1, which was the first not to trust the quorum of the last of two nodes; it came with Pacemaker
    /// 1.1.18.
    ///
    /// Source: ClusterLabs/sbd sbd.spec, and commit 1dc6637
    public boolean trustsTheLastOfTwo() {
        return version.isBefore("1.1.18");
    }

    /// Whether it is known to reset the node that `two_node` leaves quorate alone, whatever else fences the other one.
    public boolean resetsTheLastOfTwo() {
        return isWithoutDisks() && (!disks().isUnknown() || isByWatchdog()) && !trustsTheLastOfTwo();
    }

    /// `stonith-watchdog-timeout` (since 3.0.2 also `fencing-watchdog-timeout`) as it is set.
    public Optional<String> wanted() {
        return topology.cluster().property(SbdDefaults.WAIT_PROPERTY);
    }

    /// The name that it has here.
    public String option() {
        return PropertyEdit.name(topology.cluster(), version, SbdDefaults.WAIT_PROPERTY);
    }

    /// Whether Pacemaker waits for watchdogs at all.
    public boolean waits() {
        return waits.get();
    }

    /// Whether Pacemaker has looked for sbd and found none: `have-watchdog=false`.
    ///
    /// Source: Pacemaker daemons/controld/controld_election.c, controld_join_dc.c (`pcmk__locate_sbd`)
    public boolean isAbsent() {
        return topology.cluster().sbd().isEmpty() && haveWatchdog().filter(found -> !found).isPresent();
    }

    /// Whether Pacemaker stops since it is told to wait for watchdogs and found no sbd. A negative value means
    /// nothing without sbd.
    ///
    /// Source: Pacemaker lib/common/watchdog.c (`pcmk__valid_fencing_watchdog_timeout`)
    public boolean isMissed() {
        return isAbsent() && wanted().flatMap(Durations::millis).filter(millis -> millis > 0).isPresent();
    }

    /// Whether Pacemaker stops since it would not wait until a watchdog has reset its node. It takes an equal time.
    ///
    /// Source: Pacemaker lib/common/watchdog.c (`pcmk__valid_fencing_watchdog_timeout`)
    public boolean isWaitTooShort() {
        return isRunning() && !isTimeoutUnknown()
                && wanted().flatMap(Durations::millis).filter(millis -> millis > 0 && millis < timeoutOption()).isPresent();
    }

    /// How long Pacemaker waits until it takes a node for dead, in ms; a negative value means twice the watchdog's own time.
    public long waitMillis() {
        return wanted().flatMap(Durations::millis).filter(millis -> millis > 0).orElseGet(() -> 2 * watchdogTimeout());
    }

    /// How long a node's watchdog waits before it resets the node, in ms: with disks what their header says, else `SBD_WATCHDOG_TIMEOUT`, 5
    /// s by default.
    public long watchdogTimeout() {
        Optional<Long> header = topology.cluster().sbd().filter(sbd -> !sbd.disks().isEmpty())
                .map(sbd -> sbd.header().get("watchdog")).map(seconds -> 1000L * seconds);
        return header.orElseGet(this::timeoutOption);
    }

    /// Pacemaker reads this option even if sbd has disks.
    private long timeoutOption() {
        return topology.cluster().sbd().map(sbd -> sbd.options().get("SBD_WATCHDOG_TIMEOUT")).flatMap(Durations::millis)
                .orElse(WATCHDOG_TIMEOUT);
    }

    /// How long `SBD_DELAY_START` holds back the start of the cluster on a node, in ms.
    public long startDelay() {
        String written = topology.cluster().sbd().map(sbd -> sbd.options().get(SbdDefaults.DELAY_START)).orElse("no");
        if (!CibBoolean.isTrue(written)) {
            return Durations.millis(written).orElse(0L);
        }
        return hasDisks() ? messageWait().orElse(MESSAGE_WAIT) : 2 * watchdogTimeout();
    }

    /// Whether sbd on a node never sees the cluster's state. It first waits for pacemakerd, which remote nodes do not have.
    ///
    /// Source: sbd src/sbd-pacemaker.c (`servant_pcmk`), since 1.4.2 with Pacemaker 2.0.5; observed on Debian 12
    public boolean isBlindOn(Node node) {
        return node.kind() == Node.Kind.REMOTE && !version.isBefore(BLIND_SINCE);
    }
}
