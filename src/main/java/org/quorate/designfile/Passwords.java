package org.quorate.designfile;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.cib.WithheldValues;
import org.quorate.model.Design;

/// Says which passwords a file may contain. Each writer of a user's file has to state them.
public final class Passwords {

    /// For a picture, report or table, which withholds all that may be a password.
    public static final Passwords NONE = new Passwords(List.of(), true);
    /// For a text that nobody has examined.
    public static final Passwords UNKNOWN = new Passwords(List.of(), false);

    private final List<String> texts;
    private final boolean areKnown;

    private Passwords(List<String> texts, boolean areKnown) {
        this.texts = texts;
        this.areKnown = areKnown;
    }

    /// For a file with the values of designs.
    public static Passwords of(Design... designs) {
        return new Passwords(Stream.of(designs).flatMap(design -> WithheldValues.texts(design.topology()).stream()).toList(), true);
    }

    boolean mayExist() {
        return !areKnown || !texts.isEmpty();
    }

    boolean areAllIn(String text) {
        return areKnown && texts.stream().allMatch(text::contains);
    }
}
