package org.quorate.text;

import java.util.Locale;
import java.util.function.Predicate;

/// Creates names that programs read.
public final class Identifiers {

    private Identifiers() {
    }

    /// Spells a constant as in files and JSON: `last-man-standing`.
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns the wanted name if it is free, or else appends the lowest number that makes it free: `web-2`.
    public static String unique(String wanted, int firstNumber, Predicate<String> isFree) {
        String name = wanted;
        for (int number = firstNumber; !isFree.test(name); number++) {
            name = wanted + "-" + number;
        }
        return name;
    }
}
