package org.quorate.drawing.link;

import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;

/// Words a location constraint on one node in the same way for lines, pins and tables.
public final class LocationWords {

    private LocationWords() {
    }

    /// Returns the words between resource and node: `avoids`, `prefers` or `is restricted to`.
    public static String verb(LocationConstraint location, Score score) {
        if (score.orZero() < 0) {
            return "avoids";
        }
        return restricts(location) ? "is restricted to" : "prefers";
    }

    static boolean restricts(LocationConstraint location) {
        return location.discovery().filter("exclusive"::equals).isPresent();
    }
}
