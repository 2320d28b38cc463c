package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.model.FailureKind.CRASH;
import static org.quorate.model.FailureKind.HOST;
import static org.quorate.model.FailureKind.SITE;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Rules treat a goal like the intention that requires the same.
class RequirementRuleTest {

    private final Checker checker = new Checker(RuleCatalogue.standard());

    private static Designs web(int hosts) {
        return Designs.cluster().hosts(hosts).fenceEach().resource("web");
    }

    private static Designs slow() {
        return web(3).totem("token", "30000");
    }

    private static Designs twoSites() {
        return web(4).site("A").site("B").place("host1", "A").place("host2", "A").place("host3", "B").place("host4", "B");
    }

    private static Designs oneSite() {
        return web(3).site("A").place("host1", "A").place("host2", "A").place("host3", "A");
    }

    private static Designs pair() {
        return web(2).quorum("two_node", "0");
    }

    private static Designs lastMan() {
        return web(4).quorum("last_man_standing", "1");
    }

    private static Designs apart() {
        return web(2).resource("db").colocation("web", "db", "-INFINITY").survive(0);
    }

    private static Design goal(Designs designs, FailureKind kind, Optional<Integer> within, String... services) {
        return designs.design().withGoals(List.of(new ServiceGoal(List.of(services), List.of(kind), within)));
    }

    static Stream<Arguments> errors() {
        return Stream.of(Arguments.of("NET-07", goal(slow(), HOST, Optional.of(60)), slow().failOver(60).design()),
                Arguments.of("DOM-03", goal(twoSites(), SITE, Optional.empty()), twoSites().siteFailOver().design()),
                Arguments.of("QUO-02", goal(pair(), HOST, Optional.empty()), pair().survive(1).design()));
    }

    static Stream<Arguments> others() {
        return Stream.of(Arguments.of("DOM-01", goal(oneSite(), SITE, Optional.empty()), oneSite().siteFailOver().design()),
                Arguments.of("QUO-17", goal(lastMan(), HOST, Optional.empty()), lastMan().survive(1).design()),
                Arguments.of("RES-10", goal(apart(), HOST, Optional.empty()), apart().survive(1).design()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("errors")
    void anAcceptedRiskCausesNoError(String rule, Design withGoal) {
        Settings.Waiver risk = new Settings.Waiver("GOAL-01", Optional.of(Designs.id("web")), "Test cluster", "", Optional.empty(),
                Optional.empty());

        assertThat(checker.check(withGoal.withSettings(Settings.DEFAULT.withWaivers(List.of(risk)))).findings())
                .noneMatch(finding -> finding.rule().equals(rule) && finding.severity() == Severity.ERROR);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"errors", "others"})
    void aGoalCountsLikeItsIntention(String rule, Design withGoal, Design withIntention) {
        // the window keeps the facts when only a goal changes
        Facts facts = Facts.of(withGoal.topology());
        List<String> without = findings(rule, withGoal.withGoals(List.of()), facts);
        assertThat(findings(rule, withGoal, facts)).isNotEqualTo(without)
                .isEqualTo(findings(rule, withIntention, Facts.of(withIntention.topology())));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("errors")
    void oneMissIsOneError(String rule, Design withGoal, Design withIntention) {
        for (Design design : List.of(withGoal, withIntention)) {
            assertThat(missedGoals(design)).isNotEmpty().allSatisfy(missed -> {
                assertThat(missed.severity()).isEqualTo(Severity.WARNING);
                assertThat(missed.counterexample().orElseThrow().reportedBy().orElseThrow().rule()).isEqualTo(rule);
            });
        }
        Settings accepted = Settings.DEFAULT.withWaivers(List.of(new Settings.Waiver(rule, Optional.empty(), "known")));
        assertThat(missedGoals(withGoal.withSettings(accepted))).map(Finding::severity).containsOnly(Severity.ERROR);
    }

    @Test
    void aLimitCountsOnlyIfItsServicesWaitForCorosync() {
        Designs more = slow().resource("cache").clone("caches", "cache").remote("far").resource("backup").confine("backup", "far");
        for (Design design : List.of(goal(more, CRASH, Optional.of(60)), goal(more, HOST, Optional.of(60), "caches", "backup", "absent"))) {
            assertThat(findings("NET-07", design, Facts.of(design.topology()))).singleElement().asString().startsWith("INFO");
        }
    }

    private List<String> findings(String rule, Design design, Facts facts) {
        return checker.check(design, facts, rule::equals).findings().stream().map(each -> each.severity() + " " + each.message()).toList();
    }

    private List<Finding> missedGoals(Design design) {
        Facts facts = Facts.of(design.topology());
        CheckResult all = DesignCheck.of(checker, design, facts).assess(GoalScope.REQUIRED).result();
        return all.findings().stream().filter(each -> each.counterexample().isPresent()).toList();
    }
}
