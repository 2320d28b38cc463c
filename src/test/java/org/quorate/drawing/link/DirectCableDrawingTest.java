package org.quorate.drawing.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Route;
import org.quorate.app.TestWindow;
import org.quorate.drawing.DiffDrawings;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.CableState;
import org.quorate.drawing.state.PathTrace;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.DirectCable;
import org.quorate.model.edit.DirectCables;

class DirectCableDrawingTest {

    private static final View FULL = View.at(1);

    private final Design design = TestWindow.read(Path.of("src/test/resources/canvas/direct-cables.yaml"));
    private final Scene scene = Scene.of(design);

    @Test
    void aCorosyncPathFollowsTheCableInBothDirections() {
        List<Point> cable = scene.seen(FULL).cables().stream().filter(line -> line.kind() == CableLine.Kind.DIRECT)
                .filter(line -> line.lead().cables().getFirst().label().equals("ring1")).findFirst().orElseThrow().points();
        List<Node> nodes = scene.facts().nodes().clusterNodes();

        assertThat(routes(nodes.getFirst(), nodes.getLast())).contains(cable).doesNotContain(cable.reversed());
        assertThat(routes(nodes.getLast(), nodes.getFirst())).contains(cable.reversed()).doesNotContain(cable);
    }

    private List<List<Point>> routes(Node from, Node to) {
        Facts facts = scene.facts();
        Route route = org.quorate.analysis.paths.Routes.of(facts).of(Flows.of(facts).membership(from, to).getLast());
        PathCourse course = new PathCourse(scene, FULL, new PathLegs(scene.seen(FULL), FULL));
        List<PathCourse.Pieces> pieces = PathTrace.of(route, route.state(FaultTree.of(facts).outage(List.<Part>of())), "", facts).stream()
                .map(course::of).toList();
        assertThat(pieces).flatMap(PathCourse.Pieces::unstated).allMatch(List::isEmpty);
        return pieces.stream().flatMap(each -> each.stated().stream()).toList();
    }

    @Test
    void aComparisonMarksTheCableOnce() {
        Scene without = Scene.of(DirectCables.disconnect(DirectCable.all(design.topology()).getFirst()).apply(design));

        assertThat(statesOfRing(DiffDrawings.of(scene, without, List.of(), new BundledFonts()).over())).containsExactly(CableState.REMOVED);
        assertThat(statesOfRing(DiffDrawings.of(without, scene, List.of(), new BundledFonts()).over())).containsExactly(CableState.MOVED);
    }

    private static List<CableState> statesOfRing(Drawing drawing) {
        return drawing.lines(FULL, LinkSet.NONE).stream().filter(link -> link.caption().contains("on ring1 to ctl")).map(Link::state)
                .toList();
    }
}
