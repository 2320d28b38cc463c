package org.quorate.rules;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.Severity;
import org.quorate.model.Settings;

/// What the rules say of a design.
///
/// @param findings the worst first (by severity, with general advice last, then by harm), then by rule, then as the design's elements follow each other
/// @param muted    those that the design's settings accept, in the same order
/// @param unjudged rules that lack a fact
public record CheckResult(List<Finding> findings, List<Muted> muted, List<Unjudged> unjudged) {

    public CheckResult {
        findings = List.copyOf(findings);
        muted = List.copyOf(muted);
        unjudged = List.copyOf(unjudged);
    }

    /// A finding that was looked at and accepted.
    ///
    /// @param waiver what accepts it; empty: the rule is switched off
    public record Muted(Finding finding, String reason, Optional<Settings.Waiver> waiver) {
    }

    /// A rule that could not judge.
    ///
    /// @param reason a sentence that names the fact that is missing
    public record Unjudged(String rule, String reason, MissingData missing) {

        /// Whether a file, or a part of one, is missing.
        public boolean ofFile() {
            return missing == MissingData.FILE || missing == MissingData.CLUSTER_PARTS;
        }
    }

    /// Without what another result has found or accepted too.
    public CheckResult beyond(CheckResult other) {
        Set<FindingId> told = Stream.concat(other.findings.stream(), other.muted.stream().map(Muted::finding)).map(Finding::id)
                .collect(Collectors.toSet());
        return new CheckResult(findings.stream().filter(finding -> !told.contains(finding.id())).toList(),
                muted.stream().filter(each -> !told.contains(each.finding().id())).toList(), unjudged);
    }

    /// Returns it without the open findings of the goal search.
    public CheckResult withoutMissedGoals() {
        return new CheckResult(findings.stream().filter(finding -> finding.counterexample().isEmpty()).toList(), muted, unjudged);
    }

    /// The errors as an exported text tells them, a sentence each.
    public List<String> errors() {
        return findings.stream().filter(finding -> finding.severity() == Severity.ERROR).map(finding -> finding.rule() + " " + finding.message()).toList();
    }

    public long count(Severity severity) {
        return findings.stream().filter(finding -> finding.severity() == severity).count();
    }
}
