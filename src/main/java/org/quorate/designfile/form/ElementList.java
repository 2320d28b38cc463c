package org.quorate.designfile.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.model.Element;
import org.quorate.text.Names;

/// A list of elements, an item a line. From version 2 on the file may say once what several of them have in common:
///
/// - `defaults: {...}` gives its keys to the items below it, up to the next one
/// - an item named `node1..node16` stands for sixteen, and `{n}` in it for the number of each
/// - for an item that is no range, `{n}` in the defaults is the number in its id or name
///
/// @param items a record or one of several
public record ElementList<T extends Element>(Form<? extends T> items) implements Form<List<T>> {

    public static final String DEFAULTS = "defaults";

    private static final Schema DESCRIPTION =
            Schema.of("description", "Default values for the following items, up to the next `defaults`.");
    /// keys whose values have no braces
    private static final Set<String> COUNTED =
            Set.of("address", "addresses", "ip", "server", "remote-addr", "remote-node", "node", "members", "outlet");
    private static final Pattern UNCOUNTED = Pattern.compile("\\{ *[nN]\\b[^}]*\\}");
    private static final Mapping NOTHING = Mapping.of(List.of(), Style.FLOW);

    @Override
    public Optional<List<T>> read(Node node, String what, Reading reading) {
        if (!(node instanceof Sequence sequence)) {
            reading.unexpected(node, what, "a list");
            return Optional.empty();
        }
        if (!isWithinLimits(sequence, what, reading)) {
            return Optional.empty();
        }
        List<T> all = new ArrayList<>();
        List<Member> members = new ArrayList<>();
        Mapping common = NOTHING;
        boolean isComplete = true;
        for (Node item : sequence.items()) {
            Optional<Node> defaults = defaults(item);
            if (defaults.isPresent()) {
                if (!reading.hasShortForms()) {
                    reading.problem(item, "%s requires format version %d. Set 'quorate: %d' in the first line."
                            .formatted(DEFAULTS, FormatVersion.OF_SHORT_FORMS, FormatVersion.OF_SHORT_FORMS));
                    return Optional.empty();
                }
                if (!(defaults.get() instanceof Mapping mapping)) {
                    reading.unexpected(defaults.get(), DEFAULTS, "a mapping");
                    return Optional.empty();
                }
                refuseUnknownKeys(mapping, what, reading);
                common = mapping;
                members.add(new Member((Mapping) item, List.of(), Optional.empty()));
                continue;
            }
            List<Node> made =
                    !reading.hasShortForms() || !(item instanceof Mapping mapping) ? List.of(item) : made(mapping, common, reading);
            List<T> read = new ArrayList<>();
            for (Node each : made) {
                Supplier<Optional<? extends T>> element = () -> items.read(each, "An item of " + what, reading);
                (each == made.getFirst() ? element.get() : reading.again(element)).ifPresent(read::add);
            }
            isComplete &= !made.isEmpty() && read.size() == made.size();
            all.addAll(read);
            if (item instanceof Mapping mapping) {
                members.add(new Member(mapping, read.stream().map(Element::id).toList(), rangeKey(mapping, read)));
            }
        }
        reading.members(what, members);
        return isComplete ? Optional.of(all) : Optional.empty();
    }

    /// Counts what the items stand for, without expanding a range.
    private boolean isWithinLimits(Sequence list, String what, Reading reading) {
        Mapping common = NOTHING;
        for (Node item : list.items()) {
            if (reading.isPastLimit()) {
                break;
            }
            if (defaults(item).orElse(null) instanceof Mapping mapping) {
                common = mapping;
            } else if (item instanceof Mapping mapping && items instanceof Keyed keyed && reading.hasShortForms()) {
                int copies = keyed.nameKey(mapping).flatMap(key -> text(mapping, key))
                        .filter(name -> isRange(name) && mapping.value("id").isEmpty()).flatMap(NameRange::in).filter(NameRange::isUsable)
                        .map(range -> range.span().size()).orElse(1);
                reading.count(what, item, copies, size(completed(mapping, common, keyed.keys(mapping))));
            }
        }
        return !reading.isPastLimit();
    }

    /// The number of values, including keys, as the YAML reader counts them.
    private static long size(Node node) {
        return 1 + switch (node) {
            case Scalar _ -> 0;
            case Sequence sequence -> sequence.items().stream().mapToLong(ElementList::size).sum();
            case Mapping mapping -> mapping.entries().stream().mapToLong(entry -> 1 + size(entry.value())).sum();
        };
    }

    private void refuseUnknownKeys(Mapping defaults, String list, Reading reading) {
        Set<String> known = items instanceof Keyed keyed ? keyed.keysOfAnyKind(defaults) : defaults.names();
        defaults.entries().stream().filter(entry -> !known.contains(entry.name())).forEach(entry -> reading.problem(entry.key(),
                "%s is not a valid key for an item of %s.%s".formatted(Shown.text(entry.name()), list,
                        OtherWords.hint(entry.name(), known))));
    }

    private Optional<String> rangeKey(Mapping item, List<T> read) {
        Optional<String> nameKey = items instanceof Keyed keyed ? keyed.nameKey(item) : Optional.empty();
        return nameKey.filter(key -> text(item, key).filter(name -> read.stream().map(Element::name).noneMatch(name::equals)).isPresent());
    }

