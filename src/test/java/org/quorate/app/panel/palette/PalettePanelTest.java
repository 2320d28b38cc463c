package org.quorate.app.panel.palette;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.widget.control.AgentList;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.AclRole;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;

/// The items that a design is made of.
@ExtendWith(WindowExtension.class)
class PalettePanelTest {

    @Test
    void rareItemsAreBehindMore(TestWindow window) {
        assertThat(window.lookup(".palette-item").queryAllAs(Button.class)).extracting(Button::getText).containsExactly("Cluster node",
                "Remote node", "Guest node", "Managed VM", "Host", "Web server", "Database", "Floating IP", "Other service…", "Switch",
                "Storage", "Rack", "PDU and feed", "Site", "Site link", "Quorum device");

        window.fire("#palette-more");
        assertThat(window.lookup(".palette-item").queryAll()).hasSize(PaletteItem.values().length + 1).extracting("id")
                .contains("palette-workload");
        window.fire("#palette-acl-role");
        assertThat(window.selection().elements()).singleElement().isInstanceOf(AclRole.class);
        window.fire("#palette-more");
    }

    @Test
    void theKeyboardReachesEachEntry(TestWindow window) {
        window.run(Command.PANEL_PALETTE);
        window.push(KeyCode.DOWN).push(KeyCode.DOWN).push(KeyCode.ENTER);

        assertThat(window.session().steps()).containsExactly("Add virtual machine guest1");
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
    void aDroppedServiceAsksForItsAgentAndEscapeCreatesNothing(TestWindow window) throws Exception {
        window.fire("#palette-remote-node");
        window.settle();
        Design before = window.design();
        drop(window, "#palette-database", "remote1");
        assertThat(agents(window)).startsWith("PostgreSQL", "MariaDB or MySQL");
        window.push(KeyCode.ESCAPE);
        assertThat(window.design()).isSameAs(before);
        assertThat(window.lookup("#agent-list").tryQuery()).isEmpty();

        drop(window, "#palette-database", "remote1");
        window.push(KeyCode.ENTER);
        assertThat(selected(window).agent()).hasToString("ocf:heartbeat:pgsql");
        assertThat(window.design().topology().all(LocationConstraint.class).map(LocationConstraint::name))
                .containsExactly("location-pgsql-remote1-INFINITY");
        window.run(Command.UNDO);
        assertThat(window.design()).isEqualTo(before);
    }

    @Test
    void aFloatingIpAsksOnlyForItsAddress(TestWindow window) throws Exception {
        window.fire("#palette-cluster-node");
        window.settle();
        drop(window, "#palette-floating-ip", "node1");
        window.write("10.0.0.200").push(KeyCode.ENTER);

        assertThat(selected(window).parameter("ip")).contains("10.0.0.200");
    }

    @Test
    void anyAgentCanBeTyped(TestWindow window) {
        Map.of("web server", "ocf:heartbeat:apache", "systemd:Licence", "systemd:Licence", "dummy", "ocf:pacemaker:Dummy")
                .forEach((text, agent) -> {
                    window.addService(text);
                    assertThat(selected(window).agent()).hasToString(agent);
                });
    }

    @Test
    void theServicesViewAsksToo(TestWindow window) {
        window.run(Command.VIEW_SERVICES);
        window.run(Command.INSERT_WEB_SERVER);
        assertThat(agents(window)).containsExactly("nginx", "Apache");
        window.push(KeyCode.DOWN).push(KeyCode.ENTER);

        assertThat(selected(window).agent().type()).isEqualTo("apache");
    }

    private static Primitive selected(TestWindow window) {
        return window.design().topology().find(window.selection().primary(), Primitive.class).orElseThrow();
    }

    private static List<String> agents(TestWindow window) {
        return window.lookup("#agent-list").<AgentList.Row>queryListView().getItems().stream().map(AgentList.Row::title).toList();
    }

    private static void drop(TestWindow window, String entry, String host) {
        Frames.pass();
        CanvasView canvas = window.lookup("#canvas").query();
        Bounds card = canvas.boundsOf(window.design().topology().named(Host.class, host).orElseThrow().id()).orElseThrow();
        Point2D onto = canvas.localToScene(card.getMinX() + 60, card.getMinY() + 12);
        PaletteMouse.drag(window.lookup(entry).query(), onto);
    }
}
