package org.quorate.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.rules.Checker;
import org.quorate.rules.Correction;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.Fixer;
import org.quorate.rules.Fixes;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;
import org.quorate.rules.RulePage;
import org.quorate.rules.catalogue.RuleCatalogue;

class FindingIdTest {

    /// Gives its findings neither subjects nor a case.
    private static final class NoTestResources implements Rule {

        @Override
        public String id() {
            return "ABC-01";
        }

        @Override
        public RulePage page() {
            return new RulePage("ABC-01", "Names", Severity.INFO, RulePage.Kind.HOUSE, Optional.empty(), "Names.", Map.of(), "");
        }

        @Override
        public Stream<Problem> check(Facts facts) {
            return facts.topology().all(Primitive.class).filter(each -> each.name().startsWith("test"))
                    .map(each -> Problem.of(each.name() + " is a test resource.").at(each.name()).fix(Remedy.remove(each)));
        }
    }

    private static Finding about(String... subjects) {
        return new Finding("ABC-01", Severity.ERROR, "", Stream.of(subjects).map(ElementId::new).toList(), List.of(), List.of());
    }

    private static Finding lowConsensus(String consensus) {
        Design design = Designs.cluster().nodes(3).totem("token", "5000").totem("consensus", consensus).design();
        return new Checker(RuleCatalogue.standard()).check(design).findings().stream()
                .filter(finding -> finding.target().option().equals(Optional.of("consensus"))).findFirst().orElseThrow();
    }

    @Test
    void wordingAndNumbersAreNotPartOfIt() {
        Finding finding = lowConsensus("4000");

        assertThat(finding.withMessage("Reworded.").id()).isEqualTo(finding.id()).isEqualTo(lowConsensus("4500").id());
    }

    @Test
    void theOptionDistinguishesTheFindingsOfACustomRule() {
        Checker checker = new Checker(RuleCatalogue.standard().with(List.of(new NoTestResources())));
        Design design = Designs.cluster().nodes(3).resource("test1").resource("test2").design();

        List<Correction> applied = new Fixer(checker)
                .fix(DesignCheck.of(checker, design), List.of("ABC-01"), (finding, _) -> Optional.of(finding.fixes().getFirst())).applied();

        assertThat(applied).extracting(each -> each.finding().id()).hasSize(2).doesNotHaveDuplicates();
        assertThat(applied).flatMap(Correction::shown).extracting(Finding::rule).doesNotContain("ABC-01");
    }

    @Test
    void twoRepeatedOperationsWithOneIntervalAreBothFixed() {
        Design design = Designs.cluster().nodes(2).resource("A").operation("A", "start", "0").operation("A", "start", "0")
                .operation("A", "stop", "0").operation("A", "stop", "0").design();

        assertThat(Fixes.apply(design, List.of("RES-12")).applied()).hasSize(2);
    }

    @Test
    void aFindingThatLosesASubjectIsNeitherRemovedNorAdded() {
        assertThat(FindingChanges.between(List.of(about("a", "b"), about("c")), List.of(about("b"), about("d"))))
                .isEqualTo(new FindingChanges(List.of(about("c")), List.of(about("d"))));
    }

    @Test
    void anUnchangedFindingDoesNotHideTheRemovalOfAnother() {
        assertThat(FindingChanges.between(List.of(about("a", "c"), about("b", "c")), List.of(about("b", "c"))).removed())
                .containsExactly(about("a", "c"));
    }
}
