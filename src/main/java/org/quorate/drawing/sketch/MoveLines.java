package org.quorate.drawing.sketch;

import java.util.ArrayList;
import java.util.List;
import org.quorate.drawing.shape.Font;
import org.quorate.text.Count;

/// Breaks the moves of a caption into lines, for the window, a presentation and a slide. A move is never divided, and moves are
/// counted only if there is no room to name them.
///
/// @param sentence follows the moves; may be empty
public record MoveLines(List<String> moves, String sentence) {

    private static final String SEPARATOR = " · ";

    public MoveLines {
        moves = List.copyOf(moves);
    }

    /// Returns everything in one line.
    public String text() {
        List<String> parts = new ArrayList<>(moves);
        parts.add(sentence);
        parts.removeIf(String::isEmpty);
        return String.join(SEPARATOR, parts);
    }

    /// @param most the number of lines; the first move and the sentence are kept even if they need more
    public List<String> lines(Font font, double width, int most) {
        int named = 0;
        while (named < moves.size() && (named == 0 || flow(moves.subList(0, named + 1), font, width).size() <= most)) {
            named++;
        }
        while (named > 1 && naming(named, font, width).size() > most) {
            named--;
        }
        return naming(named, font, width);
    }

    private List<String> naming(int named, Font font, double width) {
        List<String> parts = new ArrayList<>(moves.subList(0, named));
        if (named < moves.size()) {
            parts.add(Count.of(moves.size() - named, "more move"));
        }
        if (!sentence.isEmpty()) {
            parts.add(sentence);
        }
        List<String> lines = new ArrayList<>();
        flow(parts, font, width).forEach(line -> lines.addAll(Sketch.wrapped(line, font, width)));
        return lines;
    }

    private static List<String> flow(List<String> parts, Font font, double width) {
        List<String> lines = new ArrayList<>();
        for (String part : parts) {
            boolean fits = !lines.isEmpty() && Sketch.width(lines.getLast() + SEPARATOR + part, font) <= width;
            lines.add(fits ? lines.removeLast() + SEPARATOR + part : part);
        }
        return lines;
    }
}
