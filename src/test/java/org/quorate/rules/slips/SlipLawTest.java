package org.quorate.rules.slips;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ProofSize;
import org.quorate.designfile.DesignText;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.Assessment;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.rules.RulePage;
import org.quorate.rules.RuleVerdict;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.rules.slips.HarmlessSlips.Excuse;
import org.quorate.simulate.goal.GoalVerdict;

/// After one slip in a sound design, the file is refused, the check fails, or a goal is no longer plainly met, unless the table of
/// harmless slips says why the design is still sound.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SlipLawTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private final RelevantSlips slips = RelevantSlips.read();
    private final HarmlessSlips harmless = HarmlessSlips.read(Path.of("src/test/resources/slips/harmless.yaml"));

    SlipLawTest() throws IOException, UnusableFileException {
    }

    @Test
    void theDesignsAreSound() throws IOException, UnusableFileException {
        for (SoundDesign design : SoundDesign.all()) {
            assertThat(passes(design.text())).as(design.name()).isTrue();
            assertThat(check(design.text()).orElseThrow().goals().cells()).as(design.name()).isNotEmpty();
        }
    }

    /// An excused slip satisfies the law whatever its result, so the sample has only others.
    @Test
    void holdsForASample() {
        RelevantSlips harmful = new RelevantSlips(slips.all().stream().filter(slip -> harmless.excusing(slip).isEmpty()).toList());

        verify(harmful.sample(1, 150));
    }

    @Tag("full")
    @Test
    void holdsForAllSlips() {
        Set<Excuse> used = verify(slips.sample(2, ProofSize.CURRENT.of(slips.all().size())));

        if (ProofSize.CURRENT.isFull()) {
            assertThat(harmless.all().stream().filter(excuse -> !used.contains(excuse))).as("unused excuses").isEmpty();
        }
    }

    @Test
    void eachExcuseCoversASlip() {
        Set<Excuse> covering = new HashSet<>();
        slips.all().forEach(slip -> covering.addAll(harmless.excusing(slip)));

        assertThat(harmless.all().stream().filter(excuse -> !covering.contains(excuse))).isEmpty();
    }

    @Test
    void slipsOfSettingsKeepTheHardware() {
        for (Slip slip : slips.ofSettings().sample(1, 20)) {
            assertThat(slip.text()).startsWith(slip.design().text().split("\ncluster:", -1)[0]).isNotEqualTo(slip.design().text());
        }
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/slips/reported.txt", delimiter = '|')
    void aFindingNamesTheSlip(String description, String rule, @Nullable String caseId) {
        Slip slip = slip(description);
        List<Finding> findings = check(slip.text()).orElseThrow().assess(GoalScope.VERDICTS).result().findings();

        assertThat(findings)
                .anyMatch(finding -> finding.rule().equals(rule) && (caseId == null || finding.id().caseId().equals(Optional.of(caseId))));
        assertThat(passes(slip.text())).isFalse();
        RulePage page = RuleCatalogue.standard().page(rule).orElseThrow();
        for (Finding finding : findings.stream().filter(each -> each.rule().equals(rule)).toList()) {
            assertThat(List.of(page.why(finding), page.fix(finding))).as("the page has the case").noneMatch(text -> text.startsWith("- "));
        }
    }

    @ParameterizedTest
    @CsvSource({"lms qdevice quorumDevices.options.timeout set 900000, FEN-44",
            "bundle cluster operationDefaults.timeout set 1, RES-71"})
    void theFixRemovesTheFinding(String description, String rule) throws UnusableFileException {
        RuleVerdict.of(rule, DesignText.parse("slip.yaml", slip(description).text()).design()).everyFixRemoves();
    }

    private Slip slip(String description) {
        return slips.all().stream().filter(each -> each.toString().equals(description)).findFirst().orElseThrow();
    }

    /// @return the excuses of the slips that pass
    private Set<Excuse> verify(List<Slip> sample) {
        List<Slip> unexcused = new ArrayList<>();
        Set<Excuse> used = new HashSet<>();
        List<Slip> excused = new ArrayList<>();
        for (Slip slip : sample) {
            boolean passes = passes(slip.text());
            List<Excuse> excuses = harmless.excusing(slip);
            if (passes && !excuses.isEmpty()) {
                used.addAll(excuses);
                excused.add(slip);
            } else if (passes) {
                unexcused.add(slip);
            }
        }
        System.out.printf("%d slips, of which %d pass as harmless by %d rows%n", sample.size(), excused.size(),
                used.stream().map(Excuse::key).distinct().count());
        assertThat(unexcused).as("harmful slips that pass").isEmpty();
        return used;
    }

    static boolean passes(String text) {
        Optional<Assessment> assessment =
                check(text).filter(check -> check.ofRules().count(Severity.ERROR) == 0).map(check -> check.assess(GoalScope.VERDICTS));
        return assessment.isPresent() && assessment.get().result().count(Severity.ERROR) == 0
                && assessment.get().goals().cells().stream().allMatch(cell -> cell.is(GoalVerdict.MET));
    }

    /// Returns empty if the file is refused.
    private static Optional<DesignCheck> check(String text) {
        try {
            return Optional.of(DesignCheck.of(CHECKER, DesignText.parse("slip.yaml", text).design()));
        } catch (UnusableFileException _) {
            return Optional.empty();
        }
    }
}
