package org.quorate.simulate.schedule;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The scores of one resource by node.
///
/// A node with -INFINITY keeps it whatever is added, so those that have it from the start are not held: most resources of a large
/// cluster may run on few of its nodes, and everything that is done with a table takes as long as it has open nodes. Copies share
/// their scores until one of them is changed.
final class Table {

    /// those that are not ruled out from the start, in ascending order
    private final int[] open;
    private int[] scores;
    private boolean shared;
    private int generation;
    /// null unless the scores are to be explained
    private @Nullable Ledger ledger;

    private Table(int[] open, int[] scores, boolean shared) {
        this.open = open;
        this.scores = scores;
        this.shared = shared;
    }

    /// @param scores by node
    static Table of(int[] scores) {
        int[] open = new int[scores.length];
        int[] kept = new int[scores.length];
        int count = 0;
        for (int node = 0; node < scores.length; node++) {
            if (scores[node] != -Scores.INFINITY) {
                open[count] = node;
                kept[count++] = scores[node];
            }
        }
        return new Table(Arrays.copyOf(open, count), Arrays.copyOf(kept, count), true);
    }

    /// One in which nodes that are ruled out can be let in again.
    ///
    /// @param scores by node
    static Table changeable(int[] scores) {
        return new Table(IntStream.range(0, scores.length).toArray(), scores, true);
    }

    /// One that records its terms. All nodes are open, so that it also records terms for a node that is already excluded.
    static Table recording(int[] scores, Ledger ledger) {
        Table table = changeable(scores);
        table.ledger = ledger;
        return table;
    }

    /// One with a single node.
    static Table only(int node) {
        return new Table(new int[] {node}, new int[] {0}, true);
    }

    /// The nodes that are not ruled out from the start; not to be changed.
    int[] open() {
        return open;
    }

    int at(int node) {
        int place = place(node);
        return place < 0 ? -Scores.INFINITY : scores[place];
    }

    /// Returns the score of the node with this index in [#open].
    int atPlace(int place) {
        return scores[place];
    }

    /// Changes the score of an open node; the others keep theirs.
    void set(int node, int score) {
        int place = place(node);
        if (place >= 0) {
            own();
            scores[place] = score;
        }
    }

    /// Adds a term to the score of an open node.
    void add(int node, int score, ScoreOrigin origin) {
        set(node, Scores.add(at(node), score));
        record(node, score, origin);
    }

    /// The same for a colocation of which the table's resource is the dependent.
    void add(int node, int score, Colocation via) {
        set(node, Scores.add(at(node), score));
        record(node, score, ScoreOrigin.COLOCATION, via, List.of());
    }

    /// Records a term without changing the score.
    void record(int node, int score, ScoreOrigin origin) {
        if (ledger != null) {
            ledger = ledger.with(node, ScoreTerm.of(origin, score, ""));
        }
    }

    void record(int node, int score, ScoreOrigin origin, Colocation via, List<ScoreTerm> causes) {
        if (ledger != null) {
            ledger = ledger.with(node, ScoreTerm.of(origin, score, via, causes));
        }
    }

    /// Overwrites a score and its terms.
    void replace(int node, int score, ScoreOrigin origin) {
        set(node, score);
        if (ledger != null) {
            ledger = ledger.without(node).with(node, ScoreTerm.of(origin, score, ""));
        }
    }

    boolean isRecording() {
        return ledger != null;
    }

    /// Returns the recorded terms of each node.
    List<List<ScoreTerm>> terms(int nodes) {
        return (ledger == null ? Ledger.EMPTY : ledger).byNode(nodes);
    }

    /// Rules out the nodes for which there is a reason.
    void exclude(IntFunction<@Nullable ScoreOrigin> reason) {
        for (int i = 0; i < open.length; i++) {
            ScoreOrigin origin = scores[i] > -Scores.INFINITY ? reason.apply(open[i]) : null;
            if (origin != null) {
                own();
                scores[i] = -Scores.INFINITY;
                record(open[i], -Scores.INFINITY, origin);
            }
        }
    }

    /// Whether no node has a higher score than this one.
    boolean isHighest(int node) {
        int own = at(node);
        for (int score : scores) {
            if (score > own) {
                return false;
            }
        }
        return true;
    }

    /// Rules all nodes out.
    void ban(ScoreOrigin origin) {
        for (int i = 0; ledger != null && i < open.length; i++) {
            record(open[i], -Scores.INFINITY, origin);
        }
        own();
        Arrays.fill(scores, -Scores.INFINITY);
    }

    Table copy() {
        shared = true;
        Table copy = new Table(open, scores, true);
        copy.ledger = ledger;
        copy.generation = generation + 1;
        return copy;
    }

    /// Returns how many copies led to this table, which [HashOrder] depends on. A resource begins with the first copy.
    int generation() {
        return generation;
    }

    private void own() {
        if (shared) {
            scores = scores.clone();
            shared = false;
        }
    }

    private int place(int node) {
        // the open nodes are usually consecutive
        int guess = open.length == 0 ? -1 : node - open[0];
        return guess < 0 || (guess < open.length && open[guess] == node) ? guess : Arrays.binarySearch(open, node);
    }
}
