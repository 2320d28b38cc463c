package org.quorate.model;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Copies of records with one component changed, for callers that know the component by name alone, or take any record.
public final class Components {

    /// Java makes them anew at each call
    private static final ClassValue<RecordComponent[]> OF_TYPE = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private Components() {
    }

    /// @throws IllegalArgumentException if the record has no such component, or refuses the value
    public static <R extends Record> R with(R record, String component, Object value) {
        RecordComponent[] components = OF_TYPE.get(record.getClass());
        Object[] values = new Object[components.length];
        boolean found = false;
        for (int i = 0; i < components.length; i++) {
            boolean changed = components[i].getName().equals(component);
            found |= changed;
            values[i] = changed ? value : get(record, components[i]);
        }
        if (!found) {
            throw new IllegalArgumentException(record.getClass().getSimpleName() + " has no " + component);
        }
        return construct(record, components, values);
    }

    /// Applies a function to the name and value of each component. Returns the same instance if no value changes.
    public static <R extends Record> R map(R record, BiFunction<String, Object, Object> change) {
        RecordComponent[] components = OF_TYPE.get(record.getClass());
        Object[] values = new Object[components.length];
        boolean changed = false;
        for (int i = 0; i < components.length; i++) {
            Object before = get(record, components[i]);
            values[i] = change.apply(components[i].getName(), before);
            changed |= !values[i].equals(before);
        }
        return changed ? construct(record, components, values) : record;
    }

    /// Applies a function to every value inside records, lists and optionals, the innermost first, and then to the whole.
    ///
    /// @param change must keep the type of a value
    @SuppressWarnings("unchecked")
    public static <T> T replaced(T value, UnaryOperator<Object> change) {
        Object rebuilt = switch (value) {
            case Record record -> map(record, (_, inner) -> replaced(inner, change));
            case List<?> list when !list.isEmpty() -> list.stream().map(inner -> replaced(inner, change)).toList();
            case Optional<?> optional -> optional.map(inner -> replaced(inner, change));
            default -> value;
        };
        return (T) change.apply(rebuilt);
    }

    /// Returns the records in a value and in its records, lists and optionals, the outermost first.
    public static List<Record> records(Object value) {
        List<Record> records = new ArrayList<>();
        addRecords(value, records);
        return records;
    }

    private static void addRecords(Object value, List<Record> records) {
        if (value instanceof Record record) {
            records.add(record);
            for (RecordComponent component : OF_TYPE.get(record.getClass())) {
                addRecords(get(record, component), records);
            }
        } else if (value instanceof List<?> list) {
            list.forEach(inner -> addRecords(inner, records));
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(inner -> addRecords(inner, records));
        }
    }

    /// Whether a value passes a test, or any value inside its records, collections, maps and optionals does. Ids are left out.
    public static boolean contains(Object value, Predicate<Object> test) {
        if (value instanceof ElementId) {
            return false;
        }
        Stream<?> inner = switch (value) {
            case Record record -> Arrays.stream(OF_TYPE.get(record.getClass())).map(component -> get(record, component));
            case Collection<?> collection -> collection.stream();
            case Map<?, ?> map -> Stream.of(map.keySet(), map.values());
            case Optional<?> optional -> optional.stream();
            default -> Stream.empty();
        };
        return test.test(value) || inner.anyMatch(each -> contains(each, test));
    }

    /// @throws IllegalArgumentException if the record has no such component
    public static Object get(Record record, String component) {
        return Arrays.stream(OF_TYPE.get(record.getClass())).filter(c -> c.getName().equals(component)).findFirst()
                .map(c -> get(record, c))
                .orElseThrow(() -> new IllegalArgumentException(record.getClass().getSimpleName() + " has no " + component));
    }

    private static Object get(Record record, RecordComponent component) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @SuppressWarnings("unchecked")
    private static <R extends Record> R construct(R record, RecordComponent[] components, Object[] values) {
        try {
            Class<?>[] types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            Constructor<?> canonical = record.getClass().getDeclaredConstructor(types);
            return (R) canonical.newInstance(values);
        } catch (InvocationTargetException refused) {
            if (refused.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(refused);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
