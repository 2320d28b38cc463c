package org.quorate.app.panel.problems;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.app.document.Meaning;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.rules.Cause;
import org.quorate.rules.Correction;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;

/// A remedy that was tried on a copy.
///
/// @param lines what it changes
/// @param gone  findings that go with it, the one that it is for first
/// @param come  findings that nobody could have before
/// @param prices why it is unsafe
record Trial(Fix fix, List<ChangedLines.Line> lines, List<Finding> gone, List<Finding> come, List<Price> prices) {

    /// Tries all remedies of a finding, those that bring nothing new first, and unsafe ones last.
    ///
    /// @param present the design of the session, which may be newer than the judged one
    static List<Trial> of(Judged judged, Meaning present, Finding finding) {
        CheckedDesign before = DesignCheck.of(judged.checker(), present.design(), present.facts());
        return finding.fixes().stream().map(fix -> of(judged, before, finding, fix))
                .sorted(Comparator.comparing((Trial trial) -> !trial.prices.isEmpty()).thenComparing(trial -> !trial.isHarmless()))
                .toList();
    }

    private static Trial of(Judged judged, CheckedDesign before, Finding finding, Fix fix) {
        CheckedDesign after = before.after(fix.edit());
        Correction correction = Correction.of(judged.checker().rules(), finding, fix, before, after);
        // A lesson can hide findings.
        Set<FindingId> visible = judged.result().findings().stream().map(Finding::id).collect(Collectors.toSet());
        List<Finding> settled = correction.settled().stream().filter(each -> visible.contains(each.id())).toList();
        return new Trial(fix, ChangedLines.between(before.design(), after.design()),
                Stream.concat(Stream.of(finding), without(settled, correction.shown())).toList(),
                without(correction.shown(), judged.result().findings()).toList(), ChangeGuard.ofFix(finding, before, after).prices());
    }

    /// A finding that is only worded anew, since it counts one less, neither goes nor comes.
    private static Stream<Finding> without(List<Finding> findings, List<Finding> others) {
        Set<String> known = others.stream().map(Cause::about).collect(Collectors.toSet());
        return findings.stream().filter(finding -> !known.contains(Cause.about(finding)));
    }

    /// The label of the fix, with the mark that unsafe advice has too.
    String label() {
        return prices.isEmpty() ? fix.label() : fix.label() + " (unsafe)";
    }

    /// Whether it is safe, and nothing new is found with it.
    boolean isHarmless() {
        return come.isEmpty() && prices.isEmpty();
    }

    /// Whether it can be applied without another question.
    boolean isPlain() {
        return isHarmless() && !fix.choice();
    }

    /// `Resolves 3 errors: FEN-09, FEN-03, FEN-06.`
    String losses() {
        return "Resolves " + counted(gone) + ": " + ids(gone) + ".";
    }

    /// `Causes 1 error: FEN-03.`
    String gains() {
        return "Causes " + counted(come) + ": " + ids(come) + ".";
    }

    private static String ids(List<Finding> findings) {
        return String.join(", ", findings.stream().map(Finding::rule).distinct().toList());
    }

    private static String counted(List<Finding> findings) {
        return org.quorate.text.Names.listed(Stream.of(Severity.values())
                .filter(severity -> findings.stream().anyMatch(finding -> finding.severity() == severity))
                .map(severity -> severity.counted(findings.stream().filter(finding -> finding.severity() == severity).count())).toList());
    }
}
