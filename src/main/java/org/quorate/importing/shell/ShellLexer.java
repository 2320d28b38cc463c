package org.quorate.importing.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.importing.shell.ShellWord.Kind;
import org.quorate.importing.shell.ShellWord.Segment;
import org.quorate.importing.shell.SimpleCommand.HereDocument;

/// Splits one logical line of shell text into commands and words, as bash does. It expands only simple lists in braces.
final class ShellLexer {

    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*+|[0-9@*#?!$-]");
    private static final Pattern REDIRECTION = Pattern.compile("(\\d?|&)(<<<|<<-?|>>|>&|<&|>\\||<|>)");
    private static final Pattern OPERATOR = Pattern.compile("&&|\\|\\||\\|&?|;;?|&");
    /// Guides mark values to fill in like this. A shell would read two redirections.
    private static final Pattern PLACEHOLDER = Pattern.compile("<[A-Za-z][^<>|;]{0,60}(?<! |[ ][12&])>");
    /// `node{a,b}` or `node{1..12}`; a range that may descend or has leading zeros is not expanded
    private static final Pattern BRACE_LIST =
            Pattern.compile("([\\w./=-]++)\\{(?:([\\w.-]*+,[\\w.,-]*+)|([01])\\.\\.([1-9]\\d?))\\}([\\w./-]*+)(?![^\\s;])");
    private static final int MAX_QUOTED_LINES = 200;

    /// @param lastLine the last line that was consumed, including here-documents
    /// @param error    the reason why the line is not valid shell syntax
    record LogicalLine(int firstLine, int lastLine, List<SimpleCommand> commands, Optional<String> error) {}

    private record PendingDocument(int command, ShellWord delimiter, boolean stripsTabs) {}

    private static final class SyntaxException extends RuntimeException {

        SyntaxException(String message) {
            super(message, null, false, false);
        }
    }

    private final List<String> lines;
    private final List<SimpleCommand> commands = new ArrayList<>();
    private final List<PendingDocument> pending = new ArrayList<>();
    /// index into `lines`
    private int row;
    private String line;
    private int column;

    private ShellLexer(List<String> lines, int row) {
        this.lines = lines;
        this.row = row;
        line = lines.get(row);
    }

    /// @param index the index of the first line in `lines`
    static LogicalLine read(List<String> lines, int index) {
        ShellLexer lexer = new ShellLexer(lines, index);
        try {
            lexer.commands();
            lexer.hereDocuments();
            return new LogicalLine(index + 1, lexer.row + 1, List.copyOf(lexer.commands), Optional.empty());
        } catch (SyntaxException wrong) {
            return new LogicalLine(index + 1, lastContinuedLine(lines, index), List.of(), Optional.ofNullable(wrong.getMessage()));
        }
    }

    /// The number of the first line, from an index on, that does not end with a backslash.
    static int lastContinuedLine(List<String> lines, int index) {
        int last = index;
        while (last + 1 < lines.size() && lines.get(last).stripTrailing().endsWith("\\")) {
            last++;
        }
        return last + 1;
    }

    private void commands() {
        String operator = ";";
        while (true) {
            int count = commands.size();
            command(operator);
            if (commands.size() > count) {
                operator = ";";
            }
            Optional<Matcher> next = take(OPERATOR);
            if (next.isPresent()) {
                operator = switch (next.get().group()) {
                    case "&", ";;" -> ";";
                    case "|&" -> "|";
                    case String other -> other;
                };
            } else if (operator.equals(";") || !pending.isEmpty() || !nextLine()) {
                return;
            }
        }
    }

    private void command(String operator) {
        skipBlanks();
        int first = row + 1;
        List<ShellWord> words = new ArrayList<>();
        List<ShellWord> outputs = new ArrayList<>();
        Optional<ShellWord> input = Optional.empty();
        Optional<HereDocument> hereString = Optional.empty();
        for (; !atEnd(); skipBlanks()) {
            Optional<Matcher> redirection = isAt(PLACEHOLDER) ? Optional.empty() : take(REDIRECTION);
            if (redirection.isPresent()) {
                skipBlanks();
                ShellWord target = word();
                switch (redirection.get().group(2)) {
                    case "<<", "<<-" -> pending.add(new PendingDocument(commands.size(), target, redirection.get().group(2).endsWith("-")));
                    case "<<<" -> hereString = Optional.of(new HereDocument(first, row + 1, target));
                    case "<" -> input = Optional.of(target);
                    case ">&", "<&" -> {
                    }
                    default -> outputs.add(target);
                }
            } else if (line.charAt(column) == '#') {
                column = line.length();
            } else if (isAt(OPERATOR)) {
                break;
            } else if (words.stream().anyMatch(word -> !word.isAssignment()) && isAt(BRACE_LIST)) {
                words.addAll(braceList(take(BRACE_LIST).orElseThrow()));
            } else {
                words.add(word());
            }
        }
        if (!words.isEmpty() || !outputs.isEmpty() || pending.stream().anyMatch(document -> document.command() == commands.size())) {
            commands.add(new SimpleCommand(first, row + 1, operator, words, outputs, input, hereString));
        }
    }

    private static List<ShellWord> braceList(Matcher list) {
        Stream<String> values = list.group(2) != null ? Stream.of(list.group(2).split(",", -1))
                : IntStream.rangeClosed(Integer.parseInt(list.group(3)), Integer.parseInt(list.group(4))).mapToObj(Integer::toString);
        return values.map(value -> new ShellWord(List.of(new Segment(Kind.LITERAL, list.group(1) + value + list.group(5), false))))
                .toList();
    }

    private ShellWord word() {
        List<Segment> segments = new ArrayList<>();
        while (!atEnd()) {
            char c = line.charAt(column);
            if (c == '<' && take(PLACEHOLDER).isPresent()) {
                segments.add(new Segment(Kind.UNSUPPORTED, "a placeholder in angle brackets. Replace it with a value", false));
            } else if (" \t;&|<>".indexOf(c) >= 0) {
                break;
            } else if (!takeContinuation()) {
                column++;
                switch (c) {
                    case '\'' -> append(segments, until('\''), true);
                    case '"' -> doubleQuoted(segments);
                    case '\\' -> append(segments, atEnd() ? "" : String.valueOf(line.charAt(column++)), true);
                    case '$', '`' -> expansion(segments, c, false);
                    case '(', ')', '{', '}' -> segments.add(bracket(c, segments));
                    default -> {
                        int start = column - 1;
                        while (!atEnd() && " \t;&|<>'\"\\$`(){}".indexOf(line.charAt(column)) < 0) {
                            column++;
                        }
                        append(segments, line.substring(start, column), false);
                    }
                }
            }
        }
        return new ShellWord(segments);
    }

    /// A brace that is a word of its own opens or closes a block, and `name()` starts a function.
    private Segment bracket(char bracket, List<Segment> before) {
        boolean alone = before.isEmpty() && (atEnd() || " \t;".indexOf(line.charAt(column)) >= 0) && (bracket == '{' || bracket == '}');
        if (bracket == '(' && line.startsWith(")", column)) {
            column += line.startsWith("){", column) ? 2 : 1;
            return new Segment(Kind.LITERAL, line.charAt(column - 1) == '{' ? "(){" : "()", false);
        }
        return alone ? new Segment(Kind.LITERAL, String.valueOf(bracket), false)
                : new Segment(Kind.UNSUPPORTED, "an unquoted '%c'. Write out the values, or quote it if it is part of one".formatted(
                        bracket), false);
    }

    private void doubleQuoted(List<Segment> segments) {
        int start = row;
        append(segments, "", true);
        while (!expandingText(segments, "\"")) {
            continueQuote(start, '"');
        }
    }

    /// Reads text in which only `$`, backquotes and backslashes are special, up to the closing character or the end of the line.
    ///
    /// @return whether the closing character was found
    private boolean expandingText(List<Segment> segments, String closing) {
        StringBuilder literal = new StringBuilder();
        boolean closed = false;
        boolean continued = false;
        while (!atEnd() && !closed) {
            char c = line.charAt(column++);
            if (closing.indexOf(c) >= 0) {
                closed = true;
            } else if (c == '$' || c == '`') {
                append(segments, literal.toString(), true);
                literal.setLength(0);
                expansion(segments, c, true);
            } else if (c == '\\' && atEnd() && !closing.isEmpty()) {
                continued = true;
            } else {
                literal.append(c == '\\' && !atEnd() && ("$`\\" + closing).indexOf(line.charAt(column)) >= 0 ? line.charAt(column++) : c);
            }
        }
        append(segments, literal + (closed || continued ? "" : "\n"), true);
        return closed;
    }

    private void expansion(List<Segment> segments, char sign, boolean quoted) {
        char next = atEnd() ? ' ' : line.charAt(column);
        if (sign == '`') {
            segments.add(new Segment(Kind.SUBSTITUTION, until('`'), quoted));
        } else if (next == '(') {
            segments.add(new Segment(Kind.SUBSTITUTION, parenthesised(), quoted));
        } else if (next == '{') {
            column++;
            String name = until('}');
            segments.add(NAME.matcher(name).matches() ? new Segment(Kind.VARIABLE, name, quoted)
                    : new Segment(Kind.UNSUPPORTED, "a variable with a modifier. Write out the value", quoted));
        } else if (next == '\'' && !quoted) {
            column++;
            String text = until('\'');
            segments.add(text.contains("\\") ? new Segment(Kind.UNSUPPORTED, "escapes in $'...'. Use plain quotes", true)
                    : new Segment(Kind.LITERAL, text, true));
        } else if (next != '"' || quoted) {
            take(NAME).ifPresentOrElse(name -> segments.add(new Segment(Kind.VARIABLE, name.group(), quoted)),
                    () -> append(segments, "$", true));
        }
    }

    private String parenthesised() {
        int start = row;
        StringBuilder text = new StringBuilder();
        int depth = 0;
        do {
            while (atEnd()) {
                continueQuote(start, ')');
                text.append('\n');
            }
            char c = line.charAt(column++);
            depth += c == '(' ? 1 : c == ')' ? -1 : 0;
            text.append(c);
        } while (depth > 0);
        return text.substring(1, text.length() - 1);
    }

    private String until(char closing) {
        int start = row;
        StringBuilder text = new StringBuilder();
        while (line.indexOf(closing, column) < 0) {
            text.append(line, column, line.length()).append('\n');
            continueQuote(start, closing);
        }
        int end = line.indexOf(closing, column);
        text.append(line, column, end);
        column = end + 1;
        return text.toString();
    }

    private void continueQuote(int start, char closing) {
        if (row - start >= MAX_QUOTED_LINES || !nextLine()) {
            throw new SyntaxException("The closing %c is missing. Add it.".formatted(closing));
        }
    }

    private void hereDocuments() {
        for (PendingDocument document : pending) {
            String delimiter = document.delimiter().outline();
            boolean literal = document.delimiter().segments().stream().anyMatch(Segment::quoted);
            int first = row + 2;
            List<Segment> body = new ArrayList<>();
            while (true) {
                if (!nextLine()) {
                    throw new SyntaxException("The here-document has no closing line. Add the delimiter after its last line.");
                }
                // a pasted text is often indented as a whole
                if (line.strip().equals(delimiter)) {
                    break;
                }
                while (document.stripsTabs() && line.startsWith("\t", column)) {
                    column++;
                }
                if (literal) {
                    append(body, line.substring(column) + "\n", true);
                } else {
                    expandingText(body, "");
                }
            }
            commands.set(document.command(), commands.get(document.command()).with(new HereDocument(first, row + 1, new ShellWord(body))));
        }
    }

    private static void append(List<Segment> segments, String text, boolean quoted) {
        segments.add(new Segment(Kind.LITERAL, text, quoted));
    }

    private void skipBlanks() {
        do {
            while (!atEnd() && (line.charAt(column) == ' ' || line.charAt(column) == '\t')) {
                column++;
            }
        } while (takeContinuation());
    }

    /// Blanks after the backslash come from copying, so they are ignored.
    private boolean takeContinuation() {
        if (atEnd() || line.charAt(column) != '\\' || line.stripTrailing().length() > column + 1) {
            return false;
        }
        if (!nextLine()) {
            throw new SyntaxException("The text ends after a backslash. Check that all of it was copied.");
        }
        return true;
    }

    private boolean nextLine() {
        if (row + 1 == lines.size()) {
            return false;
        }
        line = lines.get(++row);
        column = 0;
        return true;
    }

    private boolean atEnd() {
        return column >= line.length();
    }

    private boolean isAt(Pattern pattern) {
        return pattern.matcher(line).region(column, line.length()).lookingAt();
    }

    private Optional<Matcher> take(Pattern pattern) {
        Matcher matcher = pattern.matcher(line).region(column, line.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        column = matcher.end();
        return Optional.of(matcher);
    }
}
