package org.quorate.simulate.fencing;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceTimeouts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.fencing.availability.WatchdogWait;
import org.quorate.analysis.fencing.availability.WatchdogWait.ShortTimeout;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.software.PropertyEdit;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.votes.QdeviceTimes;
import org.quorate.fencing.DeviceParameters;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.FenceTargets;
import org.quorate.fencing.FencingDraft;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.Cluster;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.Sbd;
import org.quorate.model.edit.Changes;

/// Configures SBD in a design, with the timeouts that its other settings require.
///
/// Source: sbd(8); corosync-qdevice(8); Pacemaker Explained, `stonith-watchdog-timeout`; crmsh, profiles.yml and sbd.py
public final class SbdSetup {

    /// The shortest boot of a VM, in ms.
    public static final long VIRTUAL_BOOT = 20_000;

    /// crmsh demands this watchdog timeout, in ms. With disks, it also outlasts a short stall of the path to them.
    private static final long SAFE_WATCHDOG = 15_000;
    private static final int SYNC_MARGIN = 5_000;
    /// systemd aborts the start of sbd after 90 s.
    private static final long LONGEST_START_DELAY = 80_000;
    private static final String WATCHDOG_AGENT_SINCE = "2.1.2";

    private SbdSetup() {
    }

    /// The design's watchdog timeout in seconds, raised if its quorum device can take that long to answer.
    public static int outlastingTimeout(Facts facts) {
        long present = facts.sbd().watchdogTimeout();
        long sync = facts.topology().quorumDevice().map(device -> QdeviceTimes.of(device).syncTimeout()).orElse(0L);
        return (int) Math.ceilDiv(present > sync ? present : sync + SYNC_MARGIN, 1000);
    }

    /// The watchdog timeout in seconds for a method of SBD. A method that the cluster already uses keeps its value.
    public static int watchdogTimeout(Facts facts, boolean hasDisks) {
        boolean isInUse = facts.sbd().isRunning() && (facts.sbd().hasDisks() || (!hasDisks && facts.sbd().waits()));
        if (isInUse) {
            return (int) (facts.sbd().watchdogTimeout() / 1000);
        }
        long least = hasDisks || facts.software().usesCrmsh() ? SAFE_WATCHDOG : 0;
        return Math.max(outlastingTimeout(facts), (int) (least / 1000));
    }

    /// False if an even split, or the loss of one of two nodes, would reset every node.
    public static boolean isSafeWithoutDisks(Facts facts) {
        int nodes = facts.votes().nodes().size();
        return facts.topology().quorumDevice().isPresent() || (nodes > 2 && (nodes % 2 == 1 || facts.votes().tieBreaker()));
    }

    public static String watchdogDevice(Design design) {
        return design.topology().cluster().sbd().map(sbd -> sbd.options().get("SBD_WATCHDOG_DEV")).orElse(SbdDefaults.WATCHDOG_DEVICE);
    }

    /// Enables watchdog fencing.
    ///
    /// @param before the facts before the change of fencing
    public static Design diskless(Design design, Facts before, int timeout) {
        Design configured = change(design, before, sbd -> SbdDefaults.diskless(sbd, timeout));
        return PropertyEdit.set(configured, before.sbd().option(), SbdDefaults.waitFor(timeout) + "s");
    }

    /// Changes the SBD configuration, and creates it first if the design has none.
    public static Design change(Design design, Facts before, UnaryOperator<Sbd> change) {
        Sbd sbd = design.topology().cluster().sbd()
                .orElseGet(() -> before.sbd().isRunning() ? SbdDefaults.running(List.of()) : SbdDefaults.initial());
        return Changes.cluster(design, cluster -> cluster.withSbd(Optional.of(change.apply(sbd))));
    }

    /// Raises the timeouts of diskless SBD so that no node is reset while it waits for the quorum device.
    public static Design outlastingQuorumDevice(Design design) {
        Facts facts = Facts.of(design.topology());
        int timeout = outlastingTimeout(facts);
        if (design.topology().cluster().sbd().isEmpty() || facts.sbd().hasDisks() || 1000L * timeout <= facts.sbd().watchdogTimeout()) {
            return design;
        }
        boolean waitsTooBriefly = facts.sbd().wanted().flatMap(Durations::millis)
                .filter(wait -> wait > 0 && wait < 1000L * SbdDefaults.waitFor(timeout)).isPresent();
        Design raised =
                waitsTooBriefly ? diskless(design, facts, timeout) : change(design, facts, sbd -> SbdDefaults.diskless(sbd, timeout));
        return withFencingTimeouts(raised, Facts.of(raised.topology()));
    }

