package org.quorate.finding;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Lists the findings that only one of two checks has. A finding that has only gained or lost some subjects is in neither list.
public record FindingChanges(List<Finding> removed, List<Finding> added) {

    public FindingChanges {
        removed = List.copyOf(removed);
        added = List.copyOf(added);
    }

    public static FindingChanges between(List<Finding> before, List<Finding> after) {
        List<Finding> removed = without(before, after);
        List<Finding> added = without(after, before);
        return new FindingChanges(withoutOverlap(removed, added), withoutOverlap(added, removed));
    }

    private static List<Finding> without(List<Finding> findings, List<Finding> others) {
        Set<FindingId> known = others.stream().map(Finding::id).collect(Collectors.toSet());
        return findings.stream().filter(finding -> !known.contains(finding.id())).toList();
    }

    private static List<Finding> withoutOverlap(List<Finding> findings, List<Finding> others) {
        List<FindingId> known = others.stream().map(Finding::id).toList();
        return findings.stream().filter(finding -> known.stream().noneMatch(finding.id()::overlaps)).toList();
    }
}
