package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.analysis.fencing.availability.FenceFailure;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.simulate.quorum.Reason.Key;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.fencing.FencingPlan.Cause;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.membership.QuorumLoss;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.state.ReplicaRisk;
import org.quorate.simulate.whatif.state.Warning;

/// Programs know reasons by their words, which therefore never change; people read them as clauses.
class ReasonsTest {

    private static final List<String> NODES = List.of("node1", "node2");

    @Test
    void ofWhatBecomesOfResources() {
        List<FateReason> all = List.of(new FateReason.Unplaced(Reason.BANNED), new FateReason.NoPath("db needs lun", Optional.empty()),
                new FateReason.NowhereLeft(), new FateReason.NoClusterNode(),
                new FateReason.QuorumLost(QuorumLoss.SUICIDE), new FateReason.NodeReset("node1"), new FateReason.StopFails("node1"),
                new FateReason.NobodyMayFence("node1"),
                new FateReason.MayStillRun("node1", false), new FateReason.StartsWait(NODES, Optional.empty()),
                new FateReason.Failed(),
                new FateReason.StartedInVain("node1"), new FateReason.TimedOut("start", "needs 30s but times out after 20s"),
                new FateReason.NotRejoined("node1", "it is registered"),
                new FateReason.Recovered(), new FateReason.Unnoticed(Optional.empty()),
                new FateReason.LeftBlocked(), new FateReason.LossIgnored("remote1", "block"), new FateReason.MachineDead(),
                new FateReason.MachineUnreachable(), new FateReason.MachineRestarted("guest1"), new FateReason.MovedBack("node2"),
                new FateReason.NeededStartsAnew("dlm"),
                new FateReason.TakenAlong("web"),
                new FateReason.StoppedByHolder("node1"),
                new FateReason.NodeGone("it.example", FateReason.Absence.GONE),
                new FateReason.Outscored(), new FateReason.CloneRunsOn("node1", FateReason.Absence.GONE, 3, Optional.empty()),
                new FateReason.TakesOver("db:0", "node1"), new FateReason.PromotedElsewhere("db:0", "node1"));

        assertThat(all).extracting(Object::getClass).as("all reasons").isEqualTo(List.of(FateReason.class.getPermittedSubclasses()));
        assertThat(all).extracting(FateReason::word).containsExactly("banned", "no-path", "nowhere-left", "no-cluster-node", "no-quorum",
                "node-reset", "stop-fails", "nobody-may-fence", "may-still-run", "starts-wait", "failed",
                "started-in-vain", "timed-out", "not-rejoined", "recovered", "unnoticed", "left-blocked", "loss-ignored", "machine-dead",
                "machine-unreachable", "machine-restarted", "moved-back", "needed-starts-anew", "taken-along",
                "stopped-by-holder", "node-gone", "score", "clone-runs-on", "takes-over", "promoted-elsewhere");
        assertThat(all).extracting(FateReason::text).doesNotHaveDuplicates()
                .contains("the partition has no quorum, so its nodes are fenced", "node1 is down; 3 other instances continue");
        assertThat(all).extracting(FateReason::capitalised).as("a name keeps its spelling")
                .contains("No eligible node remains", "it.example is down", "guest1 restarts");
    }

    @Test
    void ofTheScheduler() {
        assertThat(Stream.of(Reason.values()).map(FateReason.Unplaced::new).map(FateReason::word)).containsExactly("to-be-stopped",
                "refused", "no-notifications", "node-not-named", "misconfigured", "no-fence-device", "starts-wait", "starts-wait",
                "unmanaged", "stop-all-resources",
                "ticket", "shutdown-lock", "capacity", "colocation", "enough-instances", "group", "banned", "failed-everywhere", "banned",
                "no-node",
                "no-quorum", "order", "machine-down", "circle", "deadlock", "starts-wait", "may-still-run", "held", "node-joining",
                "unexplained");
        assertThat(Reason.values()).extracting(Reason::text).doesNotHaveDuplicates();
    }

