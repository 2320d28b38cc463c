package org.quorate.simulate.explain;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.Score;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.NodeScore.Availability;
import org.quorate.simulate.schedule.ScoreSource;
import org.quorate.simulate.schedule.ScoreTerm;

/// One node, or several nodes of one kind with equal scores.
///
/// @param chosen whether the resource runs or is promoted there
public record ScoreRow(List<NodeScore> scores, boolean chosen) {

    public ScoreRow {
        scores = List.copyOf(scores);
    }

    /// Returns the score that represents all nodes of the row.
    public NodeScore first() {
        return scores.getFirst();
    }

    public List<String> nodes() {
        return scores.stream().map(NodeScore::node).toList();
    }

    /// Returns `node1` or `64 guests`.
    public String label() {
        return scores.size() == 1 ? first().node() : NodeNames.counted(first().kind(), scores.size());
    }

    /// Returns `offline`, `standby` or `maintenance`; empty: the nodes are online.
    public Optional<String> state() {
        return Optional.of(first().availability()).filter(each -> each != Availability.ONLINE)
                .map(each -> each.name().toLowerCase(Locale.ROOT));
    }

    public ScoreCell cell(ScoreSource source) {
        return new ScoreCell(terms(first(), source).mapToInt(ScoreTerm::score).reduce(0, Score::add),
                scores.stream().flatMap(each -> terms(each, source)).distinct().toList());
    }

    private static Stream<ScoreTerm> terms(NodeScore score, ScoreSource source) {
        return score.terms().stream().filter(term -> term.origin().source() == source);
    }

    public String totalText() {
        return first().total().isPresent() ? Score.of(first().total().getAsInt()).text() : "No score";
    }

    /// Pacemaker checks the capacity only of nodes that are otherwise eligible.
    public String utilizationText() {
        return !first().fits() ? "Full" : first().isEligible() ? "Fits" : "-";
    }
}
