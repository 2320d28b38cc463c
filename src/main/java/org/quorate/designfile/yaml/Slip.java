package org.quorate.designfile.yaml;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.designfile.yaml.Node.Scalar;

/// A typing mistake that changes how YAML divides a text, so that the resulting error does not show it.
record Slip(Place place, String message) {

    /// In the indentation, or after a key.
    private static final Pattern NO_BREAK = Pattern.compile("[ -]*(?:[\\w-]+:)?\\u00A0");
    private static final Pattern JOINED = Pattern.compile("([\\w.-]{1,40})( *=|:)");
    private static final Pattern JOINED_LINE = Pattern.compile("^( *(?:- +)?)([A-Za-z][\\w.-]{0,39})( *= *|:(?=\\S))");
    private static final Pattern SHORT_WORD = Pattern.compile("\\p{Graph}{1,40}");

    /// A no-break space where YAML needs a space, at the start of a text without quotes.
    static Optional<Slip> noBreakSpace(String text, Place place) {
        return text.indexOf('\u00A0') < 0 || !NO_BREAK.matcher(text).lookingAt() ? Optional.empty()
                : Optional.of(new Slip(place,
                        "Line %d has a no-break space (U+00A0). Replace it with a normal space.".formatted(place.line())));
    }

    /// The same in the line of a syntax error, or in the last line with content above it.
    static Optional<Slip> noBreakSpaceBefore(Place error, List<String> lines) {
        for (int line = Math.min(error.line(), lines.size()); line > 0; line--) {
            String text = lines.get(line - 1);
            Optional<Slip> slip = noBreakSpace(text, new Place(line, text.indexOf('\u00A0') + 1));
            boolean hasContent = !text.isBlank() && !text.stripLeading().startsWith("#");
            if (slip.isPresent() || (hasContent && line < error.line())) {
                return slip;
            }
        }
        return Optional.empty();
    }

    /// A line of a block that joins its key and value with `=`, or with a colon alone.
    ///
    /// @param number counted from 1
    static Optional<Slip> joinedLine(String line, int number) {
        Matcher joined = JOINED_LINE.matcher(line);
        return joined.lookingAt() ? Optional.of(joined(new Place(number, joined.start(2) + 1), joined.group(2), joined.group(3)))
                : Optional.empty();
    }

    /// Returns such a line as it was meant.
    static String withColon(String line) {
        return JOINED_LINE.matcher(line).replaceFirst("$1$2: ");
    }

    private static Slip joined(Place place, String key, String separator) {
        String fault = separator.contains("=") ? "is followed by = instead of a colon" : "has no space after its colon";
        return new Slip(place, "%1$s %2$s. Write '%1$s: VALUE'.".formatted(key, fault));
    }

    /// An entry in braces that has no colon with a space after it.
    ///
    /// @param isFirst     whether no entry precedes it
    /// @param touchesComma whether it follows the comma without a space, as in `options: rw,uid=5`
    static Optional<Slip> withoutColon(Scalar key, boolean isFirst, boolean touchesComma) {
        Matcher joined = JOINED.matcher(key.text());
        if (joined.lookingAt() && !touchesComma) {
            return Optional.of(joined(key.place(), joined.group(1), joined.group(2)));
        }
        String name = SHORT_WORD.matcher(key.text()).matches() ? key.text() : "This text";
        String message = name + " is read as a key, because a comma inside braces ends a value. "
                + "Put a value that contains a comma in quotes, or write 'key: value'.";
        return isFirst ? Optional.empty() : Optional.of(new Slip(key.place(), message));
    }
}
