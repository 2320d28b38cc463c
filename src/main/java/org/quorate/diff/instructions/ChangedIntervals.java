package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.export.change.ValueChange;
import org.quorate.export.change.ValueKey;
import org.quorate.export.change.ValueKey.Recurring;
import org.quorate.text.Groups;

/// Recognises an operation with a new interval. The interval identifies an operation, so a comparison finds a removal and an addition.
final class ChangedIntervals {

    private ChangedIntervals() {
    }

    /// Replaces the values of each such pair by the new interval and the options that differ.
    static List<ValueChange> paired(List<ValueChange> values) {
        List<ValueChange> result = new ArrayList<>(values);
        List<Recurring> removed = operations(values, ValueChange::after);
        List<Recurring> added = operations(values, ValueChange::before);
        for (List<Recurring> old : Groups.of(removed, Recurring::action)) {
            List<Recurring> now = added.stream().filter(each -> each.action().equals(old.getFirst().action())).toList();
            if (old.size() == 1 && now.size() == 1) {
                result.removeIf(value -> belongsTo(value, old.getFirst()) || belongsTo(value, now.getFirst()));
                result.addAll(ValueChange.between(options(values, old.getFirst()), options(values, now.getFirst())));
            }
        }
        return result;
    }

    /// Returns the operations that one side lacks. An operation that exists always has a value for its timeout.
    private static List<Recurring> operations(List<ValueChange> values, Function<ValueChange, Optional<String>> side) {
        return values.stream().filter(value -> side.apply(value).isEmpty()).map(ValueChange::key)
                .flatMap(key -> key.recurring().filter(operation -> key.equals(operation.key("timeout"))).stream()).toList();
    }

    private static boolean belongsTo(ValueChange value, Recurring operation) {
        return value.key().recurring().equals(Optional.of(operation));
    }

    private static Map<ValueKey, String> options(List<ValueChange> values, Recurring operation) {
        Map<ValueKey, String> options = new LinkedHashMap<>();
        options.put(operation.key("interval").withoutInterval(), operation.interval());
        for (ValueChange value : values) {
            if (belongsTo(value, operation)) {
                options.put(value.key().withoutInterval(), value.after().or(value::before).orElseThrow());
            }
        }
        return options;
    }
}
