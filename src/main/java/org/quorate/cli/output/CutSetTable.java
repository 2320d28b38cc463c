package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.text.Count;

/// Prints the smallest combinations of failures that lose quorum, prevent fencing or stop a resource.
///
/// Combinations of several failures are always printed. Single failures, which have their own table, need `--verbose`. A
/// combination that loses quorum is not repeated for each resource.
record CutSetTable(EventWords words, SweepResult result, TextOutput out) {

    /// This many resources or nodes that differ in only one failure share a row.
    private static final int MANY = 4;
    private static final int MOST_SETS = 12;

    String verdict() {
        long count = Stream.concat(Stream.of(result.quorum()), result.services().values().stream()).flatMap(List::stream)
                .filter(set -> set.size() > 1).distinct().count();
        return count == 0 ? "No combination of failures stops further services or loses quorum."
                : "%s further services or %s quorum.".formatted(
                        Count.of(count, "combination of failures stops", "combinations of failures stop"),
                        Count.form(count, "loses", "lose"));
    }

    void print() {
        TextTable table = new TextTable("IMPACT", "CAUSED BY ANY OF");
        row(table, "Quorum lost", shown(result.quorum()));
        grouped(table, result.services(), "Stopped: ");
        grouped(table, result.fencing(), "Cannot be fenced: ");
        table.print(out);
    }

    private List<List<Event>> shown(List<List<Event>> sets) {
        return sets.stream().filter(set -> out.isVerbose() || set.size() > 1).toList();
    }

    /// Names with the same sets share a row. So do names that each have one set of their own besides the common ones.
    private void grouped(TextTable table, Map<String, List<List<Event>>> byName, String impact) {
        Map<List<List<Event>>, List<String>> names = new LinkedHashMap<>();
        byName.forEach((name, sets) -> names
                .computeIfAbsent(shown(sets).stream().filter(set -> !result.quorum().contains(set)).toList(), _ -> new ArrayList<>())
                .add(name));
        Map<List<Event>, Long> uses =
                names.keySet().stream().flatMap(List::stream).collect(Collectors.groupingBy(set -> set, Collectors.counting()));
        Map<List<List<Event>>, List<Map.Entry<List<List<Event>>, List<String>>>> alike = new LinkedHashMap<>();
        names.entrySet().forEach(row -> alike
                .computeIfAbsent(row.getKey().stream().filter(set -> uses.getOrDefault(set, 0L) > 1).toList(), _ -> new ArrayList<>())
                .add(row));
        alike.forEach((common, rows) -> {
            var similar = rows.stream()
                    .filter(row -> row.getKey().size() == common.size() + 1 && row.getKey().stream().noneMatch(List::isEmpty)).toList();
            boolean isFolded = similar.size() >= MANY;
            if (isFolded) {
                List<String> own = similar.stream().flatMap(row -> row.getKey().stream()).filter(set -> !common.contains(set))
                        .map(this::names).toList();
                table.row(impact + SweepText.some(similar.stream().flatMap(row -> row.getValue().stream()).toList()),
                        (common.isEmpty() ? "" : listed(common) + "; ") + "individually: " + SweepText.some(own));
            }
            rows.stream().filter(row -> !isFolded || !similar.contains(row))
                    .forEach(row -> row(table, impact + SweepText.some(row.getValue()), row.getKey()));
        });
    }

    private void row(TextTable table, String impact, List<List<Event>> sets) {
        if (!sets.isEmpty()) {
            table.row(impact, sets.stream().anyMatch(List::isEmpty) ? "already the case without any failure" : listed(sets));
        }
    }

    private String listed(List<List<Event>> sets) {
        String more = sets.size() > MOST_SETS ? " and %d more (--format json lists all)".formatted(sets.size() - MOST_SETS) : "";
        return sets.stream().limit(MOST_SETS).map(this::names).collect(Collectors.joining("; ")) + more;
    }

    private String names(List<Event> events) {
        return events.stream().map(words::of).collect(Collectors.joining(" + "));
    }
}
