package org.quorate.app.panel.problems;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class ProblemListTest {

    @Test
    void similarFindingsAreOneRowUntilItIsExpanded() {
        Designs racks = Designs.cluster();
        List<Finding> findings = new ArrayList<>();
        for (int rack = 1; rack <= 50; rack++) {
            racks = racks.rack("rack" + rack);
            findings.add(new Finding("DOM-02", Severity.ERROR, "A fault.", List.of(Designs.id("rack" + rack)), List.of(), List.of()));
        }
        Judged judged = Judged.of(racks.design(), Facts.of(racks.design().topology()), new Checker(RuleCatalogue.standard()),
                new CheckResult(findings, List.of(), List.of()));
        ProblemList list = new ProblemList();

        assertThat(list.rows(judged)).extracting(Row::spoken)
                .containsExactly("A fault. 49 similar findings for rack2 to rack50. 50 errors, collapsed");

        list.unfold(judged, findings.getLast());

        assertThat(list.rows(judged)).hasSize(51).endsWith(new Row.Problem(findings.getLast(), Row.Place.INSIDE));
    }
}
