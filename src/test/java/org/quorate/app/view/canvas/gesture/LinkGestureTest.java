package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.drawing.LinkPoints;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Overlay;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Primitive;

/// Links are things that can be pointed at, selected, put elsewhere and removed.
class LinkGestureTest {

    private final Bench bench = Bench.ofThreeNodes();
    private final ElementId level = bench.id(FencingLevel.class, "fl-node1-1");

    /// What the view does in each frame, with the fencing overlay.
    @BeforeEach
    void show() {
        bench.model.overlay(Overlay.FENCING);
        bench.lines();
    }

    private Link link() {
        return bench.model.links().drawn().stream().filter(link -> link.caption().equals("fence-node1 fences node1, level 1")).findFirst()
                .orElseThrow();
    }

    private Pointer at(Point world) {
        return bench.at(world);
    }

    private void click(Pointer pointer) {
        new LinkGesture(bench.model, bench, LinkGesture.at(bench.model, pointer).orElseThrow(), pointer).finish(pointer);
    }

    @Test
    void a_link_is_hit_beside_its_line_and_not_where_a_machine_lies_over_it() {
        Pointer middle = at(LinkPoints.middle(link()));
        assertThat(LinkGesture.at(bench.model, Bench.moved(middle, 3, 0))).contains(link());
        assertThat(LinkGesture.at(bench.model, Bench.moved(middle, 40, 0))).isEmpty();
        assertThat(LinkGesture.at(bench.model, bench.on(bench.id(Host.class, "node1")))).isEmpty();
    }

    @Test
    void a_click_selects_what_the_link_says_and_removing_it_leaves_both_ends() {
        click(at(LinkPoints.middle(link())));
        assertThat(bench.model.selection().ids()).containsExactly(level);
        assertThat(bench.model.links().selected()).contains(link());
        Design before = bench.design();
        bench.model.session().commit(bench.model.links().removal(link()));
        assertThat(bench.design().topology().find(level)).isEmpty();
        assertThat(bench.design().topology().elements()).hasSize(before.topology().elements().size() - 1);
    }

    @Test
    void an_end_is_dragged_to_another_device() {
        click(at(LinkPoints.middle(link())));
        Pointer end = at(link().route().getLast());
        Pointer other = bench.on(bench.id(Primitive.class, "fence-remote1"));
        LinkGesture drag = new LinkGesture(bench.model, bench, link(), end);
        drag.drag(other);
        assertThat(bench.model.feedback().link().orElseThrow().targets()).contains(bench.bounds(bench.id(Primitive.class, "fence-node3")))
                .doesNotContain(bench.bounds(bench.id(Host.class, "node2")));
        assertThat(bench.model.feedback().target().orElseThrow().sentence()).isEqualTo("fl-node1-1 connects to fence-remote1");
        drag.finish(other);
        assertThat(bench.get(FencingLevel.class, "fl-node1-1").devices()).containsExactly("fence-remote1");
        assertThat(bench.model.session().steps()).hasSize(1);
    }

    private List<Point> route() {
        show();
        return link().route();
    }

    @Test
    void the_middle_is_dragged_from_lane_to_lane_and_the_design_keeps_it() {
        click(at(LinkPoints.middle(link())));
        List<Point> before = link().route();
        Pointer middle = at(LinkPoints.middle(link()));
        LinkGesture drag = new LinkGesture(bench.model, bench, link(), middle);
        drag.drag(Bench.moved(middle, 16, 60));
        assertThat(bench.model.links().shown().orElseThrow().route().get(1).x()).as("shown before it is let go")
                .isEqualTo(before.get(1).x() + 14);
        drag.finish(Bench.moved(middle, 16, 60));
        assertThat(route()).as("two lanes to the right, ends and corridor as they were").containsExactly(before.getFirst(),
                new Point(before.get(1).x() + 14, before.get(1).y()), new Point(before.get(2).x() + 14, before.get(2).y()), before.get(3),
                before.get(4));
        assertThat(bench.design().diagram().spots()).extractingByKey(bench.id(Host.class, "node1")).extracting(Diagram.Spot::lanes)
                .isEqualTo(Map.of("fencing 1", List.of(2, 0)));
        bench.model.session().commit(bench.model.links().release().orElseThrow());
        assertThat(route()).isEqualTo(before);
        assertThat(bench.model.links().release()).isEmpty();
    }

