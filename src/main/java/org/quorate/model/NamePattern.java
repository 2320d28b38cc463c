package org.quorate.model;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// An extended regular expression from a user: `rsc-pattern`, `target-pattern`, or a pattern in the description of an agent.
///
/// Java's matcher backtracks, so each search has a budget. [Limits] refuses a design in which a search exceeds it.
public final class NamePattern {

    /// The number of characters that one search may read. Ordinary patterns need a few hundred.
    static final int MOST_STEPS = 100_000;

    private static final List<String> CLASSES = List.of("Alpha", "Digit", "Alnum", "Upper", "Lower", "Space", "Punct", "XDigit");
    /// Quoted text, an escaped character, a bracket expression, or (group 1) the start of a group.
    private static final Pattern TOKEN =
            Pattern.compile("\\\\Q.*?(?:\\\\E|$)|\\\\.|\\[\\^?+]?+[^\\]]*+]|(\\((?:\\?[\\w-]*+:|\\?<\\w++>|(?!\\?)))");
    /// Matches everywhere, but reads a character: groups that match nothing would otherwise backtrack without using the budget.
    private static final String STEP = "(?>\\b|\\B)";

    private final Pattern pattern;

    private NamePattern(Pattern pattern) {
        this.pattern = pattern;
    }

    /// Empty if the text is no regular expression.
    public static Optional<NamePattern> of(String regex) {
        try {
            return Optional.of(compile(regex));
        } catch (PatternSyntaxException invalid) {
            return Optional.empty();
        }
    }

    /// @throws PatternSyntaxException if the text is no regular expression
    public static NamePattern compile(String regex) {
        String translated = regex;
        for (String name : regex.contains("[:") ? CLASSES : List.<String>of()) {
            translated = translated.replace("[:" + name.toLowerCase(Locale.ROOT) + ":]", "\\p{" + name + "}");
        }
        Pattern plain = Pattern.compile(translated);
        return new NamePattern(!translated.contains("(") ? plain : Pattern.compile(TOKEN.matcher(translated)
                .replaceAll(token -> Matcher.quoteReplacement(token.group() + (token.group(1) == null ? "" : STEP)))));
    }

    /// Whether a name contains a match. An invalid pattern matches nothing.
    public static boolean finds(String regex, String name) {
        return of(regex).flatMap(pattern -> pattern.find(name)).isPresent();
    }

    /// The first match in a name; empty if there is none within the budget.
    public Optional<MatchResult> find(String name) {
        try {
            return search(name);
        } catch (BudgetExceededException tooCostly) {
            return Optional.empty();
        }
    }

    boolean exceedsBudget(String name) {
        try {
            var _ = search(name);
            return false;
        } catch (BudgetExceededException tooCostly) {
            return true;
        }
    }

    /// Whether the whole text matches.
    ///
    /// @throws BudgetExceededException if the answer is not known within the budget
    public boolean matchesWhole(String text) {
        return run(text, Matcher::matches).isPresent();
    }

    private Optional<MatchResult> search(String name) {
        return run(name, Matcher::find);
    }

    private Optional<MatchResult> run(String text, Predicate<Matcher> operation) {
        // with transparent bounds, STEP asks for the length, and so uses the budget on an empty text too
        Matcher matcher = pattern.matcher(new MeteredText(text)).useTransparentBounds(text.isEmpty());
        try {
            return operation.test(matcher) ? Optional.of(matcher.toMatchResult()) : Optional.empty();
        } catch (StackOverflowError tooDeep) {
            throw new BudgetExceededException();
        }
    }

    /// Signals that a match needs more steps than the budget has.
    public static final class BudgetExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// A text that counts how often it is read.
    private static final class MeteredText implements CharSequence {

        private final String text;
        private int stepsLeft = MOST_STEPS;

        MeteredText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            step();
            return text.charAt(index);
        }

        private void step() {
            if (--stepsLeft < 0) {
                throw new BudgetExceededException();
            }
        }

        @Override
        public int length() {
            step();
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
