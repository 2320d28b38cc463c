package org.quorate.designfile.yaml;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/// What is wrong where a text is not YAML, in a sentence; the usual mistakes in plain words.
final class SyntaxTrouble {

    private static final String NO_COLON = "could not find expected ':'";
    /// how many characters before and behind a mark are looked at
    private static final int AROUND = 200;

    private SyntaxTrouble() {
    }

    /// Where it is wrong: a key without its colon is noticed on the next line only.
    static @Nullable Mark mark(MarkedYAMLException wrong) {
        boolean isBefore = Objects.requireNonNullElse(wrong.getProblem(), "").contains(NO_COLON) && wrong.getContextMark() != null;
        return isBefore ? wrong.getContextMark() : wrong.getProblemMark();
    }

    static String sentence(MarkedYAMLException wrong) {
        String problem = Objects.requireNonNullElse(wrong.getProblem(), "").strip();
        String context = Objects.requireNonNullElse(wrong.getContext(), "").strip();
        if (wrong.getProblemMark() != null && behind(wrong.getProblemMark()).startsWith("```")) {
            return "``` is Markdown, not YAML. Remove the line.";
        } else if (problem.contains("mapping values are not allowed")) {
            return "A key is not allowed here. If a value contains \": \", put it in quotes.";
        } else if (problem.contains("(TAB)")) {
            return "YAML does not allow tabs for indentation. Use spaces.";
        } else if (problem.contains("unexpected end of stream") && context.contains("quoted scalar")) {
            return "The file ends inside a quoted value. Add the closing quote.";
        } else if (problem.contains("expected <block end>") && isAfterQuote(wrong.getProblemMark())) {
            return "Unexpected text after a closing quote. Inside '...', write an apostrophe twice, or use \"...\" instead.";
        } else if (problem.contains("expected <block end>")) {
            return "The indentation does not match the lines above, or list items and keys are mixed.";
        } else if (context.contains("flow") && isAtNumber(wrong.getProblemMark())) {
            return "Inside brackets, a value with {n} needs quotes: \"" + numbered(wrong.getProblemMark()) + "\".";
        } else if (context.contains("flow")) {
            return "A closing bracket or a comma is missing before this position.";
        } else if (problem.contains(NO_COLON)) {
            return "This line has no key. Expected 'key: value'.";
        }
        return "The YAML is not valid: " + (context.isEmpty() ? problem : context + ", " + problem) + ".";
    }

    /// Whether an empty value in braces is empty because its entry has no colon.
    static boolean lacksColon(Mark value) {
        return !before(value).endsWith(":") && (behind(value).startsWith(",") || behind(value).startsWith("}"));
    }

    static boolean isAfterComma(Mark mark) {
        return before(mark).endsWith(",");
    }

    private static String before(Mark mark) {
        int start = Math.max(0, mark.getPointer() - AROUND);
        return new String(mark.getBuffer(), start, mark.getPointer() - start);
    }

    private static String behind(Mark mark) {
        return new String(mark.getBuffer(), mark.getPointer(), Math.min(AROUND, mark.getBuffer().length - mark.getPointer()));
    }

    /// `{name: n1..n2, place: r{n}}`
    private static boolean isAtNumber(@Nullable Mark mark) {
        return mark != null && mark.getPointer() + 1 < mark.getBuffer().length && mark.getBuffer()[mark.getPointer()] == '{'
                && Character.toLowerCase(mark.getBuffer()[mark.getPointer() + 1]) == 'n';
    }

    /// The text around the `{n}` at a mark.
    private static String numbered(Mark mark) {
        return LineRepair.numberedAt(before(mark) + behind(mark), before(mark).length()).orElse("r{n}");
    }

    /// `'Bob's shop'`
    private static boolean isAfterQuote(@Nullable Mark mark) {
        int before = mark == null ? -1 : mark.getPointer() - 1;
        return mark != null && before >= 0 && (mark.getBuffer()[before] == '\'' || mark.getBuffer()[before] == '"');
    }
}
