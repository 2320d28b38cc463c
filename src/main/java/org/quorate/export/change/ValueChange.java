package org.quorate.export.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.SecretParameters;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.cib.WithheldValues;

/// A value that two configurations do not have in common.
///
/// @param before empty: it is new
/// @param after  empty: it is gone
/// @param items  of a list: its items that are new, changed or gone; otherwise empty
public record ValueChange(ValueKey key, Optional<String> before, Optional<String> after, List<ValueChange> items) {

    /// Stands for the timeout of an operation that has none, so that every operation has a value.
    static final String NO_TIMEOUT = "not set";

    public ValueChange(ValueKey key, Optional<String> before, Optional<String> after) {
        this(key, before, after, List.of());
    }

    public String name() {
        return key.label();
    }

    /// Those of one object, the new order first.
    public static List<ValueChange> between(Map<ValueKey, String> before, Map<ValueKey, String> after) {
        return Stream.concat(after.keySet().stream(), before.keySet().stream()).distinct()
                .map(key -> new ValueChange(key, Optional.ofNullable(before.get(key)), Optional.ofNullable(after.get(key))))
                .filter(value -> !value.before.equals(value.after)).toList();
    }

    /// The same for a value that is a list. If only the order differs, there are no [#items].
    public ValueChange ofList(List<String> old, List<String> now) {
        List<String> removed = new ArrayList<>(old);
        List<String> added = new ArrayList<>();
        for (String item : now) {
            if (!removed.remove(item)) {
                added.add(item);
            }
        }
        List<ValueChange> changed = new ArrayList<>();
        if (removed.size() == added.size()) {
            removed.forEach(item -> changed.add(new ValueChange(key, Optional.of(item), Optional.of(added.removeFirst()))));
        } else {
            removed.forEach(item -> changed.add(new ValueChange(key, Optional.of(item), Optional.empty())));
            added.forEach(item -> changed.add(new ValueChange(key, Optional.empty(), Optional.of(item))));
        }
        return new ValueChange(key, before, after, List.copyOf(changed));
    }

    /// The same for a table with two columns: an ellipsis stands for the items that have not changed.
    public ValueChange abridged() {
        return items.isEmpty() ? this : new ValueChange(key, abridged(ValueChange::before), abridged(ValueChange::after));
    }

    private Optional<String> abridged(Function<ValueChange, Optional<String>> side) {
        List<String> changed = items.stream().flatMap(item -> side.apply(item).stream()).toList();
        return side.apply(this).map(whole -> changed.isEmpty() ? "..."
                : whole.length() <= String.join(", ", changed).length() ? whole : "..., " + String.join(", ", changed));
    }

    /// Whether the value only says that an operation is new or gone.
    public boolean isBareOperation() {
        return key.option().equals("timeout") && Stream.concat(before.stream(), after.stream()).allMatch(NO_TIMEOUT::equals);
    }

    /// Says so if the change lies in a withheld part. Also masks a value that the other side makes a secret, and the keys of Corosync.
    ValueChange masked(ObjectChange.Part part) {
        Optional<String> old = before.map(value -> masked(part, value));
        Optional<String> now = after.map(value -> masked(part, value));
        if (old.equals(now)) {
            Optional<String> changed = now.map(value -> value.equals(WithheldValues.SECRET) ? "(new secret)" : value + " (changed)");
            return new ValueChange(key, old, isWithheld(now.orElse("")) ? changed : now);
        }
        return old.equals(before) && now.equals(after) ? this : new ValueChange(key, old, now);
    }

    private String masked(ObjectChange.Part part, String value) {
        boolean isMarked = Stream.concat(before.stream(), after.stream()).anyMatch(SecretPlaceholder::standsForSecret);
        // The section counts: the token of totem is no secret.
        boolean isKey = part != ObjectChange.Part.CIB && SecretParameters.isSecret(key.scope() + key.option(), value);
        return !namesSecret(value) && (isMarked || isKey) ? WithheldValues.SECRET : value;
    }

    private static boolean isWithheld(String value) {
        return value.contains(WithheldValues.SECRET) || value.contains(WithheldValues.WITHHELD);
    }

    private static boolean namesSecret(String value) {
        return value.contains("QUORATE-SECRET(") || SecretPlaceholder.isKeptOutside(value);
    }
}
