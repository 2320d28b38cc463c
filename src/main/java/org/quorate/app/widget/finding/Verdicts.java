package org.quorate.app.widget.finding;

import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.widget.control.Icons;
import org.quorate.drawing.goals.VerdictLook;
import org.quorate.simulate.goal.GoalVerdict;

/// Provides the icons of goal verdicts.
public final class Verdicts {

    private Verdicts() {
    }

    public static FontIcon icon(GoalVerdict verdict) {
        FontIcon icon = Icons.of(code(verdict), style(verdict));
        icon.setAccessibleText(verdict.text());
        return icon;
    }

    /// Returns the name in the icon font.
    public static String code(GoalVerdict verdict) {
        String glyph = VerdictLook.of(verdict).icon().glyph();
        return "mdi2" + glyph.charAt(0) + "-" + glyph;
    }

    public static String style(GoalVerdict verdict) {
        return switch (verdict) {
            case MET -> "ok-icon";
            case NOT_MET -> "error-icon";
            case UNKNOWN -> "warning-icon";
            case ACCEPTED -> "unknown-icon";
        };
    }
}
