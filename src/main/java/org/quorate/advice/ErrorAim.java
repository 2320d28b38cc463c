package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Severity;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Names;

/// Asks for a design without some errors that no goal covers.
///
/// @param failures those that show the impact of the errors, and so lead to their cures; none if the errors have automatic fixes
record ErrorAim(List<Finding> errors, ScenarioAim failures) implements Aim {

    static ErrorAim of(List<Finding> errors, List<List<List<Event>>> failures) {
        return new ErrorAim(errors, new ScenarioAim(failures, Set.of(StepSymptom.Kind.NO_QUORUM, StepSymptom.Kind.UNFENCED)));
    }

    static List<FindingId> declined(List<Weakness> skipped) {
        return skipped.stream().flatMap(weakness -> weakness.errors().stream()).map(Finding::id).toList();
    }

    static List<Finding> errorsIn(CheckedDesign design) {
        return design.findings().stream().filter(finding -> finding.severity() == Severity.ERROR).toList();
    }

    @Override
    public List<Weakness> weaknesses(CheckedDesign design, Set<Object> settled) {
        return failures.weaknesses(design, settled).stream().map(weakness -> weakness.showing(errors)).toList();
    }

    @Override
    public List<Symptom> symptoms(Weakness weakness, CheckedDesign before, CheckedDesign after) {
        return failures.symptoms(weakness, before, after);
    }

    /// The promise is certain only if all the errors are gone.
    @Override
    public Promise promise(Weakness weakness, CheckedDesign before, CheckedDesign after) {
        boolean areFixed = errors.stream().noneMatch(error -> remains(error, after));
        String fixed = "This fixes %s.".formatted(Names.listed(errors.stream().map(Finding::rule).distinct().toList()));
        List<GoalCell> met = GoalAim.removedDoubts(before, after);
        return new Promise(List.of(fixed), met, List.of(), GoalAim.conditions(met), areFixed, Optional.empty());
    }

    static boolean remains(Finding error, CheckedDesign after) {
        return after.findings().stream().anyMatch(each -> each.id().equals(error.id()) && each.severity() == error.severity());
    }

    @Override
    public boolean allowsWorseFailures() {
        return false;
    }
}
