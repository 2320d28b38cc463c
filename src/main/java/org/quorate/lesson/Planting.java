package org.quorate.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Place;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.YamlPrinter;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// Puts the faults of a lesson into a design that has none.
final class Planting {

    private static final List<String> PARTS = List.of("topology", "cluster");

    private final LessonText lesson;
    private Mapping design;

    private Planting(LessonText lesson, Design good) {
        this.lesson = lesson;
        design = (Mapping) YamlReader.read(DesignText.print(good, Comments.NONE), new Problems()).orElseThrow().root();
    }

    /// @throws UnusableFileException with the place in the lesson, if a fault cannot be planted or leaves no design
    static Design of(LessonText lesson, Design good, List<Mapping> faults) throws UnusableFileException {
        Planting planting = new Planting(lesson, good);
        for (Mapping fault : faults) {
            planting.plant(fault);
        }
        try {
            return DesignText.parse("the start", YamlPrinter.print(planting.design, Comments.NONE)).design();
        } catch (UnusableFileException wrong) {
            throw lesson.unusable(lesson.place("start", "plant"),
                    "The faults in plant make the starting design invalid: " + wrong.problems().getFirst().message());
        }
    }

    private void plant(Mapping fault) throws UnusableFileException {
        String verb = fault.entries().isEmpty() ? "" : fault.entries().getFirst().name();
        String object = fault.entries().isEmpty() || !(fault.entries().getFirst().value() instanceof Scalar(_, String text, _)) ? "" : text;
        switch (verb) {
            case "remove" -> changeOne(fault.place(), object, _ -> List.of());
            case "change" -> changeOne(fault.place(), object, item -> List.of(
                    merged(item, fault.withEntries(fault.entries().subList(1, fault.entries().size())))));
            case "add" -> {
                Node entry = fault.value("entry")
                        .orElseThrow(() -> lesson.unusable(fault.place(), "add has no entry. Specify the new object with entry: {...}."));
                if (changeLists(object, items -> with(items, entry)) == 0) {
                    throw lesson.unusable(fault.place(), "The design has no list named %s.".formatted(object));
                }
            }
            default -> throw lesson.unusable(fault.place(), "A fault must begin with remove, add or change.");
        }
    }

    private static List<Node> with(List<Node> items, Node entry) {
        List<Node> more = new ArrayList<>(items);
        more.add(entry);
        return more;
    }

    /// @param words a name, or the beginning of its list and the name: `host:node1`
    private void changeOne(Place at, String words, Function<Mapping, List<Mapping>> change)
            throws UnusableFileException {
        int colon = words.indexOf(':');
        String list = colon < 0 ? "" : words.substring(0, colon);
        String name = words.substring(colon + 1);
        int[] found = {0};
        changeLists(list, items -> items.stream().<Node>flatMap(item -> {
            if (item instanceof Mapping mapping && isNamed(mapping, name)) {
                found[0]++;
                return change.apply(mapping).stream();
            }
            return Stream.of(item);
        }).toList());
        if (found[0] != 1) {
            throw lesson.unusable(at, found[0] == 0 ? "%s does not exist in the design.".formatted(words)
                    : "%d objects in the design are named %s. Add the type as a prefix, such as host:%s.".formatted(found[0], name, name));
        }
    }

    private static boolean isNamed(Mapping item, String name) {
        return !item.entries().isEmpty()
                && item.value("name").orElse(item.entries().getFirst().value()) instanceof Scalar(_, String text, _)
                && text.equals(name);
    }

    /// @param name the beginning of the lists' keys
    /// @return how many lists there are
    private int changeLists(String name, UnaryOperator<List<Node>> change) {
        int lists = 0;
        for (String part : PARTS) {
            Mapping mapping = (Mapping) design.value(part).orElseThrow();
            for (Entry entry : mapping.entries()) {
                if (entry.name().startsWith(name) && entry.value() instanceof Sequence sequence) {
                    lists++;
                    mapping = mapping.with(entry.name(), new Sequence(sequence.place(), change.apply(sequence.items()), sequence.style()));
                }
            }
            design = design.with(part, mapping);
        }
        return lists;
    }

    private static Mapping merged(Mapping into, Mapping values) {
        List<Entry> entries = new ArrayList<>();
        for (Entry entry : into.entries()) {
            Node value = values.value(entry.name()).orElse(entry.value());
            if (!(value instanceof Scalar scalar && scalar.isNothing())) {
                entries.add(new Entry(entry.key(),
                        value instanceof Mapping more && entry.value() instanceof Mapping old && more != old ? merged(old, more) : value));
            }
        }
        values.entries().stream().filter(entry -> into.value(entry.name()).isEmpty()).forEach(entries::add);
        return into.withEntries(entries);
    }
}
