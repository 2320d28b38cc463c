package org.quorate.export.change;

import java.util.LinkedHashMap;
import java.util.Map;

/// Identifies a value within its object.
///
/// @param scope     the operation, kind of set or section, with a trailing space; or empty
/// @param qualifier the rule, score or number of a repeated option, with a leading space; or empty
public record ValueKey(String scope, String option, String qualifier) {

    /// @param path sections and option, separated by spaces, such as `totem token`
    public static ValueKey of(String path) {
        int option = path.lastIndexOf(' ') + 1;
        return new ValueKey(path.substring(0, option), path.substring(option), "");
    }

    public static Map<ValueKey, String> byKey(Map<String, String> byPath) {
        Map<ValueKey, String> values = new LinkedHashMap<>();
        byPath.forEach((path, value) -> values.put(of(path), value));
        return values;
    }

    public String label() {
        return scope + option + qualifier;
    }
}
