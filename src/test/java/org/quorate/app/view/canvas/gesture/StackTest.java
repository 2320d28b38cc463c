package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.drawing.RackRows;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Host;
import org.quorate.model.edit.Edit;

/// Hosts in a stack can be selected, and edits route the cables only if these change.
class StackTest {

    private final Bench bench = Bench.of(RackRows.TOP_OF_RACK.design(12));

    private Rect cell(String host) {
        bench.model.look(bench.model.viewport().zoomedTo(0.14));
        return bench.model.seen().show(bench.id(Host.class, host)).orElseThrow().bounds();
    }

    @Test
    void aClickOnACellSelectsItsHost() {
        Rect cell = cell("r2n7");
        bench.click(bench.at(new Point(cell.centerX(), cell.centerY())));
        assertThat(bench.model.selection().ids()).containsExactly(bench.id(Host.class, "r2n7"));
    }

    @Test
    void aClickOnTheNamesSelectsTheWholeStack() {
        Rect first = cell("r2n1");
        bench.click(bench.at(new Point(first.centerX(), first.y() - 6 / 0.14)));
        assertThat(bench.model.selection().ids()).hasSize(RackRows.HOSTS).contains(bench.id(Host.class, "r2n20"));
    }

    @Test
    void onlyAnEditOfCablesRoutesThemAgain() {
        List<CableLine> before = bench.model.seen().cables();
        Map<BoxId, Rect> boxes = bench.boxes();
        bench.model.session().commit(Edit.put("Edit", bench.get(Host.class, "r1n1").withWatchdog(Optional.of("/dev/watchdog"))));
        assertThat(bench.boxes()).containsAllEntriesOf(boxes);
        assertThat(bench.model.seen().cables()).isSameAs(before);
        bench.model.session().commit(Edit.put("Edit", bench.get(Host.class, "r1n1").withPorts(List.of())));
        assertThat(bench.model.seen().cables()).hasSize(before.size() - 1);
    }
}
