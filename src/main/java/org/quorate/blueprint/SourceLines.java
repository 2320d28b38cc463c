package org.quorate.blueprint;

import java.util.List;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Place;

/// Gives each file of a combination its own range of column numbers, so that an error in the merged tree names the right file.
record SourceLines(List<Blueprint> parts) {

    private static final int RANGE = 1 << 24;

    static String message(String file, int line, int column, String text) {
        return file + (line == 0 ? "" : ":" + line + (column == 0 ? "" : ":" + column)) + ": " + text;
    }

    Node marked(Blueprint part, Node node) {
        return shifted(node, parts.reversed().indexOf(part) * RANGE);
    }

    String message(Place place, String text) {
        return message(parts.reversed().get(place.column() / RANGE).file(), place.line(), place.column() % RANGE, text);
    }

    BlueprintException error(Node at, String text) {
        return new BlueprintException(message(at.place(), text));
    }

    private static Node shifted(Node node, int offset) {
        Place place = new Place(node.place().line(), node.place().column() % RANGE + offset);
        return switch (node) {
            case Scalar scalar -> new Scalar(place, scalar.text(), scalar.plain());
            case Sequence list -> new Sequence(place, list.items().stream().map(item -> shifted(item, offset)).toList(), list.style());
            case Mapping mapping -> new Mapping(place, mapping.entries().stream()
                    .map(entry -> new Entry((Scalar) shifted(entry.key(), offset), shifted(entry.value(), offset))).toList(),
                    mapping.style(), mapping.label());
        };
    }
}
