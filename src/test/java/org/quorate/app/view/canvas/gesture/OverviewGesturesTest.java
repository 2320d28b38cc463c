package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.app.TestWindow;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.drawing.scene.Detail;
import org.quorate.drawing.scene.Overlay;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Note;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;

/// Gestures on a farm of 45 hosts, whose overview differs much from its layout at 100 %.
class OverviewGesturesTest {

    private final Bench bench = Bench.of(TestWindow.read(Path.of("src/test/resources/cases/canvas/farm.yaml")));

    @BeforeEach
    void fit() {
        bench.model.resize(848, 582);
        bench.model.fit();
        bench.model.look(bench.model.viewport().zoomedTo(0.25));
        assertThat(bench.model.seen().detail().isOverview()).isTrue();
    }

    private ElementId host(int number) {
        return bench.id(Host.class, "remote" + number);
    }

    private Rect painted(ElementId id) {
        return Painted.of(bench.model).bounds(id);
    }

    @Test
    void aCloseBoxSelectsTheHostsThatLieInIt() {
        for (List<Integer> rack : List.of(List.of(29, 33, 37), List.of(30, 34, 38), List.of(35, 39))) {
            List<ElementId> hosts = rack.stream().map(this::host).toList();
            Rect box = hosts.stream().map(this::painted).reduce(Rect::union).orElseThrow().grown(4);
            bench.model.selection().clear();

            bench.drop(bench.at(new Point(box.x(), box.y())), bench.at(new Point(box.right(), box.bottom())));

            assertThat(bench.model.selection().ids()).containsExactlyInAnyOrderElementsOf(hosts);
        }
    }

    @Test
    void aHostLandsBetweenTheHostsWhereItIsDropped() {
        Rect from = painted(host(1));
        Rect upper = painted(host(25));
        Pointer to = bench.at(new Point(upper.centerX(), upper.bottom() + 2));

        bench.drop(bench.at(new Point(from.centerX(), from.centerY())), Bench.with(to, false, true, true));

        assertThat(Stream.of(25, 1, 29).map(number -> painted(host(number)).y()).toList()).isSorted();
    }

    @Test
    void aHostThatIsDroppedInAnotherRackTakesThePlaceOfTheHostThere() {
        Rect from = painted(host(1));
        Rect taken = painted(host(26));

        bench.drop(bench.at(new Point(from.centerX(), from.centerY())), bench.at(new Point(taken.centerX(), taken.centerY())));

        assertThat(bench.get(Host.class, "remote1").place()).contains(bench.id(Rack.class, "rack-3"));
        assertThat(Stream.of(22, 1, 26).map(number -> painted(host(number)).y()).toList()).isSorted();
    }

    @Test
    void theNetworkOverlayStoresNoneOfItsWiderPositions() {
        ElementId last = bench.id(Rack.class, "rack-4");
        List<Rect> others = Stream.of("rack-2", "rack-3").map(name -> bench.bounds(bench.id(Rack.class, name))).toList();
        Rect before = bench.bounds(last);
        bench.model.overlay(Overlay.NETWORK);
        bench.model.look(bench.model.viewport().zoomedTo(1));

        bench.drop(bench.on(last), Bench.with(Bench.moved(bench.on(last), 0, 100), false, true, true));
        bench.model.overlay(Overlay.NONE);

        assertThat(bench.bounds(last)).isEqualTo(before.moved(0, 100));
        assertThat(Stream.of("rack-2", "rack-3").map(name -> bench.bounds(bench.id(Rack.class, name)))).isEqualTo(others);
    }

    @Test
    void aNoteOnARackTakesNoNamesAway() {
        Detail before = bench.model.seen().detail();
        Rect rack = painted(bench.id(Rack.class, "rack-4"));

        new PaletteGesture(bench.model, bench, PaletteItem.NOTE, () -> {}).finish(bench.at(new Point(rack.centerX(), rack.centerY())));
        ElementId note = bench.model.selection().primary().orElseThrow();
        bench.model.session().commit(Edit.put("Edit", new Note(note, "note1", "This rack moves to the new hall. ".repeat(6))));

        assertThat(bench.model.seen().detail()).isEqualTo(before);
        assertThat(painted(bench.id(Rack.class, "rack-4"))).isEqualTo(rack);

        Rect from = painted(note);
        Pointer grip = bench.at(new Point(from.centerX(), from.centerY()));
        bench.drop(grip, Bench.with(Bench.moved(grip, 0, 8), false, true, false));
        assertThat(Math.hypot(painted(note).x() - from.x(), painted(note).y() - from.y()) * 0.25).as("it moves from where it is drawn")
                .isLessThan(20);
    }

    @Test
    void aNewRackLandsOnTheSideWhereItIsDropped() {
        ElementId last = bench.id(Rack.class, "rack-4");
        Rect beside = painted(last);

        new PaletteGesture(bench.model, bench, PaletteItem.RACK, () -> {}).finish(bench.at(new Point(beside.right() + 80, beside.y()
                + 80)));

        assertThat(painted(bench.model.selection().primary().orElseThrow()).x()).isGreaterThan(painted(last).right());
    }
}
