package org.quorate.export.change;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Identifies a value within its object.
///
/// @param recurring the recurring operation to which the value belongs
/// @param section   any other operation, and the kind of set or section, with a trailing space; or empty
/// @param qualifier the rule, score or number of a repeated option, with a leading space; or empty
public record ValueKey(Optional<Recurring> recurring, String section, String option, String qualifier) {

    /// An operation that has an interval.
    ///
    /// @param action its name and role, such as `monitor Promoted`
    public record Recurring(String action, String interval) {

        public ValueKey key(String option) {
            return new ValueKey(Optional.of(this), "", option, "");
        }
    }

    /// @param path sections and option, separated by spaces, such as `totem token`
    public static ValueKey of(String path) {
        int option = path.lastIndexOf(' ') + 1;
        return new ValueKey(Optional.empty(), path.substring(0, option), path.substring(option), "");
    }

    public static Map<ValueKey, String> byKey(Map<String, String> byPath) {
        Map<ValueKey, String> values = new LinkedHashMap<>();
        byPath.forEach((path, value) -> values.put(of(path), value));
        return values;
    }

    public ValueKey withoutInterval() {
        String action = recurring.map(operation -> operation.action() + " ").orElse("");
        return new ValueKey(Optional.empty(), action + section, option, qualifier);
    }

    /// The part of the label before the option, such as `monitor every 10s meta `.
    public String scope() {
        return recurring.map(operation -> operation.action() + " every " + operation.interval() + " ").orElse("") + section;
    }

    public String label() {
        return scope() + option + qualifier;
    }
}
