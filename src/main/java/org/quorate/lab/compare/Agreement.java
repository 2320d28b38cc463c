package org.quorate.lab.compare;

/// The result of comparing a predicted value with an observed one.
public enum Agreement {
    SAME,
    /// Pacemaker has chosen another node of equal score.
    TIE,
    DIFFERENT;

    static Agreement of(boolean isSame) {
        return isSame ? SAME : DIFFERENT;
    }
}
