package org.quorate.analysis;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.model.Score;

/// The scores of one resource by node. A node without one is closed to the resource (an opt-in cluster); a negative one means "not here".
///
/// A design can have thousands of resources and of nodes, so this holds plain numbers, and the names of the nodes only once.
public final class NodeScores {

    private static final int CLOSED = Integer.MIN_VALUE;

    private final Map<String, Integer> places;
    private final int[] scores;

    private NodeScores(Map<String, Integer> places, int[] scores) {
        this.places = places;
        this.scores = scores;
    }

    /// @param open whether all nodes have 0
    static NodeScores of(Nodes nodes, boolean open) {
        Map<String, Integer> places = new LinkedHashMap<>();
        nodes.all().forEach(node -> places.putIfAbsent(node.name(), places.size()));
        int[] scores = new int[places.size()];
        Arrays.fill(scores, open ? 0 : CLOSED);
        return new NodeScores(places, scores);
    }

    public Optional<Integer> on(String node) {
        Integer place = places.get(node);
        return place == null || scores[place] == CLOSED ? Optional.empty() : Optional.of(scores[place]);
    }

    /// The nodes that are open and whose score is at least so high, in their order.
    List<Node> atLeast(int score, List<Node> nodes) {
        List<Node> found = new ArrayList<>();
        for (Node node : nodes) {
            Integer place = places.get(node.name());
            if (place != null && scores[place] != CLOSED && scores[place] >= score) {
                found.add(node);
            }
        }
        return List.copyOf(found);
    }

    NodeScores copy() {
        return new NodeScores(places, scores.clone());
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

    void ruleOut(Predicate<String> nodes) {
        places.forEach((node, place) -> {
            if (scores[place] != CLOSED && nodes.test(node)) {
                scores[place] = -Score.LIMIT;
            }
        });
    }
}
