package org.quorate.export.change;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.SecretParameters;
import org.quorate.cib.SecretPlaceholder;

/// A value that two configurations do not have in common.
///
/// @param before empty: it is new
/// @param after  empty: it is gone
public record ValueChange(ValueKey key, Optional<String> before, Optional<String> after) {

    private static final int LONGEST_LIST = 300;

    public String name() {
        return key.label();
    }

    /// Those of one object, the new order first.
    public static List<ValueChange> between(Map<ValueKey, String> before, Map<ValueKey, String> after) {
        return Stream.concat(after.keySet().stream(), before.keySet().stream()).distinct()
                .map(key -> new ValueChange(key, Optional.ofNullable(before.get(key)), Optional.ofNullable(after.get(key))))
                .filter(value -> !value.before.equals(value.after)).toList();
    }

    /// The same for people: a long list omits the items at its start and end that have not changed.
    public ValueChange abridged() {
        if (before.isEmpty() || after.isEmpty() || before.get().length() <= LONGEST_LIST) {
            return this;
        }
        List<String> old = List.of(before.get().split(", ", -1));
        List<String> now = List.of(after.get().split(", ", -1));
        int start = equalItems(old, now);
        int end = equalItems(old.subList(start, old.size()).reversed(), now.subList(start, now.size()).reversed());
        return new ValueChange(key, Optional.of(middle(old, start, end)), Optional.of(middle(now, start, end)));
    }

    /// Counts the equal items at the start, but leaves one in each list.
    private static int equalItems(List<String> old, List<String> now) {
        int count = 0;
        while (count < Math.min(old.size(), now.size()) - 1 && old.get(count).equals(now.get(count))) {
            count++;
        }
        return count;
    }

    private static String middle(List<String> items, int start, int end) {
        return (start > 0 ? "..., " : "") + String.join(", ", items.subList(start, items.size() - end)) + (end > 0 ? ", ..." : "");
    }

    /// The same without a password that somebody could read.
    ValueChange masked(ObjectChange.Part part, boolean isOfAlert) {
        // Outside the CIB the section counts: the token of totem is no secret.
        String parameter = part == ObjectChange.Part.CIB ? key.option() : key.scope() + key.option();
        Optional<String> old = before.map(value -> masked(parameter, value, isOfAlert));
        Optional<String> now = after.map(value -> masked(parameter, value, isOfAlert));
        return new ValueChange(key, old, old.equals(now) ? now.map(text -> text.replace("(secret)", "(new secret)")) : now);
    }

    private String masked(String parameter, String value, boolean isOfAlert) {
        boolean marked = before.filter(ValueChange::namesSecret).or(() -> after.filter(ValueChange::namesSecret)).isPresent();
        boolean isSecret = isOfAlert ? SecretParameters.isSecretOfAlert(parameter, value) : SecretParameters.isSecret(parameter, value);
        return !namesSecret(value) && (marked || isSecret) ? "(secret)" : value;
    }

    private static boolean namesSecret(String value) {
        return value.contains("QUORATE-SECRET(") || SecretPlaceholder.isKeptOutside(value);
    }
}
