package org.quorate.importing.pcs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A line with those that are indented below it.
///
/// @param line     counted from 1
/// @param lastLine differs from the first if the terminal has wrapped the line
record Block(String text, int indent, int line, int lastLine, List<Block> children) {

    /// a terminal's width cuts after a hyphen within a word
    private static final Pattern CUT_WORD = Pattern.compile(".*[\\p{L}\\p{N}]-");
    private static final Pattern ID = Pattern.compile("\\s*\\(id: ?([^()\\s]+)\\)$");

    /// how much deeper than its line the rest of a line stands that was too long for the terminal; what is below a line stands 2 deeper
    private static final int WRAPPED = 4;
    /// Deeper lines are listed at this depth, where no reader takes them.
    private static final int MAX_DEPTH = 64;

    private static final class Building {

        private final StringBuilder text = new StringBuilder();
        private final List<Building> children = new ArrayList<>();
        private final int indent;
        private final int line;
        private int lastLine;

        Building(int indent, int line, String text) {
            this.indent = indent;
            this.line = line;
            lastLine = line;
            this.text.append(text);
        }

        Block done() {
            return new Block(text.toString(), indent, line, lastLine, children.stream().map(Building::done).toList());
        }
    }

    /// @return the lines without indentation, with all that is below them
    static List<Block> of(List<String> lines) {
        Building root = new Building(-1, 0, ":");
        Deque<Building> open = new ArrayDeque<>();
        open.push(root);
        for (int i = 0; i < lines.size(); i++) {
            String text = lines.get(i).strip();
            if (text.isEmpty()) {
                continue;
            }
            int indent = lines.get(i).indexOf(text);
            while (open.getFirst().indent >= indent) {
                open.pop();
            }
            Building block = open.getFirst();
            boolean rest = block.indent >= 0 && indent - block.indent >= WRAPPED && block.children.isEmpty() && block.text.charAt(
                    block.text.length() - 1) != ':';
            if (rest) {
                block.text.append(CUT_WORD.matcher(block.text).matches() ? "" : " ").append(text);
                block.lastLine = i + 1;
            } else {
                Building child = new Building(indent, i + 1, text);
                block.children.add(child);
                if (open.size() < MAX_DEPTH) {
                    open.push(child);
                }
            }
        }
        return root.done().children();
    }

    /// This block and all below it.
    Stream<Block> all() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(Block::all));
    }

    /// A resource below it that is indented less than the first. It seems to contain the resources that follow.
    Optional<Block> misalignedResource() {
        List<Block> resources = children.stream().filter(ResourceText::isResource).toList();
        return resources.stream().filter(resource -> resource.indent < resources.getFirst().indent).findFirst();
    }

    /// what stands before the first colon, or all
    String head() {
        int colon = text.indexOf(':');
        return colon < 0 ? text : text.substring(0, colon);
    }

    /// what stands after the first colon
    String rest() {
        int colon = text.indexOf(':');
        return colon < 0 ? "" : text.substring(colon + 1).strip();
    }

    /// the id at the end, `(id: web-rule)`; empty without `--full`
    Optional<String> id() {
        Matcher id = ID.matcher(text);
        return id.find() ? Optional.of(id.group(1)) : Optional.empty();
    }

    /// the same without the id at its end
    Block withoutId() {
        return new Block(ID.matcher(text).replaceFirst(""), indent, line, lastLine, children);
    }
}
