package org.quorate.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Events, and what is to come of them: a test of the design.
///
/// @param steps one after the other, each with the events of one instant, in the words of the command (`fail:rack-a`, `standby:node1`)
public record Scenario(String name, String description, List<List<String>> steps, Expectation expected) {

    /// The start of an event up to the end of its IPv6 address, whose groups are not names.
    private static final Pattern IPV6_EVENT = Pattern.compile("^(unreachable|return):(\\p{XDigit}*:){2}[^@]*");

    public Scenario {
        steps = steps.stream().map(List::copyOf).toList();
    }

    /// What is to come of it. What is not said is not tested.
    ///
    /// @param quorate     whether a partition with quorum is left
    /// @param runs        resource instances that run, each with its node; [#ANY] where it does not matter which
    /// @param stopped     resource instances that run nowhere
    /// @param fenced      nodes that are fenced in the last step
    /// @param unfenceable nodes that ought to be fenced in the last step and cannot be
    /// @param nobodyFenced whether no node has to be fenced in the last step
    /// @param within      seconds after which the last step has settled, typically
    /// @param promoted    promotable resources, each with the node on which it is promoted, [#ANY] or [#NOWHERE]
    public record Expectation(Optional<Boolean> quorate, Map<String, String> runs, List<String> stopped, List<String> fenced, List<String> unfenceable,
                              boolean nobodyFenced, Optional<Integer> within, Map<String, String> promoted) {

        /// Replaces the node if no instance may be promoted.
        public static final String NOWHERE = "none";

        public static final Expectation NONE = new Expectation(Optional.empty(), Map.of(), List.of(), List.of(), List.of());

        public Expectation(Optional<Boolean> quorate, Map<String, String> runs, List<String> stopped, List<String> fenced, List<String> unfenceable) {
            this(quorate, runs, stopped, fenced, unfenceable, false, Optional.empty(), Map.of());
        }

        /// in place of a node: whichever
        public static final String ANY = "any";

        public Expectation {
            runs = Ordered.copyOf(runs);
            promoted = Ordered.copyOf(promoted);
            stopped = List.copyOf(stopped);
            fenced = List.copyOf(fenced);
            unfenceable = List.copyOf(unfenceable);
        }

        private Expectation without(Set<String> gone) {
            return new Expectation(quorate, placesWithout(runs, gone), kept(stopped, gone), kept(fenced, gone), kept(unfenceable, gone),
                    nobodyFenced, within, placesWithout(promoted, gone));
        }

        private Expectation speakingOf(String old, String name) {
            return new Expectation(quorate, placesRenamed(runs, old, name), swapped(stopped, old, name), swapped(fenced, old, name),
                    swapped(unfenceable, old, name), nobodyFenced, within, placesRenamed(promoted, old, name));
        }

        private static Map<String, String> placesWithout(Map<String, String> places, Set<String> gone) {
            Map<String, String> left = new java.util.LinkedHashMap<>();
            places.forEach((resource, node) -> left.put(resource, gone.contains(node) ? ANY : node));
            left.keySet().removeIf(resource -> names(resource, gone));
            return left;
        }

        private static Map<String, String> placesRenamed(Map<String, String> places, String old, String name) {
            Map<String, String> swapped = new java.util.LinkedHashMap<>();
            places.forEach((resource, node) -> swapped.put(swap(resource, old, name), swap(node, old, name)));
            return swapped;
        }
    }

    /// The same with another name for what was called so.
    public Scenario speakingOf(String old, String newName) {
        return new Scenario(name, description, steps.stream().map(step -> swapped(step, old, newName)).toList(), expected.speakingOf(old, newName));
    }

    /// The same without what it expects of things that are gone; empty when one of them takes part in its events.
    public Optional<Scenario> without(Set<String> gone) {
        return steps.stream().flatMap(List::stream).anyMatch(event -> names(event, gone)) ? Optional.empty()
                : Optional.of(new Scenario(name, description, steps, expected.without(gone)));
    }

    private static List<String> kept(List<String> words, Set<String> gone) {
        return words.stream().filter(each -> !names(each, gone)).toList();
    }

    private static boolean names(String words, Set<String> any) {
        return Stream.of(withoutAddress(words).split("[:+/@]")).anyMatch(any::contains);
    }

    private static List<String> swapped(List<String> words, String old, String name) {
        return words.stream().map(each -> swap(each, old, name)).toList();
    }

    /// names stand between the signs that part the words of events
    private static String swap(String words, String old, String name) {
        String rest = withoutAddress(words);
        return words.substring(0, words.length() - rest.length()) + Pattern.compile("(?<![^:+/@])" + Pattern.quote(old) + "(?![^:+/@])")
                .matcher(rest).replaceAll(Matcher.quoteReplacement(name));
    }

    private static String withoutAddress(String words) {
        return IPV6_EVENT.matcher(words).replaceFirst("");
    }
}
