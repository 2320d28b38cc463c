package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.model.Term;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Prints the harmful single failures of a sweep, the worst first. Failures with the same impact share a row.
///
/// @param services all top-level resources that run without a failure
record FailureTable(Facts facts, EventWords words, Set<String> services, TextOutput out) {

    /// More rows of one pattern become a single row, except with `--verbose`.
    private static final int MOST_ALIKE = 6;
    private static final int NAMED = 8;
    /// A shorter list is clearer than "all".
    private static final int LEAST_FOR_ALL = 3;

    private record Pattern(Optional<Term> kind, boolean quorate, int unfenceable, int lost) {
    }

    void print(String heading, List<Failure> singles) {
        List<Failure> harmful = singles.stream().filter(failure -> !failure.isHarmless())
                .sorted(Comparator.comparing(Failure::quorate)
                        .thenComparingInt(failure -> -failure.down().size() - failure.unfenceable().size()))
                .toList();
        Collection<List<Failure>> rows =
                grouped(harmful, failure -> List.of(failure.quorate(), failure.unfenceable(), failure.lost(), failure.down()));
        TextTable table = new TextTable(heading, "QUORUM",
                harmful.stream().allMatch(failure -> failure.unavailable().isEmpty()) ? "STOPPED RESOURCES" : "RESOURCES DOWN");
        for (List<List<Failure>> alike : grouped(rows, row -> pattern(row.getFirst()))) {
            if (alike.size() > MOST_ALIKE && !out.isVerbose()) {
                row(table, alike.getFirst());
                table.row("%d similar failures".formatted(alike.stream().skip(1).mapToInt(List::size).sum()),
                        quorum(alike.getFirst().getFirst()),
                        counts(alike.getFirst().getFirst()) + " each. Use --verbose to list them.");
            } else {
                alike.forEach(row -> row(table, row));
            }
        }
        table.print(out);
    }

    private static String counts(Failure failure) {
        List<String> counts = new ArrayList<>();
        if (!failure.down().isEmpty() || failure.unfenceable().isEmpty()) {
            counts.add(Count.of(failure.down().size(), "resource"));
        }
        if (!failure.unfenceable().isEmpty()) {
            counts.add(Count.of(failure.unfenceable().size(), "unfenced node"));
        }
        return Names.listed(counts);
    }

    private static <T> Collection<List<T>> grouped(Collection<T> all, Function<T, Object> key) {
        return all.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values();
    }

    private Pattern pattern(Failure failure) {
        Optional<Term> term = facts.topology().find(failure.failed().getFirst().element()).map(each -> Term.of(each, facts.topology()));
        return new Pattern(term, failure.quorate(),
                failure.unfenceable().size(), failure.down().size());
    }

    private void row(TextTable table, List<Failure> same) {
        Failure first = same.getFirst();
        String unfenced = first.unfenceable().isEmpty() ? "" : " (%s cannot be fenced)".formatted(listed(first.unfenceable()));
        table.row(alternatives(same), quorum(first), down(first) + unfenced);
    }

    private String alternatives(List<Failure> same) {
        int shown = out.isVerbose() || same.size() <= NAMED ? same.size() : MOST_ALIKE;
        return same.stream().limit(shown).map(failure -> words.of(failure.events().getFirst())).collect(Collectors.joining(" or "))
                + (shown < same.size() ? " or %d others".formatted(same.size() - shown) : "");
    }

    private String down(Failure failure) {
        List<String> running = List.copyOf(failure.unavailable().keySet());
        if (running.isEmpty()) {
            return stopped(failure.lost());
        }
        return (failure.lost().isEmpty() ? "" : stopped(failure.lost()) + "; ") + stopped(running) + " (running, but unavailable)";
    }

    private static String quorum(Failure failure) {
        return failure.quorate() ? "kept" : "LOST";
    }

    private String stopped(List<String> lost) {
        List<String> parts = new ArrayList<>();
        List<String> rest = new ArrayList<>(lost);
        for (Services.Kind kind : List.of(Services.Kind.GUEST_VM, Services.Kind.SERVICE)) {
            List<String> all = Services.of(facts).units().stream().filter(unit -> unit.kind() == kind).map(Services.Unit::name)
                    .filter(services::contains).toList();
            if (all.size() >= LEAST_FOR_ALL && Set.copyOf(lost).containsAll(all)) {
                parts.add("all %d %s".formatted(all.size(), kind == Services.Kind.GUEST_VM ? "VMs" : "services"));
                rest.removeAll(Set.copyOf(all));
            }
        }
        if (!rest.isEmpty()) {
            parts.add(listed(rest));
        }
        return parts.isEmpty() ? "none" : String.join(", ", parts);
    }

    private String listed(List<String> names) {
        return out.isVerbose() || names.size() <= NAMED ? String.join(", ", names) : Ranges.of(names);
    }
}
