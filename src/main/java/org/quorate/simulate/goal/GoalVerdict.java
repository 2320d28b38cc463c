package org.quorate.simulate.goal;

import java.util.Locale;

/// Tells whether a service meets a requirement, from the worst result to the best.
public enum GoalVerdict {
    NOT_MET, UNKNOWN, ACCEPTED, MET;

    public boolean isSatisfied() {
        return this == MET || this == ACCEPTED;
    }

    /// Returns the value in JSON.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String text() {
        return word().replace('-', ' ');
    }
}
