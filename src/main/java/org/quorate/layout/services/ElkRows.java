package org.quorate.layout.services;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.eclipse.elk.alg.layered.LayeredLayoutProvider;
import org.eclipse.elk.alg.layered.options.LayeredMetaDataProvider;
import org.eclipse.elk.alg.layered.options.LayeredOptions;
import org.eclipse.elk.alg.layered.options.LayeringStrategy;
import org.eclipse.elk.alg.layered.options.OrderingStrategy;
import org.eclipse.elk.core.data.LayoutMetaDataService;
import org.eclipse.elk.core.math.ElkPadding;
import org.eclipse.elk.core.math.KVector;
import org.eclipse.elk.core.options.Direction;
import org.eclipse.elk.core.options.EdgeRouting;
import org.eclipse.elk.core.options.PortAlignment;
import org.eclipse.elk.core.util.ElkUtil;
import org.eclipse.elk.core.util.NullElkProgressMonitor;
import org.eclipse.elk.graph.ElkEdge;
import org.eclipse.elk.graph.ElkNode;
import org.eclipse.elk.graph.util.ElkGraphUtil;

/// Lets ELK order the given layers of a lane with few crossings, and straighten the edges. ELK is loaded with this class.
final class ElkRows {

    private static final double WIDTH = 10;
    private static final double SPACING = 15;
    /// With more links, few crossings matter more than the configuration order.
    private static final int FEW_LINKS = 40;
    /// With more links, ELK tries fewer orders.
    private static final int MANY_LINKS = 200;

    static {
        LayoutMetaDataService.getInstance().registerLayoutMetaDataProviders(new LayeredMetaDataProvider());
    }

    private ElkRows() {
    }

    static LaneRows of(LaneRows.Input input) {
        ElkNode graph = graph(input.links().size());
        List<ElkNode> nodes = input.slots().stream().map(slot -> {
            ElkNode node = ElkGraphUtil.createNode(graph);
            node.setLocation(slot.layer() * 10 * WIDTH, 0);
            node.setDimensions(WIDTH, slot.height());
            node.setProperty(LayeredOptions.PORT_ALIGNMENT_DEFAULT, PortAlignment.CENTER);
            return node;
        }).toList();
        List<ElkEdge> edges = input.links().stream().map(link -> {
            ElkEdge edge = ElkGraphUtil.createSimpleEdge(nodes.get(link.left()), nodes.get(link.right()));
            edge.setProperty(LayeredOptions.PRIORITY_STRAIGHTNESS, link.priority());
            return edge;
        }).toList();
        new LayeredLayoutProvider().layout(graph, new NullElkProgressMonitor());

        NavigableMap<Integer, Double> middles = new TreeMap<>();
        IntStream.range(0, nodes.size()).forEach(i -> middles.put(input.slots().get(i).layer(), nodes.get(i).getX() + WIDTH / 2));
        List<Map<Integer, Double>> passes = new ArrayList<>();
        for (int i = 0; i < edges.size(); i++) {
            LaneRows.Link link = input.links().get(i);
            List<KVector> course = List.copyOf(ElkUtil.createVectorChain(edges.get(i).getSections().getFirst()));
            Map<Integer, Double> heights = new HashMap<>();
            middles.subMap(input.slots().get(link.left()).layer(), false, input.slots().get(link.right()).layer(), false)
                    .forEach((layer, x) -> heights.put(layer, Math.rint(heightAt(course, x))));
            passes.add(heights);
        }
        return new LaneRows(nodes.stream().map(node -> Math.rint(node.getY() + node.getHeight() / 2)).toList(), passes,
                Math.ceil(graph.getHeight()));
    }

    private static ElkNode graph(int links) {
        ElkNode graph = ElkGraphUtil.createGraph();
        graph.setProperty(LayeredOptions.DIRECTION, Direction.RIGHT);
        graph.setProperty(LayeredOptions.LAYERING_STRATEGY, LayeringStrategy.INTERACTIVE);
        graph.setProperty(LayeredOptions.SEPARATE_CONNECTED_COMPONENTS, false);
        graph.setProperty(LayeredOptions.EDGE_ROUTING, EdgeRouting.POLYLINE);
        graph.setProperty(LayeredOptions.NODE_PLACEMENT_FAVOR_STRAIGHT_EDGES, true);
        graph.setProperty(LayeredOptions.THOROUGHNESS, links > MANY_LINKS ? 1 : links > FEW_LINKS ? 20 : 7);
        // Configuration order decides between equally good orders, so an edit moves few boxes.
        graph.setProperty(LayeredOptions.CONSIDER_MODEL_ORDER_STRATEGY,
                links > FEW_LINKS ? OrderingStrategy.NONE : OrderingStrategy.NODES_AND_EDGES);
        graph.setProperty(LayeredOptions.PADDING, new ElkPadding(0));
        graph.setProperty(LayeredOptions.SPACING_PORT_PORT, 0.0);
        graph.setProperty(LayeredOptions.SPACING_NODE_NODE, SPACING);
        graph.setProperty(LayeredOptions.SPACING_EDGE_NODE, SPACING);
        graph.setProperty(LayeredOptions.SPACING_EDGE_EDGE, SPACING);
        return graph;
    }

    private static double heightAt(List<KVector> course, double x) {
        for (int i = 1; i < course.size(); i++) {
            KVector left = course.get(i - 1);
            KVector right = course.get(i);
            if (right.x >= x && right.x > left.x) {
                return left.y + (right.y - left.y) * (x - left.x) / (right.x - left.x);
            }
        }
        return course.getLast().y;
    }
}
