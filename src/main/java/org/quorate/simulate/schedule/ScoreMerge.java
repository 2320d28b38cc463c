package org.quorate.simulate.schedule;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What dependents wish for their primaries, and theirs for them.
///
/// Source: lib/pacemaker/pcmk_sched_colocation.c (`pcmk__add_colocated_node_scores`, `add_node_scores_matching_attr`,
/// `best_node_score_matching_attr`)
abstract class ScoreMerge {

    /// scores that leave nothing are taken back
    static final int ACTIVE = 1;
    /// a wish may not turn a score negative
    static final int NONNEGATIVE = 2;
    /// what the resource depends on counts, not what depends on it
    static final int THIS_WITH = 4;

    final Work work;
    /// the best score of the resource that is merged, by value of the attribute, the missing one first; -INFINITY between two merges
    private final int[] best;

    ScoreMerge(Work work) {
        this.work = work;
        best = Work.filled(work.nodes + 1, -Scores.INFINITY);
    }

    /// Returns the colocations that are followed for a group after those of its members.
    abstract List<Colocation> beyondMembers(Rsc group, boolean thisWith);

    /// Returns the part of a factor that also scales the next colocation of a chain.
    abstract float chained(float factor);

    /// Whether the primary of an anti-colocation is drawn to a node where its dependent has a negative score.
    abstract boolean yieldsNode(Colocation apart, int dependentScore);

    /// Returns the scores that a resource passes on.
    abstract Table scores(Rsc rsc, @Nullable Colocation via);

    /// @param table null: start from the resource's own
    /// @return the table with the wishes, or as it was
    @Nullable Table merge(Rsc rsc, @Nullable Table table, @Nullable Colocation via, float factor, int flags) {
        if (rsc.merging) {
            return table;
        }
        rsc.merging = true;
        Table merged = start(rsc, table, via, factor, flags);
        if (merged == null && rsc.isGroup() && rsc.children.isEmpty()) {
            rsc.merging = false;
            return table;
        }
        if (work.anyAvailable(merged)) {
            merged = others(rsc, merged, factor, flags);
        } else if ((flags & ACTIVE) != 0) {
            rsc.merging = false;
            return table;
        }
        if ((flags & NONNEGATIVE) != 0 && merged != null) {
            for (int node : merged.open()) {
                if (merged.at(node) == Scores.UNUSABLE) {
                    merged.set(node, 1);
                }
            }
        }
        rsc.merging = false;
        return merged;
    }

    private @Nullable Table start(Rsc rsc, @Nullable Table table, @Nullable Colocation via, float factor, int flags) {
        if (rsc.isGroup()) {
            if (rsc.children.isEmpty()) {
                return null;
            }
            Rsc member = table == null ? rsc.last() : rsc.children.getFirst();
            return merge(member, table == null ? null : table.copy(), via, factor, flags);
        }
        if (table == null) {
            return rsc.table.copy();
        }
        Table copy = table.copy();
        addMatching(copy, rsc, via, factor, (flags & NONNEGATIVE) != 0);
        return copy;
    }

    private @Nullable Table others(Rsc rsc, @Nullable Table table, float factor, int flags) {
        boolean thisWith = (flags & THIS_WITH) != 0;
        List<Colocation> list = rsc.isGroup() ? beyondMembers(rsc, thisWith) : thisWith ? work.rules.thisWith(rsc) : work.rules.withThis(rsc);
        Table merged = table;
        for (Colocation colocation : list) {
            if (thisWith || work.hasInfluence(colocation, null)) {
                Rsc other = work.rsc(thisWith ? colocation.primary() : colocation.dependent());
                merged = merge(other, merged, colocation, chained(factor) * colocation.score() / Scores.INFINITY, flags | ACTIVE);
            }
        }
        return merged;
    }

    private void addMatching(Table table, Rsc rsc, @Nullable Colocation via, float factor, boolean onlyPositive) {
        int[] keys = work.standing.keys(via == null ? null : via.attribute());
        Table source = scores(rsc, via);
        raise(source, keys);
        List<List<ScoreTerm>> own = table.isRecording() && factor > 0 ? source.terms(work.nodes) : List.of();
        for (int node : table.open()) {
            int score = best[keys[node] + 1];
            int before = table.at(node);
            if (before == Scores.ABSENT || before == Scores.UNUSABLE || factor < 0 && score < 0 && (via == null || !yieldsNode(via, score))) {
                continue;
            }
            int passedOn = Scores.passedOn(factor, score);
            int sum = Scores.add(passedOn, before);
            if (onlyPositive && sum < 0 && before > 0) {
                table.set(node, Scores.UNUSABLE);
                record(table, node, 1 - before, rsc, via, own, factor);
            } else if (!onlyPositive || sum >= 0 || before != 0) {
                table.set(node, sum);
                record(table, node, passedOn, rsc, via, own, factor);
            }
        }
        for (int node : rsc.table.open()) {
            best[keys[node] + 1] = -Scores.INFINITY;
        }
    }

    /// @param own the terms of the merged resource, by node
    private static void record(Table table, int node, int score, Rsc merged, @Nullable Colocation via, List<List<ScoreTerm>> own,
            float factor) {
        if (!table.isRecording() || via == null || score == 0) {
            return;
        }
        boolean isDependent = merged.item.isWithin(via.dependent().base);
        List<ScoreTerm> causes = !isDependent || own.isEmpty() ? List.of()
                : own.get(node).stream().flatMap(ScoreTerm::parts).map(term -> term.scaled(factor)).toList();
        // The score can also be capped, or come from another node with the same attribute value.
        boolean addsUp = causes.stream().mapToInt(ScoreTerm::score).reduce(0, Scores::add) == score;
        table.record(node, score, isDependent ? ScoreOrigin.DEPENDENT : ScoreOrigin.COLOCATION, via, addsUp ? causes : List.of());
    }

    /// finds the best score by value of the attribute
    private void raise(Table table, int[] keys) {
        for (int node : table.open()) {
            int score = table.at(node);
            if (score > best[keys[node] + 1] && work.standing.isAvailable(node)) {
                best[keys[node] + 1] = score;
            }
        }
    }
}
