package org.quorate.drawing.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.analysis.paths.Route;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Captions;
import org.quorate.drawing.scene.LineParts;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.PathTrace;
import org.quorate.drawing.state.Standing;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.layout.BoxId;
import org.quorate.layout.NetworkBoxes;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;

/// Checks how the Hardware view draws cut flows, and the keys of format 4.
class PathDrawingTest {

    private static final TextMeasure FONTS = new BundledFonts();
    private static final Design ROOMS = CabledDesigns.design("mirrored-rooms");
    private static final Scene SCENE = Scene.of(ROOMS);

    private static Standings after(Design design, String... events) {
        return StandingsReading.at(Scene.of(design).arrangement(), CabledDesigns.after(design, events));
    }

    private static Stream<String> ends(Standings standings) {
        return standings.cuts().stream().map(cut -> cut.stops().getLast().element().value());
    }

    @Test
    void aCutFlowEndsAtTheFailedPart() {
        assertThat(ends(after(ROOMS, "san-a"))).containsOnly("san-a");
        assertThat(ends(after(ROOMS, "fibre"))).containsOnly("fibre");
        assertThat(ends(after(ROOMS, "array-a", "san-b"))).containsOnly("array-a", "san-b");
    }

    @Test
    void aFlowWithAnAlternativeIsNotDrawn() {
        assertThat(after(ROOMS, "array-a").cuts()).isEmpty();
        assertThat(after(CabledDesigns.design("base"), "sw0").cuts()).isEmpty();
    }

    @Test
    void aServiceIsDownUntilItsSwitchReturns() {
        BoxId app = SCENE.arrangement().show(ROOMS.topology().named(Primitive.class, "app").orElseThrow().id()).orElseThrow().id();

        assertThat(after(ROOMS, "san-a").of(app).map(Standing::state)).contains(Standing.State.UNAVAILABLE);
        assertThat(after(ROOMS, "san-a", "return:san-a").of(app)).isEmpty();
    }

    @Test
    void aFailedSwitchIsMarkedAndItsLinesAreDown() {
        Standings standings = after(ROOMS, "san-b");

        assertThat(standings.states().keySet()).containsExactly(id("san-b"));
        assertThat(linesOut(standings)).containsExactlyInAnyOrder("n2/port3 on san to san-b, down", "array-b/port1 on san to san-b, down",
                "uplink from san-b to san-a, down", "cables of san-b, down");
    }

    @Test
    void aFailedPortOrBmcIsMarkedAtItsCable() {
        assertThat(linesOut(after(ROOMS, "n2/port2"))).containsExactly("n2/port2 on public to sw-b, failed");
        assertThat(linesOut(after(ROOMS, "n2/bmc"))).containsExactly("n2/bmc on bmc to sw-b, failed");
        assertThat(after(ROOMS, "n2/port2").of(id("n2"))).contains(new Standing(Standing.State.DEGRADED, "port2 failed"));
    }

    @Test
    void aFailedNetworkOrSiteLinkTakesOnlyItsOwnLinesDown() {
        Standings network = after(ROOMS, "network:bmc");

        assertThat(linesOut(network)).containsExactlyInAnyOrder("n1/bmc on bmc to sw-a, down", "n2/bmc on bmc to sw-b, down");
        assertThat(network.states()).containsKey(NetworkBoxes.inList(ElementId.of("bmc")));
        assertThat(linesOut(after(ROOMS, "out-of-band"))).hasSize(2).allMatch(line -> line.startsWith("site link out-of-band"));
    }

    @Test
    void aCableThatIsDownIsDashedAndHasASign() {
        Drawing drawing = new Drawing(SCENE, FONTS, new Prospect(after(ROOMS, "san-b"), Optional.empty()));
        Link cable = drawing.lines(View.at(1), LinkSet.NONE).stream().filter(link -> link.id().equals(id("n2").part("cable/port3")))
                .findFirst().orElseThrow();

        assertThat(drawing.look(cable, View.at(1)).flatMap(group -> group.shapes().stream())).anyMatch(Shape.Glyph.class::isInstance)
                .filteredOn(Shape.Line.class::isInstance).isNotEmpty().noneMatch(line -> ((Shape.Line) line).dash().isSolid());
    }

    private static BoxId id(String name) {
        return BoxId.of(ElementId.of(name));
    }

    private static Stream<String> linesOut(Standings standings) {
        return new Drawing(SCENE, FONTS, new Prospect(standings, Optional.empty())).lines(View.at(1), LinkSet.NONE).stream()
                .filter(link -> link.state().isOut()).map(Link::caption);
    }

    /// Returns the pieces of a path from a port of n1 to a port of another object.
    private static PathCourse.Pieces course(Scene scene, int firstPort, List<String> between, String last, int lastPort) {
        List<PathTrace.Stop> stops = new ArrayList<>(List.of(port("n1", firstPort)));
        between.forEach(name -> stops.add(new PathTrace.Stop(ElementId.of(name), Optional.empty())));
        stops.add(port(last, lastPort));
        return pieces(scene, new PathTrace(stops, Route.Status.WORKS, ""));
    }

    private static PathCourse.Pieces pieces(Scene scene, PathTrace trace) {
        return new PathCourse(scene, View.at(1), new PathLegs(scene.seen(View.at(1)), View.at(1))).of(trace);
    }

