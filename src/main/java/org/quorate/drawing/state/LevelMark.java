package org.quorate.drawing.state;

import org.quorate.analysis.Verdict;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Token;

/// The mark of a fencing level in every drawing, table and dialog. Its word is [Verdict.Kind#label()].
public enum LevelMark {
    WORKS(Icon.OK, Token.OK, Token.OK_SOFT),
    /// The level works only on a condition, or the design lacks the data to decide.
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

    public static LevelMark of(Verdict.Kind kind) {
        return switch (kind) {
            case WORKS -> WORKS;
            case CONDITIONAL, UNKNOWN -> OPEN;
            case IMPOSSIBLE -> BROKEN;
        };
    }
}
