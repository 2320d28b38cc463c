package org.quorate.analysis.effective;

import java.util.Optional;

/// A fact with who says it. What nobody says is neither true nor false: a rule does not judge by it, and a prediction names what it takes
/// for it.
///
/// @param value empty: there is none, or, from [Source#NOBODY], nobody knows
public record Known<T>(Optional<T> value, Source source) {

    /// Where a fact comes from.
    public enum Source {
        DESIGN, CIB, NOBODY
    }

    public static <T> Known<T> of(T value, Source source) {
        return new Known<>(Optional.of(value), source);
    }

    /// Somebody says that there is none.
    public static <T> Known<T> absent(Source source) {
        return new Known<>(Optional.empty(), source);
    }

    public static <T> Known<T> unknown() {
        return new Known<>(Optional.empty(), Source.NOBODY);
    }

    public boolean isUnknown() {
        return source == Source.NOBODY;
    }
}
