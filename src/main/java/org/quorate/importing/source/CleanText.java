package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.importing.Form;
import org.quorate.importing.draft.LineLedger;
import org.quorate.importing.draft.SkipReason;
import org.quorate.importing.shell.ShellLines;

/// Removes what mail, chat, terminals and guides add to the lines of a text. Each line keeps its number. [Prompts] stay, because they
/// separate commands from their output.
final class CleanText {

    private static final Pattern COLOUR = Pattern.compile("\\x1b(?:\\[[0-9;?]*[A-Za-z]|\\([A-Z0-9])");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\p{Zs}&&[^ ]]");
    private static final Pattern CURLY_VALUE = Pattern.compile("^[^\"]*?\\w=[\u201c-\u201f\u2018\u2019]|^\\s*+<.*=[\u201c-\u201f]");
    /// what a word processor makes of the hyphens before a score or an option
    private static final Pattern DASH = Pattern.compile("(?<=[\\s=]|^)[\u2010-\u2015\u2212]-?(?:(?=(?i:inf)|\\d|\\w\\b)()|(?=[a-z]))");
    private static final Pattern MAIL_QUOTE = Pattern.compile("^ ?(?:> ?)++");
    /// as `history` and `cat -n` print it
    private static final Pattern NUMBER =
            Pattern.compile("^ *+\\d{1,6}+(?:\\t|[ *] (?=.*\\S))(?:[\\d/-]{8,10} \\d\\d:\\d\\d(?::\\d\\d)? )?");
    private static final Pattern BULLET = Pattern.compile(" {0,3}+((?:[-*+\u2022\u25e6\u2013]|(?:Step )?\\d{1,3}[.):])\\s++)(.*)");
    private static final Pattern INLINE_CODE = Pattern.compile("\\s*+(`++|\\*\\*)([^`]+)\\1\\s*+");
    /// `(END)`, `cib.txt (END)`, `lines 1-40/40 (END)`. Other prompts of a pager show that text is missing.
    private static final Pattern PAGER_END = Pattern.compile("\\s*+(?:[\\w./-]++ )??(?:lines \\d++-\\d++/\\d++ )?\\(END\\)\\s*+");

    private final List<String> lines;
    private final List<FileProblem> problems = new ArrayList<>();

    /// @param isVerbatim whether a program reads the text with its invisible characters, so that they must stay
    CleanText(String text, boolean isVerbatim) {
        lines = new ArrayList<>(List.of(COLOUR.matcher(text).replaceAll("").split("\\R", -1)));
        replaceTypography();
        removeInvisibleCharacters(isVerbatim);
        removeMailQuotes();
        removeNumbers();
        removeBullets();
        removePagerEnd();
    }

    List<String> lines() {
        return lines;
    }

    List<FileProblem> problems() {
        return problems;
    }

    private void replaceTypography() {
        first(line -> CURLY_VALUE.matcher(line).find()).ifPresent(index -> {
            warn(index, "The text has typographic quotation marks. They are read as straight quotes.");
            lines.replaceAll(line -> line.replaceAll("[\u201c-\u201f]", "\"").replaceAll("[\u2018\u2019]", "'"));
        });
        first(line -> DASH.matcher(Prose.unquoted(line)).find()).ifPresent(index -> {
            warn(index, "The text has typographic dashes. They are read as - or --.");
            lines.replaceAll(line -> DASH.matcher(line).replaceAll(dash -> dash.group(1) == null ? "--" : "-"));
        });
    }

    /// If only quoted values have such characters, they may be meant.
    private void removeInvisibleCharacters(boolean isVerbatim) {
        first(INVISIBLE.asPredicate()).ifPresent(index -> {
            boolean stays = isVerbatim || first(line -> INVISIBLE.matcher(Prose.unquoted(line)).find()).isEmpty();
            int character = INVISIBLE.matcher(lines.get(index)).results().findFirst().orElseThrow().group().codePointAt(0);
            warn(index, "This line has an invisible character (U+%04X, %s). %s".formatted(character,
                    Character.getName(character).toLowerCase(Locale.ROOT),
                    stays ? "Remove it, unless it is part of a value." : "The text is read as it looks, without such characters."));
            if (!stays) {
                lines.replaceAll(line -> line.replaceAll("\\p{Cf}", "").replaceAll("\\p{Zs}", " "));
            }
        });
    }

    /// A shell prints the same sign before the further lines of a command.
    private void removeMailQuotes() {
        long quoted = lines.stream().filter(MAIL_QUOTE.asPredicate()).count();
        boolean isMostlyQuoted = quoted >= 2 && 2 * quoted >= lines.stream().filter(line -> !line.isBlank()).count();
        boolean mayBeQuote = true;
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            Matcher quote = MAIL_QUOTE.matcher(line);
            if (!quote.find()) {
                mayBeQuote = line.isBlank() || line.stripTrailing().endsWith(":");
            } else if (isMostlyQuoted || mayBeQuote) {
                lines.set(index, line.substring(quote.end()));
            }
        }
    }

    private void removeNumbers() {
        Form numbered = Form.of(lines.stream().map(NUMBER::matcher).filter(Matcher::find).map(number -> number.replaceFirst(""))
                .collect(Collectors.joining("\n")));
        if (numbered.isOfCluster() && !numbered.isSupplement()) {
            lines.replaceAll(line -> NUMBER.matcher(line).replaceFirst(""));
        }
    }

    /// Removes the bullets before commands, of each kind that precedes a pcs or crm command somewhere.
    private void removeBullets() {
        Set<String> kinds = lines.stream().map(BULLET::matcher)
                .filter(item -> item.matches() && ShellLines.isClusterCommand(withoutMarkup(item.group(2)))).map(CleanText::kind)
                .collect(Collectors.toSet());
        lines.replaceAll(line -> {
            Matcher item = BULLET.matcher(line);
            String text = withoutMarkup(item.matches() ? item.group(2) : line);
            boolean isCommand = item.matches() ? kinds.contains(kind(item)) && Prompts.isCommand(text) && !Prose.isSentence(text)
                    : text.length() < line.length() && ShellLines.isClusterCommand(text);
            return isCommand ? text : line;
        });
    }

    private static String kind(Matcher item) {
        return item.group(1).strip().replaceAll("\\d", "");
    }

    private static String withoutMarkup(String text) {
        Matcher code = INLINE_CODE.matcher(text);
        return code.matches() ? code.group(2) : text;
    }

    /// A pager marks the end of a text, and fills the screen above that mark.
    private void removePagerEnd() {
        List<String> before = List.copyOf(lines);
        LineLedger ledger = new LineLedger();
        boolean isAtEnd = false;
        for (int index = lines.size() - 1; index >= 0; index--) {
            isAtEnd = PAGER_END.matcher(lines.get(index)).matches() || (isAtEnd && lines.get(index).strip().equals("~"));
            if (isAtEnd) {
                lines.set(index, "");
                ledger.skipped(index + 1, index + 1, SkipReason.PAGER);
            }
        }
        problems.addAll(ledger.skippedLines(before, 0));
    }

    private OptionalInt first(Predicate<String> test) {
        return IntStream.range(0, lines.size()).filter(index -> test.test(lines.get(index))).findFirst();
    }

    private void warn(int index, String message) {
        problems.add(new FileProblem(Severity.WARNING, index + 1, 0, message));
    }
}
