package org.quorate.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;

class SimilarFindingsTest {

    private static final Elements ELEMENTS = Designs.cluster().rack("rack1").rack("rack2").rack("rack3").rack("rack4").rack("rack5")
            .site("hall").design().topology().elements();

    private static Finding finding(String rule, Severity severity, String caseId, String option, String... objects) {
        List<ElementId> subjects = Stream.of(objects).map(Designs::id).toList();
        FindingTarget target = new FindingTarget(subjects.stream().findFirst(), Optional.of(option), Optional.empty());
        return new Finding(rule, severity, "About " + subjects, subjects, List.of(), List.of(), Optional.empty(), false,
                Optional.of(caseId), target, Set.of(), List.of(), Optional.empty());
    }

    private static Finding on(String... objects) {
        return finding("A", Severity.ERROR, "one", "x", objects);
    }

    @Test
    void anotherRuleSeverityCaseOptionOrKindOfObjectIsAnotherFault() {
        List<Finding> findings = List.of(on("hall"), on("rack1"), finding("B", Severity.ERROR, "one", "x", "rack5"), on("rack2"),
                finding("A", Severity.INFO, "one", "x", "rack5"), finding("A", Severity.ERROR, "two", "x", "rack5"),
                finding("A", Severity.ERROR, "one", "y", "rack5"), on(), on("rack3"), on("rack4"));

        assertThat(SimilarFindings.of(findings, ELEMENTS)).extracting(each -> each.findings().size()).containsExactly(1, 4, 1, 1, 1, 1, 1);
    }

    @Test
    void threeOrdinaryFindingsAreListedInFull() {
        assertThat(SimilarFindings.of(List.of(on("rack1"), on("rack2"), on("rack3")), ELEMENTS)).hasSize(3);
    }

    @Test
    void findingsAboutOneObjectStayApart() {
        assertThat(SimilarFindings.of(Collections.nCopies(5, on("rack1")), ELEMENTS)).hasSize(5);
    }

    @Test
    void theOthersAreNamedByTheObjectsInWhichTheyDiffer() {
        List<Finding> findings = IntStream.rangeClosed(1, 5).mapToObj(rack -> on("hall", "rack" + rack)).toList();

        assertThat(SimilarFindings.of(findings, ELEMENTS).getFirst().others(ELEMENTS)).contains("4 similar findings for rack2 to rack5");
    }
}
