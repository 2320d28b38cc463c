package org.quorate.rules;

import java.util.Optional;

/// Classifies the data without which a rule is skipped, so that the command and the window can ask for it.
public enum MissingData {
    /// The CIB or corosync.conf.
    FILE,
    /// Parts of the CIB that a listing or script does not include.
    CLUSTER_PARTS,
    /// The sites, racks, feeds and switches of the hosts.
    FAILURE_DOMAINS,
    /// The capacity of nodes and the utilization of virtual machines.
    CAPACITY,
    /// The PDU or feed of each power supply.
    POWER_SUPPLIES,
    /// The watchdog devices of the hosts.
    WATCHDOGS,
    /// The network of each corosync link.
    LINK_NETWORKS,
    /// The corosync addresses of the nodes.
    ADDRESSES,
    /// The number of nodes that may fail at the same time.
    SURVIVAL_GOAL,
    /// The location of the qnetd host.
    QNETD_LOCATION,
    /// The corosync version or transport.
    TRANSPORT,
    /// The SBD disks.
    SBD_DEVICE,
    /// The message timeout in the header of the SBD disks.
    SBD_MSGWAIT,
    /// The watchdog timeout in the header of the SBD disks.
    SBD_HEADER,
    /// The watchdog timeout of SBD without disks.
    SBD_WATCHDOG_TIMEOUT,
    /// Anything else. Only the rule's reason describes it.
    OTHER,
    /// Data without which the verdict for an entry of `goals` is unknown.
    GOAL_DATA;

    /// Whether only a design can specify it, and no file of a cluster.
    public boolean isDesignData() {
        return switch (this) {
            case FAILURE_DOMAINS, CAPACITY, POWER_SUPPLIES, WATCHDOGS, LINK_NETWORKS, ADDRESSES, SURVIVAL_GOAL, QNETD_LOCATION -> true;
            default -> false;
        };
    }

    /// Returns the name under which `--assume` accepts it.
    public Optional<String> assumption() {
        return switch (this) {
            case SBD_DEVICE, SBD_WATCHDOG_TIMEOUT -> Optional.of(name());
            case SBD_MSGWAIT -> Optional.of("msgwait");
            default -> Optional.empty();
        };
    }
}
