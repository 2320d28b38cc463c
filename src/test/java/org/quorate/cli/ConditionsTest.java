package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// A verdict that depends on a missing fact names that fact.
class ConditionsTest {

    private static final String QNETD = "qnetd-without-place";

    private static String file(String name) {
        return "src/test/resources/cases/conditions/" + name + ".yaml";
    }

    private static String text(String name) throws IOException {
        return Files.readString(Path.of(file(name)));
    }

    private static JsonNode goal(CheckAnswer answer, String kind) {
        return answer.json().path("goals").valueStream().filter(goal -> goal.path("kind").asString().equals(kind)).findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"qnetd-without-place, site, qnetd, place", "sbd-disk-on-no-array, site, fence-sbd, volume",
            "array-without-place, site, arr, place", "mount-on-no-array, site, fs, volume", "array-linked-to-nothing, site, arr, volume",
            "switch-without-networks, network, n1/port1, switch", "network-without-subnet, network, lan, subnet",
            "array-without-ports, network, arr, ports", "link-without-port, network, n3, ports",
            "vm-link-without-host-port, network, h2, ports", "array-on-cluster-switch, network, docs, volume"})
    void aMissingFactIsACondition(String name, String kind, String object, String fact) {
        JsonNode goal = goal(CheckAnswer.to(file(name)), kind);

        assertThat(goal.path("verdict").asString()).isEqualTo("unknown");
        assertThat(goal.path("conditions").valueStream().map(each -> each.path("object").asString() + " " + each.path("fact").asString()))
                .contains(object + " " + fact);
    }

    @Test
    void aHostWithoutAStoragePortMakesTheNetworkGoalConditional() throws IOException {
        String design = text("complete").replace("        - {network: san, through: \"sw-a{n}\"}\n", "")
                .replace("        - {network: san, through: \"sw-b{n}\"}\n", "") + "goals: [{survive: [network]}]\n";

        assertThat(goal(CheckAnswer.typing(design), "network").path("missing").asString()).startsWith("Met if the storage path of n");
    }

    @Test
    void aBondMayEndAtOneSwitchWhileCorosyncKeepsWorking() throws IOException {
        String design =
                text("complete").replaceAll("(- \\{network: \\w+), through: \"sw-[ab]\\{n}\"", "$1") + "goals: [{survive: [network]}]\n";

        assertThat(goal(CheckAnswer.typing(design), "network").path("conditions").valueStream().map(each -> each.path("fact").asString()))
                .contains("switch");
    }

    @Test
    void onlyTheKindThatTheFactCanChangeIsConditional() {
        CheckAnswer answer = CheckAnswer.to(file(QNETD));

        assertThat(GoalCases.verdicts(answer)).containsExactly("shop host met", "shop site unknown");
        assertThat(goal(answer, "site").path("missing").asString()).isEqualTo("Met if qnetd is in neither east nor west.");
    }

    @Test
    void aConditionalGoalIsNotCalledPassedAndFailsOnlyAStricterCheck() {
        Answer answer = Answer.to("check", file(QNETD));

        assertThat(answer.code()).isZero();
        assertThat(answer.out()).startsWith("Check incomplete: 0 errors, 0 warnings").contains("Met if qnetd is in neither east");
        assertThat(Answer.to("check", file(QNETD), "--fail-on", "warning").code()).isOne();
    }

    @Test
    void aGoalThatIsMissedUnderTheBestAnswerIsNotMet() throws IOException {
        String oneSite = text(QNETD).replace("name: n2, place: west", "name: n2, place: east");

        assertThat(GoalCases.verdicts(CheckAnswer.typing(oneSite))).contains("shop site not-met");
    }

    @ParameterizedTest
    @CsvSource({"'place: lobby, ', met", "'', unknown"})
    void aRoomReachesQnetdWithoutTheRoomThatItsSwitchesAreUplinkedTo(String place, String verdict) throws IOException {
        String design = text("uplinked-room").replace("place: lobby, ", place);

        assertThat(GoalCases.verdicts(CheckAnswer.typing(design))).containsExactly("shop site " + verdict);
    }

    @Test
    void aSiteWithoutLinksMayDependOnAnother() throws IOException {
        String unlinked = text("uplinked-room").replaceAll(".*name: (east|west)-lobby.*\n", "");

        assertThat(goal(CheckAnswer.typing(unlinked), "site").path("missing").asString())
                .isEqualTo("Met if lobby stays connected when east or west fails.");
    }

    @Test
    void aSiteThatIsLinkedThroughOneRoomIsNoAnswer() throws IOException {
        String design = text("uplinked-room").replaceAll(".*name: west-lobby.*\n", "").replace("place: lobby, ", "");

        assertThat(goal(CheckAnswer.typing(design), "site").path("missing").asString())
                .isEqualTo("Met if qnetd is in none of east, lobby and west.");
    }

    @Test
    void switchesWithoutHostsMayShareTheirUplink() throws IOException {
        String leaves = "    - {name: leaf1..leaf2, place: rack1, networks: [san], supplies: [{source: pdu-a1}, {source: pdu-b1}]}\n";
        String design = text("complete").replace("topology:", "goals: [{survive: [network]}]\ntopology:")
                .replace(", mirrors: [array2], witness: lobby", "")
                .replace("  switches:\n", "  switches:\n" + leaves)
                .replace("{network: san, through: sw-a1}, {network: san, through: sw-b1}",
                        "{network: san, through: leaf1}, {network: san, through: leaf2}");

        assertThat(goal(CheckAnswer.typing(design), "network").path("conditions").valueStream().map(each -> each.path("fact").asString()))
                .containsExactly("uplinks", "uplinks");
    }

    @Test
    void anAcceptedAssumptionIsNeverMet() throws IOException {
        String accepted =
                text(QNETD) + "settings:\n  waivers: [{rule: GOAL-01, object: qnetd, failure: 'assumed:place', reason: Rented}]\n";

        JsonNode goal = goal(CheckAnswer.typing(accepted), "site");

        assertThat(goal.path("verdict").asString()).isEqualTo("accepted");
        assertThat(goal.at("/conditions/0/accepted").asBoolean()).isTrue();
    }

    @Test
    void aDatabaseThatStartsInTheTimeLeftMeetsItsGoal() throws IOException {
        String untimed = text("array-linked-to-nothing").replace(", times: {start: 10}", ", description: db").replace("{survive: [site]}",
                "{survive: [host], within: 200}").replace("{group: db, members: [vip, pg]}", """
                        {group: db, members: [fs, vip, pg]}
                            - primitive: fs
                              agent: ocf:heartbeat:Filesystem
                              parameters: {device: '172.20.20.200:/pg', directory: /srv/pg, fstype: nfs}""");
        String condition = goal(CheckAnswer.typing(untimed), "host").at("/conditions/0/condition").asString();
        assertThat(condition).matches("pg starts within \\d+ s");

        String timed = untimed.replace("description: db", "times: {start: %s}".formatted(condition.replaceAll("\\D", "")));

        assertThat(GoalCases.verdicts(CheckAnswer.typing(timed))).containsExactly("db host met");
    }
}
