package org.quorate.app.document;

import java.util.ArrayList;
import java.util.List;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Topology;
import org.quorate.rules.CheckResult;

/// The missed goals of the last search, which the window shows until the next one ends. They count as neither errors nor warnings.
record PendingFindings(List<Finding> findings) {

    static final PendingFindings NONE = new PendingFindings(List.of());

    static PendingFindings of(CheckResult searched) {
        return new PendingFindings(searched.findings().stream().filter(finding -> finding.counterexample().isPresent())
                .map(finding -> finding.withSeverity(Severity.INFO).withMessage("Pending: " + finding.message()).with(Trait.PENDING))
                .toList());
    }

    /// Replaces the pending findings of a result by those of these whose objects still exist.
    CheckResult in(CheckResult result, Topology topology) {
        List<Finding> all = new ArrayList<>(removedFrom(result).findings());
        findings.stream().filter(finding -> topology.elements().ids().containsAll(finding.subjects())).forEach(all::add);
        return new CheckResult(all, result.muted(), result.unjudged());
    }

    static CheckResult removedFrom(CheckResult result) {
        return new CheckResult(result.findings().stream().filter(finding -> !finding.has(Trait.PENDING)).toList(), result.muted(),
                result.unjudged());
    }
}
