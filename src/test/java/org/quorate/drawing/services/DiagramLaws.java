package org.quorate.drawing.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.drawing.shape.Group;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Route;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceLayout;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.model.Diagram.Point;

/// Checks that every dependency of a diagram can be followed.
final class DiagramLaws {

    private DiagramLaws() {
    }

    static ServicesDiagram whole(Facts facts) {
        return new ServicesDiagram(facts, List.of(), ServiceOptions.WHOLE, new RowCache());
    }

    /// No boxes overlap. Each edge has a route that ends at its boxes and passes through none.
    static void holdFor(ServicesDiagram diagram) {
        ServiceLayout layout = diagram.layout();
        List<Rect> boxes = List.copyOf(layout.boxes().values());
        assertThat(boxes).hasSameSizeAs(diagram.outline().graph().vertices());
        assertThat(boxes).allMatch(box -> boxes.stream().filter(box::overlaps).count() == 1, "overlaps no other box");
        assertThat(boxes).allMatch(layout.bounds()::contains, "is inside the diagram");
        assertThat(layout.routes()).extracting(Route::edge).isEqualTo(diagram.outline().graph().edges());
        for (Route route : layout.routes()) {
            List<Point> points = route.points();
            assertThat(layout.box(route.edge().from()).orElseThrow().grown(1).contains(points.getFirst().x(), points.getFirst().y()))
                    .as("start of %s", route).isTrue();
            assertThat(layout.box(route.edge().to()).orElseThrow().grown(1).contains(points.getLast().x(), points.getLast().y()))
                    .as("end of %s", route).isTrue();
            for (int i = 1; i < points.size(); i++) {
                Rect stretch = new Route(route.edge(), points.subList(i - 1, i + 1), route.label()).bounds();
                assertThat(boxes.stream().filter(box -> box.grown(-1).overlaps(stretch))).as("boxes crossed by %s", route).isEmpty();
            }
        }
        assertThat(new ServicesDrawing(diagram, Set.of(), ServicesDrawing.Use.EDITING).list().groups()).extracting(Group::id)
                .doesNotHaveDuplicates();
    }
}
