package org.quorate.app.view.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.mode.lesson.LessonRoom;
import org.quorate.app.view.canvas.gesture.Pointing;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram;
import org.quorate.model.ElementId;

/// The main sample in a window of 1366x768, with and without the labels of its ports.
@ExtendWith(WindowExtension.class)
class NetworkOverlayTest {
    private static CanvasModel openSample(TestWindow window) throws Exception {
        Frames.after(() -> {
            window.stage().setWidth(1366);
            window.stage().setHeight(768);
        });
        window.open(TestWindow.read(Path.of("samples/three-node-remotes-guests.yaml")));
        window.run(Command.OVERLAY_NONE);
        window.run(Command.FIT);
        window.settle();
        return window.lookup("#canvas").queryAs(CanvasView.class).model();
    }

    private static List<Shape.Text> texts(CanvasModel model) {
        Scene scene = new Scene(model.picture().design(), model.picture().facts(), model.picture().seen(View.at(1)), List.of());
        return new Drawing(scene, new BundledFonts()).list(model.view(), LinkSet.NONE).groups().stream()
                .flatMap(group -> group.shapes().stream())
                .flatMap(shape -> shape instanceof Shape.Text text ? Stream.of(text) : Stream.empty()).toList();
    }

    private static void pointAt(CanvasModel model, double worldX, double worldY) {
        Frames.after(() -> Pointing.hover(model, model.viewport().screenX(worldX), model.viewport().screenY(worldY)));
        Frames.pass();
    }

    @Test
    void theSampleFitsWithItsRoleLinesAndNamesOfTwelvePixels(TestWindow window) throws Exception {
        CanvasModel model = openSample(window);
        List<String> names = List.of("node1", "node2", "node3", "remote1", "remote2", "guest1", "guest2", "guest3", "guest4", "web-1",
                "db-3", "backup-1", "sw-1", "san-1", "rack-a", "pdu-a1");

        assertThat(model.viewport().width()).as("beside the palette and the inspector").isLessThan(870);
        assertThat(model.shows(model.shown().bounds())).isTrue();
        assertThat(texts(model)).filteredOn(text -> names.contains(text.text())).hasSameSizeAs(names)
                .allMatch(text -> text.font().size() * model.viewport().zoom() > 11.999);
        List<String> words = texts(model).stream().map(Shape.Text::text).toList();
        assertThat(words).filteredOn("cluster node · 1 vote"::equals).hasSize(3);
        assertThat(words).filteredOn("remote node · no vote"::equals).hasSize(2);
        assertThat(words).filteredOn("guest node"::equals).hasSize(4);
        assertThat(words).noneMatch(text -> text.contains("→"));
    }

    @Test
    void pointingShowsLabelsAndMovesNothing(TestWindow window) throws Exception {
        CanvasModel model = openSample(window);
        List<Placed> before = model.seen().boxes();
        Placed host = model.seen().show(ElementId.of("remote1")).orElseThrow();
        Node labels = window.lookup("#canvas-port-labels").query();

        pointAt(model, host.bounds().centerX(), host.bounds().y() + 20);
        assertThat(labels.isVisible()).isTrue();
        assertThat(labels.getAccessibleText()).isEqualTo("service → sw-1, service → sw-2, BMC → sw-m1");
        pointAt(model, host.port(2).x() + 20, host.port(2).y());
        assertThat(labels.getAccessibleText()).isEqualTo("BMC → sw-m1");
        assertThat(model.seen().boxes()).isEqualTo(before);

        Rect all = model.shown().bounds();
        pointAt(model, all.x() - 5, all.y() - 5);
        assertThat(labels.isVisible()).isFalse();
    }

    @Test
    void theOverlayLabelsEveryPortAndStoresNoPosition(TestWindow window) throws Exception {
        CanvasModel model = openSample(window);
        List<Placed> before = List.copyOf(model.shown().boxes());

        window.run(Command.OVERLAY_NETWORK);
        Frames.pass();
        assertThat(texts(model)).filteredOn(text -> text.text().matches("[a-zA-Z]\\w* → sw-.*")).hasSize(29);
        Frames.after(model::storePositions);
        window.run(Command.OVERLAY_NONE);

        assertThat(window.design().diagram()).isEqualTo(Diagram.EMPTY);
        assertThat(model.shown().boxes()).containsExactlyElementsOf(before);
    }

    @Test
    void onlyALessonAboutNetworksTurnsTheOverlayOn(TestWindow window) throws Exception {
        CanvasModel model = window.lookup("#canvas").queryAs(CanvasView.class).model();
        LessonRoom room = new LessonRoom(window);

        room.open("14-a-hidden-dependency");
        assertThat(model.overlay()).isEqualTo(Overlay.NETWORK);
        room.open("02-count-the-votes");
        assertThat(model.overlay()).isEqualTo(Overlay.NONE);
        window.fire("#lesson-leave");
    }

    @Test
    void theCableDialogTurnsTheOverlayOn(TestWindow window) throws Exception {
        CanvasModel model = openSample(window);
        window.run(Command.CABLE);

        assertThat(model.overlay()).isEqualTo(Overlay.NETWORK);
    }
}
