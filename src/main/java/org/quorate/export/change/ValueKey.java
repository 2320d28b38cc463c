package org.quorate.export.change;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Identifies a value within its object.
///
/// @param scope     the operation, kind of set or section, with a trailing space; or empty
/// @param qualifier the rule, score or number of a repeated option, with a leading space; or empty
public record ValueKey(String scope, String option, String qualifier) {

    private static final Pattern RECURRING = Pattern.compile("(.+?) every (\\S+) ");

    /// An operation that has an interval.
    ///
    /// @param action its name and role, such as `monitor Promoted`
    public record Recurring(String action, String interval) {

        public ValueKey key(String option) {
            return new ValueKey(scope(), option, "");
        }

        String scope() {
            return "%s every %s ".formatted(action, interval);
        }
    }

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

    /// The recurring operation to which the value belongs.
    public Optional<Recurring> recurring() {
        Matcher matcher = RECURRING.matcher(scope);
        return matcher.lookingAt() ? Optional.of(new Recurring(matcher.group(1), matcher.group(2))) : Optional.empty();
    }

    public ValueKey withoutInterval() {
        return new ValueKey(RECURRING.matcher(scope).replaceFirst("$1 "), option, qualifier);
    }

    public String label() {
        return scope + option + qualifier;
    }
}
