package org.quorate.simulate.whatif;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Gap;
import org.quorate.analysis.PacemakerVersion;

/// Warns of watchdog fencing that never succeeds before Pacemaker 2.1.6. There, the timer of the last failed device keeps running during
/// the wait for the watchdog, and fails the whole operation when it expires.
///
/// Source: daemons/fenced/fenced_remote.c (`check_watchdog_fencing_and_wait`) of 2.1.5 and 2.1.6; observed with 2.1.5
record WatchdogCaveat(Facts facts, PacemakerVersion version) {

    static final String OPTION = "whether watchdog fencing outlasts the timeout of the failed level";

    Optional<Gap> of(List<Outcome> outcomes) {
        if (version.isAtLeast("2.1.6")) {
            return Optional.empty();
        }
        FencingTimes times = new FencingTimes(facts);
        return outcomes.stream().flatMap(outcome -> outcome.fenced().stream())
                .filter(each -> each.possible() && each.level().isPresent() && !each.attempts().isEmpty()
                        && each.devices().stream().allMatch(times::isWatchdog))
                .map(each -> times.failure(each.attempts().getLast()))
                .filter(failure -> needed(failure) >= failure.bound()).map(this::needed).max(Long::compare)
                .map(millis -> new Gap(OPTION, "yes, as since Pacemaker 2.1.6",
                        ("Assumed Pacemaker 2.1.6 or later. In earlier versions, this watchdog fencing times out and recovery is blocked. "
                                + "Raise the fencing timeout (stonith-timeout) to at least %s").formatted(Durations.seconds(millis))));
    }

    private long needed(FencingTimes.Failure failure) {
        return failure.typical() + facts.sbd().waitMillis();
    }
}
