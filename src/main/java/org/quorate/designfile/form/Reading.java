package org.quorate.designfile.form;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Place;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.finding.Similar;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// What is known while a file is read: its problems, the elements met so far and the references to them.
public final class Reading {

    private record Met(Class<? extends Element> kind, Node node) {
    }

    private record Reference(ElementId id, String what, Place place, Kinds kinds, @Nullable ElementId from) {
    }

    /// @param noun what the part is, such as "volume"
    private record Owner(ElementId id, String noun) {
    }

    private final Problems problems;
    private final Map<ElementId, Met> elements = new HashMap<>();
    /// elements whose id another one has
    private final Map<ElementId, Class<? extends Element>> twins = new HashMap<>();
    private final List<Reference> references = new ArrayList<>();
    private final Map<String, List<Member>> members = new HashMap<>();
    private final String leftOut;
    private final int version;
    /// the element whose keys are being read
    private @Nullable ElementId current;
    private final Map<String, List<Owner>> partOwners = new HashMap<>();

    private final Map<ItemLimit, Long> itemCounts = new LinkedHashMap<>();
    private long values;

    public Reading(Problems problems) {
        this(problems, 0, "");
    }

    /// @param version that the file has
    /// @param leftOut lines of the file that could not be read: what is missing may stand there
    public Reading(Problems problems, int version, String leftOut) {
        this.problems = problems;
        this.version = version;
        this.leftOut = leftOut;
    }

    public void limit(ItemLimit limit) {
        itemCounts.put(limit, 0L);
    }

    /// Counts an item of a list before it is expanded, and reports it if it exceeds a limit.
    ///
    /// @param size the number of values in each of its copies
    void count(String list, Node item, int copies, long size) {
        values += copies * size;
        if (values > YamlReader.MAX_NODES) {
            problems.pastLimit(item.place(), "With its ranges and defaults, the file exceeds the limit of %d million values."
                    .formatted(YamlReader.MAX_NODES / 1_000_000));
        }
        itemCounts.replaceAll((limit, count) -> limit.lists().test(list) ? count + copies : count);
        itemCounts.forEach((limit, count) -> {
            if (count > limit.most()) {
                problems.pastLimit(item.place(), limit.message());
            }
        });
    }

    boolean isPastLimit() {
        return problems.isPastLimit();
    }

    /// Something that has to be there is not.
    void missing(Node in, String message) {
        if (leftOut.isEmpty()) {
            problem(in, message);
        }
    }

    public void problem(Node at, String message) {
        problems.error(at.place(), message);
    }

    /// @see Problems#again
    <T> T again(Supplier<T> reading) {
        return problems.again(reading);
    }

    /// Something else stands there than what is expected.
    public void unexpected(Node at, String what, String expected) {
        problem(at, "%s is %s; expected %s.".formatted(what, Shown.of(at), expected));
    }

    void element(ElementId id, Class<? extends Element> kind, Node at) {
        current = id;
        @Nullable Met other = elements.putIfAbsent(id, new Met(kind, at));
        if (other != null) {
            twins.put(id, kind);
            boolean isByName = other.kind() == kind
                    && Stream.of(at, other.node()).noneMatch(each -> each instanceof Mapping item && item.value("id").isPresent());
            problem(at, (isByName ? "The %2$s on line %3$d has the same name. Use a different name."
                    : "The ID %s is already used by the %s on line %d. Specify a different one (id: ...).")
                    .formatted(id, Kinds.word(other.kind()), other.node().place().line()));
        }
    }

    void reference(ElementId id, String what, Node at, Kinds kinds) {
        references.add(new Reference(id, what, at.place(), kinds, current));
    }

    /// Reports a reference from the element that is being read to itself.
    public void refuseOwnId(ElementId id, Node at, String message) {
        if (id.equals(current)) {
            problem(at, message);
        }
    }

    /// Records a named part of the element that is being read, to explain references to that name.
    public void part(String noun, String name) {
        if (current != null) {
            partOwners.computeIfAbsent(name, _ -> new ArrayList<>()).add(new Owner(current, noun));
        }
    }

    private String hint(Reference reference) {
        String name = reference.id().value();
        return partOwners.getOrDefault(name, List.of()).stream()
                .filter(owner -> !owner.id().equals(reference.from()) && reference.kinds().has(elements.get(owner.id()).kind())).findFirst()
                .map(owner -> " %s is a %s of %s. Specify %3$s instead.".formatted(name, owner.noun(), owner.id()))
                .orElseGet(() -> Similar.hint(name, idsOf(reference.kinds())));
    }

    /// Reports the references that lead nowhere or to the wrong kind; to be called when everything is read.
    public void checkReferences() {
        if (isPastLimit()) {
            return;
        }
        for (Reference reference : references) {
            @Nullable Met met = elements.get(reference.id());
            @Nullable Class<? extends Element> twin = twins.get(reference.id());
            if (met == null && leftOut.contains(reference.id().value()) || twin != null && reference.kinds().has(twin)) {
                continue;
            }
            if (met == null) {
                problems.error(reference.place(), "%s refers to %s, but no %s has that name.%s".formatted(reference.what(), reference.id(),
                        reference.kinds().words(), hint(reference)));
            } else if (!reference.kinds().has(met.kind())) {
                problems.error(reference.place(), "%s refers to %s, which is a %s; expected a %s."
                        .formatted(reference.what(), reference.id(), Kinds.word(met.kind()), reference.kinds().words()));
            }
        }
    }

    /// Whether the file's version has short forms.
    public boolean hasShortForms() {
        return version >= FormatVersion.OF_SHORT_FORMS;
    }

    void members(String list, List<Member> items) {
        members.put(list, items);
    }

    /// The items of the lists of elements, by the lists' keys.
    public Map<String, List<Member>> members() {
        return Map.copyOf(members);
    }

    /// What was read of each element.
    public Map<ElementId, Mapping> elements() {
        Map<ElementId, Mapping> mappings = new HashMap<>();
        elements.forEach((id, met) -> {
            if (met.node() instanceof Mapping mapping) {
                mappings.put(id, mapping);
            }
        });
        return mappings;
    }

    private Collection<String> idsOf(Kinds kinds) {
        return elements.entrySet().stream().filter(entry -> kinds.has(entry.getValue().kind()))
                .map(entry -> entry.getKey().value()).sorted().toList();
    }
}
