package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Piece.Group;
import org.quorate.designfile.yaml.Piece.Leaf;
import org.quorate.designfile.yaml.Piece.Member;

/// An entry or item of a text with every character that belongs to it. All parts of a text, one behind the other, are the text.
///
/// @param key     the key of an entry, or the label of an item, which can be empty
/// @param meaning its value, however it is written
/// @param column  where it begins in its line
/// @param above   the lines above it; in braces and brackets what separates it from the one before it
/// @param head    what stands before its parts; a single value is all head
/// @param beside  the rest of the line of the head, where its parts have lines of their own
/// @param foot    what closes it
/// @param behind  the rest of its last line, with comments below it that belong to it
/// @param remarks its comments and those of its parts
/// @param beginsLine whether it has lines of its own
record WrittenPart(String key, Shape shape, Object meaning, int column, String above, String head, String beside, List<WrittenPart> parts,
        String foot, String behind, List<String> remarks, boolean beginsLine) {

    /// How something is written. Parts of the same shape can stand together.
    ///
    /// @param column of its parts where they have lines of their own, else 0
    record Shape(Kind kind, boolean isSequence, int column) {}

    enum Kind {
        VALUE,
        BLOCK,
        FLOW
    }

    WrittenPart {
        parts = List.copyOf(parts);
        remarks = List.copyOf(remarks);
    }

    /// All of a text that ends with a line break.
    ///
    /// @param labels of items, by their places
    static WrittenPart of(String text, Function<Place, String> labels) {
        Node root = YamlReader.read(text, new Problems()).orElseThrow().root();
        return new Cutting(text, new TextMap(text), labels).whole(root);
    }

    /// Without the comments at it.
    String core() {
        return head + beside + parts.stream().map(WrittenPart::text).collect(Collectors.joining()) + foot;
    }

    String text() {
        return above + core() + behind;
    }

    private record Cutting(String text, TextMap map, Function<Place, String> labels) {

        WrittenPart whole(Node root) {
            return part("", new Member("", 0, map.root()), root, 0, text.length(), false);
        }

        /// @param inFlow whether it stands in braces or brackets
        private WrittenPart part(String key, Member member, Node node, int start, int end, boolean inFlow) {
            boolean isRoot = member.value() == map.root();
            boolean hasLine = !inFlow && !isRoot && map.beginsLine(member.start()) && start <= map.startOf(map.line(member.start()));
            int begin = hasLine ? map.startOf(map.line(member.start())) : isRoot ? start : member.start();
            String above = text.substring(start, begin);
            List<String> remarks = map.remarks(start, end).stream().map(TextMap.Remark::text).toList();
            Object meaning = MergeItem.contentOf(node);
            int column = isRoot ? 0 : map.column(member.start());
            if (!(member.value() instanceof Group group) || group.members().isEmpty()) {
                int last = member.value() instanceof Leaf ? Math.max(member.value().end(), begin) : member.value().end();
                return new WrittenPart(key, new Shape(Kind.VALUE, false, 0), meaning, column, above, text.substring(begin, last), "",
                        List.of(), "", text.substring(last, end), remarks, hasLine);
            }
            int first = group.members().getFirst().start();
            if (group.isFlow()) {
                int last = group.members().getLast().end();
                return new WrittenPart(key, new Shape(Kind.FLOW, group.isSequence(), 0), meaning, column, above,
                        text.substring(begin, first), "", parts(group, node, first), text.substring(last, group.end()),
                        text.substring(group.end(), end), remarks, hasLine);
            }
            int content = isRoot ? 0 : map.beginsLine(first) ? map.startOf(map.line(member.start()) + 1) : first;
            int head = isRoot ? 0 : map.beginsLine(first) ? endOfHead(member.start()) : first;
            List<WrittenPart> parts = parts(group, node, content);
            int behind = content + parts.stream().mapToInt(part -> part.text().length()).sum();
            return new WrittenPart(key, new Shape(Kind.BLOCK, group.isSequence(), map.column(first)), meaning, column, above,
                    text.substring(begin, head), text.substring(head, content), parts, "", text.substring(behind, end), remarks, hasLine);
        }

        private int endOfHead(int start) {
            int line = map.endOf(map.line(start));
            int end = map.remarks(start, line).stream().findFirst().map(TextMap.Remark::at).orElse(line);
            return start + text.substring(start, end).stripTrailing().length();
        }

        private List<WrittenPart> parts(Group group, Node node, int start) {
            List<? extends Node> values =
                    node instanceof Sequence sequence ? sequence.items()
                            : ((Mapping) node).entries().stream().map(Node.Entry::value).toList();
            List<WrittenPart> parts = new ArrayList<>();
            int at = start;
            for (int i = 0; i < values.size(); i++) {
                Member member = group.members().get(i);
                String key = group.isSequence() ? labels.apply(values.get(i).place()) : member.key();
                int end = group.isFlow() ? member.end() : map.startOf(map.lastLine(member) + 1);
                parts.add(part(key, member, values.get(i), at, end, group.isFlow()));
                at = end;
            }
            return parts;
        }
    }

    boolean isList() {
        return meaning instanceof List;
    }

    /// Whether both are lists, or both are mappings.
    boolean isCollectionLike(WrittenPart other) {
        return isList() ? other.isList() : meaning instanceof Map && other.meaning instanceof Map;
    }

    /// A block of which nothing is left.
    WrittenPart emptied() {
        return new WrittenPart(key, shape, meaning, column, above, head + (shape.isSequence() ? " []" : " {}"), beside, List.of(), foot,
                behind,
                remarks, beginsLine);
    }

    /// The same in another place of its line.
    WrittenPart moved(String newHead) {
        return new WrittenPart(key, shape, meaning, column, above, newHead, beside, parts, foot, behind, remarks, !beginsLine);
    }

    /// The same with other lines, but for those above it.
    WrittenPart rewritten(String lines) {
        return new WrittenPart(key, new Shape(Kind.VALUE, false, 0), meaning, column, above, lines, "", List.of(), "", "", remarks,
                beginsLine);
    }

    /// The same with other comments at it.
    WrittenPart with(String newAbove, String newBeside, String newBehind) {
        return new WrittenPart(key, shape, meaning, column, newAbove, head, newBeside, parts, foot, newBehind, remarks, beginsLine);
    }

    /// The same with other parts.
    WrittenPart with(List<WrittenPart> newParts) {
        return new WrittenPart(key, shape, meaning, column, above, head, beside, newParts, foot, behind, remarks, beginsLine);
    }

    /// Its comments that are not in a text.
    Stream<String> remarksOutside(String other) {
        return remarks.stream().filter(remark -> !other.contains("#" + remark));
    }
}
