package org.quorate.lab.compare;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.simulate.explain.Explainer;
import org.quorate.simulate.explain.ScoreRow;
import org.quorate.simulate.explain.ScoreTable;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.ScoreOrigin;
import org.quorate.simulate.schedule.ScoreSource;
import org.quorate.simulate.schedule.ScoreTerm;
import org.quorate.simulate.whatif.Outcome;

/// Recognises the differences in placement that come from a choice between nodes of equal score.
///
/// @param earlier the rows of the previous step
record Ties(Facts facts, Outcome outcome, List<StepComparison.ResourceRow> earlier) {

    List<StepComparison.ResourceRow> mark(List<StepComparison.ResourceRow> rows) {
        Set<String> tied = new HashSet<>();
        // Repeats, because colocated resources follow one that is tied.
        for (int before = -1; before < tied.size();) {
            before = tied.size();
            for (StepComparison.ResourceRow row : rows) {
                if (row.agreement() == Agreement.DIFFERENT && isWithItsGroup(row, rows) && isWithItsPrimaries(row, rows, tied)
                        && isTie(row, tied)) {
                    tied.add(row.resource());
                }
            }
        }
        return rows.stream().map(row -> tied.contains(row.resource())
                ? new StepComparison.ResourceRow(row.resource(), row.predicted(), row.observed(), Agreement.TIE) : row).toList();
    }

    private boolean isWithItsGroup(StepComparison.ResourceRow row, List<StepComparison.ResourceRow> rows) {
        List<String> members = facts.resources().groupOf(row.resource()).map(Resources::children).orElse(List.of());
        return rows.stream().filter(other -> members.contains(other.resource()) && other.predicted().isSameAs(row.predicted()))
                .allMatch(other -> other.observed().isSameAs(row.observed()));
    }

    /// A dependent is no more equal than the resources that it must run with.
    private boolean isWithItsPrimaries(StepComparison.ResourceRow row, List<StepComparison.ResourceRow> rows, Set<String> tied) {
        List<String> primaries = facts.resources().find(row.resource()).map(facts.resources()::outermost).stream()
                .flatMap(own -> facts.colocations().followed(own).stream()
                        .filter(other -> !facts.colocations().followed(other).contains(own)))
                .flatMap(facts.resources()::primitives).map(Primitive::name).toList();
        return rows.stream().filter(other -> primaries.contains(other.resource()))
                .allMatch(other -> (other.agreement() == Agreement.SAME || tied.contains(other.resource()))
                        && other.observed().nodes().containsAll(row.observed().nodes())
                                == other.predicted().nodes().containsAll(row.predicted().nodes()));
    }

    private boolean isTie(StepComparison.ResourceRow row, Set<String> tied) {
        StepComparison.Place predicted = row.predicted();
        StepComparison.Place observed = row.observed();
        if (predicted.nodes().size() != observed.nodes().size() || predicted.promoted().size() != observed.promoted().size()
                || predicted.unavailable().size() != observed.unavailable().size() || predicted.isSameAs(observed)) {
            return false;
        }
        if (earlier.stream().anyMatch(old -> old.resource().equals(row.resource()) && old.agreement() == Agreement.TIE
                && (old.observed().isSameAs(observed) || old.predicted().isSameAs(predicted)))) {
            return true;
        }
        return Explainer.after(facts, outcome).explain(row.resource())
                .filter(why -> areEqual(why.placement().table(), predicted.nodes(), observed.nodes(), tied)
                        && why.promotion().stream()
                                .allMatch(each -> areEqual(each.table(), predicted.promoted(), observed.promoted(), tied)))
                .isPresent();
    }

    private boolean areEqual(ScoreTable table, List<String> predicted, List<String> observed, Set<String> tied) {
        List<Optional<Integer>> scores = Stream.concat(predicted.stream(), observed.stream())
                .filter(node -> predicted.contains(node) != observed.contains(node))
                .map(node -> table.rows().stream().map(ScoreRow::first)
                        .filter(score -> score.node().equals(node) && score.availability() == NodeScore.Availability.ONLINE).findFirst()
                        .map(score -> score.terms().stream().filter(term -> counts(term, tied)).mapToInt(ScoreTerm::score).reduce(0,
                                Score::add)))
                .distinct().toList();
        return scores.size() <= 1 && scores.stream().allMatch(Optional::isPresent);
    }

    /// At the start, stickiness and the primary's higher score are results of the choice, not reasons for it.
    private boolean counts(ScoreTerm term, Set<String> tied) {
        boolean isResult = term.origin().source() == ScoreSource.STICKINESS || term.origin() == ScoreOrigin.DEPENDENT
                || (term.origin().source() == ScoreSource.PROMOTION
                        && ReplicaSet.of(facts).stream().allMatch(set -> set.primary().isEmpty()));
        return !(outcome.events().isEmpty() && isResult)
                && term.resource().map(Assignment::resource).flatMap(facts.resources()::find).stream()
                        .flatMap(facts.resources()::primitives).map(Primitive::name).noneMatch(tied::contains);
    }
}
