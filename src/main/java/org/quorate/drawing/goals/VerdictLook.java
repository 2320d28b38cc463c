package org.quorate.drawing.goals;

import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Token;
import org.quorate.simulate.goal.GoalVerdict;

/// The icon and colours of a verdict. The icons differ in shape, so the colours are not needed.
public record VerdictLook(Icon icon, Token ink, Token ground) {

    public static VerdictLook of(GoalVerdict verdict) {
        return switch (verdict) {
            case MET -> new VerdictLook(Icon.OK, Token.OK, Token.OK_SOFT);
            case NOT_MET -> new VerdictLook(Icon.FAILED, Token.ERROR, Token.ERROR_SOFT);
            case UNKNOWN -> new VerdictLook(Icon.UNKNOWN, Token.WARNING, Token.WARNING_SOFT);
            case ACCEPTED -> new VerdictLook(Icon.ACCEPTED, Token.MUTED, Token.HOVER);
        };
    }
}
