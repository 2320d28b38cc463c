package org.quorate.diff;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diff.SummaryRow.Cell;
import org.quorate.model.FailureKind;
import org.quorate.model.SiteLink;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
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
import org.quorate.text.Sentence;

/// States for each kind of single failure whether two designs survive it, whatever their goals are. A design survives if it keeps
/// quorum, can fence, and would meet the goal that all its services survive.
final class FailureRows {

    private static final int NAMED = 2;
    private static final Map<FailureKind, String> LINK_NOTES =
            Map.of(FailureKind.NETWORK, "without site links", FailureKind.SITE, "or site link");
    static final Cell ABSENT = Cell.plain("Not in the design", "");

    private FailureRows() {
    }

    static List<SummaryRow> of(DesignCheck before, DesignCheck after) {
        boolean hasLinks = Stream.of(before, after).anyMatch(check -> check.facts().topology().all(SiteLink.class).findAny().isPresent());
        List<SummaryRow> rows = new ArrayList<>();
        for (FailureKind kind : FailureKind.SINGLE) {
            Optional<Cell> old = cell(before, kind);
            Optional<Cell> now = cell(after, kind);
            if (old.isPresent() || now.isPresent()) {
                rows.add(new SummaryRow(kind.label(), hasLinks ? LINK_NOTES.getOrDefault(kind, "") : "", old.orElse(ABSENT), now.orElse(
                        ABSENT)));
            }
        }
        return List.copyOf(rows);
    }

    /// Returns a range or the first few of some names.
    static String some(List<String> names) {
        return Optional.of(names).filter(all -> all.size() > NAMED).flatMap(Ranges::range).orElseGet(() -> Names.first(names, NAMED));
    }

    private static Optional<Cell> cell(DesignCheck check, FailureKind kind) {
        GoalMatrix matrix = check.goals(GoalScope.ALL);
        List<GoalCell> cells = matrix.cells().stream().filter(cell -> cell.kind() == kind).toList();
        return matrix.columns().stream().filter(column -> column.kind() == kind && !column.failures().isEmpty()).findFirst()
                .map(column -> objection(column, cells).orElseGet(() -> asGoal(check, column, cells)));
    }

    private static Optional<Cell> objection(GoalColumn column, List<GoalCell> cells) {
        return outage(column, cells).or(() -> clusterHarm(column)).or(() -> doubt(column, cells));
    }

    /// @param stated the cells with the goals of the design
    private static Cell asGoal(DesignCheck check, GoalColumn column, List<GoalCell> stated) {
        boolean isProved = stated.stream().allMatch(cell -> cell.mustSurvive() && cell.is(GoalVerdict.MET));
        List<GoalCell> cells = isProved ? stated : check.ifRequired(column.kind()).cells();
        return objection(column, cells).orElseGet(() -> survival(cells));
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
        String detail = outage + (cells.stream().anyMatch(GoalCell::mayLoseData) ? "; may lose data" : "");
        GoalVerdict verdict = cells.stream().flatMap(cell -> cell.verdict().stream()).min(Comparator.naturalOrder()).orElse(
                GoalVerdict.MET);
        return switch (verdict) {
            case MET -> Cell.of(verdict, "Survives", detail);
            // Without an outage, only the time limit of the whole cluster can be missed.
            case NOT_MET -> Cell.of(verdict, "Too slow", detail);
            case ACCEPTED, UNKNOWN -> Cell.of(verdict, Sentence.capitalised(verdict.text()), detail);
        };
    }
}
