package org.quorate.simulate.explain;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.model.Score;
import org.quorate.simulate.explain.Explanation.Answer;
import org.quorate.simulate.schedule.InstanceScores.TieBreak;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.schedule.ScoreOrigin;
import org.quorate.simulate.schedule.ScoreTerm;
import org.quorate.text.Count;

/// Derives the answer for a running resource from its score table.
final class PlacementAnswers {

    private final String subject;
    private final ScoreTable table;
    private final boolean isFresh;
    private final List<NodeScore> others;
    private final List<NodeScore> rivals;

    /// @param table with at least one chosen row
    /// @param isFresh whether the placement is predicted for a first start, before which nothing ran
    PlacementAnswers(String subject, ScoreTable table, boolean isFresh) {
        this.subject = subject;
        this.table = table;
        this.isFresh = isFresh;
        others = table.others();
        rivals = others.stream().filter(NodeScore::isEligible).toList();
    }

    /// Explains the node of a primitive, group or instance.
    ///
    /// @param primaryAnswer finds out why the primary of a colocation is on its node
    Answer single(Optional<TieBreak> tieBreak, Function<ScoreTerm, Optional<Answer>> primaryAnswer) {
        NodeScore chosen = table.chosen().getFirst();
        String node = chosen.node();
        if (chosen.terms().stream().anyMatch(term -> term.origin() == ScoreOrigin.UNMANAGED)) {
            return answer(Ground.UNMANAGED, "%s is not managed at present, so Pacemaker leaves it on %s.".formatted(subject, node));
        }
        Optional<ScoreTerm> binding = chosen.terms().stream().filter(this::bindsToOneNode).findFirst();
        if (binding.isPresent()) {
            return colocated(binding.get(), node, primaryAnswer.apply(binding.get()));
        }
        if (rivals.isEmpty()) {
            return answer(Ground.ONLY_NODE, "%s runs on %s, its only eligible node%s.".formatted(subject, node, exclusions(others)));
        }
        List<NodeScore> equal = rivals.stream().filter(rival -> total(rival) >= total(chosen)).toList();
        Answer answer = equal.isEmpty() ? highest(chosen) : answer(Ground.TIE, "%s runs on %s. %s the same score (%s)%s.".formatted(subject,
                node, NodeNames.of(equal) + Count.form(equal.size(), " has", " have"), text(chosen),
                tieBreak.map(each -> ", but " + criterion(each, node)).orElse("")));
        return Exclusions.of(others.stream().filter(other -> !other.fits() || Exclusions.isOnlyUnavailable(other)).toList())
                .map(clauses -> answer(answer.ground(), answer.text() + " " + clauses + ".")).orElse(answer);
    }

    private boolean bindsToOneNode(ScoreTerm term) {
        return term.origin() == ScoreOrigin.COLOCATION && term.mandatory() && !others.isEmpty() && others.stream()
                .allMatch(
                        other -> other.total().isEmpty() || other.terms().stream().anyMatch(each -> each.origin() == ScoreOrigin.COLOCATION
                                && each.resource().equals(term.resource()) && each.score() <= -Score.LIMIT));
    }

    private Answer colocated(ScoreTerm binding, String node, Optional<Answer> why) {
        String primary = binding.resource().orElseThrow();
        String state = binding.role() == Role.PROMOTED ? "is promoted" : binding.role() == Role.UNPROMOTED ? "is unpromoted" : "runs";
        String clause = why.map(each -> switch (each.ground()) {
            case LOCATION -> new Advantage(each.table().chosen().getLast(),
                    each.table().others().stream().filter(NodeScore::isEligible).findFirst().orElseThrow()).because();
            case ONLY_NODE -> ", the only eligible node for " + primary;
            case STICKINESS -> isFresh ? "" : ", where stickiness keeps " + primary;
            default -> "";
        }).orElse("");
        return answer(Ground.COLOCATION, "%s must run where %s %s. That is %s%s.".formatted(subject, primary, state, node, clause));
    }

    private Answer highest(NodeScore chosen) {
        NodeScore rival = rivals.getFirst();
        Advantage advantage = new Advantage(chosen, rival);
        if (advantage.ground() != Ground.STICKINESS) {
            return answer(advantage.ground(), "%s runs on %s%s. The score is %s there and %s on %s.".formatted(subject, chosen.node(),
                    advantage.because(), text(chosen), text(rival), best()));
        }
        if (isFresh && advantage.withoutStickiness() == total(rival)) {
            return answer(Ground.STICKINESS, "%s starts on %s, although %s would be equally suitable. Stickiness then keeps it there."
                    .formatted(subject, chosen.node(), best()));
        }
        return answer(Ground.STICKINESS,
                "%s stays on %s because of stickiness. Without stickiness, %s would have %s score.".formatted(subject,
                        chosen.node(), best(), advantage.withoutStickiness() < total(rival) ? "a higher" : "the same"));
    }