    private static Optional<String> text(Mapping item, String key) {
        return item.value(key).orElse(null) instanceof Scalar(_, String text, _) ? Optional.of(text) : Optional.empty();
    }

    /// Whether a name means several, or seems to, unless an id stands beside it.
    public static boolean isRange(String name) {
        return name.contains("..");
    }

    private static Optional<Node> defaults(Node item) {
        return item instanceof Mapping mapping && mapping.entries().size() == 1 ? mapping.value(DEFAULTS) : Optional.empty();
    }

    private List<Node> made(Mapping item, Mapping common, Reading reading) {
        if (!(items instanceof Keyed keyed)) {
            return List.of(item);
        }
        String key = keyed.nameKey(item).orElse("");
        String name = text(item, key).orElse("");
        if (item.value("id").isPresent() || !isRange(name)) {
            return List.of(single(item, name, common, keyed.keys(item), reading));
        }
        Optional<NameRange> range = NameRange.in(name);
        if (range.isEmpty() || !range.get().isUsable()) {
            reading.problem(item.value(key).orElseThrow(), range.map(NameRange::refusal).orElseGet(
                    () -> "%s is not a valid name range. Use the form node1..node2, or add an id for a single name."
                            .formatted(Shown.text(name))));
            return List.of();
        }
        List<Node> made = List.copyOf(range.get().applied(completed(item, common, keyed.keys(item)), key));
        refuseUncounted(made.getFirst(), Set.of(), reading);
        return made;
    }

    /// An item that is no range. The number in its id comes before that in its name, so that a rename changes no address.
    private static Mapping single(Mapping item, String name, Mapping common, Set<String> keys, Reading reading) {
        Optional<Integer> number = text(item, "id").flatMap(NameRange::numberIn).or(() -> NameRange.numberIn(name));
        Mapping full = completed(item, number.map(n -> (Mapping) NameRange.numbered(common, n)).orElse(common), keys);
        Set<Scalar> open = texts(common).filter(text -> NameRange.NUMBER.matcher(text.text()).find()).collect(Collectors.toSet());
        List<String> lacking = full.entries().stream().filter(entry -> !open.isEmpty() && texts(entry.value()).anyMatch(open::contains))
                .map(Entry::name).toList();
        if (!lacking.isEmpty() && !name.isEmpty()) {
            reading.problem(item, "%s has no number in its name to replace {n} in the defaults on line %d. Specify %s for this item."
                    .formatted(Shown.text(name), common.place().line(), Names.listed(lacking)));
        }
        refuseUncounted(full, open, reading);
        return full;
    }

    /// @param said what has its message already
    private static void refuseUncounted(Node item, Set<Scalar> said, Reading reading) {
        counted(item).filter(text -> UNCOUNTED.matcher(text.text()).find() && !said.contains(text))
                .forEach(left -> reading.problem(left, ("%s cannot be expanded: {n} and {n+10} work only in defaults or with a name range "
                        + "such as node1..node2.").formatted(Shown.text(left.text()))));
    }

    /// Addresses, outlets and the names of nodes: braces in them were meant to be a number.
    private static Stream<Scalar> counted(Node node) {
        return switch (node) {
            case Scalar _ -> Stream.empty();
            case Sequence sequence -> sequence.items().stream().flatMap(ElementList::counted);
            case Mapping mapping -> mapping.entries().stream()
                    .flatMap(entry -> COUNTED.contains(entry.name()) ? texts(entry.value()) : counted(entry.value()));
        };
    }

    private static Stream<Scalar> texts(Node value) {
        return switch (value) {
            case Scalar text -> Stream.of(text);
            case Sequence sequence -> sequence.items().stream().flatMap(ElementList::texts);
            case Mapping mapping -> mapping.entries().stream().flatMap(entry -> texts(entry.value()));
        };
    }

    /// With what it does not say of its own; a mapping within it is completed, too.
    private static Mapping completed(Mapping item, Mapping common, Set<String> keys) {
        List<Entry> entries = new ArrayList<>();
        for (Entry entry : item.entries()) {
            entries.add(
                    entry.value() instanceof Mapping own && common.value(entry.name()).orElse(own) instanceof Mapping more && own != more
                            ? new Entry(entry.key(), completed(own, more, more.names()))
                            : entry);
        }
        common.entries().stream().filter(entry -> keys.contains(entry.name()) && item.value(entry.name()).isEmpty()).forEach(entries::add);
        return entries.equals(item.entries()) ? item : item.withEntries(entries);
    }

    @Override
    public Node write(List<T> value) {
        @SuppressWarnings("unchecked")
        Form<T> form = (Form<T>) items;
        return Sequence.of(value.stream().map(form::write).toList(), Style.BLOCK);
    }

    @Override
    public Schema schema(Definitions definitions) {
        Schema defaults = Schema.type("object").with("properties", Map.of(DEFAULTS, DESCRIPTION.with("type", "object").keywords()));
        return Schema.type("array")
                .with("items", Schema.of("if", Schema.type("object").with("required", List.of(DEFAULTS)))
                        .with("then", defaults.with("additionalProperties", false))
                        .with("else", items.schema(definitions)));
    }

}
