package org.quorate.app.panel.problems;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.Names;
import org.quorate.rules.Cause;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.FindingEntry;
import org.quorate.text.Sentence;

/// A design, what the rules say of it, and which findings go with one correction.
///
/// @param names of the design's objects
record Judged(Design design, Names names, Checker checker, CheckResult result, List<FindingEntry> entries) {

    Judged {
        entries = List.copyOf(entries);
    }

    /// Takes a while: every remedy is tried on a copy.
    static Judged of(Design design, Facts facts, Checker checker, CheckResult result) {
        return new Judged(design, Names.of(design.topology().elements()), checker, result,
                FindingEntry.of(Cause.of(checker, design, result), facts.withoutStatus(), checker.rules()));
    }

    /// Its message as a title, without the full stop.
    static String sentence(Finding finding) {
        return Sentence.withoutStop(finding.message());
    }
}
