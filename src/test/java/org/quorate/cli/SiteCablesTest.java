package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.model.Design;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import tools.jackson.databind.JsonNode;

/// An uplink between sites without a site link is a cable that can be cut.
class SiteCablesTest {

    private static final String SHIP = "src/test/resources/cases/window-ship/ship.yaml";
    private static final String CABLE = "cable:sw-east/sw-west";
    private static final String ROOMS = """
            quorate: 6
            design: {pacemaker: 2.1.7}
            goals: [{survive: [site]}]
            topology:
              sites: [{name: east}, {name: west}, {name: lobby}]
              siteLinks: [{name: east-lobby, from: east, to: lobby}, {name: west-lobby, from: west, to: lobby}]
              networks:
                - {name: ring0, purpose: cluster, subnet: 10.0.0.0/24}
                - {name: lan, purpose: service, subnet: 10.0.1.0/24}
              switches:
                - {name: sw-east, place: east, networks: [ring0, lan]}
                - {name: sw-west, place: west, networks: [ring0, lan], uplinks: [sw-east]}
              hosts:
                - name: n1
                  place: east
                  watchdog: /dev/watchdog
                  controller: {address: 10.0.9.1}
                  ports: [{network: ring0, address: 10.0.0.1}, {network: lan}]
                - name: n2
                  place: west
                  watchdog: /dev/watchdog
                  controller: {address: 10.0.9.2}
                  ports: [{network: ring0, address: 10.0.0.2}, {network: lan}]
            cluster:
              name: prod
              corosync: {links: [{number: 0, network: ring0}]}
              quorumDevices:
                - {name: qnetd, place: lobby, net: {host: qnetd.example.org, algorithm: ffsplit},
                   options: {votes: 1, sync_timeout: 15000, timeout: 5000}}
              sbd: {options: {SBD_WATCHDOG_TIMEOUT: 20, SBD_DELAY_START: 'yes'}}
              nodes: [{node: n1, nodeId: 1}, {node: n2, nodeId: 2}]
              properties: {stonith-watchdog-timeout: 40s, stonith-timeout: 100s}
              resourceDefaults: {resource-stickiness: 100}
              resources:
                - {primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.0.1.80, cidr_netmask: 24}}
              fencing: {by: [controller, watchdog], secret: bmc-password}
            """;

    private static String withGateways(String east, String west) {
        return ROOMS.replace("{name: east}", "{name: east%s}".formatted(east.isEmpty() ? "" : ", gateway: " + east))
                .replace("{name: west}", "{name: west%s}".formatted(west.isEmpty() ? "" : ", gateway: " + west));
    }

    private static List<String> conditions(CheckAnswer answer) {
        return answer.json().path("goals").path(0).path("conditions").valueStream()
                .map(each -> each.path("object").asString() + " " + each.path("fact").asString()).toList();
    }

    private static List<String> failures(String design) {
        JsonNode sweep = JsonAnswers.parse(JsonAnswers.run(design, List.of("sweep", "-")));
        return sweep.path("failures").valueStream().map(each -> each.path("failed").path(0).asString()).toList();
    }

