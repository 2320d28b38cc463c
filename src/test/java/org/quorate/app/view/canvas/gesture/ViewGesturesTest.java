package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.app.view.canvas.state.Handles;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.scene.Detail;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;

class ViewGesturesTest {

    private final Bench bench = Bench.ofThreeNodes();
    private final ElementId rackA = bench.id(Rack.class, "rack-a");
    private final ElementId node1 = bench.id(Host.class, "node1");

    @Test
    void panning_moves_the_drawing_and_escape_brings_it_back() {
        Viewport before = bench.model.viewport();
        Gesture pan = new PanGesture(bench.model, Bench.pointer(100, 100));
        pan.drag(Bench.pointer(130, 90));
        assertThat(bench.model.viewport().screenX(0)).isEqualTo(before.screenX(0) + 30);
        pan.cancel();
        assertThat(bench.model.viewport()).isEqualTo(before);
    }

    @Test
    void aFittedDrawingFollowsTheScreenUntilTheUserPans() {
        bench.model.fit();
        Viewport fitted = bench.model.viewport();
        bench.model.resize(800, 500);
        assertThat(bench.model.shows(bench.model.shown().bounds())).isTrue();
        bench.model.resize(fitted.width(), fitted.height());
        assertThat(bench.model.viewport()).isEqualTo(fitted);

        bench.model.look(fitted.panned(5, 0));
        bench.model.resize(800, 500);
        assertThat(bench.model.viewport()).isEqualTo(fitted.panned(5, 0).resized(800, 500));
    }

    @Test
    void aSmallDesignIsNotMagnified() {
        bench.model.resize(8000, 6000);
        bench.model.fit();
        assertThat(bench.model.viewport().zoom()).isEqualTo(1);
    }

    @Test
    void anEditMovesAFittedDrawingOnlyIfItLeavesTheViewAndNotDuringAGesture() {
        bench.model.resize(3000, 2000);
        bench.model.fit();
        Viewport fitted = bench.model.viewport();
        ElementId rack = bench.id(Rack.class, "rack-c");
        bench.model.session().commit(Movable.move(bench.model.picture(), List.of(rack), 100, 0));
        bench.model.resize(3000, 2000);
        assertThat(bench.model.viewport()).isEqualTo(fitted);

        bench.model.hold(true);
        bench.model.session().commit(Movable.move(bench.model.picture(), List.of(rack), 3000, 0));
        bench.model.resize(3000, 2000);
        assertThat(bench.model.viewport()).isEqualTo(fitted);
        bench.model.hold(false);
        bench.model.resize(3000, 2000);
        assertThat(bench.model.shows(bench.model.shown().bounds())).isTrue();
    }

    @Test
    void a_rack_can_be_made_larger_in_one_step() {
        Rect old = bench.bounds(rackA);
        resize(old, 61, 42);
        assertThat(bench.bounds(rackA).width()).isEqualTo(Snap.toGrid(old.width() + 61));
        assertThat(bench.bounds(rackA).height()).isGreaterThan(old.height());
        assertThat(bench.model.session().steps()).containsExactly("Resize rack-a");
    }

    @Test
    void a_rack_never_becomes_smaller_than_its_content() {
        resize(bench.bounds(rackA), -200, -200);
        assertThat(bench.bounds(rackA).contains(bench.bounds(node1))).isTrue();
    }

    private void resize(Rect bounds, double dx, double dy) {
        Handles.Handle corner = new Handles.Handle(Handles.Use.RESIZE, 1, 1, bounds);
        Gesture gesture = new ResizeGesture(bench.model, rackA, corner, Bench.pointer(0, 0));
        gesture.drag(Bench.pointer(dx, dy));
        gesture.finish(Bench.pointer(dx, dy));
    }

    @Test
    void theObjectUnderThePointerHasHandlesAwayFromItsPortsAndBadge() {
        assertThat(Handles.of(bench.model)).isEmpty();
        Pointing.hover(bench.model, bench.on(node1).x(), bench.on(node1).y());
        Rect host = bench.bounds(node1);
        assertThat(Handles.of(bench.model)).hasSize(3).allMatch(handle -> handle.square(bench.model.viewport()).right() < host.right());
        Pointing.hover(bench.model, host.centerX(), host.y() - 6);
        assertThat(bench.model.hovered()).as("on the handle, outside the host").contains(node1);
        assertThat(Handles.at(bench.model, host.centerX(), host.y() - 6)).map(Handles.Handle::use).isEqualTo(Optional.of(Handles.Use.LINK));
    }

    @Test
    void alignment_lines_up_with_the_last_selected_one() {
        List<ElementId> hosts = List.of(bench.id(Host.class, "remote1"), node1);
        bench.model.session().commit(Movable.move(bench.model.picture(), List.of(hosts.getFirst()), 14, 0));
        bench.model.session().commit(Alignment.LEFT.edit(bench.model.picture(), hosts));
        assertThat(bench.bounds(hosts.getFirst()).x()).isEqualTo(bench.bounds(hosts.getLast()).x());
        assertThat(bench.model.session().steps()).containsExactly("Move remote1", "Align left");
    }

    @Test
    void distribution_leaves_the_outermost_and_spreads_the_others_evenly() {
        List<ElementId> racks = List.of(rackA, bench.id(Rack.class, "rack-b"), bench.id(Rack.class, "rack-c"));
        bench.model.session().commit(Movable.move(bench.model.picture(), List.of(racks.getLast()), 400, 0));
        bench.model.session().commit(Alignment.DISTRIBUTE_ACROSS.edit(bench.model.picture(), racks));
        double middle = (bench.bounds(racks.get(0)).centerX() + bench.bounds(racks.get(2)).centerX()) / 2;
        assertThat(bench.bounds(racks.get(1)).centerX()).isCloseTo(middle, within(1.0));
    }

    @Test
    void theFootOfTheScreenCutsNothingOfWhatIsFittedOrRevealed() {
        Bench large = Bench.of(FixedDesigns.named("scale-out-16-64-64"));
        large.model.resize(876, 631);
        large.model.fit();
        assertThat(large.model.seen().detail().depth()).as("in a window of 1366x768").isLessThanOrEqualTo(Detail.Depth.GUESTS);
        large.model.resize(790, 583 - 68);
        Rect all = large.model.shown().bounds();
        assertThat(large.model.viewport().screenY(all.bottom())).isLessThanOrEqualTo(583 - 68);
        large.model.look(Viewport.of(790, 583 - 68));
        Rect under = new Rect(100, 530, 40, 20);
        assertThat(large.model.shows(under)).isFalse();
        large.model.reveal(under);
        assertThat(large.model.viewport().screenY(under.bottom())).isLessThanOrEqualTo(583 - 68);
    }

    @Test
    void the_view_stays_while_the_design_grows() {
        Bench small = Bench.of(Design.EMPTY);
        Viewport fitted = small.model.viewport();
        for (int i = 0; i < 6; i++) {
            small.model.session().commit(Edit.put("Add", new Rack(ElementId.of("rack" + i), "rack" + i, Optional.empty())));
            if (i == 0) {
                small.model.fit();
                fitted = small.model.viewport();
            }
            assertThat(small.model.viewport()).as("rack " + i).isEqualTo(fitted);
        }
    }
}
