package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;

/// Makes a text readable that is no YAML at one line, so that what is wrong further down is found as well.
///
/// @param lines   of the text; each stays in its place
/// @param shifts  by how many columns lines were moved to the right
/// @param leftOut the lines that had to be emptied
record Mending(List<String> lines, Map<Integer, Integer> shifts, String leftOut) {

    static Mending of(String text) {
        return new Mending(Arrays.asList(text.split("\n", -1)), Map.of(), "");
    }

    String text() {
        return String.join("\n", lines);
    }

    /// The change of one of these lines after which most can be read.
    ///
    /// @param suspects counted from 1
    /// @param readTo   where reading of a text ends
    Mending at(List<Integer> suspects, ToIntFunction<String> readTo) {
        List<Integer> indices =
                suspects.stream().filter(line -> line > 0 && line <= lines.size()).map(line -> line - 1).distinct().toList();
        Mending best = this;
        int farthest = 0;
        for (Mending each : Stream.concat(indices.stream().flatMap(this::mended), indices.stream().map(this::emptied)).toList()) {
            int end = readTo.applyAsInt(each.text());
            if (end > farthest) {
                best = each;
                farthest = end;
            }
        }
        return best;
    }

    /// The first line that opens a text in quotes and does not close it; 0: none before that line.
    int openQuote(int before) {
        return IntStream.range(0, Math.min(before, lines.size())).filter(i -> !LineRepair.quoted(lines.get(i)).equals(lines.get(i)))
                .map(i -> i + 1).findFirst().orElse(0);
    }

    Mending quoted(int line) {
        return replaced(line - 1, LineRepair.quoted(lines.get(line - 1)), 0);
    }

    Mending withNormalSpaces(int line) {
        return replaced(line - 1, lines.get(line - 1).replace('\u00A0', ' '), 0);
    }

    /// Returns the lines with a key but no proper colon that end at a syntax error, or at the last line with content above it.
    List<Slip> joinedLines(int error) {
        List<Slip> slips = new ArrayList<>();
        for (int number = Math.min(error, lines.size()); number > 0; number--) {
            String line = lines.get(number - 1);
            Optional<Slip> slip = Slip.joinedLine(line, number)
                    .filter(each -> slips.isEmpty() || each.place().column() == slips.getFirst().place().column());
            slip.ifPresent(slips::add);
            boolean isEnd = slip.isPresent() ? line.stripLeading().startsWith("-")
                    : number < error && !line.isBlank() && !line.stripLeading().startsWith("#");
            if (isEnd) {
                break;
            }
        }
        return slips;
    }

    Mending withColons(List<Slip> slips) {
        Mending mending = this;
        for (Slip slip : slips) {
            int index = slip.place().line() - 1;
            mending = mending.replaced(index, Slip.withColon(lines.get(index)), 0);
        }
        return mending;
    }

    private Stream<Mending> mended(int index) {
        String line = lines.get(index);
        int colon = line.indexOf(": ");
        Stream<String> repaired = Stream.of(LineRepair.numbered(line), LineRepair.closed(line), line + ":", LineRepair.quoted(line),
                colon < 0 ? line : line.substring(0, colon + 2) + "'" + line.substring(colon + 2).replace("'", "''") + "'");
        return Stream.concat(indented(index), repaired.filter(each -> !each.equals(line)).map(each -> replaced(index, each, 0)));
    }

    /// with the indentation of a line above it, the nearest first
    private Stream<Mending> indented(int index) {
        String content = lines.get(index).strip();
        int width = lines.get(index).length() - lines.get(index).stripLeading().length();
        return lines.subList(0, index).reversed().stream().filter(line -> !line.isBlank()).limit(30).flatMap(Mending::indentations)
                .distinct()
                .filter(other -> other != width || lines.get(index).indexOf('\t') >= 0).limit(5)
                .map(other -> replaced(index, " ".repeat(other) + content, other - width));
    }

    private static Stream<Integer> indentations(String line) {
        int width = line.length() - line.stripLeading().length();
        return line.startsWith("- ", width) ? Stream.of(width + 2, width) : Stream.of(width);
    }

    private Mending emptied(int index) {
        Mending without = replaced(index, "", 0);
        return new Mending(without.lines, shifts, leftOut + lines.get(index) + "\n");
    }

    private Mending replaced(int index, String line, int shift) {
        List<String> changed = new ArrayList<>(lines);
        changed.set(index, line);
        Map<Integer, Integer> moved = new HashMap<>(shifts);
        moved.merge(index + 1, shift, Integer::sum);
        return new Mending(changed, moved, leftOut);
    }

    /// The node with its places in the text as it was.
    Node original(Node node) {
        return switch (node) {
            case Scalar scalar -> original(scalar);
            case Sequence sequence ->
                    new Sequence(original(sequence.place()), sequence.items().stream().map(this::original).toList(), sequence.style());
            case Mapping mapping -> new Mapping(original(mapping.place()), mapping.entries().stream()
                    .map(entry -> new Entry(original(entry.key()), original(entry.value()))).toList(), mapping.style(), mapping.label());
        };
    }

    private Scalar original(Scalar scalar) {
        return new Scalar(original(scalar.place()), scalar.text(), scalar.plain());
    }

    private Place original(Place place) {
        return new Place(place.line(), Math.max(1, place.column() - shifts.getOrDefault(place.line(), 0)));
    }
}
