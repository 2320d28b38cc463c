package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Stated;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.JsonAnswers;
import org.quorate.cli.SimulateAnswer;
import org.quorate.rules.catalogue.RuleCatalogue;
import tools.jackson.databind.JsonNode;

class DoubtsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final String ONE_KEY = """
            pcs cluster setup shop n1 n2 n3
            pcs stonith create paths fence_mpath devices=/dev/mapper/a key=1 pcmk_host_list=n1,n2,n3 meta provides=unfencing
            """;

    @ParameterizedTest
    @MethodSource("org.quorate.rules.RemedyLawTest#clusters")
    void everyErrorIsShownOrNamed(Path cluster) throws Exception {
        RemedyLawTest.read(cluster).ifPresent(design -> PredictionLaw.hold(design, CHECKER.check(design).findings()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"simulate -", "simulate - --fail n1", "simulate - --rolling", "sweep -"})
    void everyPredictionHasThem(String command) {
        JsonNode json = JsonAnswers.typing(ONE_KEY, command.split(" "));

        assertThat(json.path("doubts").findValuesAsString("rule")).containsExactly("FEN-11");
        Stated.assertIn(json.at("/doubts/0/message").asString(), "n1", "n2", "n3", "1");
        assertThat(json.path("assumed")).isNotEmpty();
        assertThat(Answer.typing(ONE_KEY, command.split(" ")).out()).contains("FEN-11");
    }

    @Test
    void theyAreSoughtInWhatThePredictionTakesForTheWhole() {
        assertThat(SimulateAnswer.typing("""
                pcs cluster setup shop n1 n2 n3
                pcs resource create db ocf:heartbeat:pgsql node_list="a b" promotable notify=true
                """).doubts()).containsOnlyOnce("RES-36");
    }

    @Test
    void whatThePredictionShowsIsNoDoubt() {
        String unfenced = ONE_KEY.replace("n1,n2,n3", "n1");

        SimulateAnswer answer = SimulateAnswer.typing(unfenced, "--fail", "n2");

        assertThat(CheckAnswer.typing(unfenced).rules()).contains("FEN-03");
        assertThat(answer.unfenced()).containsExactly("n2 []");
        assertThat(answer.doubts()).isEmpty();
    }

    @Test
    void predictedAgentBehaviourIsNoDoubt() {
        assertThat(SimulateAnswer.typing("""
                pcs cluster setup shop n1 n2 n3
                pcs resource create hana ocf:suse:SAPHana SID=HA1 InstanceNumber=10 promotable
                """).doubts()).doesNotContain("RES-62");
    }

    @Test
    void aWarningIsOneUnlessThePredictionShowsIt() {
        SimulateAnswer answer = SimulateAnswer.typing("""
                pcs cluster setup shop n1 n2
                pcs stonith create f1 fence_ipmilan ip=192.0.2.1 username=u password=p lanplus=1 method=cycle pcmk_host_list=n1
                pcs stonith create f2 fence_ipmilan ip=192.0.2.2 username=u password=p lanplus=1 pcmk_host_list=n2
                """, "--do", "split:n1/n2");

        assertThat(answer.doubts()).containsOnlyOnce("FEN-32").doesNotContain("FEN-28");
        assertThat(answer.warnings()).contains("fencing-race");
    }

    @Test
    void whatTheProfileSwitchesOffIsNone(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("team.yaml"), "severities: {FEN-11: off}\n");
        Path design = Files.writeString(folder.resolve("shop.yaml"), Answer.typing(ONE_KEY, "import", "-", "-o", "-").out());
        assertThat(SimulateAnswer.to(design.toString()).doubts()).contains("FEN-11");

        Files.writeString(design, "settings: {profile: team.yaml}\n", StandardOpenOption.APPEND);
        assertThat(SimulateAnswer.to(design.toString()).doubts()).isEmpty();
    }

    @Test
    void aKeyThatAllShareFencesNobody() {
        assertThat(SimulateAnswer.typing(ONE_KEY, "--fail", "n1").states("fenced", "paths", "1").unfenced())
                .containsExactly("n1 [wrong-value]");
    }

    @Test
    void anArbiterThatIsDrawnOnANodeIsNone() {
        String design = "src/main/resources/lessons/06-the-arbiter-in-the-ring/start.yaml";

        SimulateAnswer answer = SimulateAnswer.to(design, "--fail", "node1");

        assertThat(CheckAnswer.to(design).rules()).contains("QUO-20");
        assertThat(answer.partitions()).containsExactly("[node2] 1/2");
        assertThat(answer.doubts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REM-22 | resource create vm-mail ocf:heartbeat:VirtualDomain config=/etc/mail.xml
            REM-22 | resource create web ocf:heartbeat:nginx; constraint location web prefers n1=50
            REM-21 | resource create web ocf:heartbeat:nginx; constraint location web prefers app=50
            REM-23 | resource create web ocf:heartbeat:nginx clone
            RES-55 | resource create web ocf:heartbeat:nginx; resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.8
            CAP-02 | resource utilization vm-app cpu=8; node utilization n1 cpu=4
            CAP-06 | property set placement-strategy=utilization
            """)
    void aResourceThatIsPlacedWhereItMayNotWorkIsADoubt(String rule, String commands) {
        assertThat(SimulateAnswer.typing("""
                pcs cluster setup shop n1 n2 n3
                pcs resource create vm-app ocf:heartbeat:VirtualDomain config=/etc/app.xml meta remote-node=app
                pcs %s
                """.formatted(commands.replace(";", "\npcs"))).doubts()).contains(rule);
    }

    @ParameterizedTest
    @CsvSource({"--do standby:n3, ''", "--fail n3, ''", "--do standby:n1, RES-23", "--fail n1, FEN-32 RES-23"})
    void aFindingThatCannotChangeThePredictionIsNoDoubt(String events, String rules) {
        assertThat(String.join(" ", SimulateAnswer.typing("""
                pcs cluster setup shop n1 n2 n3
                pcs property set stonith-timeuot=90s --force
                pcs stonith create f1 fence_ipmilan ip=192.0.2.1 username=u password=p lanplus=1 method=cycle pcmk_host_list=n1
                pcs stonith create f3 fence_ipmilan ip=192.0.2.3 username=u password=p lanplus=1 pcmk_host_list=n3
                pcs resource create web ocf:heartbeat:apache op stop timeout=5s
                pcs constraint location web prefers n1=50
                """, events.split(" ")).doubts())).isEqualTo(rules);
    }

    @ParameterizedTest
    @ValueSource(strings = {"simulate -", "simulate - --fail n1", "sweep -"})
    void commandsWithoutAFenceDeviceAreADoubt(String command) {
        JsonNode json = JsonAnswers.typing("pcs cluster setup shop n1 n2\npcs resource create app Dummy\n", command.split(" "));
        assertThat(json.path("doubts").findValuesAsString("rule")).containsExactly("FEN-02");
    }
}
