package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Settings;
import org.quorate.rules.catalogue.RuleCatalogue;

class CheckerTest {

    private static final Designs WRONG = Designs.cluster().nodes(3).quorum("two_node", "1");
    private final Checker checker = new Checker(RuleCatalogue.standard());

    @Test
    void inParallelItFindsTheSameInTheSameOrder() {
        Design design = Designs.cluster().node("a").node("A").quorum("two_node", "1").quorum("expected_votes", "9")
                .settings(new Settings(List.of(), Map.of("NOD-01", "off"))).design();
        CheckResult result = checker.check(design);
        assertThat(List.of(result.findings(), result.muted(), result.unjudged())).noneMatch(List::isEmpty);
        assertThat(checker.checkInParallel(design, Facts.of(design.topology()))).usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*fixes").isEqualTo(result);
    }

    @Test
    void severityIsThatOfThePage() {
        assertThat(of("QUO-04", WRONG)).extracting(Finding::severity).containsExactly(Severity.ERROR);
    }

    @Test
    void settingsGiveAnotherSeverity() {
        assertThat(of("QUO-04", with(new Settings(List.of(), Map.of("QUO-04", "info")))))
                .extracting(Finding::severity).containsExactly(Severity.INFO);
    }

    @Test
    void whatIsOffIsMuted() {
        CheckResult result = checker.check(with(new Settings(List.of(), Map.of("QUO-04", "off"))).design());
        assertThat(result.findings()).extracting(Finding::rule).doesNotContain("QUO-04");
        assertThat(result.muted()).extracting(each -> each.finding().rule(), CheckResult.Muted::waiver)
                .containsExactly(tuple("QUO-04", Optional.empty()));
    }

    @Test
    void aWaiverForAnObjectMutesItsFindingsOnly() {
        Designs twice = Designs.cluster().node("a").node("A").node("b").node("B");
        Settings settings = new Settings(List.of(new Settings.Waiver("NOD-01", Optional.of(Designs.id("b")), "moves next week")), Map.of());
        CheckResult result = checker.check(twice.settings(settings).design());
        assertThat(result.findings()).filteredOn(finding -> finding.rule().equals("NOD-01"))
                .extracting(Finding::subjects).containsExactly(List.of(Designs.id("a"), Designs.id("A")));
        assertThat(result.muted()).extracting(CheckResult.Muted::reason).containsExactly("moves next week");
    }

    @Test
    void aWaiverForOneOfSeveralHidesThatOneAlone() {
        Settings settings = new Settings(List.of(new Settings.Waiver("RES-24", Optional.of(Designs.id("B")), "It cannot be asked.")), Map.of());
        CheckResult result = checker.check(Designs.cluster().nodes(2).resource("A").resource("B").resource("C").settings(settings).design());
        assertThat(result.findings()).filteredOn(finding -> finding.rule().equals("RES-24")).extracting(Finding::subjects)
                .containsExactly(List.of(Designs.id("A"), Designs.id("C")));
        assertThat(result.muted()).extracting(muted -> muted.finding().subjects()).containsExactly(List.of(Designs.id("B")));
    }

    @Test
    void aWaiverHoldsUntilItsDay() {
        Settings.Waiver waiver = new Settings.Waiver("QUO-04", Optional.empty(), "A third node comes.", "A. Miller",
                Optional.of(LocalDate.of(2030, 3, 1)), Optional.empty());
        Design design = with(new Settings(List.of(waiver), Map.of())).design();

        assertThat(on(LocalDate.of(2030, 2, 28)).check(design).muted()).extracting(CheckResult.Muted::waiver).containsExactly(Optional.of(waiver));
        assertThat(on(LocalDate.of(2030, 3, 1)).check(design).findings()).filteredOn(finding -> finding.rule().equals("QUO-04"))
                .singleElement().satisfies(finding -> assertThat(finding.because())
                        .anyMatch(fact -> fact.contains("2030-03-01") && fact.contains(waiver.by()) && fact.contains(waiver.reason())));
    }

    @Test
    void theDesignCountsBeforeTheProfile() {
        Checker strict = new Checker(RuleCatalogue.standard(), Map.of("QUO-04", "off", "FEN-02", "off"), LocalDate::now);
        CheckResult result = strict.check(with(new Settings(List.of(), Map.of("QUO-04", "info"))).design());

        assertThat(result.findings()).filteredOn(finding -> finding.rule().equals("QUO-04")).extracting(Finding::severity).containsExactly(Severity.INFO);
        assertThat(result.muted()).extracting(muted -> muted.finding().rule()).containsOnly("FEN-02");
        String byDesign = checker.check(with(new Settings(List.of(), Map.of("FEN-02", "off"))).design()).muted().getFirst().reason();
        assertThat(result.muted().getFirst().reason()).as("the reason names the profile").isNotEqualTo(byDesign);
    }

    private static Checker on(LocalDate day) {
        return new Checker(RuleCatalogue.standard(), Map.of(), () -> day);
    }

    @Test
    void theWorstComesFirst() {
        assertThat(checker.check(WRONG.design()).findings()).extracting(Finding::severity).isSorted();
    }

    @Test
    void ofOneSeverityTheWorstHarmComesFirst() {
        assertThat(checker.check(WRONG.design()).findings()).filteredOn(finding -> finding.severity() == Severity.ERROR)
                .extracting(finding -> RuleCatalogue.standard().page(finding.rule()).flatMap(RulePage::harm).orElseThrow()).isSorted()
                .contains(Harm.DATA_DAMAGED, Harm.RECOVERY_HANGS);
    }

    private static Designs with(Settings settings) {
        return Designs.cluster().nodes(3).quorum("two_node", "1").settings(settings);
    }

    private List<Finding> of(String rule, Designs designs) {
        return checker.check(designs.design()).findings().stream().filter(finding -> finding.rule().equals(rule)).toList();
    }
}
