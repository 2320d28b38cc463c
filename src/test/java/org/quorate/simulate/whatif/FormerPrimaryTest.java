package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.cli.SimulateAnswer;

class FormerPrimaryTest {

    private static final String HANA = "ocf:suse:SAPHana params SID=HA1 InstanceNumber=10 PREFER_SITE_TAKEOVER=%s AUTOMATED_REGISTER=%s";
    private static final String PGSQL = "pgsql params rep_mode=sync node_list=\"n1 n2\" master_ip=192.0.2.9";

    /// n1 is preferred by more than the scores of `Stateful` differ, and by less than those of the databases
    private static SimulateAnswer play(String agent, String events) {
        return SimulateAnswer.typing("""
                node 1: n1
                node 2: n2
                primitive fence stonith:external/sbd params pcmk_delay_max=30 op monitor interval=60
                primitive db %s op monitor interval=10 role=Master op monitor interval=11 role=Slave
                ms dbs db meta notify=true
                location first dbs role=Master 20: n1
                """.formatted(agent), events.split(" ")).allSteps();
    }

    @Test
    void theReplicaTakesOverFromAPrimaryThatCrashes() {
        SimulateAnswer answer = play(HANA.formatted(true, true), "--do crash:db@n1");

        assertThat(answer.resources("promoted")).singleElement().asString().endsWith(">n2 takes-over");
        assertThat(answer.resources("restarted")).singleElement().asString().contains("n1>n1");
        assertThat(answer.promoted()).map(answer::node).containsExactly("n2");
    }

    @Test
    void aPrimaryThatIsToBeRestartedStays() {
        isRestartedAsPrimary(play(HANA.formatted(false, false), "--do crash:db@n1"));
    }

    @Test
    void aPrimaryWithoutAReplicaIsRestarted() {
        isRestartedAsPrimary(play(HANA.formatted(true, false), "--do standby:n2 --then crash:db@n1"));
    }

    private static void isRestartedAsPrimary(SimulateAnswer answer) {
        assertThat(answer.resources("restarted")).singleElement().asString().contains("n1>n1");
        assertThat(answer.promoted()).map(answer::node).containsExactly("n1");
    }

    @Test
    void theScoreOfThePrimaryOutweighsAWeakPreference() {
        assertThat(play(HANA.formatted(true, true), "--fail n1 --then return:n1").resources("promoted")).hasSize(1);
        SimulateAnswer stateful = play("ocf:pacemaker:Stateful", "--fail n1 --then return:n1");
        assertThat(stateful.promoted()).map(stateful::node).containsExactly("n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void aFormerPrimaryStaysStopped(String engine) {
        RealTool.require("crm_simulate");
        SimulateAnswer answer = play(PGSQL, "--do crash:db@n1 --engine " + engine);

        assertThat(answer.resources("promoted")).singleElement().asString().contains(">n2");
        assertThat(answer.resources("lost")).singleElement().asString().endsWith("n1>- not-rejoined");
        answer.states("resources", "PGSQL.lock");
    }

    @Test
    void itsNodeReturnsWithoutItUntilSomebodyHasSeenToIt() {
        String manual = HANA.formatted(true, false);

        assertThat(play(manual, "--fail n1 --then return:n1").states("assumed", "registered").resources("started")).isEmpty();
        assertThat(play(manual, "--fail n1 --then return:n1 --then fail:n2").resources("lost")).singleElement().asString()
                .endsWith("not-rejoined");
        assertThat(play(manual, "--fail n1 --then return:n1 --then return:dbs").resources("started")).singleElement().asString()
                .contains(">n1");
    }
}
