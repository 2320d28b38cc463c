package org.quorate.importing;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Components;
import org.quorate.model.Corosync;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Value;

/// Carries the difference between two versions of a value over to the design's own version. Whatever both versions agree on stays as the
/// design has it, even if a CIB cannot express it.
final class ValueMerge {

    private ValueMerge() {
    }

    @SuppressWarnings("unchecked")
    static <T> T of(T own, T before, T after) {
        // A typed value never replaces the reference to a secret.
        if (before.equals(after) || own instanceof Value.Secret) {
            return own;
        }
        return (T) switch (own) {
            // A command appends a new attribute set. That position means nothing, so it is not recorded.
            case Foreign foreign when foreign.order().isEmpty() ->
                    Components.with(ofRecord(foreign, (Record) before, (Record) after), "order", List.of());
            case Record record when own.getClass() == before.getClass() && own.getClass() == after.getClass() ->
                    ofRecord(record, (Record) before, (Record) after);
            case Optional<?> optional -> ofOptional(optional, (Optional<?>) before, (Optional<?>) after);
            case Map<?, ?> map -> ofMap(map, (Map<?, ?>) before, (Map<?, ?>) after);
            case List<?> list -> ofList(list, (List<?>) before, (List<?>) after);
            default -> after;
        };
    }

    private static Record ofRecord(Record own, Record before, Record after) {
        Record merged = after;
        for (RecordComponent component : own.getClass().getRecordComponents()) {
            String name = component.getName();
            merged = Components.with(merged, name,
                    of(Components.get(own, name), Components.get(before, name), Components.get(after, name)));
        }
        return merged;
    }

    private static Optional<?> ofOptional(Optional<?> own, Optional<?> before, Optional<?> after) {
        return own.isPresent() && before.isPresent() && after.isPresent() ? Optional.of(of(own.get(), before.get(), after.get())) : after;
    }

    private static Map<?, ?> ofMap(Map<?, ?> own, Map<?, ?> before, Map<?, ?> after) {
        Map<Object, Object> merged = new LinkedHashMap<>(own);
        merged.keySet().removeIf(key -> before.containsKey(key) && !after.containsKey(key));
        after.forEach((key, value) -> {
            if (!value.equals(before.get(key))) {
                merged.put(key, value);
            }
        });
        return merged;
    }

    private static List<?> ofList(List<?> own, List<?> before, List<?> after) {
        if (own.isEmpty() || name(own.getFirst()).isEmpty()) {
            return after;
        }
        Map<String, Object> ownItems = byName(own);
        Map<String, Object> formerItems = byName(before);
        List<Object> merged = new ArrayList<>();
        byName(after).forEach((name, item) -> {
            Object ownItem = ownItems.remove(name);
            Object formerItem = formerItems.get(name);
            merged.add(ownItem == null || formerItem == null ? item : of(ownItem, formerItem, item));
        });
        ownItems.keySet().removeAll(formerItems.keySet());
        merged.addAll(ownItems.values());
        return merged;
    }

    /// Items with the same name are matched by position.
    private static Map<String, Object> byName(List<?> items) {
        Map<String, Integer> counts = new HashMap<>();
        Map<String, Object> byName = new LinkedHashMap<>();
        for (Object item : items) {
            String name = name(item).orElseThrow();
            byName.put(name + " " + counts.merge(name, 1, Integer::sum), item);
        }
        return byName;
    }

    /// Empty: a list of such items is replaced as a whole.
    static Optional<String> name(Object item) {
        return switch (item) {
            case Nv pair -> Optional.of(pair.name());
            case Operation operation -> Optional.of(operation.name());
            case Corosync.Link link -> Optional.of(Integer.toString(link.number()));
            case NvSet _ -> Optional.of("set");
            default -> Optional.empty();
        };
    }
}
