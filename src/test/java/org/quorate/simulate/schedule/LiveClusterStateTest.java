package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.RandomShop;
import org.quorate.analysis.Facts;
import org.quorate.cli.Answer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.PendingRecovery;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// A running cluster as the beginning of a prediction.
class LiveClusterStateTest {

    @Test
    void whatASettledClusterWritesDownIsHowItStands() {
        IntStream.rangeClosed(1, 30).forEach(seed -> {
            Design design = RandomShop.of(seed);
            Facts facts = Facts.of(design.topology());
            WhatIf whatIf = WhatIf.of(facts);
            String node = facts.nodes().clusterNodes().get(seed % facts.nodes().clusterNodes().size()).name();
            ClusterCondition resting = whatIf.next(whatIf.running(), List.of(new Event.Standby(node, true))).after();

            ClusterCondition now = WhatIf
                    .now(facts, Engine.BUILT_IN, PendingRecovery.of(facts, StatusWriting.cib(resting.running())).completed())
                    .running();

            assertThat(places(now)).as("seed " + seed).isEqualTo(places(resting));
            assertThat(now.up()).isEqualTo(resting.up());
            assertThat(now.standby()).isEqualTo(resting.standby());
        });
    }

    /// without the numbers of instances, which mean nothing in most clones
    private static List<String> places(ClusterCondition condition) {
        return condition.placement().entrySet().stream().map(place -> place.getKey().replaceFirst(":\\d+$", "") + " on " + place.getValue())
                .sorted().toList();
    }

    @Test
    void aNodeThatIsDownNowAndAFailureOfTheDayCount() {
        Answer now = Answer.to("simulate", "status-now.xml", "--now");
        SimulateAnswer fails = SimulateAnswer.to("status-now.xml", "--now", "--fail", "n2");
        Answer fresh = Answer.to("simulate", "status-now.xml", "--fail", "n2");

        assertThat(now.out()).doesNotContain("<status>");
        assertThat(fresh.out()).contains("fresh start");
        assertThat(now.out()).containsPattern("\nn1 +db\nn2 +web\n");
        assertThat(fails.partitions()).containsExactly("[n1] 1/2");
        assertThat(fresh.out()).contains("Quorum: kept by n1 and n3");
    }

    @Test
    void theSweepBeginsWithItToo() {
        assertThat(Answer.to("sweep", "status-now.xml", "--now").out()).containsPattern("host:n1 or host:n2 +LOST");
        assertThat(Answer.to("sweep", "status-now.xml").out()).doesNotContain("LOST");
    }

    @Test
    void withoutAStatusItIsRefused() {
        Answer answer = Answer.to("simulate", "duplicate-id.xml", "--now");

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("--now needs the cluster status");
    }
}
