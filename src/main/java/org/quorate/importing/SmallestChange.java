package org.quorate.importing;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.quorate.model.Components;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;

/// Changes a value of a design only as far as is needed to give it the meaning of an imported one. It begins with the imported value, and
/// restores each part of the design's value that makes no difference: ids, order, spellings, and entries without an effect.
public final class SmallestChange {

    private SmallestChange() {
    }

    /// @param meansTheSame whether a value has the meaning of the imported one. It is true of the result
    @SuppressWarnings("unchecked")
    public static <T> T of(T own, T imported, Predicate<T> meansTheSame) {
        return (T) ofValue(own, imported, value -> meansTheSame.test((T) value));
    }

    private static Object ofValue(Object own, Object imported, Predicate<Object> fits) {
        if (own.equals(imported) || fits.test(own)) {
            return own;
        }
        return switch (own) {
            case Record record when own.getClass() == imported.getClass() -> ofRecord(record, (Record) imported, fits);
            case Optional<?> optional when optional.isPresent() && imported instanceof Optional<?> other && other.isPresent() ->
                    Optional.of(ofValue(optional.get(), other.get(), value -> fits.test(Optional.of(value))));
            case Map<?, ?> map -> ofMap(map, (Map<?, ?>) imported, fits);
            case List<?> list when list.stream().allMatch(Record.class::isInstance) -> new Items(list, (List<?>) imported, fits).changed();
            default -> imported;
        };
    }

    private static Record ofRecord(Record own, Record imported, Predicate<Object> fits) {
        Record result = imported;
        for (String name : Arrays.stream(own.getClass().getRecordComponents()).map(RecordComponent::getName).toList()) {
            Record present = result;
            Object value = ofValue(Components.get(own, name), Components.get(present, name),
                    candidate -> with(present, name, candidate).filter(fits).isPresent());
            result = Components.with(present, name, value);
        }
        return result;
    }

    /// Empty if the record refuses the value beside its other components.
    private static Optional<Record> with(Record record, String component, Object value) {
        try {
            return Optional.of(Components.with(record, component, value));
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }

    private static Map<Object, Object> ofMap(Map<?, ?> own, Map<?, ?> imported, Predicate<Object> fits) {
        Map<Object, Object> all = new LinkedHashMap<>(own);
        all.putAll(imported);
        Map<Object, Object> result = new LinkedHashMap<>(imported);
        List<Object> differing = all.keySet().stream().filter(key -> !Objects.equals(own.get(key), imported.get(key))).toList();
        for (int at = 0; at < differing.size(); at++) {
            // Each option is tried alone and with another one: crypto_cipher and crypto_hash have their defaults only together.
            for (Object partner : differing.subList(at, differing.size())) {
                Map<Object, Object> candidate = new LinkedHashMap<>(result);
                List.of(differing.get(at), partner).forEach(key -> candidate.compute(key, (_, _) -> own.get(key)));
                if (!candidate.equals(result) && fits.test(candidate)) {
                    result = candidate;
                }
            }
        }
        all.keySet().retainAll(result.keySet());
        all.putAll(result);
        return all;
    }

    /// The same for a list of records, such as pairs, sets or operations.
    private static final class Items {

        /// @param place in the design's list; empty: the item is new
        private record Item(Object value, Optional<Integer> place) {
        }

        private final List<?> own;
        private final Predicate<Object> fits;
        private List<Item> items;

        Items(List<?> own, List<?> imported, Predicate<Object> fits) {
            this.own = own;
            this.fits = fits;
            items = imported.stream().map(value -> new Item(value, Optional.empty())).toList();
        }

        List<Object> changed() {
            // Unchanged items come first, so that a changed monitor is not paired with another monitor.
            for (int at = 0; at < items.size(); at++) {
                restore(at);
            }
            for (int at = 0; at < items.size(); at++) {
                restoreParts(at);
            }
            for (int place : freePlaces()) {
                List<Item> longer = new ArrayList<>(items);
                longer.add(new Item(own.get(place), Optional.of(place)));
                accept(longer);
            }
            for (Item item : items) {
                if (item.place().isEmpty()) {
                    accept(items.stream().filter(other -> other != item).toList());
                }
            }
            accept(items.stream().sorted(Comparator.comparingInt(item -> item.place().orElse(own.size()))).toList());
            return values(items);
        }

        private void restore(int at) {
            for (int place : namesakes(at)) {
                if (accept(with(at, own.get(place), Optional.of(place)))) {
                    return;
                }
            }
        }

        private void restoreParts(int at) {
            Object imported = items.get(at).value();
            Optional<Integer> place = namesakes(at).stream().findFirst();
            if (items.get(at).place().isEmpty()) {
                Object former = place.isPresent() ? own.get(place.get()) : plain(imported);
                items = with(at, ofValue(former, imported, value -> fits.test(values(with(at, value, place)))), place);
            }
        }

        /// Stands in for the design's version of a new item. A file writes a whole set in its long form if one pair has an id.
        private static Object plain(Object item) {
            return switch (item) {
                case NvSet _ -> NvSet.of(List.of());
                case Nv pair -> pair.withId(Optional.empty());
                case Operation operation -> operation.withId(Optional.empty());
                default -> item;
            };
        }

        private List<Integer> namesakes(int at) {
            Optional<String> name = ValueMerge.name(items.get(at).value());
            return freePlaces().stream().filter(place -> ValueMerge.name(own.get(place)).equals(name)).toList();
        }

        private List<Integer> freePlaces() {
            List<Integer> free = new ArrayList<>(IntStream.range(0, own.size()).boxed().toList());
            items.forEach(item -> item.place().ifPresent(free::remove));
            return free;
        }

        private List<Item> with(int at, Object value, Optional<Integer> place) {
            List<Item> changed = new ArrayList<>(items);
            changed.set(at, new Item(value, place));
            return changed;
        }

        private boolean accept(List<Item> candidate) {
            boolean isAccepted = values(candidate).equals(values(items)) || fits.test(values(candidate));
            if (isAccepted) {
                items = candidate;
            }
            return isAccepted;
        }

        private static List<Object> values(List<Item> items) {
            return items.stream().map(Item::value).toList();
        }
    }
}
