package org.quorate.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Many names in few words: `node1 to node16`.
public final class Ranges {

    private static final int MOST = 6;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final Pattern NUMBERED = Pattern.compile("(.*?)([0-9]{1,9})");

    private Ranges() {
    }

    /// After a few names and ranges, the remaining names are counted.
    ///
    /// @param names in their order
    public static String of(List<String> names) {
        return of(names, MOST);
    }

    /// The same without omitting a name.
    public static String all(List<String> names) {
        return of(names, names.size());
    }

    private static String of(List<String> names, int most) {
        List<List<String>> runs = new ArrayList<>();
        int start = 0;
        for (int i = 1; i <= names.size(); i++) {
            if (i == names.size() || !follows(names.get(i - 1), names.get(i))) {
                if (i - start > 2) {
                    runs.add(names.subList(start, i));
                } else {
                    names.subList(start, i).forEach(name -> runs.add(List.of(name)));
                }
                start = i;
            }
        }
        List<String> parts = runs.stream().map(run -> run.getFirst() + (run.size() == 1 ? "" : " to " + run.getLast())).toList();
        return parts.size() <= most + 1 ? Names.listed(parts)
                : "%s and %d more".formatted(String.join(", ", parts.subList(0, most)),
                        runs.stream().skip(most).mapToInt(List::size).sum());
    }

    /// The same for names in any order. Numbers in names are sorted by value.
    public static String sorted(Collection<String> names) {
        return of(inOrder(names));
    }

    /// Returns each name once, with numbers sorted by value.
    public static List<String> inOrder(Collection<String> names) {
        Map<String, String> byKey = new TreeMap<>();
        for (String name : Set.copyOf(names)) {
            String padded = NUMBER.matcher(name).replaceAll(number -> "0".repeat(9 - number.group().length()) + number.group());
            byKey.put(padded + " " + name, name);
        }
        return List.copyOf(byKey.values());
    }

    /// Lists a few names in full, and more as ranges.
    public static String ifMany(List<String> names) {
        return names.size() <= 2 * MOST ? Names.listed(names) : of(names);
    }

    /// Returns `web01…64` if the names, in any order, are numbered without a gap; otherwise `web01 and 5 more`.
    ///
    /// @param names at least two
    public static String compact(List<String> names) {
        return range(names).orElseGet(() -> names.getFirst() + " and " + (names.size() - 1) + " more");
    }

    /// Returns `node1…20`, if the names are numbered without a gap.
    public static Optional<String> range(List<String> names) {
        List<String> sorted =
                names.stream().sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())).toList();
        Matcher last = NUMBERED.matcher(sorted.getLast());
        return last.matches() && IntStream.range(1, sorted.size()).allMatch(i -> follows(sorted.get(i - 1), sorted.get(i)))
                ? Optional.of(sorted.getFirst() + "…" + last.group(2))
                : Optional.empty();
    }

    /// Whether two names differ only in their last numbers, which are consecutive.
    public static boolean follows(String name, String next) {
        Matcher one = NUMBERED.matcher(name);
        Matcher other = NUMBERED.matcher(next);
        return one.matches()
                && other.matches()
                && one.group(1).equals(other.group(1))
                && Integer.parseInt(one.group(2)) + 1 == Integer.parseInt(other.group(2));
    }
}
