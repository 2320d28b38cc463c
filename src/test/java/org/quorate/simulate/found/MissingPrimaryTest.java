package org.quorate.simulate.found;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;

/// In the CIB, db runs unpromoted on three nodes, each with the promotion score -INFINITY. db-ip needs the primary.
class MissingPrimaryTest {

    private static final String TICKET = "<rsc_ticket id='t' rsc='db-clone' rsc-role='Promoted' ticket='site' loss-policy='demote'/>";

    private static FoundCibs noPrimary() throws IOException {
        return FoundCibs.read("no-primary.xml");
    }

    private static FoundCibs scoreOnCedar(String score) throws IOException {
        return noPrimary().with("id=\"status-3-0\" name=\"master-db\" value=\"-INFINITY\"", "id='s' name='master-db' value='" + score
                + "'");
    }

    @Test
    void aMissingPrimaryIsAFailure() throws Exception {
        FoundState found = noPrimary().found();

        assertThat(found.withoutPrimary()).containsExactly("db");
        assertThat(found.hasFailure()).isTrue();
        assertThat(found.headline()).isEqualTo("db has no promoted instance.");
        assertThat(StartState.of(noPrimary().facts()).isDegraded()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"Stateful, master-db, -INFINITY", "Stateful, master-db, -1", "Stateful, other, 5", "pgsql, master-db, -INFINITY",
            "pgsql, other, 5", "drbd, other, 5"})
    void theRecordedScoresDecide(String agent, String attribute, String score) throws Exception {
        String provider = Map.of("Stateful", "pacemaker", "pgsql", "heartbeat", "drbd", "linbit").get(agent);
        FoundCibs cib = noPrimary().with("name=\"master-db\" value=\"-INFINITY\"", "name='%s' value='%s'".formatted(attribute, score))
                .with("provider=\"pacemaker\" type=\"Stateful\"", "provider='%s' type='%s'".formatted(provider, agent))
                .with("<nvpair id=\"db-clone-m-promotable\"", "<nvpair id='notify' name='notify' value='true'/><nvpair id='promotable'");
        WhatIf whatIf = WhatIf.of(cib.facts());

        assertThat(cib.found().recovery().text()).isEmpty();
        assertThat(cib.found().entries()).extracting(FoundEntry::text).containsExactly("db has no promoted instance. Each promotion score "
                + "is negative or missing. Pacemaker promotes no instance until a score changes.", "db-ip is stopped.");
        assertThat(whatIf.play(List.of(List.of(), List.of()))).flatExtracting(Outcome::fates).noneMatch(fate -> fate.role().after());
    }

    @Test
    void theHighestRecordedScoreIsPromoted() throws Exception {
        FoundCibs cib = scoreOnCedar("7");

        assertThat(cib.found().recovery().text()).contains("Pacemaker starts db-ip; promotes db.");
        assertThat(Placement.estimate(cib.facts()).node("db-ip")).contains("cedar");
    }

    @Test
    void aPrimaryWithANegativeScoreIsDemoted() throws Exception {
        FoundCibs cib = noPrimary().with("operation_key=\"db_start_0\" operation=\"start\" call-id=\"23\"",
                "operation_key='db_promote_0' operation='promote' call-id='23'");

        assertThat(cib.found().recovery().text()).contains("Pacemaker demotes db. No instance of db is promoted afterwards.");
    }

    @Test
    void aPromotionAfterAStartIsAnAssumption() throws Exception {
        FoundCibs cib = noPrimary().with("operation_key=\"db_start_0\" operation=\"start\" call-id=\"23\"",
                "operation_key='db_stop_0' operation='stop' call-id='23'").with("id=\"status-3-0\" name=\"master-db\"", "id='x' name='x'");

        assertThat(cib.found().recovery().text())
                .contains("Pacemaker starts db and db-ip; promotes db. "
                        + "The promotion of db assumes that the agent sets a score after the start.");
    }

    @Test
    void anInstanceThatStartsDoesNotOutrankARecordedScore() throws Exception {
        FoundCibs cib = scoreOnCedar("1").with("operation_key=\"db_start_0\" operation=\"start\" call-id=\"22\"",
                "operation_key='db_stop_0' operation='stop' call-id='22'").with("name=\"resource-stickiness\"", "name='other'");

        assertThat(Placement.estimate(cib.facts()).node("db-ip")).contains("cedar");
    }

    @Test
    void theStopOfOneInstanceIsAnnounced() throws Exception {
        FoundCibs cib = noPrimary().with("</constraints>",
                "<rsc_location id='b' rsc='db-clone' node='ash' score='-INFINITY'/></constraints>");

        assertThat(cib.found().recovery().text()).contains("Pacemaker stops some instances of db.");
    }

    @ParameterizedTest
    @CsvSource({"target-role, Unpromoted", "target-role, Slave", "target-role, Stopped", "promoted-max, 0"})
    void theCloneCanAskForNoPrimary(String name, String value) throws Exception {
        String option = "<nvpair id='none' name='%s' value='%s'/>".formatted(name, value);
        FoundState found = noPrimary().with("<nvpair id=\"db-clone-m-promotable\"", option + "<nvpair id='promotable'").found();

        assertThat(found.withoutPrimary()).isEmpty();
        assertThat(found.hasFailure()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"false, false, false", "true, true, false", "true, false, true"})
    void onlyASiteWithTheTicketNeedsAPrimary(boolean isGranted, boolean isStandby, boolean isOutage) throws Exception {
        String ticket = "<tickets><ticket_state id='site' granted='%s' standby='%s'/></tickets>".formatted(isGranted, isStandby);
        FoundCibs cib = noPrimary().with("</constraints>", TICKET + "</constraints>").with("</status>", ticket + "</status>");

        assertThat(cib.found().hasFailure()).isEqualTo(isOutage);
    }
}
