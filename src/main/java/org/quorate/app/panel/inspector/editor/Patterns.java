package org.quorate.app.panel.inspector.editor;

import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Regular expressions as they are typed.
public final class Patterns {

    public static final Codec<String> REGEX = new Codec<>(text -> {
        try {
            Pattern.compile(text.startsWith("!") ? text.substring(1) : text);
            return text;
        } catch (PatternSyntaxException notAPattern) {
            throw new IllegalArgumentException("Invalid regular expression: " + notAPattern.getDescription() + ".");
        }
    }, text -> text, "");

    private Patterns() {
    }
}
