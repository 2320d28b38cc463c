package org.quorate.app.problems;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.rules.Cause;
import org.quorate.rules.Correction;

/// A remedy that was tried on a copy.
///
/// @param lines what it changes
/// @param gone  findings that go with it, the one that it is for first
/// @param come  findings that nobody could have before
record Trial(Fix fix, List<ChangedLines.Line> lines, List<Finding> gone, List<Finding> come) {

    /// Tries all remedies of a finding, those that bring nothing new first.
    static List<Trial> of(Judged judged, Finding finding) {
        List<Trial> all = finding.fixes().stream().map(fix -> of(judged, finding, fix)).toList();
        List<Trial> sorted = new ArrayList<>(all.stream().filter(Trial::isHarmless).toList());
        all.stream().filter(trial -> !trial.isHarmless()).forEach(sorted::add);
        return sorted;
    }

    private static Trial of(Judged judged, Finding finding, Fix fix) {
        // A trial does not simulate goals, so it cannot claim to resolve one.
        List<Finding> checked = judged.result().findings().stream().filter(each -> each.counterexample().isEmpty()).toList();
        Correction correction = Correction.tried(judged.checker(), judged.design(), checked, finding, fix);
        return new Trial(fix, ChangedLines.between(judged.design(), fix.edit().apply(judged.design())),
                Stream.concat(Stream.of(finding), without(correction.settled(), correction.shown())).toList(),
                without(correction.shown(), judged.result().findings()).toList());
    }

    /// A finding that is only worded anew, since it counts one less, neither goes nor comes.
    private static Stream<Finding> without(List<Finding> findings, List<Finding> others) {
        Set<String> known = others.stream().map(Cause::about).collect(Collectors.toSet());
        return findings.stream().filter(finding -> !known.contains(Cause.about(finding)));
    }

    /// Whether nothing new is found with it.
    boolean isHarmless() {
        return come.isEmpty();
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
