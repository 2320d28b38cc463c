package org.quorate.simulate.fencing;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Design;
import org.quorate.model.QuorumDevice;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// Adds a quorum device to a design.
///
/// Source: corosync exec/votequorum.c (`votequorum_readconfig`) for the options that exclude it; sbd(8): the watchdog has to wait longer
/// than the device's `sync_timeout`
public final class QuorumDevices {

    private static final List<String> EXCLUDED = List.of("two_node", "auto_tie_breaker", "auto_tie_breaker_node", "last_man_standing",
            "last_man_standing_window", "allow_downscale", "expected_votes");

    private QuorumDevices() {
    }

    /// Also removes the quorum options that exclude a device, and lets watchdogs wait for it.
    public static Design added(Design design, QuorumDevice device) {
        Design free = design;
        for (String option : EXCLUDED) {
            free = Changes.quorumOption(free, option, Optional.empty());
        }
        return SbdSetup.outlastingQuorumDevice(Edit.put("", device).apply(free));
    }
}
