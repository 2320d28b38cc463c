package org.quorate.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.model.Names;
import org.quorate.simulate.whatif.event.EventRanges;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.text.NameRanges;

/// Expands the ranges among the names and events of a command line.
final class ListedNames {

    private ListedNames() {
    }

    static List<String> expand(String option, List<String> values, Predicate<String> exists) throws Refusal {
        List<String> names = new ArrayList<>();
        for (String value : values) {
            try {
                names.addAll(NameRanges.expand(value, exists));
            } catch (IllegalArgumentException invalid) {
                throw new Refusal("Cannot expand %s %s. %s".formatted(option, value, invalid.getMessage()));
            }
        }
        return names;
    }

    static List<List<String>> events(Facts facts, List<List<String>> steps) throws Refusal {
        try {
            return EventRanges.expand(new EventWords(facts, Names.of(facts.topology().elements())), steps);
        } catch (UnclearEventException unclear) {
            throw new Refusal(Objects.toString(unclear.getMessage()));
        }
    }
}
