package org.quorate.simulate.explain;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.ScoreSource;

/// The scores of a resource with one row for each node: the chosen nodes first, then by descending score.
public record ScoreTable(List<ScoreRow> rows) {

    private static final int LEAST_MERGED = 3;

    private static final Comparator<ScoreRow> ORDER = Comparator.comparing((ScoreRow row) -> !row.chosen())
            .thenComparingLong(row -> -(long) row.first().total().orElse(Integer.MIN_VALUE)).thenComparing(row -> row.first().kind())
            .thenComparingInt(row -> -row.cell(ScoreSource.LOCATION).score());

    public ScoreTable {
        rows = rows.stream().sorted(ORDER).toList();
    }

    /// Returns Location, Colocation and every other source that changes a score.
    public List<ScoreSource> sources() {
        return Stream.of(ScoreSource.values()).filter(source -> source == ScoreSource.LOCATION || source == ScoreSource.COLOCATION
                || rows.stream().anyMatch(row -> row.cell(source).score() != 0)).toList();
    }

    /// Whether a node lacks free capacity.
    public boolean hasUtilization() {
        return rows.stream().anyMatch(row -> !row.first().fits());
    }

    /// Returns the rows with three or more equal ones merged.
    public List<ScoreRow> merged() {
        return rows.stream().collect(Collectors.groupingBy(ScoreTable::appearance, LinkedHashMap::new, Collectors.toList())).values()
                .stream()
                .flatMap(same -> same.size() < LEAST_MERGED ? same.stream()
                        : Stream.of(new ScoreRow(same.stream().map(ScoreRow::first).toList(), same.getFirst().chosen())))
                .toList();
    }

    private static List<Object> appearance(ScoreRow row) {
        NodeScore score = row.first();
        return List.of(row.chosen(), score.kind(), score.availability(), score.total(), score.fits(),
                Stream.of(ScoreSource.values()).map(source -> row.cell(source).score()).toList());
    }

    List<NodeScore> chosen() {
        return rows.stream().filter(ScoreRow::chosen).map(ScoreRow::first).toList();
    }

    /// Returns the nodes that were not chosen, the best first.
    List<NodeScore> others() {
        return rows.stream().filter(row -> !row.chosen()).map(ScoreRow::first).toList();
    }
}
