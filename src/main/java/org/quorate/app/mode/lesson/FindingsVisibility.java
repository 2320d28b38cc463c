package org.quorate.app.mode.lesson;

import java.util.List;
import org.quorate.finding.Finding;
import org.quorate.rules.CheckResult;

/// Tracks which findings the window shows: all of them, unless a lesson hides some. Thread-safe.
public final class FindingsVisibility {

    /// What is shown.
    public enum Findings {
        ALL,
        WITHOUT_REMEDIES,
        NONE
    }

    private volatile Findings findings = Findings.ALL;

    /// @return whether that changes something
    public boolean show(Findings next) {
        boolean changed = findings != next;
        findings = next;
        return changed;
    }

    public boolean showsFixes() {
        return findings == Findings.ALL;
    }

    /// Whether no finding is shown.
    public boolean isBlind() {
        return findings == Findings.NONE;
    }

    /// What the window may know of a result.
    public CheckResult of(CheckResult result) {
        return switch (findings) {
            case ALL -> result;
            case WITHOUT_REMEDIES ->
                    new CheckResult(result.findings().stream().map(Finding::withoutFixes).toList(), result.muted(),
                            result.unjudged());
            case NONE -> new CheckResult(List.of(), List.of(), List.of());
        };
    }
}
