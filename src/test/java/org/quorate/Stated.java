package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;

/// Finds names and numbers in a text, whatever words surround them.
public final class Stated {

    private Stated() {
    }

    /// Returns the values that the text contains as whole words.
    ///
    /// @throws IllegalArgumentException if a value is a phrase of three or more words
    public static List<String> in(String text, List<String> values) {
        return values.stream().filter(value -> pattern(value).matcher(text).find()).toList();
    }

    public static void assertIn(String text, String... values) {
        assertThat(in(text, List.of(values))).as(text).containsExactly(values);
    }

    private static Pattern pattern(String value) {
        if (value.matches(".*\\p{L} \\p{L}+ \\p{L}.*")) {
            throw new IllegalArgumentException("Assert a name or a number, not the phrase \"" + value + "\".");
        }
        return Pattern.compile("(?<!\\w)" + Pattern.quote(value) + "(?!\\w)");
    }
}
