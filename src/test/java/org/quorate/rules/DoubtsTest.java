package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;

class DoubtsTest {

    private static final Checker CHECKER = new Checker(Rules.standard());
    private static final String ONE_KEY = """
            pcs cluster setup shop n1 n2 n3
            pcs stonith create paths fence_mpath devices=/dev/mapper/a key=1 pcmk_host_list=n1,n2,n3 meta provides=unfencing
            """;
    private static final String MESSAGE = "n1 and n2 and n3 are mapped to the reservation key 1.";

    @ParameterizedTest
    @MethodSource("org.quorate.rules.RemedyLawTest#clusters")
    void everyErrorIsShownOrNamed(Path cluster) throws Exception {
        RemedyLawTest.read(cluster).ifPresent(design -> PredictionLaw.hold(design, CHECKER.check(design).findings()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"simulate -", "simulate - --fail n1", "simulate - --rolling", "sweep -"})
    void everyPredictionBeginsWithThem(String command) {
        assertThat(Answer.typing(ONE_KEY, command.split(" ")).out()).contains("  assumed    what else the cluster has")
                .startsWith("In doubt: the check has 1 finding that this prediction may not take into account.\n  FEN-11     " + MESSAGE);
        assertThat(Answer.typing(ONE_KEY, (command + " --format json").split(" ")).out()).contains("\"doubts\"", MESSAGE);
    }

    @Test
    void theyAreSoughtInWhatThePredictionTakesForTheWhole() {
        assertThat(Answer.typing("""
                pcs cluster setup shop n1 n2 n3
                pcs resource create db ocf:heartbeat:pgsql node_list="a b" promotable notify=true
                """, "simulate", "-").lines("RES-36")).hasSize(1);
    }

    @Test
    void whatThePredictionShowsIsNoDoubt() {
        String unfenced = ONE_KEY.replace("n1,n2,n3", "n1");

        assertThat(Answer.typing(unfenced, "check", "-").out()).contains("FEN-03");
        assertThat(Answer.typing(unfenced, "simulate", "-", "--fail", "n2").out()).contains("n2 cannot be fenced")
                .doesNotContain("In doubt");
    }

    @Test
    void whatAnAgentDoesOfItsOwnIsOneThoughItIsNoError() {
        assertThat(Answer.typing("""
                pcs cluster setup shop n1 n2 n3
                pcs resource create hana ocf:suse:SAPHana SID=HA1 InstanceNumber=10 promotable
                """, "simulate", "-").lines("RES-62")).singleElement().asString().contains("AUTOMATED_REGISTER is off");
    }

    @Test
    void aWarningIsOneUnlessThePredictionShowsIt() {
        Answer answer = Answer.typing("""
                pcs cluster setup shop n1 n2
                pcs stonith create f1 fence_ipmilan ip=192.0.2.1 username=u password=p lanplus=1 method=cycle pcmk_host_list=n1
                pcs stonith create f2 fence_ipmilan ip=192.0.2.2 username=u password=p lanplus=1 pcmk_host_list=n2
                """, "simulate", "-", "--do", "split:n1/n2");

        assertThat(answer.lines("FEN-32")).hasSize(1);
        assertThat(answer.lines("FEN-28")).isEmpty();
        assertThat(answer.lines("warning")).isNotEmpty();
    }

    @Test
    void whatTheProfileSwitchesOffIsNone(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("team.yaml"), "severities: {FEN-11: off}\n");
        Path design = Files.writeString(folder.resolve("shop.yaml"), Answer.typing(ONE_KEY, "import", "-", "-o", "-").out());
        assertThat(Answer.to("simulate", design.toString()).out()).contains("FEN-11");

        Files.writeString(design, "settings: {profile: team.yaml}\n", StandardOpenOption.APPEND);
        assertThat(Answer.to("simulate", design.toString()).out()).startsWith("at rest");
    }

    @Test
    void aKeyThatAllShareFencesNobody() {
        assertThat(Answer.typing(ONE_KEY, "simulate", "-", "--fail", "n1").out()).contains("n1 cannot be fenced",
                "paths cannot take the key 1 from n1 alone");
    }

    @Test
    void anArbiterThatIsDrawnOnANodeIsNone() {
        String design = "src/main/resources/lessons/06-the-arbiter-in-the-ring/start.yaml";

        assertThat(Answer.to("check", design).out()).contains("QUO-20");
        assertThat(Answer.to("simulate", design, "--fail", "node1").out()).contains("arbiter").doesNotContain("In doubt");
    }
}
