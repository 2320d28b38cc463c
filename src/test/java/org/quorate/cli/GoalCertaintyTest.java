package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.rules.catalogue.RuleCatalogue;
import tools.jackson.databind.JsonNode;

/// Changes a design that meets its goals in ways that must, or must not, change the verdict.
class GoalCertaintyTest {

    private static final String SOUND = GoalCases.text("replicated-nfs", "{services: [nfs], survive: [crash, host], within: 180}");
    private static final String UNCOLOCATED = SOUND.replaceAll(".*colocation: c.*\n", "");

    private static String with(String primitive, String keys) {
        return SOUND.replace("primitive: " + primitive + ",", "primitive: " + primitive + ", " + keys + ",");
    }

    private static void assertVerdicts(String design, String crash, String host) {
        assertThat(GoalCases.verdicts(CheckAnswer.typing(design))).containsExactly("nfs crash " + crash, "nfs host " + host);
    }

    private static int hostDowntime(String design) {
        return CheckAnswer.typing(design).json().at("/goals/1/downtime").asInt();
    }

    @Test
    void aCrashWithoutAMonitorIsNotRecovered() {
        assertVerdicts(with("srv", "operations: []"), "not-met", "met");
    }

    @Test
    void thePromotedRoleNeedsItsOwnMonitor() {
        String design = with("drbd", "operations: [{name: monitor, interval: 30s}]");
        assertVerdicts(design, "not-met", "met");
        CheckAnswer.typing(design).only("GOAL-01").cites("drbds", "monitor");
    }

    @Test
    void aFindingAboutAResourceConcernsOnlyTheServicesThatNeedIt() {
        assertThat(GoalCases.verdicts(CheckAnswer.typing(UNCOLOCATED.replace("services: [nfs], ", ""))))
                .containsExactly("drbds crash met", "drbds host met", "nfs crash unknown", "nfs host unknown");
        String sameInterval = "operations: [{name: monitor, interval: 10s}, {name: monitor, interval: 10s, role: Promoted}]";
        assertVerdicts(with("drbd", sameInterval), "unknown", "unknown");
    }

    @Test
    void theMatrixNamesTheFindingWithOrWithoutAnEarlierCheck() {
        Design design = GoalCases.parsed(UNCOLOCATED);
        Checker checker = new Checker(RuleCatalogue.standard());
        assertThat(DesignCheck.of(checker, design).assess(GoalScope.REQUIRED).goals().required()).hasSize(2)
                .isEqualTo(DesignCheck.of(checker, design).goals().required())
                .isEqualTo(DesignCheck.of(checker, design).goals(GoalScope.ALL).required())
                .allSatisfy(cell -> assertThat(cell.detail()).contains("RES-26"));
    }

    @Test
    void aFindingAboutFencingConcernsOnlyFailuresThatNeedFencing() {
        assertVerdicts(SOUND + "  properties: {stonith-timeout: 10s}\n", "met", "unknown");
    }

    @Test
    void anAcceptedFindingGivesAcceptedAndAdviceLeavesTheVerdict() {
        assertVerdicts(UNCOLOCATED + "settings: {waivers: [{rule: RES-26, reason: r}]}\n", "accepted", "accepted");
        assertVerdicts(with("srv", "operations: [{name: monitor, interval: 10s}]") + "settings: {severities: {RES-23: error}}\n",
                "met", "met");
    }

    @Test
    void aGroupWithADisabledMemberIsUnknown() {
        assertVerdicts(with("ip", "meta: {target-role: Stopped}"), "unknown", "unknown");
    }

    @Test
    void eachStartWaitsForItsStartDelay() {
        int usual = hostDowntime(SOUND);
        assertThat(hostDowntime(with("srv", "operations: [{name: start, meta: {start-delay: 300s}}]"))).isEqualTo(usual + 300);
        // one promotion and two starts; the address starts during the grace period of NFS
        assertThat(hostDowntime(SOUND + "  operationDefaults: {start-delay: 10s}\n")).isEqualTo(usual + 30);
    }

    @Test
    void theFailureAndTheNewPromotionScoreEachCostATransitionDelay() {
        assertThat(hostDowntime(SOUND + "  properties: {transition-delay: 300s}\n")).isEqualTo(hostDowntime(SOUND) + 600);
    }

    @Test
    void anOutageThatNeedsNoMoveIsReplayedWithoutOne() {
        CheckAnswer answer = CheckAnswer.typing(GoalCases.text("two-rooms-one-vote-short", "{services: [pacs], survive: [site]}"));
        assertThat(answer.json().at("/goals/0/replay")).map(JsonNode::asString).containsExactly("--fail", "room-a");
    }

    @Test
    @Tag("wording")
    void theHeadlineCountsServicesWithoutGoalsSeparately() {
        assertThat(Answer.typing(SOUND, "check", "-").out()).contains("1 service meets its goals; 1 has no goal.");
    }

    @Test
    void overloadedNodesMissTheGoal() {
        String design = with("srv", "utilization: {memory: 32}").replace("{node: n1..n3}",
                "{node: n1, utilization: {memory: 64}}, {node: n2..n3, utilization: {memory: 8}}");

        assertVerdicts(design, "met", "not-met");
    }

    @Test
    void aBlockingRemoteConnectionMissesTheGoal() {
        String design =
                SOUND.replace("n1..n3, controller", "n1..n4, controller").replaceAll("(?s)  resources:.*Promoted, score: INFINITY}", """
                          resources:
                            - {primitive: nfs, agent: "systemd:nfs"}
                            - {primitive: n4, agent: "ocf:pacemaker:remote", operations: [{name: monitor, interval: 30s, on-fail: block}]}
                        """);

        assertVerdicts(design.replace(", on-fail: block", ""), "met", "met");
        assertVerdicts(design, "met", "not-met");
    }
}
