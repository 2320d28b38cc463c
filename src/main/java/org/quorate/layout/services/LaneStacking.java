package org.quorate.layout.services;

import static org.quorate.layout.services.ServiceLayout.FOLD_MARGIN;
import static org.quorate.layout.services.ServiceLayout.PADDING;
import static org.quorate.layout.services.ServiceLayout.TITLE;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.quorate.layout.Rect;
import org.quorate.layout.services.ServiceLayout.Row;
import org.quorate.model.Diagram.Point;

/// Lays out each lane, stacks the lanes, and routes the edges. An edge to another lane stays in its own lane until the last gap.
final class LaneStacking {

    private static final double LANE_GAP = 9;
    private static final double BOTTOM = 12;
    private static final double GRID_GAP = 15;
    private static final int GRID_COLUMNS = 4;
    private static final double LEAST_WIDTH = 2 * PADDING + 2 * LayerPositions.pitch(LayerPositions.BOX) + LayerPositions.BOX;
    private static final double JUNCTION_PORT = 12;

    private final ServiceOutline outline;
    private final ServiceGraph graph;
    private final Measures measures;
    private final RowCache cache;
    private final Map<String, Integer> laneOf = new HashMap<>();
    private final List<LayerPositions> positions = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final Map<String, Rect> boxes = new LinkedHashMap<>();
    private final Map<Edge, Map<Integer, Double>> passes = new HashMap<>();
    private double width = LEAST_WIDTH;

    LaneStacking(ServiceOutline outline, Measures measures, RowCache cache) {
        this.outline = outline;
        this.measures = measures;
        this.cache = cache;
        graph = outline.graph();
        List<Lane> lanes = outline.lanes();
        IntStream.range(0, lanes.size()).forEach(i -> lanes.get(i).vertices().forEach(vertex -> laneOf.put(vertex.key(), i)));
        LayerPositions shared =
                new LayerPositions(outline, lanes.stream().filter(this::isConnected).flatMap(lane -> linked(lane).stream()).toList(),
                        measures, PADDING);
        lanes.forEach(lane -> positions.add(isConnected(lane) ? shared : new LayerPositions(outline, linked(lane), measures, PADDING)));
    }

    private int lane(String key) {
        return laneOf.getOrDefault(key, 0);
    }

    private boolean isConnected(Lane lane) {
        return lane.vertices().stream().flatMap(vertex -> graph.at(vertex.key()).stream())
                .anyMatch(edge -> lane(edge.from()) != lane(edge.to()));
    }

    private List<Vertex> linked(Lane lane) {
        return lane.vertices().stream().filter(vertex -> !graph.at(vertex.key()).isEmpty()).toList();
    }

