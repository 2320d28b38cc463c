package org.quorate.rules;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.finding.Letters;
import org.quorate.model.edit.Edit;

/// What somebody most likely meant by a name that does not exist.
public final class NearestName {

    private static final int SLIPS = 2;
    private static final Pattern SERIES_LETTER = Pattern.compile("(?<![a-zA-Z])[a-zA-Z](?![a-zA-Z])");

    private NearestName() {
    }

    /// @return the same name with or without its domain, else the one that is at most two slips of the keyboard away (one in a short name),
    ///         ignoring case; empty when there is none or the wrong name is too short to tell. Names with other numbers are other things:
    ///         `node2` is not meant to be `node1`.
    public static Optional<String> of(String wrong, Collection<String> names) {
        return allOf(wrong, names).stream().findFirst();
    }

    /// The same, with all names that are equally near.
    public static List<String> allOf(String wrong, Collection<String> names) {
        int slips = Math.min(SLIPS, wrong.length() / 3);
        List<String> hosts = names.stream().filter(name -> isWithDomain(wrong, name) || isWithDomain(name, wrong)).distinct().toList();
        if (!hosts.isEmpty() || slips == 0) {
            return hosts;
        }
        List<String> near = names.stream().filter(name -> numbers(name).equals(numbers(wrong)))
                .filter(name -> Letters.between(wrong, name) <= slips && isSlipWithinWords(wrong, name)).distinct().toList();
        int least = near.stream().mapToInt(name -> Letters.between(wrong, name)).min().orElse(0);
        return near.stream().filter(name -> Letters.between(wrong, name) == least).toList();
    }

    /// Returns the object that an automatic fix may assume. It is empty if several names are equally near, or if the wrong name
    /// can be a former member of a series: `web-c` is not meant to be `web-a`.
    public static Optional<String> certain(String wrong, Collection<String> names) {
        List<String> nearest = allOf(wrong, names);
        return nearest.size() == 1 && !isOfSameSeries(wrong, nearest.getFirst()) ? Optional.of(nearest.getFirst()) : Optional.empty();
    }

    /// Offers a correction as an automatic fix if the name is [#certain], and otherwise a choice for each of the nearest names.
    public static Problem offer(Problem problem, String wrong, Collection<String> names, Function<String, Edit> correction) {
        Optional<String> certain = certain(wrong, names);
        if (certain.isPresent()) {
            return problem.fix(correction.apply(certain.get()));
        }
        Problem open = problem;
        for (String name : allOf(wrong, names)) {
            open = open.choice(correction.apply(name));
        }
        return open;
    }

    private static boolean isOfSameSeries(String wrong, String name) {
        return !wrong.equalsIgnoreCase(name)
                && SERIES_LETTER.matcher(wrong).replaceAll("*").equalsIgnoreCase(SERIES_LETTER.matcher(name).replaceAll("*"));
    }

    /// What a person can choose from when no name is near enough to be told: the nearest names, and at most three with the same
    /// numbers and at least half of the letters.
    public static List<String> candidates(String wrong, Collection<String> names) {
        Stream<String> similar = names.stream().filter(name -> numbers(name).equals(numbers(wrong))).filter(name -> Letters.between(wrong, name) * 2 <= Math.min(wrong.length(), name.length()))
                .sorted(Comparator.comparingInt(name -> Letters.between(wrong, name))).limit(3);
        return Stream.concat(allOf(wrong, names).stream(), similar).distinct().toList();
    }

    /// The names in the order in which they may be meant: first those with the same numbers.
    public static List<String> likeliestFirst(String wrong, Collection<String> names) {
        return names.stream().sorted(Comparator.comparing((String name) -> !numbers(name).equals(numbers(wrong)))).toList();
    }

    /// Whether somebody who gave a constraint its name had another thing in mind: `web-never-on-node1` says nothing of `ip`.
    ///
    /// @param label     the name of the constraint
    /// @param candidate what it may mean
    /// @param names     all that it can mean
    /// @return the other thing
    public static Optional<String> otherIn(String label, String candidate, Collection<String> names) {
        List<String> said = words(label);
        return names.stream().filter(other -> !other.equals(candidate))
                .filter(other -> isSaid(said, other, candidate) && !isSaid(said, candidate, other)).findFirst();
    }

    /// whether a text has a word that tells one name from another
    private static boolean isSaid(List<String> said, String name, String other) {
        return words(name).stream().anyMatch(word -> !words(other).contains(word) && said.contains(word));
    }

    /// a word with few of its letters left is another word: `rsc_ip_db` is not meant by `rsc_sap_db`
    private static boolean isSlipWithinWords(String wrong, String name) {
        List<String> ones = words(wrong);
        List<String> others = words(name);
        return ones.size() != others.size() || IntStream.range(0, ones.size())
                .allMatch(i -> Letters.between(ones.get(i), others.get(i)) <= Math.max(1, others.get(i).length() / 3));
    }

    private static List<String> words(String name) {
        return Stream.of(name.toLowerCase(Locale.ROOT).split("[^a-z0-9]+")).filter(word -> !word.isEmpty()).toList();
    }

    private static boolean isWithDomain(String name, String host) {
        return name.regionMatches(true, 0, host + ".", 0, host.length() + 1);
    }

    /// the numbers in it; `node01` has the same as `node1`
    private static List<String> numbers(String name) {
        return Arrays.stream(name.split("\\D+")).filter(part -> !part.isEmpty()).map(part -> part.replaceFirst("^0+(?=.)", "")).toList();
    }
}
