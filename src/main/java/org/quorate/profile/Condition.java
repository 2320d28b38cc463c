package org.quorate.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.model.CibBoolean;

/// What the value of a fact has to be. Whatever is not said does not count.
///
/// @param is  texts, one of which it has to be; `*` stands for any characters
/// @param not texts, none of which it may be
record Condition(List<String> is, List<String> not, Optional<Subnet> within, Optional<Quantity> atLeast, Optional<Quantity> atMost) {

    Condition {
        is = List.copyOf(is);
        not = List.copyOf(not);
    }

    static Condition oneOf(List<String> texts) {
        return new Condition(texts, List.of(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /// @param value empty: there is none
    boolean holds(Optional<String> value) {
        boolean any = is.isEmpty() || value.filter(text -> matches(is, text)).isPresent();
        return any && value.filter(text -> matches(not, text)).isEmpty()
                && within.stream().allMatch(subnet -> value.flatMap(IpAddress::parse).filter(subnet::contains).isPresent())
                && atLeast.stream()
                        .allMatch(least -> value.flatMap(Quantity::parse).filter(number -> number.compareTo(least) >= 0).isPresent())
                && atMost.stream()
                        .allMatch(most -> value.flatMap(Quantity::parse).filter(number -> number.compareTo(most) <= 0).isPresent());
    }

    private static boolean matches(List<String> patterns, String text) {
        return patterns.stream().anyMatch(pattern -> pattern.equals(text) || pattern.equals("true") && CibBoolean.isTrue(text)
                || pattern.equals("false") && CibBoolean.isFalse(text)
                || pattern.contains("*") && matchesWildcards(pattern, text));
    }

    /// Takes the earliest place for each part between two stars, so it never backtracks.
    private static boolean matchesWildcards(String pattern, String text) {
        List<String> parts = List.of(pattern.split("\\*", -1));
        int position = text.startsWith(parts.getFirst()) ? parts.getFirst().length() : -1;
        for (int i = 1; i < parts.size() - 1 && position >= 0; i++) {
            int found = text.indexOf(parts.get(i), position);
            position = found < 0 ? -1 : found + parts.get(i).length();
        }
        return position >= 0 && text.substring(position).endsWith(parts.getLast());
    }

    /// `db-*, at most 3`
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        if (!is.isEmpty()) {
            parts.add(is.contains("*") ? "set" : String.join(" or ", is));
        }
        if (!not.isEmpty()) {
            parts.add(not.contains("*") ? "not set" : "not " + String.join(" or ", not));
        }
        within.ifPresent(subnet -> parts.add("an address in " + subnet));
        atLeast.ifPresent(least -> parts.add("at least " + least));
        atMost.ifPresent(most -> parts.add("at most " + most));
        return String.join(", ", parts);
    }
}
