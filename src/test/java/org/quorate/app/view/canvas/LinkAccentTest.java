package org.quorate.app.view.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.shape.Rectangle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.drawing.LinkPoints;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Statement;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.Host;

/// What is nothing but its links shows by them that it is selected.
@ExtendWith(WindowExtension.class)
class LinkAccentTest {

    @Test
    void aConstraintThatIsSelectedElsewhereHasItsLinksMarked(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(3).links(1).fenceEach().resource("web").resource("db").order("db", "web").design());
        window.run(Command.OVERLAY_SERVICES);
        Frames.pass();
        Link link = drawn(window).stream().filter(each -> each.caption().equals("db before web")).findFirst().orElseThrow();
        assertThat(isMarked(window, link)).isFalse();
        window.select(link.states().element().orElseThrow());
        Frames.pass();
        assertThat(drawn(window)).filteredOn(each -> each.id().equals(link.id())).singleElement().matches(each -> isMarked(window, each));
    }

    @Test
    void theCablesOfASelectedMachineAreNot(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.OVERLAY_NONE);
        ElementId host = window.design().topology().named(Host.class, "node1").orElseThrow().id();
        window.select(host);
        Frames.pass();
        assertThat(drawn(window)).filteredOn(link -> link.states() instanceof Statement.Supply).isNotEmpty()
                .noneMatch(link -> isMarked(window, link));
    }

    private static CanvasView canvas(TestWindow window) {
        return window.lookup("#canvas").queryAs(CanvasView.class);
    }

    private static List<Link> drawn(TestWindow window) {
        return canvas(window).model().links().drawn();
    }

    private static boolean isMarked(TestWindow window, Link link) {
        Point middle = LinkPoints.middle(link);
        double x = canvas(window).model().viewport().screenX(middle.x());
        double y = canvas(window).model().viewport().screenY(middle.y());
        return canvas(window).lookupAll("Marks > Rectangle").stream()
                .anyMatch(node -> node instanceof Rectangle mark && mark.isVisible() && mark.contains(x, y));
    }
}