    private void turn(Point world) {
        Pointer pointer = at(world);
        bench.model.session().commit(bench.model.links().turn(pointer.x(), pointer.y()).orElseThrow());
    }

    @Test
    void a_bend_is_added_dragged_and_taken_away() throws UnusableFileException {
        click(at(LinkPoints.middle(link())));
        List<Point> before = link().route();
        Point place = new Point(before.get(1).x(), Math.floor(before.get(1).y() + (before.get(2).y() - before.get(1).y()) * 0.3));
        turn(place);
        assertThat(route()).as("nothing runs elsewhere yet").containsOnlyOnceElementsOf(before).hasSize(before.size() + 2);
        Point bend = link().route().get(2);
        assertThat(bend.x()).isEqualTo(place.x());
        assertThat(bend.y()).isCloseTo(place.y(), within(2.0));
        LinkGesture drag = new LinkGesture(bench.model, bench, link(), at(bend));
        drag.drag(Bench.moved(at(bend), 15, 0));
        drag.finish(Bench.moved(at(bend), 15, 0));
        assertThat(route()).as("up to the bend in another lane, from there where it was").containsExactly(before.getFirst(),
                new Point(before.get(1).x() + 14, before.get(1).y()),
                new Point(bend.x() + 14, bend.y()), bend, before.get(2), before.get(3), before.get(4));
        turn(new Point(before.get(1).x(), Math.floor((bend.y() + before.get(2).y()) / 2)));
        assertThat(route()).as("a second one behind it").hasSize(before.size() + 4).containsSubsequence(new Point(bend.x() + 14, bend.y()),
                bend);
        String text = DesignText.print(bench.design(), Comments.NONE);
        assertThat(text).contains("bends:");
        assertThat(DesignText.parse("a design", text).design().diagram()).isEqualTo(bench.design().diagram());
        turn(new Point(bend.x() + 14, bend.y()));
        assertThat(route()).as("the first one is gone").hasSize(before.size() + 2);
        bench.model.session().commit(bench.model.links().release().orElseThrow());
        assertThat(route()).isEqualTo(before);
        while (bench.model.session().undoLabel().isPresent()) {
            bench.model.session().undo();
        }
        assertThat(route()).isEqualTo(before);
        assertThat(DesignText.print(bench.design(), Comments.NONE)).doesNotContain("bends:", "lanes:");
    }

    @Test
    void a_bend_is_added_at_the_middle_and_taken_away_by_keys() {
        click(at(LinkPoints.middle(link())));
        List<Point> before = link().route();
        Pointer corner = at(before.get(2));
        assertThat(bench.model.links().turn(corner.x(), corner.y())).as("a corner of its own stays").isEmpty();
        bench.model.links().hold(1);
        bench.model.links().hold(1);
        bench.model.links().hold(1);
        bench.model.session().commit(bench.model.links().turn(bench.model.links().held().orElseThrow()).orElseThrow());
        assertThat(route()).hasSize(before.size() + 2);
        while (!bench.model.links().held().orElseThrow().place().equals(link().route().get(2))) {
            bench.model.links().hold(1);
        }
        bench.model.session().commit(bench.model.links().turn(bench.model.links().held().orElseThrow()).orElseThrow());
        assertThat(route()).isEqualTo(before);
    }

    @Test
    void a_bend_moves_both_parts_that_meet_there() {
        click(at(LinkPoints.middle(link())));
        List<Point> before = link().route();
        Pointer bend = at(before.get(2));
        LinkGesture drag = new LinkGesture(bench.model, bench, link(), bend);
        drag.finish(bend);
        drag = new LinkGesture(bench.model, bench, link(), bend);
        drag.drag(Bench.moved(bend, 8, 15));
        drag.finish(Bench.moved(bend, 8, 15));
        assertThat(route().get(2)).isEqualTo(new Point(before.get(2).x() + 7, before.get(2).y() + 14));
        assertThat(route().getFirst()).isEqualTo(before.getFirst());
        assertThat(route().getLast()).isEqualTo(before.getLast());
    }
}
