package org.quorate.text;

import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Shortens a name so that the result matches no other name of a set. Names usually differ at their end, so the end is kept first.
public final class Abbreviations {

    public static final String ELLIPSIS = "…";
    /// Fewer letters before the ellipsis are noise.
    private static final int LEAST_HEAD = 3;

    private final NavigableSet<String> forwards = new TreeSet<>();
    private final NavigableSet<String> backwards = new TreeSet<>();

    public Abbreviations(Collection<String> names) {
        forwards.addAll(names);
        names.forEach(name -> backwards.add(reversed(name)));
    }

    /// Returns the name if it fits, else an abbreviation that fits. Empty if every such abbreviation would also match another name.
    public Optional<String> of(String name, Predicate<String> fits) {
        if (fits.test(name)) {
            return Optional.of(name);
        }
        List<Integer> cuts = IntStream.range(1, name.length()).filter(at -> !Character.isLowSurrogate(name.charAt(at))).boxed().toList();
        int firstFitting = cuts.size() - leading(cuts.reversed(), at -> fits.test(ELLIPSIS + name.substring(at)));
        List<Integer> tails = cuts.subList(firstFitting, cuts.size());
        List<Integer> lastWords = tails.stream().filter(at -> startsWord(name, at)).toList();
        Stream<String> inWords = lastWords.stream().flatMap(tail -> around(name, cuts, tail, fits).stream()
                .filter(text -> isUnique(name, "", name.substring(tail)) || keepsFirstWord(name, text)));
        return inWords.findFirst()
                .or(() -> Stream.concat(lastWords.stream().limit(1), Stream.concat(tails.stream(), Stream.of(name.length())))
                        .map(tail -> around(name, cuts, tail, fits)).flatMap(Optional::stream).findFirst())
                .or(() -> middle(name, cuts, fits)).or(() -> differingWords(name, fits));
    }

    /// The same for a place that must show something, even if the width is too small to tell the names apart.
    public String shortened(String name, Predicate<String> fits) {
        return of(name, fits).orElseGet(() -> withoutMiddle(name, fits));
    }

    /// Shortens a text that has no similar ones.
    public static String withoutMiddle(String text, Predicate<String> fits) {
        int[] letters = text.codePoints().toArray();
        String shown = text;
        for (int kept = letters.length - 1; kept > 0 && !fits.test(shown); kept--) {
            shown = new String(letters, 0, kept - kept / 2) + ELLIPSIS + new String(letters, letters.length - kept / 2, kept / 2);
        }
        return shown;
    }

    private static boolean keepsFirstWord(String name, String text) {
        return text.indexOf(ELLIPSIS) >= name.chars().takeWhile(Character::isLetterOrDigit).count();
    }

    /// Keeps the words at which the other names branch off, for a name that differs from them in several places.
    private Optional<String> differingWords(String name, Predicate<String> fits) {
        NavigableSet<Integer> branches = new TreeSet<>();
        forwards.stream().filter(other -> !other.equals(name))
                .forEach(other -> branches.add(Math.min(shared(name, other), name.length() - 1)));
        StringBuilder text = new StringBuilder();
        boolean wasKept = false;
        for (int at = 0; at < name.length(); at++) {
            char letter = name.charAt(at);
            boolean isKept = branches.contains(at) || (wasKept && Character.isLetterOrDigit(letter));
            if (isKept) {
                text.append(letter);
            } else if (wasKept || at == 0) {
                text.append(ELLIPSIS);
            }
            wasKept = isKept;
        }
        Pattern meaning = Pattern.compile(Pattern.quote(text.toString()).replace(ELLIPSIS, "\\E.+\\Q"));
        return Optional.of(text.toString()).filter(_ -> !branches.isEmpty() && name.codePointCount(0, name.length()) == name.length())
                .filter(fits).filter(_ -> forwards.stream().noneMatch(other -> !other.equals(name) && meaning.matcher(other).matches()));
    }

    /// Keeps the end from an index on, and as much of the beginning as fits.
    private Optional<String> around(String name, List<Integer> cuts, int tail, Predicate<String> fits) {
        String end = name.substring(tail);
        int count = leading(cuts, at -> at < tail && fits.test(name.substring(0, at) + ELLIPSIS + end));
        String start = count == 0 ? "" : name.substring(0, cuts.get(count - 1));
        return Stream.of(count < LEAST_HEAD ? "" : start, start).distinct()
                .filter(head -> head.length() + end.length() > 1 && isUnique(name, head, end)).findFirst()
                .map(head -> head + ELLIPSIS + end);
    }

    /// Keeps the letters around the place where the name differs from the most similar other name.
    private Optional<String> middle(String name, List<Integer> cuts, Predicate<String> fits) {
        int shared = Stream.of(forwards.lower(name), forwards.higher(name)).mapToInt(other -> other == null ? 0 : shared(name, other)).max()
                .orElse(0);
        List<Integer> starts = cuts.stream().filter(at -> at <= shared).toList().reversed();
        return Stream.concat(starts.stream().filter(at -> startsWord(name, at)).limit(1), starts.stream().limit(1)).flatMap(from -> {
            List<Integer> ends = cuts.stream().filter(at -> at > from).toList();
            int count = leading(ends, to -> fits.test(ELLIPSIS + name.substring(from, to) + ELLIPSIS));
            return count == 0 ? Stream.<String>empty() : Stream.of(name.substring(from, ends.get(count - 1)));
        }).filter(part -> forwards.stream().noneMatch(other -> !other.equals(name) && other.indexOf(part, 1) > 0)).findFirst()
                .map(part -> ELLIPSIS + part + ELLIPSIS);
    }

    private boolean isUnique(String name, String head, String end) {
        Stream<String> similar = end.isEmpty() ? starting(forwards, head) : starting(backwards, reversed(end)).map(Abbreviations::reversed);
        return similar.noneMatch(other -> !other.equals(name) && other.startsWith(head));
    }

    private static Stream<String> starting(NavigableSet<String> names, String start) {
        return names.tailSet(start, true).stream().takeWhile(name -> name.startsWith(start));
    }

    /// A word follows a separator. The number after a word of letters, as in `guest12`, is a word too.
    private static boolean startsWord(String name, int at) {
        if (!Character.isLetterOrDigit(name.charAt(at - 1))) {
            return Character.isLetterOrDigit(name.charAt(at));
        }
        return name.substring(at).chars().allMatch(Character::isDigit)
                && reversed(name.substring(0, at)).chars().takeWhile(Character::isLetterOrDigit).noneMatch(Character::isDigit);
    }

    /// Counts the first elements that pass a test, which fails for all elements after them.
    private static int leading(List<Integer> cuts, Predicate<Integer> test) {
        int low = 0;
        int high = cuts.size();
        while (low < high) {
            int middle = (low + high) / 2;
            if (test.test(cuts.get(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static int shared(String one, String other) {
        return (int) IntStream.range(0, Math.min(one.length(), other.length())).takeWhile(at -> one.charAt(at) == other.charAt(at)).count();
    }

    private static String reversed(String text) {
        return new StringBuilder(text).reverse().toString();
    }
}
