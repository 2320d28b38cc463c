package org.quorate.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.quorate.model.Diagram.Size;

/// Breaks the text of a note into lines, and sizes the note for the detailed level.
public final class NoteLines {

    /// In world units.
    public static final double PADDING = 8;
    public static final double PITCH = 18;
    private static final Size USUAL = new Size(184, 60);
    private static final double LEAST_WIDTH = 80;
    /// The size of the text in world units at the lowest zoom of the detailed level.
    private static final double LARGEST_FONT = 14.1;

    private NoteLines() {
    }

    /// Breaks at blanks, and inside a word only if that is wider than a line.
    public static List<String> of(String text, double width, ToDoubleFunction<String> measure) {
        List<String> lines = new ArrayList<>();
        for (String paragraph : text.strip().lines().toList()) {
            String line = "";
            for (String word : paragraph.strip().split("[ \\t]+", -1)) {
                String longer = line.isEmpty() ? word : line + " " + word;
                if (measure.applyAsDouble(longer) <= width) {
                    line = longer;
                    continue;
                }
                if (!line.isEmpty()) {
                    lines.add(line);
                }
                line = addFullLines(word, width, measure, lines);
            }
            lines.add(line);
        }
        return lines;
    }

    /// @return the rest of the word
    private static String addFullLines(String word, double width, ToDoubleFunction<String> measure, List<String> lines) {
        int start = 0;
        int end = 0;
        while (end < word.length()) {
            int next = word.offsetByCodePoints(end, 1);
            if (end > start && measure.applyAsDouble(word.substring(start, next)) > width) {
                lines.add(word.substring(start, end));
                start = end;
            }
            end = next;
        }
        return word.substring(start);
    }

    /// @param stored the size that the user has given the note
    static int count(String text, Optional<Size> stored) {
        return of(text, width(stored) - 2 * PADDING, line -> TextWidths.of(line, LARGEST_FONT)).size();
    }

    private static double width(Optional<Size> stored) {
        return Math.max(LEAST_WIDTH, stored.orElse(USUAL).width());
    }

    /// A note is never lower than its text.
    static Laid laid(Box note, Optional<Size> stored) {
        return Laid.leaf(note, width(stored), Math.max(stored.orElse(USUAL).height(), note.rows() * PITCH + 2 * PADDING));
    }
}
