package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// The times of operations decide goal verdicts.
class OperationTimesTest {

    private static String design(String goal, String resources) {
        return """
                quorate: 5
                goals: [%s]
                topology:
                  networks: [{name: ring, purpose: cluster, subnet: 10.0.1.0/24}, {name: mgmt, purpose: management, subnet: 10.0.9.0/24}]
                  hosts:
                    - {name: n1, controller: {address: 10.0.9.11}, ports: [{network: ring, address: 10.0.1.11}]}
                    - {name: n2, controller: {address: 10.0.9.12}, ports: [{network: ring, address: 10.0.1.12}]}
                    - {name: n3, controller: {address: 10.0.9.13}, ports: [{network: ring, address: 10.0.1.13}]}
                cluster:
                  name: c
                  corosync: {links: [{number: 0, network: ring}]}
                  nodes: [{node: n1, nodeId: 1}, {node: n2, nodeId: 2}, {node: n3, nodeId: 3}]
                  resourceDefaults: {resource-stickiness: 100}
                  resources: [%s]
                  fencing: {by: [controller], secret: bmc}
                """.formatted(goal, resources);
    }

    /// A crash costs 5 s to detect, 0.5 s to plan, 2 s to stop and the start.
    private static String crashing(int within, String settings) {
        return design("{survive: [crash], within: %d}".formatted(within),
                "{primitive: app, agent: 'ocf:pacemaker:Dummy', %s}".formatted(settings));
    }

    private static JsonNode goal(String design) {
        return CheckAnswer.typing(design).json().get("goals").get(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            times: {start: 400}                      | not-met | RES-70
            times: {stop: 400}                       | met     | RES-70
            operations: [{name: start, timeout: 1s}, {name: monitor, interval: 10s}] | unknown | RES-71
            """)
    void aStatedTimeFailsAndAnEstimateIsInDoubt(String settings, String verdict, String rule) {
        CheckAnswer answer = CheckAnswer.typing(crashing(600, settings));
        assertThat(answer.json().get("goals").get(0).get("verdict").asString()).isEqualTo(verdict);
        assertThat(answer.rules()).contains(rule);
    }

    @Test
    void aStopThatTimesOutAlsoCountsForUnrelatedServices() {
        String design = design("{services: [web], survive: [crash], within: 15}",
                "{primitive: web, agent: 'ocf:pacemaker:Dummy'}, {primitive: app, agent: 'ocf:pacemaker:Dummy', times: {stop: %d}}");
        assertThat(goal(design.formatted(2)).get("verdict").asString()).isEqualTo("met");
        JsonNode missed = goal(design.formatted(400));
        assertThat(missed.get("verdict").asString()).isEqualTo("not-met");
        assertThat(missed.get("failure").asString()).contains("app");
    }

    @Test
    void theRecoveryOfASweepEndsBeforeTheBoot() {
        String design = design("", "{primitive: vm, agent: 'ocf:heartbeat:VirtualDomain', times: {boot: %d}}");
        assertThat(recoveries(design.formatted(500))).isNotEmpty().isEqualTo(recoveries(design.formatted(0)));
    }

    private static List<String> recoveries(String design) {
        return Pattern.compile("\"typical\" *: *[\\d.]+").matcher(Answer.typing(design, "sweep", "-", "--format", "json").out()).results()
                .map(MatchResult::group).toList();
    }

    @Test
    void aMarginBelowAFifthIsReported() {
        assertThat(goal(crashing(20, "times: {start: 9}")).get("tightMargin").asInt(-1)).isEqualTo(3);
        assertThat(goal(crashing(20, "times: {start: 8}")).get("tightMargin").isNull()).isTrue();
        assertThat(goal(crashing(20, "times: {start: 15}")).get("tightMargin").isNull()).as("not met").isTrue();
    }

    @Test
    void theTightestOfTwoGoalsCounts() {
        String goals = "{services: [app], survive: [crash], within: 600}, {services: [app], survive: [crash], within: 10}";
        assertThat(goal(design(goals, "{primitive: app, agent: 'ocf:pacemaker:Dummy'}")).get("tightMargin").asInt(-1)).isZero();
    }

    @Test
    @Tag("wording")
    void everyOutputNamesTheMargin() {
        String design = crashing(20, "times: {start: 11}");
        assertThat(Answer.typing(design, "check", "-").out()).contains("app has only 1 s to spare");
        assertThat(Answer.typing(design, "sweep", "-").out()).contains("met, 1 s to spare");
        assertThat(Answer.typing(design, "export", "-", "--format", "report").out()).containsPattern("<small>1.s to spare");
    }

    @Test
    void anUntimedPromotionInABundleIsACondition() {
        JsonNode goal = goal(design("{survive: [host], within: 600}", """
                {primitive: db, agent: 'ocf:heartbeat:redis', times: {start: 5}},
                    {bundle: db-bundle, of: db, container: {engine: podman, options: {image: db, replicas: 3, promoted-max: 1}},
                     network: {options: {control-port: 3124}}}"""));
        assertThat(goal.get("verdict").asString()).isEqualTo("unknown");
        assertThat(goal.get("conditions")).map(each -> each.get("object").asString()).containsExactly("db");
    }

    @Test
    void aStartInABundleFails() {
        assertThat(goal(design("{survive: [crash]}", """
                {primitive: web, agent: 'ocf:heartbeat:apache', times: {start: 300}},
                    {bundle: site, of: web, container: {engine: podman, options: {image: web}},
                     network: {options: {control-port: 3124}}}""")).get("verdict").asString()).isEqualTo("not-met");
    }

    @Test
    void aFormerHanaPrimaryDoesNotDelayTheTakeover() throws Exception {
        String design = CloudZonesTest.inZones().replace("- primitive: hana\n", "- primitive: hana\n      times: {start: 600}\n")
                .replaceAll("AUTOMATED_REGISTER: .*", "AUTOMATED_REGISTER: 'true'");
        SimulateAnswer answer = SimulateAnswer.typing(design, "--do", "crash:hana@hana1");
        assertThat(answer.resources("restarted")).anyMatch(each -> each.startsWith("hana"));
        assertThat(answer.seconds("services", "typical")).allMatch(seconds -> seconds < 600);
    }

    @Test
    void anUnhealthyNodeIsTheCause() {
        String listing = """
                node 1: n1 attributes "#health-disk"=red
                node 2: n2
                primitive app Dummy
                property node-health-strategy=migrate-on-red
                """;
        assertThat(Answer.typing(listing, "simulate", "-", "--why", "app").out().replace('\n', ' ')).contains("#health-disk=red");
    }

    @Test
    void theContainersOfABundleHaveTheDefaultTimeout() {
        String design = design("", "{bundle: proxy, container: {engine: podman, options: {image: proxy}}}");
        CheckAnswer.typing(design).only("RES-23").states("proxy", "20s", "90s");
        assertThat(CheckAnswer.typing(design.replace("  resources:", "  operationDefaults: {timeout: 90s}\n  resources:")).rules())
                .doesNotContain("RES-23");
    }
}
