package org.quorate.rules;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingChanges;
import org.quorate.finding.FindingId;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Design;

/// A remedy that was applied to a design.
///
/// @param finding what it is for
/// @param settled other findings that went with it, since they followed from the same cause
/// @param shown   findings that nobody could have before: switching fencing on shows which nodes have no device
public record Correction(Finding finding, Fix fix, List<Finding> settled, List<Finding> shown) {

    private static final Set<Trait> UNFENCED = Set.of(Trait.NO_FENCE_DEVICE, Trait.UNCOVERED_NODE, Trait.INEFFECTIVE_DEVICE);

    public Correction {
        settled = List.copyOf(settled);
        shown = List.copyOf(shown);
    }

    /// Tries a remedy on a copy.
    ///
    /// @param findings all that the checker finds in the design
    public static Correction tried(Checker checker, Design design, List<Finding> findings, Finding finding, Fix fix) {
        return of(checker.rules(), finding, fix, findings, checker.check(fix.edit().apply(design)).findings());
    }

    static Correction of(Rules rules, Finding finding, Fix fix, List<Finding> before, List<Finding> after) {
        FindingChanges changes = FindingChanges.between(before, after);
        Map<FindingId, Severity> earlier = before.stream().collect(Collectors.toMap(Finding::id, Finding::severity, (first, _) -> first));
        List<Finding> shown = after.stream().filter(other -> changes.added().contains(other)
                || other.severity().compareTo(earlier.getOrDefault(other.id(), other.severity())) < 0).toList();
        return new Correction(finding, fix, changes.removed().stream()
                .filter(other -> !other.id().equals(finding.id()) && !rules.isSuppressed(other, shown)).toList(), shown);
    }

    /// Whether a change to the fencing leaves a node without a device, or has one switch off another machine. Switching fencing on only
    /// shows what was so before.
    ///
    /// @param before the findings without it
    boolean harmsFencing(List<Finding> before) {
        return finding.rule().startsWith("FEN-") && !ActivatingFixes.is(finding)
                && shown.stream().filter(fresh -> !Collections.disjoint(fresh.traits(), UNFENCED))
                        .anyMatch(fresh -> before.stream().noneMatch(known -> known.rule().equals(fresh.rule())
                                && !Collections.disjoint(known.subjects(), fresh.subjects())));
    }
}
