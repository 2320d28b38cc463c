package org.quorate.text;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds things in a list by some typed words.
public final class Search {

    /// The best first.
    private enum Fit { NAME, COMMON_WORD, START_OF_NAME, START_OF_COMMON_WORD, PHRASE, WORDS, NONE }

    private Search() {
    }

    /// Those that have all the words in their name or their text, the best first; those that fit alike keep their order.
    ///
    /// @param called the words by which people mean a thing before others, in lower case
    public static <T> Stream<T> in(List<T> all, Function<T, String> name, Function<T, List<String>> called, Function<T, String> text,
            String question) {
        String wanted = lower(question.strip());
        List<String> words = List.of(wanted.split("\\s+"));
        record Found<T>(T thing, Fit fit) {
        }
        return all.stream()
                .map(each -> new Found<>(each, fit(lower(name.apply(each)), called.apply(each), lower(text.apply(each)), wanted, words)))
                .filter(found -> found.fit() != Fit.NONE).sorted(Comparator.comparing(Found::fit)).map(Found::thing);
    }

    private static Fit fit(String name, List<String> called, String text, String wanted, List<String> words) {
        if (called.contains(wanted) && !name.equals(wanted)) {
            return Fit.COMMON_WORD;
        }
        if (name.startsWith(wanted)) {
            return name.equals(wanted) ? Fit.NAME : Fit.START_OF_NAME;
        }
        if (called.stream().anyMatch(word -> word.startsWith(wanted))) {
            return Fit.START_OF_COMMON_WORD;
        }
        String whole = name + " " + text;
        if (whole.contains(wanted)) {
            return Fit.PHRASE;
        }
        return words.stream().allMatch(word -> whole.contains(word) || called.contains(word)) ? Fit.WORDS : Fit.NONE;
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
