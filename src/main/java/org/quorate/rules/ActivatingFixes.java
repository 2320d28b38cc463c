package org.quorate.rules;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;

/// Identifies fixes that enable fencing or end maintenance. They are applied last, because the cluster then acts on every remaining error.
public final class ActivatingFixes {

    private static final List<String> IN_TURN = List.of("FEN-01", "OPS-01");
    private static final Set<String> WRONG_MACHINE = Set.of("FEN-10", "FEN-11", "FEN-13", "FEN-50");

    /// The order in which corrections are safe on a running cluster; most findings are equal in it.
    public static final Comparator<Finding> LAST = Comparator.comparingInt(finding -> IN_TURN.indexOf(finding.rule()));

    private ActivatingFixes() {
    }

    /// Whether its remedy is one of these.
    public static boolean is(Finding finding) {
        return IN_TURN.contains(finding.rule());
    }

    /// The fence race, if it is still undecided after corrections that have switched fencing on.
    public static Optional<Finding> race(List<Correction> applied, List<Finding> left) {
        return applied.stream().noneMatch(correction -> correction.finding().rule().equals(IN_TURN.getFirst())) ? Optional.empty()
                : left.stream().filter(finding -> finding.rule().equals("FEN-28")).findFirst();
    }

    /// The error that a remedy has to wait for: a fence device would switch off the wrong machine.
    public static Optional<Finding> awaited(Finding finding, List<Finding> findings) {
        return !is(finding) || !finding.subjects().isEmpty() ? Optional.empty()
                : findings.stream().filter(other -> other.severity() == Severity.ERROR && WRONG_MACHINE.contains(other.rule())).findFirst();
    }
}
