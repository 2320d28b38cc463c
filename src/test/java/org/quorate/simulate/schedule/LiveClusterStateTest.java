package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.RandomShop;
import org.quorate.analysis.Facts;
import org.quorate.cli.Answer;
import org.quorate.model.Design;
import org.quorate.model.Info;
import org.quorate.simulate.whatif.ClusterCondition;
import org.quorate.simulate.whatif.Engine;
import org.quorate.simulate.whatif.Event;
import org.quorate.simulate.whatif.WhatIf;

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
                    .now(facts, Info.EMPTY, Engine.BUILT_IN, LiveClusterState.of(facts, Info.EMPTY, StatusWriting.cib(resting.running())))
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
        Answer fails = Answer.to("simulate", "status-now.xml", "--now", "--fail", "n2");
        Answer fresh = Answer.to("simulate", "status-now.xml", "--fail", "n2");

        assertThat(now.err()).doesNotContain("<status>");
        assertThat(fresh.err()).contains("<status> is no part");
        assertThat(now.lines("runs")).contains("n1: fence, db", "n2: web");
        assertThat(fails.lines("partition")).containsExactly("n1: not quorate (1 vote, needed: 2)");
        assertThat(fresh.lines("partition")).containsExactly("n1, n3: quorate (2 votes, needed: 2)");
    }

    @Test
    void theSweepBeginsWithItToo() {
        assertThat(Answer.to("sweep", "status-now.xml", "--now").out()).contains("quorum is lost with: host:n1; host:n2");
        assertThat(Answer.to("sweep", "status-now.xml").out()).doesNotContain("quorum is lost with: host:n1");
    }

    @Test
    void withoutAStatusItIsRefused() {
        Answer answer = Answer.to("simulate", "duplicate-id.xml", "--now");

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("--now needs a CIB with its status, as 'cibadmin --query' prints it");
    }
}