    ServiceLayout layout() {
        for (int i = 0; i < outline.lanes().size(); i++) {
            add(outline.lanes().get(i), positions.get(i));
        }
        List<Route> routes = routes();
        width = Math.max(width, routes.stream().mapToDouble(route -> Math.max(route.bounds().right(),
                route.label().x() + measures.labelWidth(route.edge()) / 2) + PADDING).max().orElse(0));
        List<Row> stretched = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Rect own = rows.get(i).bounds();
            double right = i + 1 < rows.size() && rows.get(i + 1).bounds().x() > 0 ? rows.get(i + 1).bounds().x() - LANE_GAP : width;
            stretched.add(new Row(rows.get(i).lane(), new Rect(own.x(), own.y(), right - own.x(), own.height()), rows.get(i).collapsed(),
                    rows.get(i).foot()));
        }
        return new ServiceLayout(new Rect(0, 0, width, rows.isEmpty() ? 0 : rows.getLast().bounds().bottom()), stretched, boxes, routes);
    }

    private void add(Lane lane, LayerPositions layers) {
        double top = rows.isEmpty() ? 0 : rows.getLast().bounds().bottom() + LANE_GAP;
        if (outline.options().isCollapsed(lane)) {
            rows.add(new Row(lane, new Rect(0, top, 0, TITLE), true, top + TITLE));
            return;
        }
        Rect foot = measures.foot(lane);
        if (lane.standalone() && addBeside(lane, foot)) {
            return;
        }
        double bottom = top + TITLE + placeLinked(lane, layers, top + TITLE);
        List<Vertex> loose = lane.vertices().stream().filter(vertex -> graph.at(vertex.key()).isEmpty()).toList();
        if (!loose.isEmpty()) {
            double y = loose.size() == lane.vertices().size() ? bottom : bottom + GRID_GAP;
            int columns = Math.max(GRID_COLUMNS, (int) (width / LayerPositions.pitch(cell(loose))));
            bottom = y + placeGrid(loose, columns, PADDING, y, boxes::put);
        }
        double right = lane.vertices().stream().map(vertex -> boxes.get(vertex.key())).filter(Objects::nonNull).mapToDouble(Rect::right)
                .reduce(PADDING + foot.width(), Math::max) + PADDING
                + (lane.vertices().stream().anyMatch(Vertex::isFold) ? PADDING / 2 : 0);
        width = Math.max(width, right);
        rows.add(new Row(lane, new Rect(0, top, right, bottom + foot.height() + BOTTOM - top), false, bottom));
    }

    /// Puts standalone resources at the right of the last lane if they fit there.
    private boolean addBeside(Lane lane, Rect foot) {
        if (rows.isEmpty() || rows.getLast().collapsed() || isConnected(rows.getLast().lane()) || foot.height() > 0) {
            return false;
        }
        Rect last = rows.getLast().bounds();
        double cell = cell(lane.vertices());
        double pitch = LayerPositions.pitch(cell);
        int columns =
                Math.min(lane.vertices().size(), (int) Math.floor((width - last.right() - LANE_GAP - 2 * PADDING - cell) / pitch) + 1);
        if (columns < 1) {
            return false;
        }
        double left = width - PADDING - cell - (columns - 1) * pitch;
        Map<String, Rect> placed = new LinkedHashMap<>();
        if (TITLE + placeGrid(lane.vertices(), columns, left, last.y() + TITLE, placed::put) + BOTTOM > last.height()) {
            return false;
        }
        boxes.putAll(placed);
        rows.add(new Row(lane, new Rect(left - PADDING, last.y(), 0, last.height()), false, last.bottom()));
        return true;
    }

    private double cell(List<Vertex> vertices) {
        return vertices.stream().mapToDouble(measures::width).reduce(LayerPositions.BOX, Math::max);
    }

    /// Returns the height of the grid.
    private double placeGrid(List<Vertex> vertices, int columns, double left, double top, BiConsumer<String, Rect> place) {
        double cell = cell(vertices);
        double y = top;
        for (int first = 0; first < vertices.size(); first += columns) {
            List<Vertex> row = vertices.subList(first, Math.min(vertices.size(), first + columns));
            double margin = row.stream().anyMatch(Vertex::isFold) ? FOLD_MARGIN : 0;
            for (int i = 0; i < row.size(); i++) {
                place.accept(row.get(i).key(), new Rect(left + i * LayerPositions.pitch(cell), y + margin, cell, height(row.get(i))));
            }
            y += 1.5 * margin + row.stream().mapToDouble(this::height).max().orElse(0) + GRID_GAP;
        }
        return y - GRID_GAP - top;
    }

    private double height(Vertex vertex) {
        if (!vertex.isJunction()) {
            return measures.height(vertex);
        }
        long leaving = graph.at(vertex.key()).stream().filter(edge -> edge.from().equals(vertex.key())).count();
        return Math.min(12, Math.max(leaving, graph.at(vertex.key()).size() - leaving) + 1) * JUNCTION_PORT;
    }

    private String left(Edge edge) {
        return outline.layer(edge.from()) <= outline.layer(edge.to()) ? edge.from() : edge.to();
    }

    private String right(Edge edge) {
        return left(edge).equals(edge.from()) ? edge.to() : edge.from();
    }

    /// Returns the height of the boxes that have edges.
    private double placeLinked(Lane lane, LayerPositions layers, double top) {
        List<Vertex> vertices = linked(lane);
        List<LaneRows.Slot> slots = new ArrayList<>();
        Map<String, Integer> indexes = new HashMap<>();
        for (Vertex vertex : vertices) {
            indexes.put(vertex.key(), slots.size());
            slots.add(new LaneRows.Slot(outline.layer(vertex.key()), height(vertex) + (vertex.isFold() ? 2 * FOLD_MARGIN : 0)));
        }
        List<Edge> edges = new ArrayList<>();
        List<LaneRows.Link> links = new ArrayList<>();
        for (Vertex vertex : vertices) {
            for (Edge edge : graph.at(vertex.key())) {
                int low = outline.layer(vertex.key());
                int high = outline.layer(right(edge));
                int end = low >= high ? -1 : indexes.getOrDefault(right(edge), -1);
                if (low < high && end < 0 && !layers.between(low, high).isEmpty()) {
                    end = slots.size();
                    slots.add(new LaneRows.Slot(Collections.max(layers.between(low, high)), 2));
                }
                if (end >= 0) {
                    boolean inFold = vertex.isFold() && graph.vertex(right(edge)).isFold();
                    edges.add(edge);
                    links.add(new LaneRows.Link(indexes.getOrDefault(vertex.key(), 0), end, inFold ? 2 : edge.isSequence() ? 1 : 0));
                }
            }
        }
        LaneRows laid = cache.rows(new LaneRows.Input(slots, links));
        for (int i = 0; i < vertices.size(); i++) {
            int layer = slots.get(i).layer();
            double height = height(vertices.get(i));
            boxes.put(vertices.get(i).key(),
                    new Rect(layers.left(layer), Math.rint(top + laid.centres().get(i) - height / 2), layers.width(layer), height));
        }
        for (int i = 0; i < edges.size(); i++) {
            Map<Integer, Double> heights = new HashMap<>(laid.passes().get(i));
            int end = links.get(i).right();
            if (end >= vertices.size()) {
                heights.put(slots.get(end).layer(), laid.centres().get(end));
            }
            heights.replaceAll((_, y) -> Math.rint(top + y));
            passes.put(edges.get(i), heights);
        }
        return laid.height();
    }

    private List<Route> routes() {
        Routing routing = new Routing(boxes);
        for (Edge edge : graph.edges()) {
            String left = left(edge);
            String right = right(edge);
            if (!boxes.containsKey(left) && !boxes.containsKey(right)) {
                continue;
            }
            LayerPositions layers = positions.get(lane(left));
            int low = outline.layer(left);
            int high = outline.layer(right);
            if (low == high) {
                routing.arc(edge, new Point(layers.right(low), height(left, right)), new Point(layers.right(low), height(right, left)),
                        layers.gapAfter(low));
                continue;
            }
            Set<Integer> crossed = layers.between(low, high);
            List<Point> points = new ArrayList<>();
            double y = height(left, right);
            if (boxes.containsKey(left)) {
                points.add(new Point(layers.right(low), y));
                for (int layer : crossed) {
                    y = passes.getOrDefault(edge, Map.of()).getOrDefault(layer, y);
                    points.add(new Point(layers.left(layer), y));
                    points.add(new Point(layers.right(layer), y));
                }
            } else {
                points.add(new Point(layers.right(crossed.isEmpty() ? low : Collections.max(crossed)), y));
            }
            points.add(new Point(layers.left(high), height(right, left)));
            routing.add(edge, left, right, points);
        }
        return routing.routes();
    }

    /// Returns the height at which an edge ends: the middle of the box, or the nearer border of its collapsed lane.
    private double height(String key, String other) {
        Rect box = boxes.get(key);
        Rect lane = rows.get(lane(key)).bounds();
        return box != null ? box.centerY() : lane(other) < lane(key) ? lane.y() + BOTTOM / 2 : lane.bottom() - BOTTOM / 2;
    }
}
