package org.quorate.analysis.fencing.effect;

import java.util.List;
import org.quorate.analysis.fencing.availability.Verdict;

/// The effect on a node of a fencing level that reports success.
public sealed interface FenceEffect {

    /// The node stops. This is also assumed if the design or the agent catalogue does not show the effect.
    record Stops() implements FenceEffect {}

    /// The node keeps running, and loses its access to storage.
    ///
    /// @param disks         empty: the devices find their disks themselves
    /// @param isReservation whether the devices use only SCSI reservations, which block nothing but shared disks
    record CutsStorage(List<String> disks, boolean isReservation) implements FenceEffect {}

    /// The node keeps running, with all its access.
    ///
    /// @param reason a clause
    record Misses(Verdict.Cause cause, String reason) implements FenceEffect {}
}
