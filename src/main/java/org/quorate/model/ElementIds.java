package org.quorate.model;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Finds references to elements.
public final class ElementIds {

    private ElementIds() {
    }

    /// Returns the ids in a value and in its parts. Those of an element include its own.
    public static Stream<ElementId> within(Object value) {
        return switch (value) {
            case ElementId id -> Stream.of(id);
            case Optional<?> optional -> optional.stream().flatMap(ElementIds::within);
            case List<?> list -> list.stream().flatMap(ElementIds::within);
            case Record record -> Arrays.stream(record.getClass().getRecordComponents())
                    .flatMap(component -> within(Components.get(record, component.getName())));
            default -> Stream.empty();
        };
    }

    /// Returns a value with other ids at all places that [#within] finds.
    @SuppressWarnings("unchecked")
    public static <T> T replaced(T value, UnaryOperator<ElementId> replacement) {
        return (T) switch (value) {
            case ElementId id -> replacement.apply(id);
            case Optional<?> optional -> optional.map(present -> replaced(present, replacement));
            case List<?> list -> list.stream().map(item -> replaced(item, replacement)).toList();
            case Record record -> Components.map(record, (_, part) -> replaced(part, replacement));
            default -> value;
        };
    }
}
