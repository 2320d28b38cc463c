package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Hyperlink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.ElementId;

/// Checks that the window changes only what the user asks for.
@ExtendWith(WindowExtension.class)
class CalmWindowTest {

    private static CanvasView canvas(TestWindow window) {
        return window.lookup("#canvas").queryAs(CanvasView.class);
    }

    private static List<Double> view(TestWindow window) {
        Frames.pass();
        Viewport viewport = canvas(window).model().viewport();
        return List.of(viewport.zoom(), viewport.left(), viewport.top());
    }

    @Test
    void panelsAndLegendsKeepTheDrawingInViewAndLeaveAZoomedOneAlone(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        List<Double> opened = view(window);
        CanvasModel model = canvas(window).model();
        double width = canvas(window).getWidth();
        List<Command> commands = List.of(Command.OVERLAY_FENCING, Command.PANEL_STACK, Command.PANEL_INSPECTOR, Command.OVERLAY_NONE);
        for (Command command : commands) {
            window.run(command);
            Frames.pass();
            assertThat(model.shows(model.shown().bounds())).as(command.id()).isTrue();
            assertThat(canvas(window).getWidth()).as("the tabs share one width").isEqualTo(width);
        }
        assertThat(view(window)).isEqualTo(opened);

        window.run(Command.ZOOM_IN);
        List<Double> zoomed = view(window);
        for (Command command : commands) {
            window.run(command);
            assertThat(view(window)).as(command.id()).isEqualTo(zoomed);
        }
    }

    @Test
    void aNoteAppearsBelowTheDrawingAndMovesNothing(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        List<Double> opened = view(window);
        window.select(ElementId.of("node1"));
        window.run(Command.DELETE);
        assertThat(view(window).getFirst()).isEqualTo(opened.getFirst());
        assertThat(window.lookup(".note").query().localToScene(0, 0).getY())
                .isGreaterThanOrEqualTo(canvas(window).localToScene(0, canvas(window).getHeight()).getY());
    }

    @Test
    void whatIfKeepsTheWholeDesignInView(TestWindow window) throws Exception {
        Designs tall = Designs.cluster().hosts(3).fenceEach().resource("ip").location("ip", "node1", "200").location("ip", "node2", "100");
        window.open(tall.design().withDiagram(new Diagram(Map.of(Designs.id("host3"), Spot.at(0, 1200)))));
        // The drawing grows when the first background results arrive.
        window.settle();
        double zoom = view(window).getFirst();
        CanvasModel model = canvas(window).model();

        window.fail("node1");
        window.run(Command.WHAT_IF_END);
        Frames.pass();
        assertThat(model.seen().boxes()).allMatch(box -> model.shows(box.bounds()));
        assertThat(model.shown().show(Designs.id("ip")).map(Placed::parent)).contains(BoxId.of(Designs.id("host2")));
        window.run(Command.WHAT_IF_MODE);
        Frames.pass();
        assertThat(view(window).getFirst()).isEqualTo(zoom);
        assertThat(model.shown().show(Designs.id("ip")).map(Placed::parent)).contains(BoxId.of(Designs.id("host1")));
    }

    @Test
    void theTimelineCountsServicesAsTheVerdictDoes(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.fail("hall-1");
        window.run(Command.WHAT_IF_END);
        assertThat(window.labels("#timeline .label")).anyMatch(text -> text.contains("6 services"));
    }

    @Test
    void theToolbarFitsIntoAWindowOf1000Pixels(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Parent toolbar = window.lookup(".toolbar").query();
        Frames.after(() -> {
            toolbar.resize(1000, toolbar.prefHeight(1000));
            toolbar.applyCss();
            toolbar.layout();
            assertThat(toolbar.getChildrenUnmodifiable()).filteredOn(Node::isVisible).isNotEmpty()
                    .allSatisfy(item -> assertThat(item.getBoundsInParent().getMaxX()).isLessThanOrEqualTo(1000));
        });
    }

    @Test
    void aNarrowListHasTheFixBelowTheMessage(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(3).fenceEach().property("no-quorum-policy", "ignore").design());
        window.settle();
        Node fix = window.lookup(".problem-line .fix-link").query();
        Parent line = fix.getParent();
        Frames.after(() -> {
            line.resize(600, line.prefHeight(600));
            line.layout();
            Node message = line.lookup(".problem-message");
            assertThat(fix.getLayoutX()).isEqualTo(message.getLayoutX());
            assertThat(fix.getLayoutY()).isGreaterThanOrEqualTo(message.getLayoutY() + message.getLayoutBounds().getHeight());
        });
    }

    @Test
    void theSidePanelsFoldToIcons(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.openPanel("palette");
        double width = canvas(window).getWidth();
        window.fire("#fold-side");
        Frames.pass();
        assertThat(canvas(window).getWidth()).isGreaterThan(width + 100);
        assertThat(window.lookup("#rail-palette").tryQuery()).isPresent();
        assertThat(window.actions().get(Command.SIDE_PANELS).onProperty().get()).isFalse();
        window.run(Command.SIDE_PANELS);
        Frames.pass();
        assertThat(canvas(window).getWidth()).isEqualTo(width);
    }

    @Test
    void viewAndSelectionSurviveAReloadButNotAnotherFile(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        List<Double> opened = view(window);
        ElementId node = ElementId.of("node1");
        window.select(node);
        window.run(Command.ZOOM_IN);
        List<Double> zoomed = view(window);

        Design first = window.design();
        window.run(Command.RELOAD);
        Frames.until(() -> window.design() != first);
        assertThat(view(window)).isEqualTo(zoomed);
        assertThat(window.selection().ids()).containsExactly(node);

        Design second = window.design();
        window.open(Files.copy(file, file.resolveSibling("other.yaml")));
        Frames.until(() -> window.design() != second);
        assertThat(view(window)).isEqualTo(opened);
        assertThat(window.selection().ids()).isEmpty();
    }

    @Test
    void aFixLinkShowsAPreviewAndChangesNothing(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(3).property("no-quorum-policy", "ignore").design());
        // The drawing grows when the first background results arrive.
        window.settle();
        double zoom = view(window).getFirst();
        Frames.after(window.lookup((Hyperlink link) -> link.getText().contains("no-quorum-policy")).queryAs(Hyperlink.class)::fire);
        window.settle();
        assertThat(view(window).getFirst()).isEqualTo(zoom);
        assertThat(window.session().steps()).isEmpty();
        window.fire("#apply-remedy");
        assertThat(window.design().topology().cluster().property("no-quorum-policy").orElse("stop")).isEqualTo("stop");
    }
}
