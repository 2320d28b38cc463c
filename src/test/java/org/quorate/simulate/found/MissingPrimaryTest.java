package org.quorate.simulate.found;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.simulate.StartState;

/// In the CIB, db runs unpromoted on three nodes, each with the promotion score -INFINITY. db-ip needs the primary.
class MissingPrimaryTest {

    private static final String TICKET = "<rsc_ticket id='t' rsc='db-clone' rsc-role='Promoted' ticket='site' loss-policy='demote'/>";

    private static FoundCibs noPrimary() throws IOException {
        return FoundCibs.read("no-primary.xml");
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
