package org.quorate.app.widget.finding;

import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.app.widget.control.Icons;
import org.quorate.drawing.state.LevelMark;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.sweep.Assurance;
import org.quorate.simulate.sweep.Fenceability;

/// The sign of a verdict. The shapes differ, so colour is never needed.
public enum Mark {

    DONE("mdi2c-check-circle", "ok", "complete"),
    /// A fence device whose power or cabling is not specified.
    HAS_DEVICE("mdi2s-shield-half-full", "unknown", "has a fence device"),
    /// Unknown, incomplete or conditional.
    OPEN("mdi2h-help-circle-outline", "warning", "open"),
    FAILED("mdi2c-close-circle", "error", "failed"),
    ACCEPTED(Verdicts.code(GoalVerdict.ACCEPTED), "unknown", "accepted"),
    /// There is nothing to check, or no result yet.
    NONE("mdi2c-circle-outline", "unknown", "no verdict");

    private final String code;
    private final String style;
    private final String spoken;

    Mark(String code, String style, String spoken) {
        this.code = code;
        this.style = style;
        this.spoken = spoken;
    }

    /// For a verdict that depends on all missing data.
    public static Mark of(Verdict.Kind kind) {
        return kind == Verdict.Kind.WORKS ? DONE : kind == Verdict.Kind.IMPOSSIBLE ? FAILED : OPEN;
    }

    public static Mark of(Assurance assurance) {
        return switch (LevelMark.of(assurance)) {
            case WORKS -> DONE;
            case HAS_DEVICE -> HAS_DEVICE;
            case OPEN -> OPEN;
            case BROKEN -> FAILED;
        };
    }

    public static Mark of(Fenceability fencing) {
        return fencing.assurance().map(worst -> worst == Assurance.HAS_DEVICE ? OPEN : of(worst)).orElse(NONE);
    }

    /// An assumed result has no tick.
    public static Mark of(QuorumState quorum) {
        return switch (quorum.kind()) {
            case NO_NODES -> NONE;
            case SPARE -> quorum.isAssumed() ? OPEN : DONE;
            case NO_SPARE, REPORTED -> OPEN;
            case LOST -> FAILED;
        };
    }

    public FontIcon icon() {
        return Icons.of(code, style + "-icon");
    }

    /// Returns the name in the icon font.
    public String code() {
        return code;
    }

    public String style() {
        return style;
    }

    /// Returns the word for screen readers.
    public String spoken() {
        return spoken;
    }
}