    @Test
    void ofFencing() {
        Attempt none = new Attempt(Optional.empty(), List.of(), FenceFailure.of(FenceFailure.Kind.NOT_COVERED, "node1"));
        Attempt dead = new Attempt(Optional.empty(), List.of("pdu"), FenceFailure.of(FenceFailure.Kind.PDU_DEAD, "pdu1"));
        List<FencingReason> all =
                List.of(new FencingReason.Due(Cause.GONE), new FencingReason.Due(Cause.APART), new FencingReason.Due(Cause.OPERATION),
                        new FencingReason.Due(Cause.TICKET),
                        new FencingReason.Due(Cause.NO_QUORUM), new FencingReason.Due(Cause.STORAGE),
                        new FencingReason.Due(Cause.SBD_QUORUM),
                        new FencingReason.Due(Cause.SBD_ALONE), new FencingReason.Due(Cause.SBD_DISKS), new FencingReason.Due(Cause.UNSEEN),
                        new FencingReason.Behind("node1", "one node after the other"),
                        new FencingReason.NoDevice(none),
                        new FencingReason.Tried(List.of(dead, dead)));

        assertThat(all.stream().map(Object::getClass).distinct()).as("all reasons")
                .isEqualTo(List.of(FencingReason.class.getPermittedSubclasses()));
        assertThat(all).extracting(FencingReason::word).containsExactly("gone", "out-of-sight", "operation-failed", "ticket", "no-quorum",
                "storage-hangs", "sbd-quorum", "sbd-alone", "sbd-disks", "unseen", "waits-for-fencing",
                "no-device",
                "tried-in-vain");
        assertThat(all.getLast().text()).isEqualTo("pdu1 is down; pdu1 is down");
    }

    @Test
    void ofWarnings() {
        List<Warning> all = List.of(new Warning.UnstableMembership(),
                new Warning.Disagreement(new org.quorate.simulate.quorum.Reason(Key.DISAGREEMENT, List.of("node1"))),
                new Warning.FencingDisabled(NODES), new Warning.NobodyCanFence(NODES), new Warning.OnlyOneCanFence(NODES),
                new Warning.OneFencesFirst(NODES), new Warning.FencingRace(NODES), new Warning.RandomRace(NODES),
                new Warning.NotReset(NODES, Warning.NotReset.Cause.SLOW_QUORUM_DEVICE), new Warning.RemoteMayReset(NODES),
                new Warning.FencingMissed(NODES, Verdict.Cause.PRETENCE, "it misses", NODES),
                new Warning.StartsBeforeFencing(NODES), new Warning.StorageWaits(NODES),
                new Warning.LocksAwaitFencing(NODES, NODES), new Warning.FailuresExpired(NODES),
                new Warning.StopBlocked(NODES, false), new Warning.NotReconnected(NODES), new Warning.DisabledFenced(NODES),
                new Warning.ConnectionStuck("remote1", "node1"), new Warning.Replicas(ReplicaRisk.NO_FAILOVER, "db", NODES),
                new Warning.StartCircle(NODES), new Warning.QnetdStopped("qdevice", Optional.empty()),
                new Warning.AddressKept(NODES, NODES));

        assertThat(all).extracting(Object::getClass).as("all warnings").isEqualTo(List.of(Warning.class.getPermittedSubclasses()));
        assertThat(all).extracting(Warning::word).containsExactly("unstable-membership", "members-disagree", "fencing-disabled",
                "nobody-can-fence", "only-one-can-fence", "one-fences-first", "fencing-race", "random-race", "not-reset",
                "remote-may-reset", "pretended", "starts-before-fencing",
                "storage-waits", "locks-await-fencing", "failures-expired", "stop-blocked", "not-reconnected", "disabled-fenced",
                "connection-stuck", "no-failover", "start-circle", "qnetd-stopped", "address-kept");
    }
}
