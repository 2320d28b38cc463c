package org.quorate.app.widget.finding;

import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.analysis.Verdict;
import org.quorate.app.widget.control.Icons;
import org.quorate.drawing.state.LevelMark;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.sweep.Fenceability;

/// The sign of a verdict. The shapes differ, so colour is never needed.
public enum Mark {

    DONE("mdi2c-check-circle", "ok", "complete"),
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

    public static Mark of(Verdict.Kind kind) {
        return switch (LevelMark.of(kind)) {
            case WORKS -> DONE;
            case OPEN -> OPEN;
            case BROKEN -> FAILED;
        };
    }

    public static Mark of(Fenceability fencing) {
        return fencing.nodes().isEmpty() && fencing.failedGuests().isEmpty() ? NONE : of(fencing.kind());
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
