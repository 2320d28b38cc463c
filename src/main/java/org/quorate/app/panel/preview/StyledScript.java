package org.quorate.app.panel.preview;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.fxmisc.richtext.model.ReadOnlyStyledDocumentBuilder;
import org.fxmisc.richtext.model.SegmentOps;
import org.fxmisc.richtext.model.StyledDocument;
import org.fxmisc.richtext.model.StyledSegment;
import org.jspecify.annotations.NullMarked;

/// Colours a text, and keeps the wrapped rows of each line at that line's indentation. JavaFX wraps to the left edge, so the leading spaces
/// get no width, and the paragraph gets their width as padding. The text itself is unchanged.
@NullMarked
final class StyledScript {

    /// The style sheet has a class for each even indentation up to this one.
    private static final int DEEPEST = 12;

    private final ReadOnlyStyledDocumentBuilder<Collection<String>, String, Collection<String>> document =
            new ReadOnlyStyledDocumentBuilder<>(SegmentOps.styledTextOps(), List.of());
    private final String[] lines;
    private List<StyledSegment<String, Collection<String>>> segments = new ArrayList<>();
    private int line;
    private int column;

    private StyledScript(String text) {
        lines = text.split("\n", -1);
    }

    static StyledDocument<Collection<String>, String, Collection<String>> of(String text, Highlight highlight) {
        StyledScript script = new StyledScript(text);
        for (Highlight.Span span : highlight.spans(text)) {
            script.add(span.length(), span.style().isEmpty() ? List.of() : List.of(span.style()));
        }
        script.endLine();
        return script.document.build();
    }

    /// Returns the style class that indents the paragraph of a line, if it needs one.
    static List<String> indentationStyle(String line) {
        int spaces = indentation(line);
        return spaces == 0 ? List.of() : List.of("indent-" + spaces);
    }

    private static int indentation(String line) {
        int spaces = 0;
        while (spaces < DEEPEST && line.startsWith("  ", spaces)) {
            spaces += 2;
        }
        return line.isBlank() ? 0 : spaces;
    }

    /// Styles the next characters, which can include line breaks.
    private void add(int length, List<String> style) {
        int left = length;
        while (left > 0) {
            String text = lines[line];
            if (column == text.length()) {
                endLine();
                left--;
            } else {
                int indentation = indentation(text);
                boolean isIndentation = column < indentation;
                int end = Math.min(column + left, isIndentation ? indentation : text.length());
                segments.add(new StyledSegment<>(text.substring(column, end), isIndentation ? List.of("code-indent") : style));
                left -= end - column;
                column = end;
            }
        }
    }

    private void endLine() {
        if (segments.isEmpty()) {
            segments.add(new StyledSegment<>("", List.of()));
        }
        document.addParagraph(segments, indentationStyle(lines[line]));
        segments = new ArrayList<>();
        line++;
        column = 0;
    }
}
