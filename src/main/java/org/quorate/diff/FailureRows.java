package org.quorate.diff;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.diff.SummaryRow.Cell;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// States for each kind of single failure whether two designs survive it, whatever their goals are. A design survives if it keeps
/// quorum, can fence, and has all its services available again.
final class FailureRows {

    private static final int NAMED = 2;
    static final Cell ABSENT = Cell.plain("Not in the design", "");

    private FailureRows() {
    }

    static List<SummaryRow> of(GoalMatrix before, GoalMatrix after) {
        List<SummaryRow> rows = new ArrayList<>();
        for (FailureKind kind : FailureKind.SINGLE) {
            Optional<Cell> old = cell(before, kind);
            Optional<Cell> now = cell(after, kind);
            if (old.isPresent() || now.isPresent()) {
                rows.add(new SummaryRow(kind.label(), "", old.orElse(ABSENT), now.orElse(ABSENT)));
            }
        }
        return List.copyOf(rows);
    }

    /// Returns a range or the first few of some names.
    static String some(List<String> names) {
        return Optional.of(names).filter(all -> all.size() > NAMED).flatMap(Ranges::range).orElseGet(() -> Names.first(names, NAMED));
    }

    private static Optional<Cell> cell(GoalMatrix matrix, FailureKind kind) {
        List<GoalCell> cells = matrix.cells().stream().filter(cell -> cell.kind() == kind).toList();
        return matrix.columns().stream().filter(column -> column.kind() == kind && !column.failures().isEmpty()).findFirst()
                .map(column -> outage(column, cells).or(() -> clusterHarm(column)).or(() -> doubt(column, cells)).orElseGet(() -> survival(
                        cells)));
    }

    private static List<GoalTrial> trials(GoalCell cell) {
        return cell.trials().isEmpty() ? cell.worst().stream().toList() : cell.trials();
    }

    /// Counts the services that some failure leaves down, and names the failure that does so to most of them. They are only "at risk" if
    /// that takes several failures or placements.
    private static Optional<Cell> outage(GoalColumn column, List<GoalCell> cells) {
        List<String> affected = new ArrayList<>();
        Map<List<?>, List<GoalTrial>> byCase = new LinkedHashMap<>();
        for (GoalCell cell : cells) {
            List<GoalTrial> outages = trials(cell).stream().filter(trial -> trial.effect().isDown()).toList();
            if (!outages.isEmpty()) {
                affected.add(cell.service().name());
            }
            for (GoalTrial trial : outages) {
                byCase.computeIfAbsent(List.of(trial.failure(), trial.preparation()), _ -> new ArrayList<>()).add(trial);
            }
        }
        Comparator<List<GoalTrial>> byHarm = Comparator.comparing(FailureRows::damagesData).thenComparingInt(List::size);
        return byCase.values().stream().max(byHarm).map(worst -> {
            GoalTrial shown = worst.getFirst();
            boolean isWhole = worst.size() == affected.size();
            String value = damagesData(worst) ? ServiceEffect.State.TWO_WRITERS.label()
                    : subject(affected, cells.size()) + (isWhole ? " down" : " at risk");
            String quorum = column.withoutQuorum().contains(shown.failure()) ? "; no quorum" : "";
            return Cell.of(GoalVerdict.NOT_MET, value, ((isWhole ? "" : "for example") + GoalChanges.condition(shown)).strip() + quorum);
        });
    }

    private static boolean damagesData(List<GoalTrial> trials) {
        return trials.stream().anyMatch(trial -> trial.effect().state() == ServiceEffect.State.TWO_WRITERS);
    }

    private static String subject(List<String> services, int all) {
        if (services.size() == 1) {
            return services.getFirst();
        }
        return services.size() == all ? "All services" : services.size() + " of " + Count.of(all, "service");
    }

    private static Optional<Cell> clusterHarm(GoalColumn column) {
        if (!column.withoutQuorum().isEmpty()) {
            return Optional.of(Cell.of(GoalVerdict.NOT_MET, "No quorum", "if " + column.withoutQuorum().getFirst().phrase()));
        }
        return column.hardestFencing().filter(fencing -> !fencing.possible())
                .map(fencing -> Cell.of(GoalVerdict.NOT_MET, "Fencing fails", "for " + fencing.node()));
    }

    private static Optional<Cell> doubt(GoalColumn column, List<GoalCell> cells) {
        return cells.stream().flatMap(cell -> cell.gap().stream()).map(GoalGap::label).findFirst()
                .or(() -> column.quorumInDoubt().stream().findFirst().map(failure -> "quorum if " + failure.phrase()))
                .map(reason -> Cell.of(GoalVerdict.UNKNOWN, "Unknown", reason));
    }

    private static Cell survival(List<GoalCell> cells) {
        Optional<Downtime> longest = cells.stream().flatMap(cell -> trials(cell).stream())
                .flatMap(trial -> trial.effect().downtime().stream()).reduce(Downtime::max);
        String outage = longest.map(time -> "longest outage " + time.brief()).orElse("no outage");
        return Cell.of(GoalVerdict.MET, "Survives", outage + (cells.stream().anyMatch(GoalCell::mayLoseData) ? "; may lose data" : ""));
    }
}
