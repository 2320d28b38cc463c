package org.quorate.simulate.whatif.state;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.simulate.quorum.Reason;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.text.Names;

/// Something that is uncertain or dangerous about an outcome.
public sealed interface Warning {

    /// Some nodes hear only some of the others.
    record UnstableMembership() implements Warning {
    }

    /// Members of one partition count different votes.
    record Disagreement(Reason reason) implements Warning {
    }

    /// @param nodes that are lost, and may still run what is started elsewhere
    record FencingDisabled(List<String> nodes) implements Warning {

        public FencingDisabled {
            nodes = List.copyOf(nodes);
        }
    }

    /// Several partitions go on, and none can fence another one.
    ///
    /// @param twice the resources that a partition starts anyway, because they do not wait for real fencing
    record NobodyCanFence(List<String> twice) implements Warning {

        public NobodyCanFence {
            twice = List.copyOf(twice);
        }
    }

    /// Several partitions go on, and one of them alone can fence.
    ///
    /// @param survivor its nodes
    record OnlyOneCanFence(List<String> survivor) implements Warning {

        public OnlyOneCanFence {
            survivor = List.copyOf(survivor);
        }
    }

    /// Several partitions go on, and one of them has to wait less before it fences the others.
    ///
    /// @param survivor its nodes
    record OneFencesFirst(List<String> survivor) implements Warning {

        public OneFencesFirst {
            survivor = List.copyOf(survivor);
        }
    }

    /// Several partitions go on and fence each other at the same time.
    ///
    /// @param survivor the nodes of the one that is taken to survive
    record FencingRace(List<String> survivor) implements Warning {

        public FencingRace {
            survivor = List.copyOf(survivor);
        }
    }

    /// Several partitions go on and fence each other after random delays: one of them survives.
    ///
    /// @param survivor the nodes of the one that is taken to survive
    record RandomRace(List<String> survivor) implements Warning {

        public RandomRace {
            survivor = List.copyOf(survivor);
        }
    }

    /// Nodes that are up count as reset by their watchdogs, and sbd does not reset them, or does so later.
    record NotReset(List<String> nodes, Cause cause) implements Warning {

        /// Why sbd does not reset them.
        public enum Cause {
            LAST_OF_TWO, SLOW_QUORUM_DEVICE, PACEMAKER_IGNORED, REMOTE_NODE
        }

        public NotReset {
            nodes = List.copyOf(nodes);
        }
    }

    /// Running remote nodes lose their connections, and sbd may reset them for that.
    record RemoteMayReset(List<String> remotes) implements Warning {
        public RemoteMayReset {
            remotes = List.copyOf(remotes);
        }
    }

    /// Nodes count as fenced, but the effect of their fencing misses them or what they write.
    ///
    /// @param reason  a clause
    /// @param writers the primitives and bundles that can still run or write there
    record FencingMissed(List<String> nodes, Verdict.Cause cause, String reason, List<String> writers) implements Warning {
        public FencingMissed {
            nodes = List.copyOf(nodes);
            writers = List.copyOf(writers);
        }
    }

    /// Primitives or bundles take over before the node that ran them is fenced.
    record StartsBeforeFencing(List<String> writers) implements Warning {
        public StartsBeforeFencing {
            writers = List.copyOf(writers);
        }
    }

    /// Whatever uses this storage waits, since there is no quorum.
    record StorageWaits(List<String> resources) implements Warning {

        public StorageWaits {
            resources = List.copyOf(resources);
        }
    }

    /// Access to this storage waits, because DLM recovers the locks of lost nodes only after their fencing.
    record LocksAwaitFencing(List<String> resources, List<String> nodes) implements Warning {

        public LocksAwaitFencing {
            resources = List.copyOf(resources);
            nodes = List.copyOf(nodes);
        }
    }

    /// Resources fail again, and their earlier failures are taken to have expired.
    record FailuresExpired(List<String> resources) implements Warning {

        public FailuresExpired {
            resources = List.copyOf(resources);
        }
    }

    /// Instances could not be stopped, and nobody is fenced for that.
    record StopBlocked(List<String> instances, boolean isFencingEnabled) implements Warning {

        public StopBlocked {
            instances = List.copyOf(instances);
        }
    }

    /// Remote nodes run, but failed attempts have banned their connections from all cluster nodes.
    record NotReconnected(List<String> remotes) implements Warning {

        public NotReconnected {
            remotes = List.copyOf(remotes);
        }
    }

    /// A starting cluster fences remote nodes whose connections are disabled.
    record DisabledFenced(List<String> remotes) implements Warning {

        public DisabledFenced {
            remotes = List.copyOf(remotes);
        }
    }

    /// A remote node runs, but after a failed migration only the target of that migration tries to connect.
    record ConnectionStuck(String remote, String node) implements Warning {
    }

    /// A replicated resource loses data, its protection or its primary.
    record Replicas(ReplicaRisk risk, String resource, List<String> nodes) implements Warning {

        public Replicas {
            nodes = List.copyOf(nodes);
        }
    }

