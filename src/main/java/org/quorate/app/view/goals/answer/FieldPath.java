package org.quorate.app.view.goals.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Components;

/// The way from an object to one of its values, such as `ports`, 2, `through`. Optional records on the way must be present.
///
/// @param steps names of record components, and positions in lists from 1; the first and the last are names
record FieldPath(List<Object> steps) {

    static FieldPath of(Object... steps) {
        return new FieldPath(List.of(steps));
    }

    String first() {
        return (String) steps.getFirst();
    }

    String last() {
        return (String) steps.getLast();
    }

    /// Returns the record that has the last component.
    Record owner(Record object) {
        Object value = object;
        for (Object step : steps.subList(0, steps.size() - 1)) {
            value = child(value, step);
            value = value instanceof Optional<?> optional ? optional.orElseThrow() : value;
        }
        return (Record) value;
    }

    Object read(Record object) {
        return Components.get(owner(object), last());
    }

    Object write(Record object, Object value) {
        return write(object, steps, value);
    }

    private static Object write(Object parent, List<Object> way, Object value) {
        if (way.isEmpty()) {
            return value;
        }
        if (parent instanceof Optional<?> optional) {
            return Optional.of(write(optional.orElseThrow(), way, value));
        }
        Object changed = write(child(parent, way.getFirst()), way.subList(1, way.size()), value);
        if (way.getFirst() instanceof Integer position) {
            List<Object> items = new ArrayList<>((List<?>) parent);
            items.set(position - 1, changed);
            return List.copyOf(items);
        }
        return Components.with((Record) parent, (String) way.getFirst(), changed);
    }

    private static Object child(Object parent, Object step) {
        return step instanceof Integer position ? ((List<?>) parent).get(position - 1) : Components.get((Record) parent, (String) step);
    }
}