    /// Adds nodes to the watchdog device. A new device also lists the nodes that the watchdog fenced without it, and no others:
    /// Pacemaker would assume an unlisted remote node fenced even if sbd does not run there.
    public static void listInWatchdogDevice(Facts facts, FencingDraft draft, List<Node> nodes) {
        Optional<FenceDevice> present = facts.fencing().device(Fencing.WATCHDOG);
        Set<String> names = new LinkedHashSet<>();
        present.ifPresent(device -> names.addAll(device.targets()));
        facts.nodes().all().stream().filter(facts.fencing()::isByWatchdog).forEach(node -> names.add(node.name()));
        nodes.forEach(node -> names.add(node.name()));
        if (present.isEmpty() && !names.isEmpty() && !facts.version().isBefore(WATCHDOG_AGENT_SINCE)) {
            draft.put(FenceDevices.watchdog(draft.freeId(Primitive.class, Fencing.WATCHDOG), names));
        }
        present.filter(FenceDevice::listed).ifPresent(
                device -> draft.changeDevice(device.name(), now -> FenceTargets.of(now).set(names)));
    }

    /// The least fencing timeout for the wait of SBD, which is `msgwait` or `stonith-watchdog-timeout`. Both times are in ms.
    public static long leastTimeout(long wait) {
        return wait * 12 / 10;
    }

    /// The fencing timeout that also leaves time for a new membership, in ms.
    public static long fencingTimeout(Facts facts, long wait) {
        return Math.max(leastTimeout(wait), 60_000L) + facts.totem().effective() + facts.totem().consensus();
    }

    /// Returns the timeout that applies to watchdog fencing, with the value to propose; empty if the cluster has no such fencing.
    public static Optional<ShortTimeout> timeoutOfWatchdog(Facts facts) {
        if (!facts.fencing().isEnabled() || facts.nodes().all().stream().noneMatch(facts.fencing()::isByWatchdog)) {
            return Optional.empty();
        }
        long needed = fencingTimeout(facts, facts.sbd().waitMillis());
        return Optional.of(facts.fencing().device(Fencing.WATCHDOG).map(device -> ShortTimeout.of(facts, device, needed))
                .orElseGet(() -> new ShortTimeout(Optional.empty(), facts.fenceTimeouts().ofAll(), needed)));
    }

    static Design withSufficientTimes(Design before, Design after, Facts facts) {
        Cluster old = before.topology().cluster();
        if (old.sbd().equals(after.topology().cluster().sbd()) && old.property(SbdDefaults.WAIT_PROPERTY).equals(facts.sbd().wanted())) {
            return WatchdogWait.withLongerTimeouts(after, facts);
        }
        Design raised = withFencingTimeouts(after, facts);
        return old.sbd().isEmpty() ? withStartDelay(raised, facts) : raised;
    }

    private static Design withFencingTimeouts(Design design, Facts facts) {
        Design raised = WatchdogWait.withLongerTimeouts(design, facts);
        Facts current = raised == design ? facts : Facts.of(raised.topology());
        Design waiting = timeoutOfWatchdog(current).map(timeout -> accepted(raised, current, timeout, current.sbd().waitMillis()))
                .orElse(raised);
        return current.sbd().messageWait().map(wait -> withDiskTimeouts(waiting, current, wait)).orElse(waiting);
    }

    /// Raises a timeout that is too short for the wait. crmsh accepts nothing below the proposed value.
    private static Design accepted(Design design, Facts facts, ShortTimeout timeout, long wait) {
        long least = facts.software().usesCrmsh() ? timeout.needed() : leastTimeout(wait);
        return timeout.limit().millis() < least ? timeout.raising().apply(design) : design;
    }

    private static Design withDiskTimeouts(Design design, Facts facts, long messageWait) {
        FenceTimeouts timeouts = facts.fenceTimeouts();
        long least = leastTimeout(messageWait);
        Design raised = design;
        for (FenceDevice device : facts.fencing().devices().stream().filter(each -> each.agent() == FenceAgent.SBD).toList()) {
            raised = accepted(raised, facts, ShortTimeout.of(facts, device, fencingTimeout(facts, messageWait)), messageWait);
            Optional<FenceTimeouts.Limit> ofAgent = timeouts.ofAgent(device).filter(each -> each.millis() <= messageWait);
            if (ofAgent.isPresent()) {
                raised = Changes.element(raised, device.primitive().id(), Primitive.class,
                        each -> DeviceParameters.with(each, ofAgent.get().option(), Long.toString(Math.ceilDiv(least, 1000))));
            }
        }
        return raised;
    }

    /// `SBD_DELAY_START=yes` covers the wait for the watchdog, but not the time before fencing begins.
    private static Design withStartDelay(Design design, Facts facts) {
        long beforeFencing = facts.totem().detection() + FenceDelays.of(facts).longest();
        long delay = beforeFencing + facts.sbd().messageWait().orElseGet(facts.sbd()::waitMillis);
        boolean isDelayed = design.topology().cluster().sbd().filter(sbd -> sbd.options().containsKey(SbdDefaults.DELAY_START)).isPresent();
        if (!isDelayed || beforeFencing <= VIRTUAL_BOOT) {
            return design;
        }
        long seconds = Math.ceilDiv(Math.min(delay, LONGEST_START_DELAY), 1000);
        boolean isLonger = 1000 * seconds > delay - beforeFencing;
        return isLonger ? change(design, facts, sbd -> SbdDefaults.withOption(sbd, SbdDefaults.DELAY_START, Long.toString(seconds)))
                : design;
    }
}
