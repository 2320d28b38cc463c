package org.quorate.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.FailureKind;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.Site;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;

/// Makes a verdict unknown if an open finding can change it. Of the [Doubts], these are the errors, and the warnings of rules that
/// declare [Rule#warnsOfFailedRecovery()].
final class GoalDoubts {

    private final Facts facts;
    private final List<DoubtScope> doubts;
    private final Map<String, List<DoubtScope>> byService = new HashMap<>();

    /// @param findings those that pass [#counts], the worst first
    GoalDoubts(Facts facts, List<Finding> findings) {
        this.facts = facts;
        doubts = findings.stream().flatMap(each -> DoubtScope.of(facts, each)).filter(each -> !each.finding().has(Trait.NO_GOAL)).toList();
    }

    static boolean counts(Rule rule, Severity severity, Rules known, Facts facts) {
        return !known.isCustom(rule) && !(rule instanceof GoalRule) && rule.coverage(facts).isDoubt(severity)
                && (severity == Severity.ERROR || rule.warnsOfFailedRecovery());
    }

    /// Whether the cell promises that a service survives.
    static boolean isPromise(GoalCell cell) {
        return (cell.is(GoalVerdict.MET) || cell.is(GoalVerdict.ACCEPTED))
                && cell.requirement().filter(Requirement::mustSurvive).isPresent();
    }

    GoalMatrix apply(GoalMatrix matrix) {
        List<FailureKind> fenced =
                matrix.columns().stream().filter(column -> column.hardestFencing().isPresent()).map(GoalColumn::kind).toList();
        List<GoalCell> cells =
                matrix.cells().stream().map(cell -> isPromise(cell) ? apply(cell, fenced.contains(cell.kind())) : cell).toList();
        return new GoalMatrix(matrix.columns(), cells, matrix.scenarios(), matrix.assumptions());
    }

    private GoalCell apply(GoalCell cell, boolean needsFencing) {
        return byService.computeIfAbsent(cell.service().name(), _ -> about(cell.service().resource())).stream()
                .filter(doubt -> (needsFencing || !doubt.needsNodeLoss()) && includes(cell.kind(), doubt.finding())).findFirst()
                .map(doubt -> cell.asUnknown(gap(doubt.finding()))).orElse(cell);
    }

    /// A lack of capacity after the loss of a site, rack or power source does not concern smaller failures.
    private boolean includes(FailureKind kind, Finding finding) {
        if (!DoubtScope.lacksCapacity(finding)) {
            return true;
        }
        return switch (facts.topology().find(finding.subjects().getFirst()).orElse(null)) {
            case Site _ -> kind == FailureKind.SITE;
            case Rack _, PowerFeed _, Pdu _ -> kind == FailureKind.SITE || kind == FailureKind.RACK || kind == FailureKind.POWER;
            case null, default -> true;
        };
    }

    private static GoalGap gap(Finding finding) {
        return new GoalGap("see " + finding.rule(), "The simulation does not account for %s: %s Fix or accept that finding."
                .formatted(finding.rule(), finding.message()));
    }

    private List<DoubtScope> about(Resource service) {
        return doubts.stream().filter(doubt -> doubt.concerns(service)).toList();
    }
}
