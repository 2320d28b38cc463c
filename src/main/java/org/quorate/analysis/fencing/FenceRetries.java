package org.quorate.analysis.fencing;

import java.util.Optional;
import org.quorate.model.Numbers;

/// Pacemaker's calls of a fence agent that fails each time. It calls the agent again while 30 % of the timeout are left.
///
/// Source: Pacemaker, lib/fencing/st_actions.c (`update_remaining_timeout`)
///
/// @param millis   until the last attempt has failed
/// @param timedOut whether Pacemaker has ended the last attempt
public record FenceRetries(int attempts, long millis, boolean timedOut) {

    private static final int DEFAULT_ATTEMPTS = 2;
    private static final long PAUSE = 1000;

    /// @param action  `reboot`, `off` or `monitor`
    /// @param attempt the ms after which the agent fails; empty: never
    /// @param timeout in ms, for all attempts together
    public static FenceRetries of(FenceDevice device, String action, Optional<Long> attempt, long timeout) {
        if (attempt.isEmpty()) {
            return new FenceRetries(1, timeout, true);
        }
        int most = device.primitive().parameter("pcmk_" + action + "_retries").flatMap(Numbers::integer).orElse(DEFAULT_ATTEMPTS);
        long period = attempt.get() + PAUSE;
        long begun = Math.ceilDiv(timeout / 10 * 7 + PAUSE, period);
        int attempts = Math.clamp(begun, 1, Math.max(1, most));
        long needed = attempts * period - PAUSE;
        return new FenceRetries(attempts, Math.min(needed, timeout), needed > timeout);
    }
}
