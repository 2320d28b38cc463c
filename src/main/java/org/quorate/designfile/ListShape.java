package org.quorate.designfile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.designfile.form.ElementList;
import org.quorate.designfile.form.Member;
import org.quorate.designfile.yaml.InPlace;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.model.ElementId;

/// A list with one item for each of the text.
///
/// @param members the items of the text
/// @param same    the labels of elements that have not changed
record ListShape(List<Member> members, Set<String> same) {

    private static final Mapping NOTHING = Mapping.of(List.of(), Style.FLOW);

    boolean isUnchanged() {
        return members.stream().flatMap(member -> member.elements().stream()).allMatch(id -> same.contains(id.value()));
    }

    /// Whether what the item stands for still stands together.
    private static boolean isInOrder(Member member, List<Node> items) {
        return isInOrder(member.elements().stream().map(ElementId::value).toList(), items);
    }

    private static boolean isInOrder(List<String> own, List<Node> items) {
        List<String> labels = items.stream().map(ShortForms::label).toList();
        int start = own.isEmpty() ? -1 : labels.indexOf(own.getFirst());
        return start >= 0 && start + own.size() <= labels.size() && labels.subList(start, start + own.size()).equals(own);
    }

    /// What would say once what the elements of a changed range are, by the places of the items.
    ///
    /// @param others which of them are there in the other design, too
    Map<Integer, Mapping> ranges(List<Node> items, List<Node> others, boolean isOld) {
        Map<Integer, Mapping> ranges = new HashMap<>();
        Map<String, Node> both = others.stream().collect(Collectors.toMap(ShortForms::label, item -> item, (first, _) -> first));
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            Set<String> own = member.elements().stream().map(ElementId::value).collect(Collectors.toSet());
            List<Mapping> left =
                    items.stream().filter(item -> own.contains(ShortForms.label(item)) && both.containsKey(ShortForms.label(item)))
                            .map(Mapping.class::cast).toList();
            if (member.isRange() && !same.containsAll(own) && isInOrder(left.stream().map(ShortForms::label).toList(), items)) {
                int place = i;
                member.joined(withoutUnwritten(left, both, member), isOld).ifPresent(range -> ranges.put(place, range));
            }
        }
        return ranges;
    }

    /// Omits the keys that the range does not specify and that have not changed. `{n}` need not fit them, as in `machine: node01`.
    private static List<Mapping> withoutUnwritten(List<Mapping> items, Map<String, Node> others, Member range) {
        Set<String> needed = new HashSet<>(range.written().names());
        for (Mapping item : items) {
            Mapping other = (Mapping) others.getOrDefault(ShortForms.label(item), NOTHING);
            Stream.concat(item.names().stream(), other.names().stream()).filter(key -> !item.value(key).equals(other.value(key)))
                    .forEach(needed::add);
        }
        return items.stream().map(item -> item.withEntries(item.entries().stream().filter(entry -> needed.contains(entry.name())).toList()))
                .toList();
    }

    /// The elements of ranges that one range no longer says, because they have changed or have left their places.
    Stream<ElementId> apart(List<Node> present, List<Node> wanted) {
        Set<Integer> joined = ranges(wanted, present, false).keySet();
        Map<String, Integer> positions = new HashMap<>();
        for (int i = 0; i < wanted.size(); i++) {
            positions.putIfAbsent(ShortForms.label(wanted.get(i)), i);
        }
        return IntStream.range(0, members.size()).filter(place -> members.get(place).isRange()).boxed().flatMap(place -> {
            List<ElementId> all = members.get(place).elements();
            long left = all.stream().filter(id -> positions.containsKey(id.value())).count();
            boolean isWhole = left == 0 || joined.contains(place) && (left > 1 || all.size() == 1);
            Stream<ElementId> changed = all.stream().filter(id -> !isWhole && !same.contains(id.value()));
            return Stream.concat(changed, separated(all, positions).stream());
        });
    }

    /// Returns the unchanged elements of a range that no longer follow their unchanged predecessors.
    ///
    /// @param positions the position of each label in the new list
    private List<ElementId> separated(List<ElementId> range, Map<String, Integer> positions) {
        List<ElementId> separated = new ArrayList<>();
        for (int i = 1; i < range.size(); i++) {
            String previous = range.get(i - 1).value();
            String label = range.get(i).value();
            boolean follows = positions.getOrDefault(label, -1) == positions.getOrDefault(previous, -1) + 1;
            if (same.contains(previous) && same.contains(label) && !follows) {
                separated.add(range.get(i));
            }
        }
        return separated;
    }

    /// As [#of], with `defaults: {}` before the new items at the end: they lack something that the defaults would give them.
    List<Node> ended(List<Node> items, List<Node> present, Map<Integer, Mapping> ranges) {
        Set<String> known = present.stream().map(ShortForms::label).collect(Collectors.toSet());
        int end = items.size() - (int) items.reversed().stream().takeWhile(item -> !known.contains(ShortForms.label(item))).count();
        List<Node> shaped = new ArrayList<>();
        boolean isRepeated = false;
        for (Node item : of(items.subList(0, end), present, false, ranges)) {
            List<Node> outside = outsideDefaults(item, present);
            // neighbours share one end of the defaults
            boolean followsRepeated = outside.size() > 1 && isRepeated;
            if (followsRepeated) {
                shaped.removeLast();
            }
            shaped.addAll(outside.subList(followsRepeated ? 1 : 0, outside.size()));
            isRepeated = outside.size() == 3;
        }
        if (end < items.size() && members.stream().anyMatch(member -> member.elements().isEmpty())) {
            shaped.add(defaults(NOTHING));
        }
        shaped.addAll(items.subList(end, items.size()));
        return shaped;
    }

    /// Ends the defaults before an item that has lost one of their values, and repeats them for the items after it.
    private List<Node> outsideDefaults(Node item, List<Node> present) {
        String label = ShortForms.label(item);
        int place = placeOfSingle(label);
        Node common = defaultsAbove(place).orElse(NOTHING);
        boolean hasLostDefault = present.stream().anyMatch(old -> ShortForms.label(old).equals(label) && hasLost(common, old, item));
        if (!hasLostDefault) {
            return List.of(item);
        }
        boolean isLast = place + 1 == members.size() || members.get(place + 1).elements().isEmpty();
        return isLast ? List.of(defaults(NOTHING), item) : List.of(defaults(NOTHING), item, defaults(common));
    }

    /// The old items for [#ended]. An item that leaves its defaults lacks their keys here, so that it gets them in the same change.
    List<Node> beforeEnded(List<Node> items, List<Node> wanted) {
        Map<String, Node> next = wanted.stream().collect(Collectors.toMap(ShortForms::label, item -> item, (first, _) -> first));
        List<Node> before = new ArrayList<>();
        for (Node item : items) {
            int place = placeOfSingle(ShortForms.label(item));
            if (defaultsAbove(place).orElse(NOTHING) instanceof Mapping common && item instanceof Mapping old
                    && hasLost(common, old, next.getOrDefault(ShortForms.label(item), old))) {
                Set<String> inherited = new HashSet<>(common.names());
                inherited.removeAll(members.get(place).written().names());
                before.add(old.withEntries(old.entries().stream().filter(entry -> !inherited.contains(entry.name())).toList()));
            } else {
                before.add(item);
            }
        }
        return before;
    }

    /// Returns 0 for any other item, because no defaults are above the first one.
    private int placeOfSingle(String label) {
        return IntStream.range(0, members.size())
                .filter(i -> members.get(i).isSingle() && members.get(i).elements().getFirst().value().equals(label)).findFirst().orElse(0);
    }

    private static boolean hasLost(Node common, Node old, Node next) {
        if (common instanceof Mapping keys && old instanceof Mapping before && next instanceof Mapping after) {
            for (Entry entry : keys.entries()) {
                Optional<Node> was = before.value(entry.name());
                Optional<Node> now = after.value(entry.name());
                if (was.isPresent() && (now.isEmpty() || hasLost(entry.value(), was.get(), now.get()))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static Mapping defaults(Node values) {
        return Mapping.of(List.of(Entry.of(ElementList.DEFAULTS, values)), Style.BLOCK);
    }

    private Optional<Node> defaultsAbove(int place) {
        return members.subList(0, place).stream()
                .filter(member -> member.elements().isEmpty())
                .reduce((_, last) -> last)
                .flatMap(member -> member.written().value(ElementList.DEFAULTS));
    }

    /// @param present what the text says
    /// @param ranges  items that say anew what their elements are
    List<Node> of(List<Node> items, List<Node> present, boolean isOld, Map<Integer, Mapping> ranges) {
        Map<String, Integer> places = new HashMap<>();
        for (int i = 0; i < members.size(); i++) {
            int place = i;
            members.get(i).elements().forEach(id -> places.put(id.value(), place));
        }
        List<Node> shaped = new ArrayList<>();
        Set<Integer> done = new HashSet<>();
        int reached = 0;
        for (Node item : items) {
            @Nullable
            Integer place = places.get(ShortForms.label(item));
            if (place == null) {
                shaped.add(isOld ? item : withoutDefaults((Mapping) item, reached));
                continue;
            }
            for (; reached <= place; reached++) {
                if (members.get(reached).elements().isEmpty()) {
                    shaped.add(opaque(reached));
                }
            }
            Member member = members.get(place);
            boolean isWhole = !member.isSingle()
                    && (isOld || ranges.containsKey(place)
                            || member.elements().stream().allMatch(id -> same.contains(id.value())) && isInOrder(member, items));
            if (!isWhole) {
                shaped.add(member.isSingle() ? item : withoutWhatFollows((Mapping) item, present, member));
            } else if (done.add(place)) {
                shaped.add(ranges.getOrDefault(place, opaque(place)));
            }
        }
        for (; reached < members.size(); reached++) {
            if (members.get(reached).elements().isEmpty()) {
                shaped.add(opaque(reached));
            }
        }
        return shaped;
    }

    /// What the range did not say, and what has not changed, goes on following: from defaults, hosts or agents.
    private static Mapping withoutWhatFollows(Mapping item, List<Node> present, Member member) {
        return present.stream().filter(old -> ShortForms.label(old).equals(ShortForms.label(item))).findFirst()
                .map(old -> item.withEntries(item.entries().stream()
                        .filter(entry -> member.written().value(entry.name()).isPresent()
                                || !((Mapping) old).value(entry.name()).equals(Optional.of(entry.value()))).toList()))
                .orElse(item);
    }

    /// What is new says nothing that the defaults above it say.
    private Mapping withoutDefaults(Mapping item, int place) {
        return defaultsAbove(place)
                .map(defaults -> item.withEntries(item.entries().stream().filter(entry -> !says(defaults, entry)).toList()))
                .orElse(item);
    }

    private static boolean says(Node defaults, Entry entry) {
        return defaults instanceof Mapping mapping
                && mapping.value(entry.name()).orElse(null) instanceof Node.Scalar(_, String common, _)
                && entry.value() instanceof Node.Scalar(_, String own, _)
                && common.equals(own);
    }

    /// stands for an item that is not to be changed
    private static Mapping opaque(int place) {
        return Mapping.of(List.of(Entry.of(InPlace.STAND_IN, Node.Scalar.bare(place))), Style.FLOW).labelled("item " + place);
    }
}
