package org.quorate.simulate.whatif.event;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.text.NameRanges;

/// Expands the ranges in the events of a command line: `standby:node1..node3`, `host[1-2]/bmc`, `split:n1..n2/n3..n5`.
public final class EventRanges {

    /// The signs between the verb, the names and the component of an event.
    private static final Pattern BETWEEN_NAMES = Pattern.compile("[:@/+](?![^\\[]*])");

    private EventRanges() {
    }

    /// Returns the events of each step. Words that already are an event stay, so an existing name is never a range.
    ///
    /// @throws UnclearEventException if a range is invalid
    public static List<List<String>> expand(EventWords words, List<List<String>> steps) throws UnclearEventException {
        List<List<String>> expanded = new ArrayList<>();
        for (List<String> step : steps) {
            List<String> events = new ArrayList<>();
            for (String text : step) {
                try {
                    events.addAll(NameRanges.occurIn(text) && !isEvent(words, text) ? expand(text) : List.of(text));
                } catch (IllegalArgumentException invalid) {
                    throw new UnclearEventException("Cannot expand %s. %s".formatted(text, invalid.getMessage()));
                }
            }
            expanded.add(events);
        }
        return expanded;
    }

    private static boolean isEvent(EventWords words, String text) {
        try {
            words.event(text);
            return true;
        } catch (UnclearEventException _) {
            return false;
        }
    }

    private static List<String> expand(String text) {
        List<String> events = List.of("");
        for (String piece : BETWEEN_NAMES.splitWithDelimiters(text, -1)) {
            List<String> names = NameRanges.expand(piece);
            // A split is one event, which lists the nodes of each side.
            List<String> choices = text.startsWith("split:") ? List.of(String.join("+", names)) : names;
            NameRanges.requireWithinLimit((long) events.size() * choices.size());
            List<String> longer = new ArrayList<>();
            for (String start : events) {
                choices.forEach(choice -> longer.add(start + choice));
            }
            events = longer;
        }
        return events;
    }
}
