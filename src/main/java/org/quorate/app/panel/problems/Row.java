package org.quorate.app.panel.problems;

import java.util.Arrays;
import java.util.List;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.rules.CheckResult;

/// A row of the list of problems.
sealed interface Row {

    /// By which it is found again after the next check.
    String key();

    /// What its remedy, its objects and its place on the canvas are taken from.
    Finding finding();

    /// What a screen reader says of it.
    String spoken();

    /// Findings that belong together.
    ///
    /// @param title    a sentence for all of them
    /// @param findings the one that the others follow from first, where they have one cause
    /// @param open     whether they are listed below it
    /// @param cause    whether they have one cause, and so one remedy
    record Group(String key, String title, List<Finding> findings, boolean open, boolean cause) implements Row {

        public Group {
            findings = List.copyOf(findings);
        }

        @Override
        public Finding finding() {
            return findings.getFirst();
        }

        Severity severity() {
            return findings.stream().map(Finding::severity).min(Severity::compareTo).orElseThrow();
        }

        /// `3 errors, 1 warning`
        String count() {
            return String.join(", ", Arrays.stream(Severity.values())
                    .filter(severity -> count(severity) > 0).map(severity -> severity.counted(count(severity))).toList());
        }

        private long count(Severity severity) {
            return findings.stream().filter(finding -> finding.severity() == severity).count();
        }

        @Override
        public String spoken() {
            return "%s. %s%s".formatted(title, count(), open ? "" : ", collapsed");
        }
    }

    /// A finding.
    ///
    record Problem(Finding finding, Place place) implements Row {

        @Override
        public String key() {
            return finding.id().toString();
        }

        @Override
        public String spoken() {
            return "%s %s: %s".formatted(finding.severity().word(), finding.rule(), finding.message());
        }
    }

    enum Place {
        /// in no group
        ALONE,
        /// in a group, with a remedy of its own
        INSIDE,
        /// first in a group that has its remedy
        CAUSE,
        /// below the finding that it follows from
        FOLLOWS
    }

    /// A finding that was accepted, or whose rule is switched off.
    record Accepted(CheckResult.Muted muted) implements Row {

        @Override
        public String key() {
            return "accepted " + muted.finding().id();
        }

        @Override
        public Finding finding() {
            return muted.finding();
        }

        /// `by storage team until 2030-03-01`
        String terms() {
            return muted.waiver().map(waiver -> (waiver.by().isEmpty() ? "" : "by " + waiver.by() + " ")
                    + waiver.until().map(day -> "until " + Days.of(day)).orElse("with no expiry date")).orElse("");
        }

        @Override
        public String spoken() {
            return "accepted %s: %s. %s".formatted(finding().rule(), finding().message(), muted.reason());
        }
    }
}
