package org.quorate.drawing.state;

import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Token;

/// What has become of a thing since an earlier design. Each has its own sign, so that none is told by colour alone.
public enum Difference {

    ADDED("added", Icon.ADDED, Token.OK), REMOVED("removed", Icon.REMOVED, Token.ERROR), CHANGED("changed", Icon.CHANGED, Token.WARNING),
    MOVED("moved",
            Icon.MOVED, Token.WARNING);

    private final String word;
    private final Icon icon;
    private final Token ink;

    Difference(String word, Icon icon, Token ink) {
        this.word = word;
        this.icon = icon;
        this.ink = ink;
    }

    public String word() {
        return word;
    }

    public Icon icon() {
        return icon;
    }

    public Token ink() {
        return ink;
    }
}
