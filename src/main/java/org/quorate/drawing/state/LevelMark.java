package org.quorate.drawing.state;

import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Token;
import org.quorate.simulate.sweep.Assurance;

/// The mark of a fencing level in every drawing, table and dialog.
public enum LevelMark {
    WORKS(Icon.OK, Token.OK, Token.OK_SOFT),
    HAS_DEVICE(Icon.HAS_FENCE_DEVICE, Token.FENCE, Token.RACK),
    /// The level works only on a condition, or it is unknown whether it is for this node.
    OPEN(Icon.UNKNOWN, Token.WARNING, Token.WARNING_SOFT),
    BROKEN(Icon.FAILED, Token.ERROR, Token.ERROR_SOFT);

    public final Icon icon;
    public final Token ink;
    public final Token ground;

    LevelMark(Icon icon, Token ink, Token ground) {
        this.icon = icon;
        this.ink = ink;
        this.ground = ground;
    }

    public static LevelMark of(Assurance assurance) {
        return switch (assurance) {
            case WORKS -> WORKS;
            case HAS_DEVICE -> HAS_DEVICE;
            case CONDITIONAL, UNKNOWN -> OPEN;
            case IMPOSSIBLE -> BROKEN;
        };
    }
}
