package org.quorate.designfile.form;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.text.NameRanges;
import org.quorate.text.NameSpan;

/// The range in the name of an item. It turns the item into one for each name, and joins such items again.
///
/// @param text the range as it is written
record NameRange(String text, NameSpan span) {

    /// what stands for the number in an item
    static final Pattern NUMBER = Pattern.compile("\\{n(?:\\+([0-9]{1,6}))?\\}");

    private static final Pattern GROWING = Pattern.compile("(0*)(0|[1-9][0-9]{0,5})");

    static Optional<NameRange> in(String text) {
        return NameSpan.parse(text).map(span -> new NameRange(text, span));
    }

    int first() {
        return span.first();
    }

    private int last() {
        return span.last();
    }

    boolean isUsable() {
        return span.size() >= 1 && span.size() <= NameRanges.MOST;
    }

    String refusal() {
        return first() > last()
                ? "The range %s counts down. Put the smaller number first.".formatted(Shown.text(text))
                : "The range %s exceeds the limit of %d objects.".formatted(Shown.text(text), NameRanges.MOST);
    }

    /// The item once for each name, with `{n}` replaced by its number, and `{n+10}` by ten more.
    List<Mapping> applied(Mapping item, String nameKey) {
        return IntStream.rangeClosed(first(), last()).mapToObj(number -> applied(item, nameKey, number)).toList();
    }

    Mapping applied(Mapping item, String nameKey, int number) {
        return ((Mapping) numbered(item, number)).with(nameKey,
                new Scalar(item.value(nameKey).orElseThrow().place(), span.name(number), false));
    }

    /// The item of which [#applied] makes these, all of the range or a part of it; empty where there is none.
    Optional<Mapping> joined(List<Mapping> items, String nameKey) {
        List<String> names = items.stream().map(item -> ((Scalar) item.value(nameKey).orElseThrow()).text()).toList();
        return IntStream.rangeClosed(first(), last() - names.size() + 1)
                .filter(number -> names.equals(span.part(number, number + names.size() - 1).names()))
                .mapToObj(number -> part(number, number + names.size() - 1))
                .findFirst()
                // one alone needs no range
                .flatMap(part -> part.joined(items.stream()
                        .map(item -> (Node) item.with(nameKey,
                                Scalar.text(part.span.size() == 1 && span.size() > 1 ? span.name(part.first()) : part.text())))
                        .toList()))
                .map(Mapping.class::cast);
    }

    NameRange part(int from, int to) {
        NameSpan part = span.part(from, to);
        return part.equals(span) ? this : new NameRange(part.text(), part);
    }

    private Optional<Node> joined(List<Node> nodes) {
        Node first = nodes.getFirst();
        if (nodes.stream().allMatch(first::equals)) {
            return Optional.of(first);
        }
        if (nodes.stream().anyMatch(node -> node.getClass() != first.getClass())) {
            return Optional.empty();
        }
        return switch (first) {
            case Scalar _ -> joinedText(nodes.stream().map(node -> ((Scalar) node).text()).toList()).map(Scalar::text);
            case Sequence sequence ->
                    joinedAll(nodes.stream().map(node -> ((Sequence) node).items()).toList())
                            .map(items -> Sequence.of(items, sequence.style()));
            case Mapping mapping -> {
                List<String> keys = mapping.entries().stream().map(Entry::name).toList();
                List<List<Entry>> entries = nodes.stream().map(node -> ((Mapping) node).entries()).toList();
                yield entries.stream().allMatch(each -> each.stream().map(Entry::name).toList().equals(keys))
                        ? joinedAll(entries.stream().map(each -> each.stream().map(Entry::value).toList()).toList())
                                .map(values -> mapping.withEntries(
                                        IntStream.range(0, keys.size()).mapToObj(i -> Entry.of(keys.get(i), values.get(i))).toList()))
                        : Optional.empty();
            }
        };
    }

    /// Each of them with its counterparts in the others.
    private Optional<List<Node>> joinedAll(List<List<Node>> lists) {
        int size = lists.getFirst().size();
        if (lists.stream().anyMatch(list -> list.size() != size)) {
            return Optional.empty();
        }
        List<Node> all = IntStream.range(0, size)
                .mapToObj(i -> joined(lists.stream().map(list -> list.get(i)).toList()))
                .flatMap(Optional::stream)
                .toList();
        return Optional.of(all).filter(each -> each.size() == size);
    }

    /// With `{n}` where the texts have their numbers, or something that grows with them.
    private Optional<String> joinedText(List<String> texts) {
        List<List<String>> split = texts.stream().map(NameSpan::split).toList();
        int size = split.getFirst().size();
        if (split.stream().anyMatch(parts -> parts.size() != size)) {
            return Optional.empty();
        }
        StringBuilder joined = new StringBuilder();
        for (int i = 0; i < size; i++) {
            int part = i;
            List<String> parts = split.stream().map(each -> each.get(part)).toList();
            if (parts.stream().distinct().count() == 1) {
                joined.append(parts.getFirst());
                continue;
            }
            Matcher start = GROWING.matcher(parts.getFirst());
            if (!start.matches()) {
                return Optional.empty();
            }
            String zeros = start.group(1);
            int more = Integer.parseInt(start.group(2)) - first();
            if (more < 0
                    || !parts.equals(IntStream.rangeClosed(first(), last()).mapToObj(number -> zeros + (number + more)).toList())) {
                return Optional.empty();
            }
            joined.append(zeros).append(more == 0 ? "{n}" : "{n+" + more + "}");
        }
        return Optional.of(joined.toString());
    }

    /// The last number in a name, which is `{n}` for an element that stands alone.
    static Optional<Integer> numberIn(String name) {
        return NameSpan.split(name).reversed().stream().filter(NameSpan::isNumber).findFirst().map(Integer::valueOf);
    }

    static Node numbered(Node node, int number) {
        return switch (node) {
            case Scalar(var place, String text, boolean plain) -> new Scalar(place, numbered(text, number), plain);
            case Sequence sequence ->
                    new Sequence(sequence.place(), sequence.items().stream().map(item -> numbered(item, number)).toList(),
                            sequence.style());
            case Mapping mapping -> mapping.withEntries(
                    mapping.entries().stream().map(entry -> new Entry(entry.key(), numbered(entry.value(), number))).toList());
        };
    }

    private static String numbered(String text, int number) {
        if (text.indexOf('{') < 0) {
            return text;
        }
        return NUMBER.matcher(text)
                .replaceAll(found -> Integer.toString(number + Optional.ofNullable(found.group(1)).map(Integer::parseInt).orElse(0)));
    }
}
