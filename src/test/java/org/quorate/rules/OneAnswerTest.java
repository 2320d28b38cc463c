package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advise;
import org.quorate.advice.Advisor;
import org.quorate.advice.PlanStep;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Rack;
import org.quorate.simulate.goal.search.WeakDesigns;

/// Findings do not lead away from the plan for the goals, and do not seem to contradict a met goal.
class OneAnswerTest {

    private static final String NO_DEVICE = "(?s)  quorumDevices:.*?(?=  sbd:)";

    private static Finding finding(Design design, String rule) {
        Checker checker = Advise.CHECKER;
        Facts facts = Facts.of(design.topology());
        return DesignCheck.of(checker, design, facts).assess(GoalScope.REQUIRED).result().findings().stream()
                .filter(each -> each.rule().equals(rule)).findFirst().orElseThrow();
    }

    /// Adds a remote node without services, whose BMC fails with its site.
    private static Design withIdleRemote(String qnetdPlace) {
        return WeakDesigns.read("two-buildings", "place: site1", "place: " + qnetdPlace, "  hosts:\n", """
                $0    - name: idle
                      place: rack-1
                      controller: {address: 10.0.9.77}
                      ports: [{network: ring0, through: sw-1, address: 10.0.0.77}]
                """, "  resources:\n", """
                $0    - {primitive: idle, agent: 'ocf:pacemaker:remote', machine: idle, parameters: {server: 10.0.0.77}}
                    - {primitive: fence-idle, agent: 'stonith:fence_ipmilan',
                       parameters: {ip: 10.0.9.77, username: fencing, password: {secret: bmc}, pcmk_host_list: idle}}
                """);
    }

    @Test
    void aTieBreakerIsNoFixIfAGoalNeedsBothHalves() {
        Design design = WeakDesigns.read("two-buildings", NO_DEVICE, "");
        Finding even = finding(design, "QUO-19");
        Advisor advisor = Advise.advisor(design);

        assertThat(even.fixes()).isEmpty();
        assertThat(even.has(Trait.ADVISED)).isTrue();
        assertThat(advisor.forFinding(even, List.of(even))).isSameAs(advisor.forGoals());
        assertThat(finding(design.withGoals(List.of()), "QUO-19").fixes()).hasSize(1);
    }

    @Test
    void aFailureWithoutAGoalGetsThePlanForTheGoalsIfOnlyThatCuresIt() throws Exception {
        Design design = DesignFile.read(Path.of("src/test/resources/cases/window-ship/two-buildings-one-array.yaml")).design();
        Advisor advisor = Advise.advisor(design);
        List<Finding> findings = Advise.CHECKER.check(design).findings();
        ElementId rack = design.topology().named(Rack.class, "rack-1").orElseThrow().id();
        Finding quorum =
                findings.stream().filter(each -> each.rule().equals("DOM-01") && each.subjects().contains(rack)).findFirst().orElseThrow();

        assertThat(advisor.forFinding(quorum, List.of(quorum))).isSameAs(advisor.forGoals());
        assertThat(advisor.forGoals().steps()).flatMap(PlanStep::lines).anyMatch(line -> line.text().contains("with a witness in site1"));
    }

    @Test
    void aFindingBesideMetGoalsSaysThatTheyAreMet() {
        Finding unfenced = finding(withIdleRemote("qnetd-site"), "DOM-02");

        assertThat(unfenced.message()).endsWith("idle cannot be fenced. The goals are met in spite of this.");
        assertThat(unfenced.severity()).isEqualTo(Severity.ERROR);
        assertThat(finding(withIdleRemote("site2"), "DOM-02").has(Trait.BEYOND_GOALS)).as("the goal is missed").isFalse();
    }
}
