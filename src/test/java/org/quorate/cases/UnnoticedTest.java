package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.JsonAnswers;
import org.quorate.cli.SimulateAnswer;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.placement.FateReason;

/// What dies without a monitor that would tell. Seen on a cluster with Pacemaker 2.1.5, whose remote node was off for minutes.
class UnnoticedTest {

    @Test
    void aRemoteNodeWithoutMonitorIsNotMissed() {
        SimulateAnswer answer = SimulateAnswer.to("remote-no-monitor.xml", "--fail", "host:r1");

        assertThat(answer.fenced()).isEmpty();
        assertThat(answer.resources("lost")).containsExactly("r1 node1>- unnoticed", "A r1>- unnoticed");
        assertThat(answer.steps("detection")).isEmpty();
    }

    @Test
    void itsServiceStaysDeadWhenTheHostIsBack() {
        assertThat(SimulateAnswer.to("remote-no-monitor.xml", "--fail", "host:r1", "--then", "return:host:r1").resources("lost"))
                .containsExactly("A r1>- unnoticed");
    }

    @Test
    void whoTakesTheConnectionOverNoticesIt() {
        assertThat(SimulateAnswer.to("remote-no-monitor.xml", "--fail", "host:r1,host:node1").fenced())
                .contains("r1 by node2 [fr1] gone");
    }

    @Test
    void aSweepCountsWhatNobodyNotices() {
        assertThat(JsonAnswers.to("sweep", "remote-no-monitor.xml").path("failures")).anySatisfy(failure -> {
            assertThat(JsonAnswers.texts(failure.path("failed"))).containsExactly("host:r1");
            assertThat(JsonAnswers.texts(failure.path("lost"))).contains("A");
        });
    }

    @ParameterizedTest
    @CsvSource({"'', true", "role=Promoted, false"})
    void aPromotedReplicaOfABundleNeedsAMonitorOfItsOwn(String role, boolean isUnnoticed) throws Exception {
        Design design = Importer.read(List.of(new NamedText("pcs", """
                pcs cluster setup shop n1 n2 n3
                pcs property set stonith-enabled=false
                pcs resource bundle create b container podman image=db replicas=2 promoted-max=1 network control-port=3123
                pcs resource create db ocf:pacemaker:Stateful op monitor interval=10s %s --no-default-ops bundle b
                """.formatted(role))), false).design();

        assertThat(Play.on(design).then("crash:db").fates().stream().filter(fate -> fate.role().before()))
                .singleElement().extracting(fate -> fate.reason().filter(FateReason.Unnoticed.class::isInstance).isPresent())
                .isEqualTo(isUnnoticed);
    }
}
