package org.quorate.rules;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingChanges;
import org.quorate.finding.FindingId;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;

/// A remedy that was applied to a design.
///
/// @param finding what it is for
/// @param settled other findings that went with it, since they followed from the same cause
/// @param shown   findings that nobody could have before: switching fencing on shows which nodes have no device
/// @param caused  those of them that make the remedy unsafe
public record Correction(Finding finding, Fix fix, List<Finding> settled, List<Finding> shown, List<Finding> caused) {

    public Correction {
        settled = List.copyOf(settled);
        shown = List.copyOf(shown);
        caused = List.copyOf(caused);
    }

    public static Correction of(Rules rules, Finding finding, Fix fix, CheckedDesign unchanged, CheckedDesign changed) {
        List<Finding> before = unchanged.findings();
        List<Finding> after = changed.findings();
        FindingChanges changes = FindingChanges.between(before, after);
        Map<FindingId, Severity> earlier = before.stream().collect(Collectors.toMap(Finding::id, Finding::severity, (first, _) -> first));
        List<Finding> shown = after.stream().filter(other -> changes.added().contains(other)
                || other.severity().compareTo(earlier.getOrDefault(other.id(), other.severity())) < 0).toList();
        return new Correction(finding, fix, changes.removed().stream()
                .filter(other -> !other.id().equals(finding.id()) && !rules.isSuppressed(other, shown)).toList(), shown,
                ChangeGuard.causedFindings(unchanged, changed));
    }
}
