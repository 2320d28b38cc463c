package org.quorate.app.palette;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.event.Event;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.ClusterNode;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;

/// The items that a design is made of.
@ExtendWith(WindowExtension.class)
class PalettePanelTest {

    @Test
    void anItemIsFoundByItsNameAndPutIntoTheDesign(TestWindow window) {
        window.run(Command.PANEL_PALETTE);
        TextField search = window.lookup("#palette-search").queryAs(TextField.class);
        Frames.after(() -> search.setText("cluster n"));
        assertThat(window.lookup(".palette-item").queryAll()).extracting("id").contains("palette-cluster-node")
                .doesNotContain("palette-rack");
        window.fire("#palette-cluster-node");
        assertThat(window.design().topology().named(ClusterNode.class, "node1")).isPresent();
        Frames.after(() -> search.setText("no such thing"));
        assertThat(window.labels(".palette-items .label")).containsExactly("No matches.");
        Frames.after(search::clear);
        assertThat(window.lookup(".palette-item").queryAll()).hasSizeGreaterThan(5);
    }

    @Test
    void aClickWithShiftAsksHowMany(TestWindow window) {
        window.run(Command.PANEL_PALETTE);
        Node rack = window.lookup("#palette-rack").query();
        Point2D at = rack.localToScene(5, 5);
        Frames.after(() -> List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)
                .forEach(type -> Event.fireEvent(rack, new MouseEvent(type, at.getX(), at.getY(), 0, 0,
                        MouseButton.PRIMARY, 1, true, false, false, false, true, false, false, false, false, true, null))));
        TextField count = window.lookup("#count-field").queryAs(TextField.class);
        window.enter(count, "many");
        assertThat(window.lookup("#count-refusal").query().isVisible()).isTrue();
        window.enter(count, "20");
        assertThat(window.design().topology().all(Rack.class)).hasSize(20);
        assertThat(window.selection().ids()).hasSize(20);
    }

    @Test
    void aServiceIsFoundByWhatItDoesAndDraggedOntoANode(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.PANEL_PALETTE);
        TextField search = window.lookup("#palette-search").queryAs(TextField.class);
        Frames.after(() -> search.setText("web server"));
        window.select(window.design().topology().named(Host.class, "remote1").orElseThrow().id());
        window.run(Command.FIT_SELECTION);
        Frames.pass();
        Point2D onto = window.lookup("#element-remote1").query().localToScene(60, 12);
        Node apache = window.lookup("#palette-agent-apache").query();
        Frames.after(() -> List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_DRAGGED, MouseEvent.MOUSE_RELEASED)
                .forEach(type -> Event.fireEvent(apache, new MouseEvent(type, onto.getX(), onto.getY(), 0, 0,
                        MouseButton.PRIMARY, 1, false, false, false, false, true, false, false, false, false, false, null))));
        Frames.after(search::clear);
        assertThat(window.design().topology().find(window.selection().primary(), Primitive.class)).get()
                .extracting(service -> service.agent().type()).isEqualTo("apache");
    }
}
