package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.List;
import java.util.function.Function;
import org.quorate.text.Folds;
import org.quorate.text.WordWrap;

/// Prints text for people. Wraps lines, applies styles, and escapes control characters.
public final class TextOutput {

    /// A long prefix still leaves this many columns for its text.
    private static final int LEAST_WIDTH = 24;

    private final PrintStream out;
    private final Display display;
    private boolean hasText;
    private boolean needsBlankLine;

    public TextOutput(PrintStream out, Display display) {
        this.out = out;
        this.display = display;
    }

    int width() {
        return display.width();
    }

    /// Returns an output to the same stream that uses at most this many columns.
    TextOutput narrowed(int width) {
        return new TextOutput(out, new Display(Math.min(width, display.width()), display.hasColour(), display.isVerbose()));
    }

    public boolean isVerbose() {
        return display.isVerbose();
    }

    /// Separates the next text from earlier text by one blank line.
    public void paragraph() {
        needsBlankLine = hasText;
    }

    public void line(String text) {
        line(Style.PLAIN, text);
    }

    public void line(Style style, String text) {
        wrap(text, display.width()).forEach(line -> print(styled(style, line)));
    }

    /// Prints text behind a prefix, such as a label or an indent. Further lines are aligned with the text.
    public void field(String prefix, String text) {
        hanging(Terminal.line(prefix), Terminal.line(prefix).length(), text, Style.PLAIN);
    }

    /// Prints one line of any length, so that it can be parsed or copied. Only the middle part has the style.
    public void unwrapped(String before, Style style, String text, String after) {
        print(Terminal.line(before) + styled(style, Terminal.line(text)) + Terminal.line(after));
    }

    /// @param prefix     escaped and styled already
    /// @param prefixSize the columns that the prefix takes
    void hanging(String prefix, int prefixSize, String text, Style style) {
        String start = prefix;
        for (String line : wrap(text, Math.max(LEAST_WIDTH, display.width() - prefixSize))) {
            print((start + styled(style, line)).stripTrailing());
            start = " ".repeat(prefixSize);
        }
    }

    String styled(Style style, String safeText) {
        return display.hasColour() ? style.applyTo(safeText) : safeText;
    }

    private void print(String line) {
        if (needsBlankLine) {
            out.println();
        }
        out.println(line);
        hasText = true;
        needsBlankLine = false;
    }

    private static List<String> wrap(String text, int width) {
        return WordWrap.lines(Terminal.line(text), width);
    }

    /// Groups similar items, unless the output is verbose.
    <T> List<List<T>> folded(List<T> items, Function<T, ?> key) {
        return isVerbose() ? items.stream().map(List::of).toList() : Folds.of(items, key);
    }

    /// Lists names; many are given as ranges, unless the output is verbose.
    String names(List<String> names) {
        return isVerbose() ? String.join(", ", names) : Folds.names(names, ", ");
    }
}
