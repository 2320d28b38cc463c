package org.quorate.app.panel.problems;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.app.document.Meaning;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.Remedy;
import org.quorate.rules.catalogue.RuleCatalogue;

/// What trying a remedy tells.
class TrialTest {

    @Test
    void aRemedyThatBringsANewFindingComesLast() {
        Design design = Designs.cluster().nodes(3).property("no-quorum-policy", "ignore").design();
        Checker checker = new Checker(RuleCatalogue.standard());
        Fix harmful = new Fix("Stop, and fence nobody",
                Remedy.setProperty("no-quorum-policy", "stop").then(Remedy.setProperty("stonith-enabled", "false")), false);
        Fix harmless = new Fix("Stop", Remedy.setProperty("no-quorum-policy", "stop"), false);
        List<Finding> findings = new ArrayList<>(checker.check(design).findings());
        Finding found = findings.stream().filter(each -> each.rule().equals("QUO-22")).findFirst().orElseThrow();
        Finding finding = new Finding(found.rule(), found.severity(), found.message(), found.subjects(), found.because(),
                List.of(harmful, harmless));
        findings.set(findings.indexOf(found), finding);
        Judged judged = Judged.of(design, Facts.of(design.topology()), checker, new CheckResult(findings, List.of(), List.of()));
        List<Trial> trials = Trial.of(judged, new Meaning(design, Facts.of(design.topology())), finding);
        assertThat(trials).extracting(Trial::fix).containsExactly(harmless, harmful);
        assertThat(trials.getFirst().isPlain()).isTrue();
        assertThat(trials.getFirst().losses()).isEqualTo("Resolves 1 error: QUO-22.");
        assertThat(trials.getFirst().lines()).containsExactly(new ChangedLines.Line(false, "cluster", "no-quorum-policy=ignore"),
                new ChangedLines.Line(true, "cluster", "no-quorum-policy=stop"));
        assertThat(trials.getLast().isPlain()).isFalse();
        assertThat(trials.getLast().gains()).contains("FEN-01");
    }
}
