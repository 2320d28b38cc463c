package org.quorate.cli;

import com.google.common.base.Defaults;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates each variant of an enum, or of a sealed type of records. A record occurs once for each constant of its enum components,
/// and its other components are empty.
final class Variants {

    private static final Map<Class<?>, Object> EMPTY =
            Map.of(String.class, "", Optional.class, Optional.empty(), List.class, List.of(), Set.class, Set.of(), Map.class, Map.of());

    private Variants() {
    }

    static <T> List<T> of(Class<T> type) {
        if (type.isEnum()) {
            return List.of(type.getEnumConstants());
        }
        if (type.isRecord()) {
            return ofRecord(type);
        }
        List<T> variants = new ArrayList<>();
        for (Class<?> permitted : type.getPermittedSubclasses()) {
            variants.addAll(of(permitted.asSubclass(type)));
        }
        return variants;
    }

    private static <T> List<T> ofRecord(Class<T> type) {
        Class<?>[] components = Stream.of(type.getRecordComponents()).map(RecordComponent::getType).toArray(Class<?>[]::new);
        int count = Stream.of(components).filter(Class::isEnum).mapToInt(each -> each.getEnumConstants().length).max().orElse(1);
        List<T> variants = new ArrayList<>();
        for (int variant = 0; variant < count; variant++) {
            List<@Nullable Object> arguments = new ArrayList<>();
            for (Class<?> component : components) {
                arguments.add(valueOf(component, variant));
            }
            try {
                variants.add(type.getConstructor(components).newInstance(arguments.toArray()));
            } catch (ReflectiveOperationException failure) {
                throw new IllegalStateException("Cannot create an empty " + type.getName(), failure);
            }
        }
        return variants;
    }

    private static @Nullable Object valueOf(Class<?> type, int variant) {
        if (type.isEnum()) {
            Object[] constants = type.getEnumConstants();
            return constants[variant % constants.length];
        }
        return type.isPrimitive() ? Defaults.defaultValue(type) : EMPTY.get(type);
    }
}