    /// After a cold start, these nodes, resources or the quorum device wait for something that waits for them.
    record StartCircle(List<String> names) implements Warning {

        public StartCircle {
            names = List.copyOf(names);
        }
    }

    /// The recovery stops the qnetd host, which depends on the cluster.
    ///
    /// @param fenced the node that takes it along; empty: its resource stops
    record QnetdStopped(String device, Optional<String> fenced) implements Warning {
    }

    /// Storage fencing leaves these nodes running, so their floating IP addresses may stay up.
    record AddressKept(List<String> nodes, List<String> addresses) implements Warning {

        public AddressKept {
            nodes = List.copyOf(nodes);
            addresses = List.copyOf(addresses);
        }
    }

    /// What a warning is of.
    enum Danger {
        /// the same resources may run twice, which destroys their data
        TWICE,
        /// several outcomes are possible, and nothing in the design decides between them
        CHANCE,
        /// several partitions go on, and the design decides what becomes of them
        RACE,
        /// commits are lost, or may be
        DATA_LOSS,
        /// a replicated resource runs, but with fewer usable replicas
        UNPROTECTED,
        /// an agent promotes none of its replicas
        NO_PRIMARY,
        /// a node stays out of the cluster until an administrator acts
        DISCONNECTED,
        /// it does no harm this time
        LUCK,
        /// services do nothing, and count as running
        HANG
    }

    default Danger danger() {
        return switch (this) {
            case Replicas replicas -> replicas.risk().danger();
            case FencingMissed missed -> missed.writers().isEmpty() ? Danger.LUCK : Danger.TWICE;
            case FencingDisabled _, NotReset _, StartsBeforeFencing _ -> Danger.TWICE;
            case NobodyCanFence(List<String> twice) -> twice.isEmpty() ? Danger.RACE : Danger.TWICE;
            case StorageWaits _, LocksAwaitFencing _, StopBlocked _ -> Danger.HANG;
            case FailuresExpired _ -> Danger.LUCK;
            case NotReconnected _, ConnectionStuck _, DisabledFenced _ -> Danger.DISCONNECTED;
            case StartCircle _, QnetdStopped _ -> Danger.HANG;
            case UnstableMembership _, Disagreement _, FencingRace _, AddressKept _, RemoteMayReset _ -> Danger.CHANCE;
            case OnlyOneCanFence _, OneFencesFirst _, RandomRace _ -> Danger.RACE;
        };
    }

    /// The name that programs know it by: it stays when the text changes.
    default String word() {
        return switch (this) {
            case UnstableMembership _ -> "unstable-membership";
            case Replicas replicas -> replicas.risk().word();
            case Disagreement _ -> "members-disagree";
            case FencingDisabled _ -> "fencing-disabled";
            case NobodyCanFence _ -> "nobody-can-fence";
            case OnlyOneCanFence _ -> "only-one-can-fence";
            case OneFencesFirst _ -> "one-fences-first";
            case FencingRace _ -> "fencing-race";
            case RandomRace _ -> "random-race";
            case NotReset _ -> "not-reset";
            case AddressKept _ -> "address-kept";
            case RemoteMayReset _ -> "remote-may-reset";
            case StorageWaits _ -> "storage-waits";
            case LocksAwaitFencing _ -> "locks-await-fencing";
            case StopBlocked _ -> "stop-blocked";
            case FencingMissed missed -> missed.cause() == Verdict.Cause.PRETENCE ? "pretended" : "fencing-missed";
            case StartsBeforeFencing _ -> "starts-before-fencing";
            case NotReconnected _ -> "not-reconnected";
            case ConnectionStuck _ -> "connection-stuck";
            case DisabledFenced _ -> "disabled-fenced";
            case StartCircle _ -> "start-circle";
            case QnetdStopped _ -> "qnetd-stopped";
            case FailuresExpired _ -> "failures-expired";
        };
    }

