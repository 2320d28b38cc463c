package org.quorate.rules;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.FailureKind;
import org.quorate.model.Network;
import org.quorate.model.PhysicalElement;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.sweep.FailureList;

/// In a design with goals, marks the findings of an [OutageRule] about failures that nothing requires, and limits them to warnings.
/// Otherwise, drawing more hardware would fail the check of a design that meets its goals.
final class UncoveredFailures {

    private final OutageRule rule;
    private final Design design;
    private final Facts facts;
    private final Requirements required;
    private final boolean keepsSeverity;

    private UncoveredFailures(OutageRule rule, Design design, Facts facts, boolean keepsSeverity) {
        this.rule = rule;
        this.design = design;
        this.facts = facts;
        this.keepsSeverity = keepsSeverity;
        required = new Requirements(facts, design);
    }

    /// @param keepsSeverity whether the design or a profile sets the severity of the rule
    static CheckResult markedIn(CheckResult result, Rule rule, Design design, Facts facts, boolean keepsSeverity) {
        if (design.goals().isEmpty() || !(rule instanceof OutageRule outages)) {
            return result;
        }
        UncoveredFailures failures = new UncoveredFailures(outages, design, facts, keepsSeverity);
        List<CheckResult.Muted> muted = result.muted().stream()
                .map(each -> new CheckResult.Muted(failures.marked(each.finding()), each.reason(), each.waiver())).toList();
        return new CheckResult(result.findings().stream().map(failures::marked).toList(), muted, result.unjudged());
    }

    /// Marks the findings about failures after which all goals hold, so that they do not seem to contradict the verdict.
    static CheckResult markedBeyondGoals(CheckResult result, Facts facts, GoalMatrix matrix) {
        List<Finding> findings = result.findings().stream()
                .map(each -> isBeyondGoals(each, facts, matrix)
                        ? each.with(Trait.BEYOND_GOALS).withMessage(each.message() + " The goals are met in spite of this.") : each)
                .toList();
        return new CheckResult(findings, result.muted(), result.unjudged());
    }

    private static boolean isBeyondGoals(Finding finding, Facts facts, GoalMatrix matrix) {
        if (!finding.has(Trait.ADVISED) || finding.has(Trait.NO_GOAL)) {
            return false;
        }
        List<FailureKind> kinds = finding.subjects().stream().flatMap(id -> FailureList.of(facts).kind(id).stream()).toList();
        List<GoalCell> cells = matrix.required().stream().filter(cell -> kinds.contains(cell.kind())).toList();
        return !cells.isEmpty()
                && cells.stream().allMatch(cell -> cell.isPromised() && cell.misses().isEmpty() && cell.finding().isEmpty());
    }

    private Finding marked(Finding finding) {
        Finding whole = finding.withParts(finding.parts().stream().map(this::marked).toList());
        if (!isUncovered(finding)) {
            return whole;
        }
        Finding marked = whole.with(Trait.NO_GOAL).withMessage(finding.message() + " No goal covers this failure.");
        return finding.severity() == Severity.ERROR && !keepsSeverity ? marked.withSeverity(Severity.WARNING) : marked;
    }

    private boolean isUncovered(Finding finding) {
        Optional<FailureKind> declared = rule.declaration().failureKind;
        if (declared.isPresent()) {
            return !mustBeSurvived(declared.get());
        }
        List<PhysicalElement> hardware =
                finding.subjects().stream().flatMap(id -> facts.topology().find(id, PhysicalElement.class).stream()).toList();
        return !hardware.isEmpty() && hardware.stream().flatMap(each -> kind(each).stream()).noneMatch(this::mustBeSurvived);
    }

    /// Every cluster must handle the failure of a host. A goal also counts if the risks of all its services are accepted.
    private boolean mustBeSurvived(FailureKind kind) {
        return kind == FailureKind.HOST || required.mustSurvive(kind)
                || design.goals().stream().anyMatch(goal -> goal.survive().contains(kind));
    }

    /// No goal can name a whole network, but it represents its switches until they are drawn.
    private Optional<FailureKind> kind(Element hardware) {
        if (hardware instanceof Network && facts.portSwitches().carriers(hardware.id()).isEmpty()) {
            return Optional.of(FailureKind.NETWORK);
        }
        return FailureList.of(facts).kind(hardware.id());
    }
}
