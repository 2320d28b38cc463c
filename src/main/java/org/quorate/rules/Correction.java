package org.quorate.rules;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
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
        List<Finding> shown = without(after, before);
        // a finding that comes back with other numbers is not fixed
        List<String> staying = shown.stream().map(Finding::topic).toList();
        return new Correction(finding, fix, without(before, after).stream()
                .filter(other -> !other.equals(finding) && !staying.contains(other.topic()))
                .filter(other -> !rules.isSuppressed(other, shown)).toList(), shown);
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

    private static List<Finding> without(List<Finding> findings, List<Finding> others) {
        List<String> known = others.stream().map(Correction::words).toList();
        return findings.stream().filter(finding -> !known.contains(words(finding))).toList();
    }

    /// A finding that reads as before is neither settled nor new, although it may have another subject by now.
    private static String words(Finding finding) {
        return finding.rule() + " " + finding.message();
    }
}
