package org.quorate.drawing.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Group.Layer;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.sketch.LegendRows;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Edge;
import org.quorate.layout.services.Lane;
import org.quorate.layout.services.Route;
import org.quorate.layout.services.ServiceGraph;
import org.quorate.layout.services.ServiceLayout;
import org.quorate.layout.services.Vertex;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;

/// Creates the display list of the Services view.
public final class ServicesDrawing {

    private final ServicesDiagram diagram;
    private final ServiceGraph graph;
    private final Emphasis emphasis;
    private final Use use;

    /// Selects the controls that are drawn.
    public enum Use {
        EDITING, WHAT_IF, PICTURE
    }

    public ServicesDrawing(ServicesDiagram diagram, Set<ElementId> selection, Use use) {
        this.diagram = diagram;
        this.use = use;
        graph = diagram.outline().graph();
        emphasis = Emphasis.of(graph, selection);
    }

    public DisplayList list() {
        return list(0);
    }

    /// Returns the list with lanes that have at least a given width.
    public DisplayList list(double leastWidth) {
        double full = diagram.layout().bounds().width();
        double width = Math.max(leastWidth, full);
        List<Group> groups = new ArrayList<>();
        if (diagram.hasLanes()) {
            groups.add(LaneLook.axis(width));
            diagram.layout().rows().forEach(row -> groups.add(lane(row.bounds().right() < full - 1 ? row : new ServiceLayout.Row(row.lane(),
                    row.bounds().union(new Rect(width, row.bounds().y(), 0, 0)), row.collapsed(), row.foot()))));
        }
        diagram.frames().forEach(frame -> groups.add(frame.draw(use != Use.PICTURE)));
        Stream<Route> selected = graph.omitted().stream().filter(edge -> edge.constraints().stream().anyMatch(emphasis.ids()::contains))
                .flatMap(edge -> diagram.layout().extraRoute(edge).stream());
        List<Route> routes = Stream.concat(diagram.layout().routes().stream(), selected)
                .sorted(Comparator.comparing(route -> look(route).tone())).toList();
        routes.stream().filter(route -> route.edge().is(Edge.Kind.COLOCATION))
                .forEach(route -> groups.add(edge("band", route, look(route)::band)));
        routes.forEach(route -> groups.add(edge("line", route, sketch -> {
            look(route).line(sketch);
            look(route).sign(sketch, route.label());
        })));
        diagram.layout().boxes()
                .forEach((key, bounds) -> groups.add(diagram.look(key).map(this::box).orElseGet(() -> junction(key, bounds))));
        routes.forEach(route -> diagram.label(route.edge()).ifPresent(place -> groups.add(label(route, place))));
        diagram.callouts().forEach(callout -> groups.add(callout.draw(use == Use.EDITING)));
        return new DisplayList(View.at(1), diagram.bounds(), groups);
    }

    /// Returns the legend for a width, at the origin; empty: the diagram needs none.
    public Optional<Group> legend(double width) {
        return legend(width, "");
    }

    private Optional<Group> legend(double width, String title) {
        return diagram.hasLanes() ? Optional.of(new ServicesLegend(width, title).draw(graph, emphasis.text(graph), diagram.notes()))
                : Optional.empty();
    }

    /// Returns the list with a title and the legend below it.
    public DisplayList withLegend(DisplayList list, String title) {
        return legend(Math.max(list.bounds().width(), 300), title).map(legend -> LegendRows.below(list, legend)).orElse(list);
    }

    private Group lane(ServiceLayout.Row row) {
        List<Vertex> vertices = row.collapsed() ? row.lane().vertices() : List.of();
        List<String> needs =
                vertices.stream().flatMap(vertex -> graph.at(vertex.key()).stream()).filter(edge -> !edge.is(Edge.Kind.ANTI_COLOCATION))
                        .map(Edge::from).distinct().flatMap(key -> diagram.outline().laneOf(key).stream()).map(Lane::name)
                        .filter(name -> !name.equals(row.lane().name())).distinct().toList();
        return LaneLook.draw(row, vertices.stream().flatMap(vertex -> diagram.findings(vertex).stream()).toList(), needs,
                use != Use.PICTURE);
    }

    private EdgeLook look(Route route) {
        Edge edge = route.edge();
        boolean dimmed = diagram.look(edge.to()).filter(box -> box.state().condition() == BoxState.Condition.DIMMED).isPresent();
        return new EdgeLook(edge.kinds(), route.points(), !graph.vertex(edge.to()).isJunction(), !graph.vertex(edge.from()).isJunction(),
                emphasis.tone(edge, dimmed));
    }

    private Group edge(String part, Route route, Consumer<Sketch> drawing) {
        Sketch sketch = new Sketch();
        drawing.accept(sketch);
        return sketch.group(id(part, route.edge()), name(route.edge()), Layer.LINKS, route.bounds().grown(EdgeLook.BAND));
    }

    private static String id(String part, Edge edge) {
        return part + " " + edge.from() + " " + edge.to() + (edge.is(Edge.Kind.ANTI_COLOCATION) ? " apart" : "");
    }

    /// Describes an edge in words.
    public String name(Edge edge) {
        String relation = edge.is(Edge.Kind.ANTI_COLOCATION) ? " runs apart from " : edge.is(Edge.Kind.HOSTS) ? " runs on the node of "
                : !edge.is(Edge.Kind.ORDER) ? " runs with " : edge.is(Edge.Kind.COLOCATION) ? " starts after and runs with "
                : " starts after ";
        return graph.vertex(edge.to()).name() + relation + graph.vertex(edge.from()).name()
                + (edge.labels().isEmpty() ? "" : " (" + edge.label() + ")");
    }

    private Group label(Route route, Rect place) {
        Sketch sketch = new Sketch();
        EdgeLook look = look(route);
        sketch.add(new Shape.Fill(place, Token.SITE));
        sketch.text(place.x(), place.y() + 11, route.edge().label(), Sketch.SMALL, route.edge().is(Edge.Kind.LOOP) ? Token.ERROR
                : look.tone() == EdgeLook.Tone.DIMMED ? Token.MUTED : look.ink(Token.MUTED), place.right());
        return sketch.group(id("label", route.edge()), name(route.edge()), Layer.LABELS, place);
    }

    private Group box(BoxLook box) {
        Set<String> members = box.content().members().stream()
                .filter(name -> diagram.facts().resources().find(name).map(Resource::id).filter(emphasis.ids()::contains).isPresent())
                .collect(Collectors.toSet());
        return box.draw(emphasis.selected().contains(box.vertex().key()), emphasis.isRelated(box.vertex().key()), members);
    }

    private Group junction(String key, Rect bounds) {
        Sketch sketch = new Sketch();
        sketch.rounded(bounds, 2, emphasis.selected().contains(key) || emphasis.isRelated(key) ? Token.ACCENT : Token.ORDER);
        return sketch.group(key, "Resource set", Layer.ELEMENTS, bounds);
    }
}
