package org.quorate.analysis.values;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.finding.Similar;
import org.quorate.model.CibBoolean;
import org.quorate.model.ElementId;

/// Tells words that Pacemaker does not read, and what was meant by them.
final class PacemakerWords {

    /// what other tools call the same
    private static final Map<String, String> ELSEWHERE = Map.of("primary", "Promoted", "leader", "Promoted", "secondary", "Unpromoted",
            "replica", "Unpromoted", "standby", "Unpromoted", "inf", "INFINITY", "-inf", "-INFINITY", "infinite", "INFINITY");

    private static final List<String> SCHEMA_FLAGS = List.of("true", "false", "1", "0");

    private PacemakerWords() {
    }

    /// @return what is expected; empty for a flag, and for what a newer Pacemaker may know
    static Optional<String> misspeltFlag(String value) {
        return CibBoolean.isTrue(value) || CibBoolean.isFalse(value) ? Optional.empty()
                : Optional.of(expected(value, List.of("true", "false")));
    }

    /// The same for an attribute of an XML element, where the schema's type is stricter than Pacemaker's own reading.
    static Optional<String> misspeltSchemaFlag(String value) {
        return SCHEMA_FLAGS.contains(value.strip()) ? Optional.empty()
                : misspeltFlag(value).or(() -> Optional.of(Boolean.toString(CibBoolean.isTrue(value))));
    }

    /// Other words than these may be those of a newer Pacemaker, so only a likely slip of the keyboard is one.
    static Optional<String> misspelt(String value, List<String> known) {
        boolean isMeant =
                Similar.to(value, known).isPresent() || known.contains(ELSEWHERE.getOrDefault(value.toLowerCase(Locale.ROOT), ""));
        return known.stream().anyMatch(value.strip()::equalsIgnoreCase) || !isMeant ? Optional.empty()
                : Optional.of(expected(value, known));
    }

    /// @param known all that there are
    static Optional<String> unknown(String value, List<String> known) {
        return known.stream().anyMatch(value::equalsIgnoreCase) ? Optional.empty() : Optional.of(expected(value, known));
    }

    /// Returns the spelling that the schema requires, if the value differs from it only in case.
    static Optional<String> inOtherCase(String value, List<String> known) {
        return known.stream().filter(word -> word.equalsIgnoreCase(value) && !word.equals(value)).findFirst();
    }

    static String expected(String value, List<String> known) {
        String last = known.getLast();
        String words = known.size() == 1 ? last : String.join(", ", known.subList(0, known.size() - 1)) + " or " + last;
        return words + Similar.to(value, known)
                .or(() -> Optional.ofNullable(ELSEWHERE.get(value.toLowerCase(Locale.ROOT))).filter(known::contains))
                .map(meant -> " (did you mean " + meant + "?)").orElse("");
    }

    static Unread unread(List<ElementId> subject, String owner, String option, String value, String expected) {
        return new Unread(subject, owner, option, value, expected, Optional.empty(), false);
    }
}
