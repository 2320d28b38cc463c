package org.quorate.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Expands the ranges that users enter in dialogs and sheets: `oss[003-120]`, `n[1-4,7]`, `oss[1-9/2]`, `r[1-2]n[1-8]`.
public final class NameRanges {

    public static final int MOST = 1000;

    private static final Pattern START = Pattern.compile("\\[ ?\\d[\\d ,/–-]*+(?![:.\\p{L}])");
    private static final Pattern SPAN = Pattern.compile(" ?(\\d{1,9})(?: ?[-–] ?(\\d{1,9})(?:/([1-9]\\d{0,3}))?)? ?");
    /// A separator within brackets belongs to the range.
    private static final Pattern ITEM = Pattern.compile("(?:\\[[^\\[\\]]*+\\]|[^,;\\s])++");

    private NameRanges() {
    }

    /// Whether a text has a range, valid or not.
    public static boolean occurIn(String text) {
        return START.matcher(text).find();
    }

    /// The names of a list whose items are separated by commas, semicolons or spaces.
    ///
    /// @throws IllegalArgumentException if a range is invalid, or if the ranges exceed the limit
    public static List<String> list(String text) {
        List<String> names = new ArrayList<>();
        int expanded = 0;
        for (String item : items(text)) {
            List<String> own = expand(item);
            expanded += occurIn(item) ? own.size() : 0;
            requireWithinLimit(expanded);
            names.addAll(own);
        }
        return names;
    }

    /// The same, but the items stay as they are if a range is invalid. For callers that validate each name.
    public static List<String> listOrItems(String text) {
        try {
            return list(text);
        } catch (IllegalArgumentException _) {
            return items(text);
        }
    }

    private static List<String> items(String text) {
        return ITEM.matcher(text).results().map(MatchResult::group).toList();
    }

    /// The names that one text stands for; the text itself if it has no range.
    ///
    /// @throws IllegalArgumentException if a range is invalid. The message does not quote the text.
    public static List<String> expand(String text) {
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
            require(first <= last, "The range counts down. Put the smaller number first.");
            requireWithinLimit(numbers.size() + (last - first) / step + 1L);
            for (int number = first; number <= last; number += step) {
                String digits = Integer.toString(number);
                numbers.add("0".repeat(Math.max(0, span.group(1).length() - digits.length())) + digits);
            }
        }
        return numbers;
    }

    private static void requireWithinLimit(long count) {
        require(count <= MOST, "The range exceeds the limit of " + MOST + " names. Use a shorter range.");
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }
}
