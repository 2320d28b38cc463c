package org.quorate.text;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A range that is given by its first and last name: `node1..node16`, `node01..16`, `web1-on-guest1..web4-on-guest4`.
/// This is the only form that design files have; [NameRanges] reads it together with the others.
///
/// @param parts    the first name, split into numbers and the text between them
/// @param numbered the positions of the parts that count up
/// @param isShort  whether the last name is given only by its number
public record NameSpan(List<String> parts, Set<Integer> numbered, boolean isShort, int first, int last) {

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final Pattern AROUND_DIGITS = Pattern.compile("(?<=[0-9])(?=[^0-9])|(?<=[^0-9])(?=[0-9])");

    /// Reads two names with `..` between them. The result can count down or exceed the limit.
    public static Optional<NameSpan> parse(String text) {
        int dots = text.indexOf("..");
        boolean hasTwoEnds = dots > 0 && text.indexOf("..", dots + 1) < 0;
        return hasTwoEnds ? between(text.substring(0, dots), text.substring(dots + 2)) : Optional.empty();
    }

    static Optional<NameSpan> between(String firstName, String lastName) {
        List<String> from = split(firstName);
        List<String> to = split(lastName);
        boolean isShort = to.size() == 1 && from.size() > 1;
        if (!isShort && to.size() != from.size()) {
            return Optional.empty();
        }
        List<Integer> numbered = new ArrayList<>();
        for (int at = 0; at < from.size() && !isShort; at++) {
            if (!from.get(at).equals(to.get(at))) {
                numbered.add(at);
            }
        }
        if (numbered.isEmpty()) {
            numbered.add(from.size() - 1);
        }
        Set<Integer> firsts = new HashSet<>();
        Set<Integer> lasts = new HashSet<>();
        for (int at : numbered) {
            String last = to.get(isShort ? 0 : at);
            if (!isNumber(from.get(at)) || !isNumber(last)) {
                return Optional.empty();
            }
            firsts.add(Integer.parseInt(from.get(at)));
            lasts.add(Integer.parseInt(last));
        }
        return firsts.size() > 1 || lasts.size() > 1 ? Optional.empty()
                : Optional.of(new NameSpan(from, Set.copyOf(numbered), isShort, firsts.iterator().next(), lasts.iterator().next()));
    }

    /// Splits a text into its numbers and the text between them.
    public static List<String> split(String text) {
        return List.of(AROUND_DIGITS.split(text));
    }

    public static boolean isNumber(String part) {
        return NUMBER.matcher(part).matches();
    }

    /// The number of names; less than one if the range counts down.
    public int size() {
        return last - first + 1;
    }

    public String name(int number) {
        StringBuilder name = new StringBuilder();
        for (int at = 0; at < parts.size(); at++) {
            name.append(numbered.contains(at) ? padded(number, parts.get(at)) : parts.get(at));
        }
        return name.toString();
    }

    /// Gives a number at least as many digits as the model has.
    static String padded(int number, String model) {
        String digits = Integer.toString(number);
        return "0".repeat(Math.max(0, model.length() - digits.length())) + digits;
    }

    /// Check the [#size] first.
    public List<String> names() {
        return IntStream.rangeClosed(first, last).mapToObj(this::name).toList();
    }

    public NameSpan part(int from, int to) {
        return new NameSpan(parts, numbered, isShort, from, to);
    }

    /// The last name, or its number, as it follows the dots.
    String end() {
        return isShort ? padded(last, parts.getLast()) : name(last);
    }

    public String text() {
        return name(first) + ".." + end();
    }
}
