package org.quorate.finding;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.quorate.model.ElementId;

/// Identifies the part of a configuration that a finding concerns.
///
/// @param object empty: the cluster as a whole
/// @param option the name of an option of the object, as the CIB or corosync.conf spells it; empty: the whole object, or the value alone
/// @param value  the option's value, where the option can occur several times; without an option, a name or address in the object
public record FindingTarget(Optional<ElementId> object, Optional<String> option, Optional<String> value) {

    /// The option for an operation of a resource. Its value is the operation's name.
    public static final String OPERATION = "op";
    /// The option for a goal of the design. Its value is the goal's position, from 0.
    public static final String GOAL = "goals";
    /// The same for a saved scenario.
    public static final String SCENARIO = "scenarios";
    /// The option for an intention of the design. Its value is the intention's key.
    public static final String INTENTION = "intentions";

    private static final Pattern SEPARATORS = Pattern.compile("[;,:=/\\s]+");

    /// Returns the first subject as a whole, or the cluster if there is no subject.
    public static FindingTarget of(List<ElementId> subjects) {
        return new FindingTarget(subjects.stream().findFirst(), Optional.empty(), Optional.empty());
    }

    /// Ranks how well an entry of a file fits, the best last.
    public enum Match { NONE, PART_OF_VALUE, VALUE, OPTION, OPTION_AND_VALUE }

    /// Compares the target with an option and its value in a file.
    public Match match(String writtenOption, String writtenValue) {
        boolean isValue = value.filter(writtenValue::equals).isPresent();
        if (option.filter(writtenOption::equals).isPresent() && (isValue || !writtenOption.equals(OPERATION))) {
            return isValue ? Match.OPTION_AND_VALUE : Match.OPTION;
        }
        if (value.isEmpty() || option.filter(name -> !name.equals(OPERATION)).isPresent()) {
            return Match.NONE;
        }
        return isValue ? Match.VALUE
                : SEPARATORS.splitAsStream(writtenValue).anyMatch(value.get()::equals) ? Match.PART_OF_VALUE : Match.NONE;
    }

    /// Returns the first of the entries that fit best.
    public <E> Optional<E> best(List<E> entries, Function<E, String> optionOf, Function<E, String> valueOf) {
        Function<E, Match> fit = entry -> match(optionOf.apply(entry), valueOf.apply(entry));
        return entries.stream().filter(entry -> fit.apply(entry) != Match.NONE).max(Comparator.comparing(fit));
    }

    /// Whether neither an option nor a value is specified.
    public boolean isWhole() {
        return option.isEmpty() && value.isEmpty();
    }
}
