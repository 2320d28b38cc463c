package org.quorate.simulate.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulate.goal.search.WeakDesigns.read;
import static org.quorate.simulate.goal.search.WeakDesigns.requiring;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advise;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Topology;
import org.quorate.rules.DesignCheck;

class AdviceGuardTest {

    private static Topology arrays(String first, String second) {
        return GoalCases.parsed("""
                quorate: 6
                topology:
                  storage: [{name: first, luns: [%s]}, {name: second, luns: [%s]}]
                """.formatted(first, second)).topology();
    }

    @Test
    void aNewVolumeDoesNotHideALostOne() {
        Topology before = arrays("{name: data}", "");

        assertThat(ErasedFacts.between(before, arrays("", "{name: sbd}"))).hasSize(1);
        assertThat(ErasedFacts.between(before, arrays("{name: sbd}", ""))).hasSize(1);
        assertThat(ErasedFacts.between(arrays("{name: data}", "{name: data}"), arrays("{name: sbd}", "{name: data}"))).hasSize(1);
    }

    @Test
    void aVolumeCanMoveAndGetAFreeName() {
        assertThat(ErasedFacts.between(arrays("{name: data}", ""), arrays("", "{name: data}"))).isEmpty();
        assertThat(ErasedFacts.between(arrays("{name: data}", "{name: data}"), arrays("", "{name: data}, {name: data-2}"))).isEmpty();
    }

    @Test
    void onlyARequiredRecoveryIsPricedAsSlower() {
        assertThat(pricesOfSlowMonitor(FailureKind.CRASH)).contains(Price.Kind.SLOWER_RECOVERY);
        assertThat(pricesOfSlowMonitor(FailureKind.HOST)).doesNotContain(Price.Kind.SLOWER_RECOVERY);
    }

    private static List<Price.Kind> pricesOfSlowMonitor(FailureKind required) {
        CheckedDesign before = DesignCheck.of(Advise.CHECKER, monitoredEvery("10s", required));
        CheckedDesign after = before.after(monitoredEvery("90s", required));
        return ChangeGuard.ofAdvice(before, before, after).prices().stream().map(Price::kind).toList();
    }

    private static Design monitoredEvery(String interval, FailureKind required) {
        return requiring(read("base", "intentions:.*\n", "", "primitive: app,", "$0 operations: [{name: monitor, interval: " + interval
                + "}],"), required);
    }
}
