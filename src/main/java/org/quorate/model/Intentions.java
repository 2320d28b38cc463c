package org.quorate.model;

import java.util.Optional;

/// What is asked of the cluster.
///
/// @param survive       how many cluster nodes may fail at once
/// @param failOver      the time within which services run again after any failure, in seconds
/// @param liveMigration whether virtual machines are to be moved without stopping them
/// @param siteFailOver  whether the loss of a site is to be survived without a human
/// @param guestMemory   the memory of a new guest in MiB, for headroom
/// @param guestCpus     the CPUs of a new guest, for headroom
/// @param headroomNodes headroom is also calculated for the loss of this many nodes
/// @param headroomRacks the same for racks
public record Intentions(Optional<Integer> survive, Optional<Integer> failOver, boolean liveMigration, boolean siteFailOver,
                         Optional<Integer> guestMemory, Optional<Integer> guestCpus, Optional<Integer> headroomNodes,
                         Optional<Integer> headroomRacks) {

    public static final Intentions NONE = new Intentions(Optional.empty(), Optional.empty(), false, false, Optional.empty(),
            Optional.empty(), Optional.empty(), Optional.empty());
}
