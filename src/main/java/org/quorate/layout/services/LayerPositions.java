package org.quorate.layout.services;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The horizontal positions of layers. Lanes that are connected with each other share them, so their gaps are free of boxes.
final class LayerPositions {

    static final double BOX = 166;
    static final double JUNCTION = 6;
    private static final double GAP = 70;
    private static final double JUNCTION_GAP = 46;
    private static final double LABEL_MARGIN = 14;
    /// A gap grows by a step for each so many edges, so curves stay apart and most edits move nothing.
    private static final int EDGES_PER_STEP = 5;
    private static final double STEP = 36;
    private static final int MOST_STEPS = 12;

    private final NavigableMap<Integer, Double> widths = new TreeMap<>();
    private final Map<Integer, Double> lefts = new HashMap<>();
    private final Map<Integer, Double> gaps = new HashMap<>();

    LayerPositions(ServiceOutline outline, List<Vertex> vertices, Measures measures, double left) {
        for (Vertex vertex : vertices) {
            widths.merge(outline.layer(vertex.key()), vertex.isJunction() ? JUNCTION : Math.max(BOX, measures.width(vertex)), Math::max);
        }
        for (int layer = 0; !widths.isEmpty() && layer < widths.lastKey(); layer += 2) {
            widths.putIfAbsent(layer, BOX);
        }
        Map<Integer, Integer> counts = new HashMap<>();
        Map<Integer, Double> labels = new HashMap<>();
        vertices.forEach(
                vertex -> outline.graph().at(vertex.key()).stream().filter(edge -> edge.from().equals(vertex.key())).forEach(edge -> {
                    int low = Math.min(outline.layer(edge.from()), outline.layer(edge.to()));
                    int high = Math.max(outline.layer(edge.from()), outline.layer(edge.to()));
                    int last = low == high ? low : widths.headMap(high, false).lastKey();
                    Stream.of(low, last).distinct().forEach(layer -> counts.merge(layer, 1, Integer::sum));
                    labels.merge(last, measures.labelWidth(edge), Math::max);
                }));
        double x = left;
        for (Map.Entry<Integer, Double> each : widths.entrySet()) {
            int layer = each.getKey();
            double least = layer % 2 == 1 || widths.containsKey(layer + 1) ? JUNCTION_GAP : GAP;
            double gap = Math.ceil(Math.max(least + STEP * Math.min(MOST_STEPS, counts.getOrDefault(layer, 0) / EDGES_PER_STEP),
                    labels.getOrDefault(layer, 0.0) + LABEL_MARGIN));
            lefts.put(layer, x);
            gaps.put(layer, gap);
            x += each.getValue() + gap;
        }
    }

    /// Returns the layers strictly between two others.
    Set<Integer> between(int low, int high) {
        return widths.subMap(low, false, high, false).keySet();
    }

    double left(int layer) {
        return lefts.getOrDefault(layer, 0.0);
    }

    double width(int layer) {
        return widths.getOrDefault(layer, 0.0);
    }

    double right(int layer) {
        return left(layer) + width(layer);
    }

    double gapAfter(int layer) {
        return gaps.getOrDefault(layer, GAP);
    }

    /// Returns the distance between boxes of a grid.
    static double pitch(double width) {
        return width + GAP;
    }
}
