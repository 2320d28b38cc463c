package org.quorate.diff;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diff.SummaryRow.Cell;
import org.quorate.model.FailureKind;
import org.quorate.simulate.comparison.CellChange;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.text.Count;
import org.quorate.text.Sentence;

/// Lists the verdicts on the goals and saved scenarios of two designs. Services and kinds of failure with the same verdicts share a row.
/// If many rows are the same in both designs, those with one verdict are combined.
record GoalRows(ResultComparison results, GoalMatrix before, GoalMatrix after) {

    private static final int MOST_UNCHANGED = 3;
    private static final Cell NO_GOAL = Cell.plain("No goal", "");

    /// One service and kind of failure, which at least one design has.
    private record Pair(Optional<GoalCell> old, Optional<GoalCell> now) {

        GoalCell any() {
            return now.or(() -> old).orElseThrow();
        }

        List<Optional<GoalVerdict>> verdicts() {
            return List.of(old.flatMap(GoalCell::verdict), now.flatMap(GoalCell::verdict));
        }
    }

    List<SummaryRow> rows() {
        Map<List<?>, List<Pair>> ofOneService = new LinkedHashMap<>();
        for (Pair pair : pairs()) {
            if (pair.verdicts().stream().anyMatch(Optional::isPresent)) {
                ofOneService.computeIfAbsent(List.of(pair.any().service().name(), pair.verdicts()), _ -> new ArrayList<>()).add(pair);
            }
        }
        Map<List<?>, List<Pair>> alike = new LinkedHashMap<>();
        for (List<Pair> own : ofOneService.values()) {
            alike.computeIfAbsent(List.of(kinds(own), own.getFirst().verdicts()), _ -> new ArrayList<>()).addAll(own);
        }
        List<SummaryRow> rows = new ArrayList<>();
        List<List<Pair>> unchanged = new ArrayList<>();
        for (List<Pair> group : alike.values()) {
            SummaryRow row = row(services(group), kinds(group), group);
            if (row.isDecisive()) {
                rows.add(row);
            } else {
                unchanged.add(group);
            }
        }
        rows.addAll(ofUnchanged(unchanged, rows.isEmpty() ? "Goals" : "Other goals"));
        rows.addAll(ofScenarios());
        return rows.stream().sorted(Comparator.comparing(row -> !row.isDecisive())).toList();
    }

    private List<SummaryRow> ofUnchanged(List<List<Pair>> groups, String topic) {
        if (groups.size() <= MOST_UNCHANGED) {
            return groups.stream().map(group -> row(services(group), kinds(group), group)).toList();
        }
        Map<List<?>, List<Pair>> byVerdict = groups.stream().flatMap(List::stream)
                .collect(Collectors.groupingBy(Pair::verdicts, LinkedHashMap::new, Collectors.toList()));
        List<SummaryRow> rows = new ArrayList<>();
        for (List<Pair> group : byVerdict.values()) {
            String verdict = group.getFirst().any().verdict().map(each -> " (%s)".formatted(each.text())).orElse("");
            rows.add(row(topic + (byVerdict.size() > 1 ? verdict : ""), "of %s: %s".formatted(services(group), kinds(group)), group));
        }
        return rows;
    }

    private List<SummaryRow> ofScenarios() {
        List<SummaryRow> rows = new ArrayList<>();
        Map<Cell, List<SummaryRow>> unchanged = new LinkedHashMap<>();
        for (SummaryRow row : scenarioNames().map(this::scenario).toList()) {
            if (row.isDecisive()) {
                rows.add(row);
            } else {
                unchanged.computeIfAbsent(row.now(), _ -> new ArrayList<>()).add(row);
            }
        }
        unchanged.forEach((cell, same) -> rows
                .add(same.size() == 1 ? same.getFirst() : new SummaryRow(Count.of(same.size(), "saved scenario"), "", cell, cell)));
        return rows;
    }

    private List<Pair> pairs() {
        List<CellChange> changes = results.cells(before, after);
        List<Pair> pairs = new ArrayList<>();
        changes.forEach(change -> pairs.add(new Pair(change.old(), Optional.of(change.now()))));
        Set<List<?>> paired = changes.stream().flatMap(change -> change.old().stream()).map(GoalRows::key).collect(Collectors.toSet());
        for (GoalCell old : before.required()) {
            if (!paired.contains(key(old))) {
                pairs.add(new Pair(Optional.of(old), Optional.empty()));
            }
        }
        return pairs;
    }

    private static List<?> key(GoalCell cell) {
        return List.of(cell.service().name(), cell.kind());
    }

    private static String kinds(List<Pair> pairs) {
        return pairs.stream().map(pair -> pair.any().kind()).distinct().map(FailureKind::label).collect(Collectors.joining(", "))
                .toLowerCase(Locale.ROOT);
    }

    private static String services(List<Pair> pairs) {
        return FailureRows.some(pairs.stream().map(pair -> pair.any().service().name()).distinct().toList());
    }

    private SummaryRow row(String topic, String detail, List<Pair> pairs) {
        return new SummaryRow(topic, detail, worst(pairs, Pair::old, before), worst(pairs, Pair::now, after));
    }

    private static Cell worst(List<Pair> pairs, Function<Pair, Optional<GoalCell>> side, GoalMatrix matrix) {
        Set<String> services = matrix.services().stream().map(GoalService::name).collect(Collectors.toSet());
        if (pairs.stream().noneMatch(pair -> side.apply(pair).isPresent() || services.contains(pair.any().service().name()))) {
            return FailureRows.ABSENT;
        }
        return pairs.stream().map(side).flatMap(Optional::stream).filter(cell -> cell.verdict().isPresent()).max(GoalCell.BY_RESULT)
                .map(GoalRows::cell).orElse(NO_GOAL);
    }

    private static Cell cell(GoalCell cell) {
        GoalVerdict verdict = cell.verdict().orElseThrow();
        String detail = verdict == GoalVerdict.UNKNOWN ? cell.detail()
                : cell.value().toLowerCase(Locale.ROOT) + cell.worst().map(GoalChanges::condition).orElse("");
        return Cell.of(verdict, Sentence.capitalised(verdict.text()), detail);
    }

    private Stream<String> scenarioNames() {
        return Stream.of(after, before).flatMap(matrix -> matrix.scenarios().stream()).map(each -> each.scenario().name()).distinct();
    }

    private SummaryRow scenario(String name) {
        return new SummaryRow(name, "saved scenario", scenario(name, before), scenario(name, after));
    }

    private static Cell scenario(String name, GoalMatrix matrix) {
        return matrix.scenarios().stream().filter(each -> each.scenario().name().equals(name)).map(ScenarioVerdict::verdict)
                .min(Comparator.naturalOrder()).map(verdict -> Cell.of(verdict, Sentence.capitalised(verdict.text()), ""))
                .orElse(Cell.plain("No such scenario", ""));
    }
}