    /// Names the eligible nodes with the next best score.
    private String best() {
        return NodeNames.of(rivals.stream().filter(each -> total(each) == total(rivals.getFirst())).toList());
    }

    private String criterion(TieBreak tieBreak, String node) {
        return switch (tieBreak) {
            case CURRENT_NODE -> isFresh ? "Pacemaker chooses %s at the first start".formatted(node)
                    : "%s is already running on %s".formatted(subject, node);
            case FREE_CAPACITY -> node + " has more free capacity";
            case FEWEST_RESOURCES -> "Pacemaker had assigned fewer resources to " + node;
            case NODE_NAME -> "the name %s sorts first".formatted(node);
        };
    }

    /// Explains the nodes of a clone or bundle.
    ///
    /// @param blocked the nodes that have an instance that cannot start
    /// @param limit   the option that limits the number of instances
    Answer several(List<String> blocked, String limit) {
        List<NodeScore> chosen = table.chosen();
        List<NodeScore> unused = rivals.stream().filter(rival -> !blocked.contains(rival.node())).toList();
        String where = NodeNames.of(chosen);
        if (unused.isEmpty()) {
            String only = blocked.isEmpty() ? ", its only eligible " + Count.form(chosen.size(), "node", "nodes") : "";
            return answer(Ground.ALL_NODES, others.isEmpty() ? "%s runs on every node: %s.".formatted(subject, where)
                    : "%s runs on %s%s%s.".formatted(subject, where, only, exclusions(others)));
        }
        NodeScore rival = unused.getFirst();
        String choice = total(chosen.getLast()) > total(rival) ? "a lower score" + new Advantage(chosen.getLast(), rival).because()
                : "no higher score";
        return answer(Ground.INSTANCE_LIMIT, "%s runs on %s, and %s allows no more instances. %s %s %s.".formatted(subject, where, limit,
                NodeNames.of(unused), Count.form(unused.size(), "has", "have"), choice));
    }

    /// Explains the promoted role. The table may have no chosen row.
    ///
    /// @param refusal why the agent promotes no instance
    Answer promotion(Optional<String> refusal) {
        List<NodeScore> chosen = table.chosen();
        if (chosen.isEmpty() && refusal.isPresent()) {
            return answer(Ground.NOT_PROMOTED, "No instance of %s is promoted, because %s.".formatted(subject, refusal.get()));
        }
        if (chosen.isEmpty()) {
            return answer(Ground.NOT_PROMOTED, rivals.isEmpty() ? "No instance of %s is promoted%s.".formatted(subject, exclusions(others))
                    : "No instance of %s is promoted, although %s %s eligible. Check promoted-max, quorum and the ordering constraints."
                            .formatted(subject, NodeNames.of(rivals), Count.form(rivals.size(), "is", "are")));
        }
        String promoted = "%s is promoted on %s".formatted(subject, NodeNames.of(chosen));
        if (rivals.isEmpty()) {
            return answer(chosen.size() == 1 ? Ground.ONLY_NODE : Ground.ALL_NODES, "%s. No other instance is eligible%s."
                    .formatted(promoted, exclusions(others)));
        }
        NodeScore last = chosen.getLast();
        NodeScore rival = rivals.getFirst();
        if (total(rival) >= total(last)) {
            return answer(Ground.TIE,
                    "%s. The promotion score on %s is no lower (%s), so the current roles and the order of the instances decide."
                            .formatted(promoted, best(), text(rival)));
        }
        Advantage advantage = new Advantage(last, rival);
        return answer(advantage.ground(), "%s%s. The score is %s there and %s on %s.".formatted(promoted, advantage.because(), text(last),
                text(rival), best()));
    }

    static String exclusions(List<NodeScore> nodes) {
        return Exclusions.of(nodes).map(": "::concat).orElse("");
    }

    private Answer answer(Ground ground, String text) {
        return new Answer(table.chosen().stream().map(NodeScore::node).distinct().toList(), ground, text, table);
    }

    private static int total(NodeScore score) {
        return score.total().orElse(-Score.LIMIT);
    }

    private static String text(NodeScore score) {
        return Score.of(total(score)).text();
    }
}
