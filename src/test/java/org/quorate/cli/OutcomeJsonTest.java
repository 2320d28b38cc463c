package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.simulate.quorum.Reason;
import org.quorate.text.Identifiers;

/// Programs know what decides about quorum and fencing by the names of constants, which therefore never change. New ones may come.
class OutcomeJsonTest {

    private static Stream<String> words(Enum<?>... constants) {
        return Stream.of(constants).map(Identifiers::of);
    }

    @Test
    void quorum() {
        assertThat(words(Reason.Key.values())).contains("majority", "two-node", "tie-breaker", "device", "last-man-standing",
                "last-man-stopped", "too-few",
                "tie-lost", "wait-for-all", "disagreement", "refused");
    }

    @Test
    void fencing() {
        assertThat(words(Verdict.Cause.values())).contains(
                "fencing-disabled", "not-covered", "no-such-device", "device-disabled", "device-ignored", "not-a-target",
                "other-machine", "no-executor", "only-target-executes", "wrong-outlet", "part-of-power", "fabric-on-remote",
                "disk-out-of-sight", "host-not-fenceable", "no-host", "controller-power", "unit-power", "cluster-network",
                "needs-system", "needs-hypervisor", "wrong-machine", "needs-sbd-there", "targets-unknown", "power-unknown",
                "network-unknown", "watchdog-unknown");
    }
}
