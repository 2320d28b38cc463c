package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Severity;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.text.Names;

/// Asks for a design without some errors that no goal covers.
///
/// @param failures those that show the impact of the errors, and so lead to their cures; none if the errors have automatic fixes
record ErrorAim(List<Finding> errors, ScenarioAim failures) implements Aim {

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
        List<FindingId> left = errorsIn(after).stream().map(Finding::id).toList();
        boolean areFixed = errors.stream().map(Finding::id).noneMatch(left::contains);
        String fixed = "This fixes %s.".formatted(Names.listed(errors.stream().map(Finding::rule).distinct().toList()));
        List<String> sentences = Stream.concat(Stream.of(fixed), GoalAim.removedDoubts(before, after).stream()).toList();
        return new Promise(String.join(" ", sentences), List.of(), List.of(), areFixed, Optional.empty());
    }

    @Override
    public boolean allowsWorseFailures() {
        return false;
    }
}
