package org.quorate.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Expands the ranges that users enter in sheets, dialogs and command lines: `node1..node3`, `oss[003-120]`, `n[1-4,7]`, `oss[1-9/2]`,
/// `r[1-2]n[1-8]`. A caller that knows the existing names passes them, because such a name is never a range.
public final class NameRanges {

    public static final int MOST = 1000;

    /// A regular expression for the commas of a list. A comma within brackets belongs to the range.
    public static final String COMMA = ",(?![^\\[]*])";

    private static final int LONGEST_DASHED = 200;
    /// Also finds letters in brackets, so that they are refused.
    private static final Pattern START = Pattern.compile("\\[(?: ?\\d[\\d ,/–-]*+(?![:.\\p{L}])|\\d+:\\d+]|\\p{L}[-:]\\p{L}])");
    private static final Pattern SPAN = Pattern.compile(" ?(\\d{1,9})(?: ?[-–:] ?(\\d{1,9})(?:/([1-9]\\d{0,3}))?)? ?");
    /// Without a number, as in `a..b`, the dots are part of a name. Spreadsheet programs replace three dots with an ellipsis.
    private static final Pattern DOTS =
            Pattern.compile("(?<=\\d) ?(?:\\.{2,3}|…) ?|(?<=\\p{L})(?:\\.{2,3}|…)(?=\\d|\\p{L}[^\\s,;]{0,200}\\d)");
    private static final Pattern DASH = Pattern.compile(" ?[-–—] ?| to ");
    /// A separator within brackets belongs to the range.
    private static final Pattern ITEM = Pattern.compile("(?:\\[[^\\[\\]]*+\\]|[^,;\\s])++");

    private NameRanges() {
    }

    /// Whether a text has a range, valid or not.
    public static boolean occurIn(String text) {
        return START.matcher(text).find() || DOTS.matcher(text).find();
    }

    /// The names of a list whose items are separated by commas, semicolons or spaces.
    ///
    /// @throws IllegalArgumentException if a range is invalid, or if the ranges exceed the limit
    public static List<String> list(String text) {
        return list(text, _ -> false);
    }

    /// The same, but an existing name stays as it is.
    public static List<String> list(String text, Predicate<String> exists) {
        if (exists.test(text)) {
            return List.of(text);
        }
        List<String> names = new ArrayList<>();
        int expanded = 0;
        for (String item : items(text)) {
            List<String> own = expand(item, exists);
            expanded += occurIn(item) ? own.size() : 0;
            requireWithinLimit(expanded);
            names.addAll(own);
        }
        return names;
    }

    /// Like [#list], but the items stay as they are if a range is invalid. For callers that validate each name.
    public static List<String> listOrItems(String text) {
        return listOrItems(text, _ -> false);
    }

    public static List<String> listOrItems(String text, Predicate<String> exists) {
        try {
            return list(text, exists);
        } catch (IllegalArgumentException _) {
            return items(text);
        }
    }

    private static List<String> items(String text) {
        String joined = DOTS.matcher(text).replaceAll(dots -> dots.group().strip());
        return ITEM.matcher(joined).results().map(MatchResult::group).toList();
    }

    /// The names that one text stands for; the text itself if it has no range.
    ///
    /// @throws IllegalArgumentException if a range is invalid. The message does not quote the text.
    public static List<String> expand(String text) {
        List<String> names = new ArrayList<>();
        for (String name : expandBrackets(text)) {
            names.addAll(expandDots(name));
            requireWithinLimit(names.size());
        }
        return names;
    }

    /// The same, but an existing name stays as it is.
    public static List<String> expand(String text, Predicate<String> exists) {
        return occurIn(text) && !exists.test(text) ? expand(text) : List.of(text);
    }

    /// Reads `node01-node03`, `192.0.2.11-13` or `node1 to node3`. Such a text can also be one name, so the caller decides.
    public static Optional<NameSpan> dashed(String text) {
        Matcher dash = DASH.matcher(text);
        while (text.length() <= LONGEST_DASHED && dash.find()) {
            String end = text.substring(dash.end());
            Optional<NameSpan> span = NameSpan.between(text.substring(0, dash.start()), end);
            if (span.isPresent() && span.get().size() != 1 && span.get().end().equals(end)) {
                return span;
            }
        }
        return Optional.empty();
    }

    /// Writes the range of a text in the form of design files; empty if that form cannot give the same names.
    public static Optional<String> dotted(String text) {
        List<String> names = listOrItems(text);
        return names.size() < 2 ? Optional.empty() : NameSpan.between(names.getFirst(), names.getLast())
                .filter(span -> span.size() == names.size() && span.names().equals(names)).map(NameSpan::text);
    }

    private static List<String> expandDots(String text) {
        Matcher dots = DOTS.matcher(text);
        if (!dots.find()) {
            return List.of(text);
        }
        NameSpan span = NameSpan.parse(dots.replaceAll(".."))
                .orElseThrow(() -> new IllegalArgumentException("The range is invalid. Use a form such as node1..node3 or node[1-3]."));
        requireAscending(span.first(), span.last());
        requireWithinLimit(span.size());
        return span.names();
    }

    private static List<String> expandBrackets(String text) {
        List<String> names = List.of("");
        Matcher start = START.matcher(text);
        int at = 0;
        while (start.find(at)) {
            int end = text.indexOf(']', start.start());
            require(end >= 0, "The range is not closed. Add ']'.");
            List<String> numbers = numbers(text.substring(start.start() + 1, end));
            requireWithinLimit((long) names.size() * numbers.size());
            String before = text.substring(at, start.start());
            List<String> longer = new ArrayList<>();
            for (String name : names) {
                numbers.forEach(number -> longer.add(name + before + number));
            }
            names = longer;
            at = end + 1;
        }
        String rest = text.substring(at);
        return names.stream().map(name -> name + rest).toList();
    }

    /// Each number has at least as many digits as the first of its span.
    private static List<String> numbers(String spans) {
        List<String> numbers = new ArrayList<>();
        for (String text : spans.split(",", -1)) {
            Matcher span = SPAN.matcher(text);
            require(span.matches(), "The range is invalid. Use a form such as [001-120] or [1-4,7].");
            int first = Integer.parseInt(span.group(1));
            int last = span.group(2) == null ? first : Integer.parseInt(span.group(2));
            int step = span.group(3) == null ? 1 : Integer.parseInt(span.group(3));
            requireAscending(first, last);
            requireWithinLimit(numbers.size() + (last - first) / step + 1L);
            for (int number = first; number <= last; number += step) {
                numbers.add(NameSpan.padded(number, span.group(1)));
            }
        }
        return numbers;
    }

    private static void requireAscending(int first, int last) {
        require(first <= last, "The range counts down. Put the smaller number first.");
    }

    /// @throws IllegalArgumentException if there are more names than [#MOST]
    public static void requireWithinLimit(long count) {
        require(count <= MOST, "The range exceeds the limit of " + MOST + " names. Use a shorter range.");
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }
}