    /// One or two sentences.
    default String text() {
        return switch (this) {
            case UnstableMembership _ ->
                    "Some nodes can reach only some of the others, so the membership keeps changing. "
                            + "This prediction is one possible outcome.";
            case Replicas(ReplicaRisk risk, String resource, List<String> nodes) -> risk.text(resource, nodes);
            case Disagreement(Reason reason) ->
                    "Nodes in one partition count different votes (%s). The outcome depends on which node is the DC."
                            .formatted(reason.text());
            case FencingDisabled(List<String> nodes) ->
                    "Fencing is disabled. Resources that start on other nodes may still be running on %s."
                            .formatted(String.join(", ", nodes));
            case NobodyCanFence(List<String> twice) when twice.isEmpty() ->
                    "Several partitions stay active and cannot fence each other. Each keeps the resources that it runs. "
                            + "Recovery is blocked until an administrator ends the split.";
            case NobodyCanFence(List<String> twice) ->
                    "Split brain: several partitions stay active and cannot fence each other. "
                            + "%s may run twice and corrupt data.".formatted(Names.listed(twice, 3));
            case OnlyOneCanFence(List<String> survivor) ->
                    "Several partitions stay active. The partition of %s survives because no other partition can fence."
                            .formatted(String.join(", ", survivor));
            case OneFencesFirst(List<String> survivor) ->
                    "Several partitions stay active. The partition of %s wins the fence race because of the fencing delays."
                            .formatted(String.join(", ", survivor));
            case FencingRace(List<String> survivor) ->
                    "Fence race: several partitions fence each other at the same time. Any of them, or none, may survive. "
                            + "This prediction assumes that the partition of %s survives.".formatted(String.join(", ", survivor));
            case RandomRace(List<String> survivor) ->
                    "Fence race: several partitions fence each other after random delays, so any one of them may survive. "
                            + "This prediction assumes that the partition of %s survives.".formatted(String.join(", ", survivor));
            case NotReset(List<String> nodes, NotReset.Cause cause) -> (switch (cause) {
                case LAST_OF_TWO -> "sbd before 1.3.1 accepts the quorum that each of two nodes has alone, so it does not reset %s. ";
                case SLOW_QUORUM_DEVICE ->
                        "The quorum device may respond later than the watchdog timeout, so SBD does not reset %s in time. ";
                case PACEMAKER_IGNORED -> "With SBD_PACEMAKER=no, SBD ignores quorum and does not reset %s. ";
                case REMOTE_NODE -> "Diskless SBD cannot see the cluster from a remote node, so it does not reset %s. ";
            })
                    .formatted(String.join(", ", nodes)) + "The other nodes assume a reset anyway, so resources may run twice.";
            case RemoteMayReset(List<String> remotes) ->
                    ("Before Pacemaker %s, diskless SBD can reset a remote node that loses its connection, and so stop its resources. "
                            + "This prediction assumes no reset of %s. If the cluster has a later version, specify it in the design.")
                            .formatted(SbdFacts.BLIND_SINCE, Names.listed(remotes, Prose.MOST));
            case AddressKept(List<String> nodes, List<String> addresses) ->
                    ("Storage fencing does not stop %s, so %s can be up on two nodes. Add power fencing, "
                            + "or a watchdog script such as fence_scsi_check that reboots the node.")
                            .formatted(Names.listed(nodes, Prose.MOST), Names.listed(addresses, Prose.MOST));
            case FencingMissed(List<String> nodes, Verdict.Cause _, String reason, List<String> writers) ->
                    "Pacemaker treats %s as fenced, although %s. %s".formatted(Names.listed(nodes, Prose.MOST), reason,
                            writers.isEmpty() ? "This is harmless here, because no resources still run there."
                                    : Names.listed(writers, Prose.MOST) + " can run twice and corrupt data.");
            case StartsBeforeFencing(List<String> writers) ->
                    "The requires option lets %s take over before the failed node is fenced, so two nodes can write to the same data."
                            .formatted(Names.listed(writers, Prose.MOST));
            case FailuresExpired(List<String> resources) ->
                    ("This prediction assumes that the failure-timeout of %s has expired. "
                            + "Until then, earlier failures count towards migration-threshold.")
                            .formatted(Names.listed(resources, Prose.MOST));
            case StopBlocked(List<String> instances, boolean isFencingEnabled) ->
                    "%s, so the failed stop does not cause fencing. Pacemaker does not recover %s until a cleanup."
                            .formatted(isFencingEnabled ? "on-fail is block" : "Fencing is disabled", Names.listed(instances, Prose.MOST));
            case LocksAwaitFencing(List<String> resources, List<String> nodes) ->
                    "DLM grants no locks until the fencing of %s succeeds. Access to %s hangs on the remaining nodes."
                            .formatted(Names.listed(nodes, Prose.MOST), Names.listed(resources, Prose.MOST));
            case StartCircle(List<String> names) ->
                    "%s cannot start: the cluster provides the VM or storage for that only after this start."
                            .formatted(Names.listed(names, Prose.MOST));
            case QnetdStopped(String device, Optional<String> fenced) -> "%s the qnetd host, so the cluster loses the vote of %s."
                    .formatted(fenced.map("The cluster fences %s. That also stops"::formatted).orElse(
                            "The cluster stops the VM or address of"), device);
            case NotReconnected(List<String> remotes) ->
                    ("Pacemaker has given up connecting to %s. Run pcs resource cleanup %s. "
                            + "With reconnect_interval, a remote node returns by itself.")
                            .formatted(Names.listed(remotes, Prose.MOST), remotes.getFirst());
            case DisabledFenced(List<String> remotes) ->
                    "When the cluster starts, Pacemaker fences %s, because a remote node with a disabled connection is in an unknown state."
                            .formatted(Names.listed(remotes, Prose.MOST));
            case ConnectionStuck(String remote, String node) ->
                    ("%1$s stays disconnected: after the failed migration, only %2$s tries to connect. "
                            + "Restore the path from %2$s, or ban the connection there.").formatted(remote, node);
            case StorageWaits(List<String> resources) ->
                    "DLM grants no locks without quorum. Access to %s hangs until quorum returns."
                            .formatted(Names.listed(resources, Prose.MOST));
        };
    }
}
