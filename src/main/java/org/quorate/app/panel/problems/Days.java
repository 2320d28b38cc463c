package org.quorate.app.panel.problems;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Days as people write them: `31 March 2027`.
final class Days {

    private static final DateTimeFormatter WORDS = DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH);

    private Days() {
    }

    static String of(LocalDate day) {
        return WORDS.format(day);
    }
}
