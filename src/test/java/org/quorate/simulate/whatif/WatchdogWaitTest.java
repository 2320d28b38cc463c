package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.FixedDesigns;
import org.quorate.advice.Advise;
import org.quorate.advice.Plan;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceFailure;
import org.quorate.analysis.fencing.availability.WatchdogWait;
import org.quorate.model.Design;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.rules.ExpectedProblem;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.whatif.timeline.Downtime;

class WatchdogWaitTest {

    private static Design design(String timeout, String version) {
        Design design = FixedDesigns.named("two-node-qdevice");
        return Changes.property(Changes.property(design, "stonith-timeout", Optional.of(timeout)), "dc-version", Optional.of(version));
    }

    @ParameterizedTest
    @CsvSource({"60s, 2.1.5, rack-b, false, 0", "60s, 2.1, rack-b, true, 1", "60s, 2.1.6, rack-b, true, 0", "90s, 2.1.5, rack-b, true, 0",
            "60s, 2.1.5, host:node2, true, 0"})
    void theTimerOfTheFailedLevelEndsTheWait(String timeout, String version, String event, boolean isFenced, int caveats) {
        Design design = design(timeout, version);
        Outcome outcome = Play.on(design).then(event);
        assertThat(outcome.fenced().getFirst().possible()).isEqualTo(isFenced);
        assertThat(Play.engine(design).gaps(List.of(outcome))).filteredOn(gap -> gap.option().equals(WatchdogWait.OPTION)).hasSize(caveats);
    }

    @Test
    void theFailureNamesTheTimeoutThatPreventsIt() {
        Design design = design("60s", "2.1.5");
        Outcome outcome = Play.on(design).then("rack-b");
        assertThat(outcome.fenced().getFirst().attempts().getLast().reason())
                .isEqualTo(FenceFailure.of(FenceFailure.Kind.WATCHDOG_TIMES_OUT, "stonith-timeout", "120s"));
        assertThat(Downtime.toSeconds(outcome.settled())).isEqualTo(161);

        Plan plan = Advise.advisor(design).forScenario(List.of(outcome.events()));
        assertThat(plan.advice().getFirst().edit().apply(design)).isEqualTo(design("120s", "2.1.5"));
    }

    @Test
    void theCheckReportsOnlyAKnownVersion() {
        RuleVerdict.of("FEN-55", design("60s", "2.1.5")).finds(ExpectedProblem.on().ofCase("watchdog").at("stonith-timeout"))
                .everyFixRemoves();
        RuleVerdict.of("FEN-55", design("90s", "2.1")).findsNothing();
        RuleVerdict.of("FEN-55", design("60s", "2.1")).finds(ExpectedProblem.on().ofCase("watchdog-margin").at("stonith-timeout"));
    }

    @Test
    void theTimeoutOfADeviceIsRaisedOnThatDevice() {
        Design sample = design("60s", "2.1.5");
        Design design = Changes.element(sample, sample.topology().named(Primitive.class, "fence-pdu-b1").orElseThrow().id(),
                Primitive.class,
                each -> each
                        .withInstanceAttributes(NvSet.with(each.instanceAttributes(), "pcmk_reboot_timeout", Optional.of(Value.of("60")))));
        assertThat(Play.on(design).then("rack-b").fenced().getFirst().possible()).isFalse();
        assertThat(
                Play.on(WatchdogWait.withLongerTimeouts(design, Facts.of(design.topology()))).then("rack-b").fenced().getFirst().possible())
                .isTrue();
    }
}
