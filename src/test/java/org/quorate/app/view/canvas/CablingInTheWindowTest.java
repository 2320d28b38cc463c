package org.quorate.app.view.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Switch;

@ExtendWith(WindowExtension.class)
class CablingInTheWindowTest {

    private static final Path DESIGN = Path.of("src/test/resources/canvas/half-cabled.yaml");

    private static CanvasView open(TestWindow window) throws Exception {
        window.open(TestWindow.read(DESIGN));
        Frames.pass();
        return window.lookup("#canvas").queryAs(CanvasView.class);
    }

    private static Host host(TestWindow window, String name) {
        return window.design().topology().named(Host.class, name).orElseThrow();
    }

    private static ElementId device(TestWindow window, String name) {
        return window.design().topology().named(Switch.class, name).orElseThrow().id();
    }

    private static Point2D port(CanvasView canvas, String name) {
        Frames.pass();
        Point at = canvas.model().links().drawn().stream().filter(link -> link.caption().startsWith(name)).findFirst().orElseThrow().route()
                .getFirst();
        return canvas.localToScreen(canvas.model().viewport().screenX(at.x()), canvas.model().viewport().screenY(at.y()));
    }

    private static void choose(TestWindow window, String text) {
        Frames.pass();
        TextField search = window.lookup("#link-search").queryAs(TextField.class);
        Frames.after(() -> {
            search.setText(text);
            search.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
        });
    }

    @Test
    void theMouseCablesAPortAndDeleteRemovesOnlyTheCable(TestWindow window) throws Exception {
        CanvasView canvas = open(window);
        Frames.after(() -> canvas.model().look(canvas.model().viewport().zoomedTo(0.8)));
        Frames.after(() -> canvas.reveal(List.of(host(window, "node1").id(), device(window, "sw-2"))));
        Bounds target = canvas.boundsOf(device(window, "sw-2")).orElseThrow();

        window.drag(port(canvas, "node1/port3"), MouseButton.PRIMARY)
                .moveTo(canvas.localToScreen(target.getCenterX(), target.getCenterY()));
        window.drop();
        assertThat(host(window, "node1").ports().get(2).through()).contains(device(window, "sw-2"));

        window.clickOn(port(canvas, "node1/port1"));
        window.drag(port(canvas, "node1/port1"), MouseButton.PRIMARY).moveBy(30, 0);
        Frames.after(() -> canvas.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ESCAPE, false, false, false, false)));
        assertThat(canvas.model().feedback()).as("Esc cancels the drag of a selected cable").isEqualTo(Feedback.NONE);
        window.drop();
        window.run(Command.DELETE);
        assertThat(host(window, "node1").ports()).hasSize(3).first().matches(port -> port.through().isEmpty());
    }

    @Test
    void theKeyboardCablesOnePortOrThatOfEachSelectedHost(TestWindow window) throws Exception {
        open(window);
        window.select(host(window, "node1").id());
        window.run(Command.CONNECT);
        choose(window, "port3");
        window.tap(KeyCode.ENTER);
        choose(window, "sw-2");
        assertThat(host(window, "node1").ports().get(2).through()).contains(device(window, "sw-2"));

        window.select(host(window, "node2").id(), host(window, "node1").id());
        window.run(Command.CONNECT);
        choose(window, "bmc");
        choose(window, "sw-m");
        assertThat(List.of(host(window, "node1"), host(window, "node2")))
                .allMatch(
                        host -> host.controller().orElseThrow().port().orElseThrow().through().equals(Optional.of(device(window, "sw-m"))));
    }

    @Test
    void aTypedSwitchGetsANewPortAlthoughACableLeadsThere(TestWindow window) throws Exception {
        open(window);
        window.select(host(window, "spare").id());
        for (int i = 0; i < 2; i++) {
            window.run(Command.CONNECT);
            choose(window, "sw-w");
        }

        assertThat(host(window, "spare").ports()).hasSize(3);
    }

    @Test
    void aButtonAfterTheListAddsANetwork(TestWindow window) throws Exception {
        open(window);

        window.clickOn("#canvas-add-network");

        assertThat(window.design().topology().all(Network.class)).hasSize(6);
    }

    @Test
    void theInspectorPutsANewBmcPortOnTheManagementNetwork(TestWindow window) throws Exception {
        open(window);
        window.select(host(window, "node1").id());
        Frames.pass();

        window.unfold("#field-controller");
        Button add = window.lookup("#field-controller").lookup("#field-port")
                .lookup((Node node) -> node instanceof Button button && "Add port".equals(button.getText())).query();
        Frames.after(add::fire);

        assertThat(host(window, "node1").controller().orElseThrow().port().orElseThrow().network())
                .isEqualTo(window.design().topology().named(Network.class, "mgmt").orElseThrow().id());
    }
}
