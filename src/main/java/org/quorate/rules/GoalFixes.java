package org.quorate.rules;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingChanges;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.prevention.GoalAdvice;
import org.quorate.simulate.prevention.GoalJudge;
import org.quorate.simulate.prevention.Prevention;

/// Finds the changes that meet the missed goals of a design, as a checker judges it.
public final class GoalFixes implements GoalJudge {

    private final Checker checker;
    private final Design design;
    private final Facts facts;
    private final Lazy<List<Finding>> findings;

    public GoalFixes(Checker checker, Design design, Facts facts) {
        this.checker = checker;
        this.design = checker.described(design);
        this.facts = checker.goalSearch(design, facts).whatIf().facts();
        findings = new Lazy<>(() -> checker.check(design, facts).findings());
    }

    /// Prefers changes that also cover the alike services in the same row of the matrix.
    ///
    /// @return empty if the service does not miss this goal
    public Optional<GoalAdvice> meeting(String service, FailureKind kind) {
        GoalMatrix matrix = goals(design, facts);
        return matrix.cell(service, kind).filter(cell -> cell.is(GoalVerdict.NOT_MET)).map(cell -> {
            List<GoalCell> alike =
                    matrix.rows().stream().filter(row -> row.services().contains(cell.service())).findFirst().orElseThrow().cells(kind);
            Prevention prevention = Prevention.of(design, facts);
            GoalAdvice forAll = prevention.meeting(alike, this);
            return forAll instanceof GoalAdvice.Found || alike.size() == 1 ? forAll : prevention.meeting(List.of(cell), this);
        });
    }

    @Override
    public GoalMatrix goals(Design changed, Facts itsFacts) {
        return checker.simulatedGoals(changed, itsFacts);
    }

    @Override
    public Optional<String> addedError(Design changed, Facts itsFacts) {
        List<Finding> after = checker.check(changed, itsFacts).findings();
        return FindingChanges.between(errors(findings.get()), errors(after)).added().stream().map(Finding::message).findFirst();
    }

    @Override
    public Stream<Edit> fixes(Set<ElementId> preferred) {
        return findings.get().stream().sorted(Comparator.comparing(finding -> Collections.disjoint(finding.subjects(), preferred)))
                .flatMap(finding -> finding.fixes().stream()).map(Fix::edit);
    }

    private static List<Finding> errors(List<Finding> all) {
        return all.stream().filter(finding -> finding.severity() == Severity.ERROR).toList();
    }
}
