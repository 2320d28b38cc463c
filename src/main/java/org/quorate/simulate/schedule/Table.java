package org.quorate.simulate.schedule;

import java.util.Arrays;
import java.util.stream.IntStream;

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

    /// Changes the score of an open node; the others keep theirs.
    void set(int node, int score) {
        int place = place(node);
        if (place >= 0) {
            own();
            scores[place] = score;
        }
    }

    /// Rules all nodes out.
    void ban() {
        own();
        Arrays.fill(scores, -Scores.INFINITY);
    }

    Table copy() {
        shared = true;
        return new Table(open, scores, true);
    }

    private void own() {
        if (shared) {
            scores = scores.clone();
            shared = false;
        }
    }

    private int place(int node) {
        return node < open.length && open[node] == node ? node : Arrays.binarySearch(open, node);
    }
}