    @Test
    void sweepCutsTheCableUnlessTheSitesHaveALink() {
        String linked = ROOMS.replace("siteLinks: [", "siteLinks: [{name: fibre, from: east, to: west}, ");

        assertThat(failures(ROOMS)).containsOnlyOnce(CABLE);
        assertThat(failures(ROOMS.replace("east, networks: [ring0, lan]", "east, uplinks: [sw-west]")))
                .containsOnlyOnce(CABLE);
        assertThat(failures(linked)).contains("fibre").doesNotContain(CABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {CABLE, "fail:cable:sw-west/sw-east"})
    void aCutCableSplitsTheClusterAndSeparatesTheBmcs(String event) {
        SimulateAnswer answer = SimulateAnswer.typing(ROOMS, "--do", event);

        assertThat(answer.partitions()).containsExactly("[n1] 2/2 quorate", "[n2] 1/2");
        assertThat(answer.fenced()).containsExactly("n2 by - [watchdog] tried-in-vain");
    }

    @Test
    void theCableDoesNotRunThroughTheSiteOfTheQuorumDevice() {
        assertThat(SimulateAnswer.typing(ROOMS, "--fail", "lobby").partitions()).containsExactly("[n1, n2] 2/2 quorate");
    }

    @Test
    void oneOfTwoCablesIsEnough() {
        assertThat(SimulateAnswer.to(SHIP, "--fail", "cable:sw-1/sw-3").partitions()).hasSize(1);
        assertThat(SimulateAnswer.to(SHIP, "--fail", "cable:sw-1/sw-3,cable:sw-2/sw-4").partitions()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"'', '', unknown, 'east gateway,west gateway'", "true, '', unknown, west gateway", "true, true, met, ''",
            "true, false, not-met, ''", "'', false, not-met, ''", "false, false, unknown, 'east gateway,west gateway'"})
    void clientsNeedAGatewayInTheSiteThatRemains(String east, String west, String verdict, String asked) {
        CheckAnswer answer = CheckAnswer.typing(withGateways(east, west));

        assertThat(GoalCases.verdicts(answer)).containsExactly("vip site " + verdict);
        assertThat(String.join(",", conditions(answer).stream().sorted().toList())).isEqualTo(asked);
    }

    @Test
    void aGatewayThatDecidesNothingIsNotAsked() {
        String withoutClients = ROOMS.replaceAll("agent: 'ocf:heartbeat:IPaddr2'.*", "agent: 'systemd:batch'}");

        assertThat(GoalCases.verdicts(CheckAnswer.typing(withoutClients))).containsExactly("vip site met");
    }

    @Test
    void aRoomWithoutALinkReachesTheQuorumDeviceThroughTheOther() {
        String design = withGateways("true", "true").replace(", {name: west-lobby, from: west, to: lobby}", "");

        assertThat(SimulateAnswer.typing(design, "--fail", "west").partitions()).containsExactly("[n1] 2/2 quorate");
        assertThat(SimulateAnswer.typing(design, "--fail", "east").partitions()).containsExactly("[n2] 1/2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"engine", "bridge"})
    void theWayToAQuorumDeviceWithoutLinksIsAssumedForBothRooms(String room) {
        SimulateAnswer answer = SimulateAnswer.to(SHIP.replace("ship.", "ship-qdevice."), "--fail", room);

        assertThat(answer.partitions()).singleElement().asString().endsWith("3/3 quorate");
        assertThat(answer.assumed()).containsKey("whether qnetd is reachable");
    }

    @Test
    void theWayToAQuorumDeviceWithoutLinksIsACondition() throws IOException {
        String design = Files.readString(Path.of(SHIP.replace("ship.", "ship-qdevice.")));

        assertThat(conditions(CheckAnswer.typing(design))).contains("engine gateway", "bridge gateway");
    }

    @ParameterizedTest
    @ValueSource(strings = {"engine", "bridge"})
    void aColdStartCanLackASite(String room) {
        SimulateAnswer answer = SimulateAnswer.to(SHIP, "--do", "cold-start-without:" + room);

        assertThat(answer.partitions()).singleElement().asString().endsWith("2/3");
        assertThat(answer.node("alarm")).isEqualTo("-");
    }

    @ParameterizedTest
    @CsvSource({"sw-east, cable:core/sw-west", "sw-west, cable:sw-east/core"})
    void anAcceptedRiskFollowsTheNamesOfBothSwitches(String renamed, String failure) {
        Design design =
                GoalCases.parsed(ROOMS + "settings: {waivers: [{rule: GOAL-01, failure: '%s', reason: Armoured}]}\n".formatted(CABLE));

        Design after = Edit.rename(design.topology().named(Switch.class, renamed).orElseThrow().id(), "core").apply(design);

        assertThat(after.settings().waivers().getFirst().failure()).contains(failure);
    }
}
