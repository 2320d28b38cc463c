package org.quorate.model;

import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The elements of a design by id, in document order. Immutable; changed copies cost time linear in the number of
/// elements (0.3 ms at 5,000), which the callers, one edit each, can afford.
public final class Elements implements Iterable<Element> {

    public static final Elements EMPTY = new Elements(new LinkedHashMap<>());

    private final Map<ElementId, Element> byId;
    /// as far as somebody has asked
    private final Map<Class<?>, List<? extends Element>> byType = new ConcurrentHashMap<>();
    private final Map<Class<?>, Map<String, Element>> byName = new ConcurrentHashMap<>();

    private Elements(Map<ElementId, Element> byId) {
        this.byId = byId;
    }

    /// @throws IllegalArgumentException if two elements have one id
    public static Elements of(Collection<? extends Element> elements) {
        Map<ElementId, Element> map = new LinkedHashMap<>();
        for (Element element : elements) {
            if (map.put(element.id(), element) != null) {
                throw new IllegalArgumentException("two objects have the id " + element.id());
            }
        }
        return new Elements(map);
    }

    public Optional<Element> find(ElementId id) {
        return Optional.ofNullable(byId.get(id));
    }

    public <E extends Element> Optional<E> find(ElementId id, Class<E> type) {
        return find(id).filter(type::isInstance).map(type::cast);
    }

    public boolean contains(ElementId id) {
        return byId.containsKey(id);
    }

    /// Those of a type, in document order.
    @SuppressWarnings("unchecked")
    public <E extends Element> Stream<E> of(Class<E> type) {
        return (Stream<E>) byType.computeIfAbsent(type, _ -> byId.values().stream().filter(type::isInstance).toList()).stream();
    }

    /// The first of a type that has a name.
    <E extends Element> Optional<E> named(Class<E> type, String name) {
        Map<String, Element> index =
                byName.computeIfAbsent(type, _ -> of(type).collect(Collectors.toMap(Element::name, each -> each, (first, _) -> first)));
        return Optional.ofNullable(index.get(name)).map(type::cast);
    }

    public Stream<Element> stream() {
        return byId.values().stream();
    }

    public Set<ElementId> ids() {
        return java.util.Collections.unmodifiableSet(byId.keySet());
    }

    public int size() {
        return byId.size();
    }

    @Override
    public Iterator<Element> iterator() {
        return java.util.Collections.unmodifiableCollection(byId.values()).iterator();
    }

    /// With the element in the place of the one that had its id, or at the end.
    public Elements with(Element element) {
        return with(List.of(element));
    }

    public Elements with(Collection<? extends Element> elements) {
        Map<ElementId, Element> map = new LinkedHashMap<>(byId);
        elements.forEach(element -> map.put(element.id(), element));
        return new Elements(map);
    }

    public Elements without(Collection<ElementId> ids) {
        Map<ElementId, Element> map = new LinkedHashMap<>(byId);
        map.keySet().removeAll(ids);
        return new Elements(map);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Elements elements && byId.equals(elements.byId)
                && List.copyOf(byId.keySet()).equals(List.copyOf(elements.byId.keySet()));
    }

    @Override
    public int hashCode() {
        return byId.hashCode();
    }

    @Override
    public String toString() {
        return byId.values().toString();
    }
}
