package org.quorate.analysis.constraints;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.model.Score;

/// The scores of one resource by node. A node without one is closed to the resource (an opt-in cluster); a negative one means "not here".
///
/// A design can have thousands of resources and of nodes, so this holds plain numbers, and the names of the nodes only once.
public final class NodeScores {

    private static final int CLOSED = Integer.MIN_VALUE;

    private final List<Node> nodes;
    private final Map<String, Integer> places;
    /// that of each node in their order; nodes of one name share one
    private final int[] placeOf;
    private final int[] scores;

    private NodeScores(List<Node> nodes, Map<String, Integer> places, int[] placeOf, int[] scores) {
        this.nodes = nodes;
        this.places = places;
        this.placeOf = placeOf;
        this.scores = scores;
    }

    /// @param open whether all nodes have 0
    static NodeScores of(Nodes nodes, boolean open) {
        Map<String, Integer> places = new LinkedHashMap<>();
        int[] placeOf = nodes.all().stream().mapToInt(node -> places.computeIfAbsent(node.name(), _ -> places.size())).toArray();
        int[] scores = new int[places.size()];
        Arrays.fill(scores, open ? 0 : CLOSED);
        return new NodeScores(nodes.all(), places, placeOf, scores);
    }

    public Optional<Integer> on(String node) {
        Integer place = places.get(node);
        return place == null || scores[place] == CLOSED ? Optional.empty() : Optional.of(scores[place]);
    }

    /// The nodes that are open and whose score is at least so high, in their order.
    List<Node> atLeast(int score) {
        List<Node> found = new ArrayList<>();
        for (int at = 0; at < placeOf.length; at++) {
            if (scores[placeOf[at]] != CLOSED && scores[placeOf[at]] >= score) {
                found.add(nodes.get(at));
            }
        }
        return Collections.unmodifiableList(found);
    }

    NodeScores copy() {
        return new NodeScores(nodes, places, placeOf, scores.clone());
    }

    void add(String node, int score) {
        add((int) Objects.requireNonNull(places.get(node)), score);
    }

    /// Adds those of another resource on the same nodes.
    void add(NodeScores others) {
        for (int place = 0; place < scores.length; place++) {
            if (others.scores[place] != CLOSED) {
                add(place, others.scores[place]);
            }
        }
    }

    private void add(int place, int score) {
        scores[place] = scores[place] == CLOSED ? score : Score.add(scores[place], score);
    }

    /// Where the scores of some nodes stand, in this one and all copies.
    int[] places(Predicate<String> names) {
        int[] found = new int[placeOf.length];
        int count = 0;
        for (int at = 0; at < placeOf.length; at++) {
            if (names.test(nodes.get(at).name())) {
                found[count++] = placeOf[at];
            }
        }
        return Arrays.copyOf(found, count);
    }

    /// @param closed of [#places]
    void ruleOut(int[] closed) {
        for (int place : closed) {
            if (scores[place] != CLOSED) {
                scores[place] = -Score.LIMIT;
            }
        }
    }
}
