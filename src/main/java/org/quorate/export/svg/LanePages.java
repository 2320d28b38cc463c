package org.quorate.export.svg;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.drawing.services.ServicesDrawing;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Palette;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Lane;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceGraph;
import org.quorate.layout.services.ServiceLayout;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.layout.services.Vertex;
import org.quorate.model.Design;
import org.quorate.model.Resource;

/// Cuts the Services view into pictures that fit a page: lane by lane, and a large lane between its columns and rows.
public final class LanePages {

    /// An SVG element, with its width in pixels.
    public record Part(String svg, double width) {
    }

    /// @param parts from left to right, then from top to bottom
    /// @param folds the members of each folded box
    /// @param needs the dependencies on other lanes, as sentences
    public record Strip(String name, List<Part> parts, List<List<String>> folds, List<String> needs) {
    }

    private final ServicesDiagram diagram;
    private final ServicesDrawing drawing;
    private final DisplayList list;
    private int pictures;

    public LanePages(Design design, Facts facts) {
        diagram = new ServicesDiagram(facts, List.of(), ServiceOptions.WHOLE, new RowCache());
        drawing = new ServicesDrawing(diagram, Set.of(), ServicesDrawing.Use.PICTURE);
        list = drawing.list();
    }

    /// Returns the lanes for pages of a size in pixels.
    public List<Strip> lanes(double width, double height) {
        return diagram.layout().rows().stream().map(row -> strip(row, width, height)).toList();
    }

    public Optional<Part> legend(double width) {
        return drawing.legend(width).map(legend -> part(legend.bounds(), List.of(legend), "Legend"));
    }

    private Strip strip(ServiceLayout.Row row, double width, double height) {
        Lane lane = row.lane();
        Rect inside = new Rect(row.bounds().x() + 1, row.bounds().y() + ServiceLayout.TITLE - 8, row.bounds().width() - 2,
                row.bounds().height() - ServiceLayout.TITLE + 6);
        List<Group> groups = list.groups().stream()
                .filter(group -> group.bounds().overlaps(inside) && !group.bounds().contains(inside.grown(1))).toList();
        List<Rect> solid = groups.stream().filter(group -> group.layer() != Group.Layer.LINKS).map(Group::bounds).toList();
        double right = Math.min(inside.right(), groups.stream().mapToDouble(group -> group.bounds().right()).max().orElse(inside.right()));
        List<Double> xs = cuts(inside.x(), right, width, solid, Rect::x, Rect::right);
        List<Double> ys = cuts(inside.y(), inside.bottom(), height, solid, Rect::y, Rect::bottom);
        List<Part> parts = new ArrayList<>();
        for (int y = 1; y < ys.size(); y++) {
            for (int x = 1; x < xs.size(); x++) {
                Rect area = new Rect(xs.get(x - 1), ys.get(y - 1), xs.get(x) - xs.get(x - 1), ys.get(y) - ys.get(y - 1));
                List<Group> seen = groups.stream().filter(group -> group.bounds().overlaps(area)).toList();
                if (seen.stream().anyMatch(group -> group.layer() != Group.Layer.LINKS)) {
                    parts.add(part(area, seen, lane.name()));
                }
            }
        }
        List<List<String>> folds =
                lane.vertices().stream().filter(Vertex::isFold).map(box -> box.resources().stream().map(Resource::name).toList()).toList();
        return new Strip(lane.name(), parts, folds, needs(lane));
    }

    private List<String> needs(Lane lane) {
        ServiceGraph graph = diagram.outline().graph();
        Set<String> own = lane.vertices().stream().map(Vertex::key).collect(Collectors.toSet());
        return lane.vertices().stream().flatMap(vertex -> graph.at(vertex.key()).stream()).filter(edge -> !own.contains(edge.from()))
                .map(drawing::name).toList();
    }

    /// Cuts before the first thing that does not fit, unless that thing is too large for a page anyway.
    private static List<Double> cuts(double from, double to, double most, List<Rect> solid, ToDoubleFunction<Rect> start,
            ToDoubleFunction<Rect> end) {
        List<Double> cuts = new ArrayList<>(List.of(from));
        while (to - cuts.getLast() > most) {
            double last = cuts.getLast();
            double limit = last + most;
            cuts.add(Stream.concat(Stream.of(limit), solid.stream().map(start::applyAsDouble))
                    .filter(cut -> cut > last + most / 3 && cut <= limit)
                    .min(Comparator
                            .comparingLong((Double cut) -> solid.stream()
                                    .filter(rect -> start.applyAsDouble(rect) < cut && cut < end.applyAsDouble(rect)).count())
                            .thenComparing(Comparator.reverseOrder()))
                    .orElse(limit));
        }
        cuts.add(to);
        return cuts;
    }

    private Part part(Rect area, List<Group> groups, String title) {
        pictures++;
        String svg = new SvgPainter(Palette.PRINT, 1, 0, "lane" + pictures + "-").paint(new DisplayList(list.view(), area, groups), title,
                "Services view");
        return new Part(svg.substring(svg.indexOf("<svg")), area.width());
    }
}