    private static PathTrace.Stop port(String element, int number) {
        return new PathTrace.Stop(ElementId.of(element), Optional.of(Part.port(ElementId.of(element), number)));
    }

    private static List<Point> route(Scene scene, String from, CableLine.Kind kind, int index) {
        return scene.seen(View.at(1)).cables().stream().filter(line -> line.from().equals(id(from)) && line.kind() == kind)
                .sorted(Comparator.comparingDouble(line -> line.points().getFirst().y())).toList().get(index).wholeRoute();
    }

    @Test
    void aPathRunsOnItsCablesAndUplinks() {
        PathCourse.Pieces path = course(SCENE, 3, List.of("san-a", "fibre", "san-b"), "array-b", 1);

        assertThat(path.unstated()).isEmpty();
        assertThat(path.stated()).contains(route(SCENE, "n1", CableLine.Kind.CABLE, 2),
                route(SCENE, "san-b", CableLine.Kind.UPLINK, 0).reversed(), route(SCENE, "array-b", CableLine.Kind.CABLE, 0).reversed());
    }

    @Test
    void aPathLeavesItsFirstPortAlsoAfterAnotherBox() {
        List<PathTrace.Stop> stops = List.of(new PathTrace.Stop(ElementId.of("array-a"), Optional.empty()), port("n1", 1),
                new PathTrace.Stop(ElementId.of("sw-a"), Optional.empty()));

        assertThat(pieces(SCENE, new PathTrace(stops, Route.Status.WORKS, "")).stated())
                .contains(route(SCENE, "n1", CableLine.Kind.CABLE, 0));
    }

    @Test
    void betweenASwitchAndASiteLinkNoCableIsStated() {
        PathCourse.Pieces path = course(SCENE, 1, List.of("sw-a", "fibre", "sw-b"), "n2", 1);

        assertThat(path.unstated()).hasSize(2);
        CableSpace cables = CableSpace.in(SCENE.arrangement().bounds(), SCENE.seen(View.at(1)));
        assertThat(path.unstated().stream().flatMap(LineParts::parts)).noneMatch(part -> cables.isFollowedBy(part, 4));
    }

    @Test
    void aPathFromAnOpenPortContinuesFromItsQuestionMark() {
        Scene scene = Scene.of(CabledDesigns.design("mirrored-rooms", "public, through: sw-a}, {network: san, through: san-a}",
                "public, through: sw-a}, {network: san}"));
        PathCourse.Pieces path = course(scene, 3, List.of("san-a"), "array-a", 1);
        List<Point> stub = route(scene, "n1", CableLine.Kind.OPEN, 0);

        assertThat(path.stated()).contains(stub);
        assertThat(path.unstated()).singleElement().matches(leg -> Link.length(leg.getFirst(), stub.getLast()) < 30);
    }

    @Test
    void theTraceOfAFlowNamesThePortsOfHostsAndStorage() {
        assertThat(after(ROOMS, "array-a", "san-b").cuts()).map(PathTrace::stops).anySatisfy(stops -> assertThat(stops)
                .endsWith(port("n1", 3), new PathTrace.Stop(ElementId.of("san-a"), Optional.empty()), port("array-a", 1)));
    }

    @Test
    void aFailedNetworkCutsAPathAtItsPort() {
        Point port = SCENE.arrangement().find(id("n1")).orElseThrow().port(2);

        assertThat(after(ROOMS, "network:san").cuts()).isNotEmpty()
                .allSatisfy(cut -> assertThat(pieces(SCENE, cut).tip()).hasValueSatisfying(tip -> assertThat(tip.y()).isEqualTo(port.y())));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.4, 0.7, 1})
    void theReasonCoversNoObject(double zoom) {
        Standings standings = after(ROOMS, "san-a");
        DisplayList list = new Drawing(SCENE, FONTS, new Prospect(standings, Optional.empty())).list(View.at(zoom), LinkSet.NONE);
        Rect card = list.groups().stream().filter(group -> group.name().equals(standings.cuts().getFirst().reason())).findFirst()
                .orElseThrow().bounds();

        assertThat(SCENE.seen(list.view()).in(card)).noneMatch(box -> Captions.layer(box.kind()) == Group.Layer.ELEMENTS);
    }

    @Test
    void mirrorsServersUplinksAndParallelLinksAreVisible() {
        Design design = CabledDesigns.design("mirrored-rooms", "  storage:", "  storage:\n    - {name: target, place: n2}");
        Drawing drawing = new Drawing(Scene.of(design), FONTS);
        List<Link> links = drawing.lines(View.at(1), LinkSet.all());

        assertThat(drawing.list(View.at(1), LinkSet.NONE).groups().stream().flatMap(group -> group.shapes().stream())
                .map(shape -> shape instanceof Shape.Text text ? text.text() : "").collect(Collectors.joining(" ")))
                .contains("storage on n2", "mirror of array-a", "mirrored", "→ san-a");
        assertThat(links).map(Link::caption).contains("array-a is mirrored on array-b", "target is served by n2");
        assertThat(links).filteredOn(link -> link.kind() == LinkKind.SITES).map(Link::route).hasSize(2 * 2).doesNotHaveDuplicates();
    }
}
