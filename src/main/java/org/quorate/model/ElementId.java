package org.quorate.model;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The permanent identity of an element within its design: never shown where a name would do, never changed by a rename.
///
/// @param value letters, digits, `.`, `_` and `-`, starting with a letter or digit; at most 200 characters
public record ElementId(String value) implements Comparable<ElementId> {

    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,199}");

    /// @throws IllegalArgumentException if the value has another form
    public ElementId {
        if (!isValid(value)) {
            throw new IllegalArgumentException("an id must start with a letter or digit and contain at most 200 letters, digits, '.', '_' or '-': " + value);
        }
    }

    public static ElementId of(String value) {
        return new ElementId(value);
    }

    public static boolean isValid(String value) {
        return FORM.matcher(value).matches();
    }

    /// Ids key most maps, and the quick compiler does not inline a record's generated `equals` and `hashCode`.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ElementId id && value.equals(id.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public int compareTo(ElementId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
