package org.quorate.app.view.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;

/// What people expect of a diagram tool, on the real window.
@ExtendWith(WindowExtension.class)
class HabitsTest {

    private TestWindow window;

    @BeforeEach
    void open(TestWindow shown) throws Exception {
        window = shown;
        window.open(TestWindow.threeNodes());
    }

    private <E extends Element> E get(Class<E> type, String name) {
        return window.design().topology().named(type, name).orElseThrow();
    }

    private Node canvas() {
        return window.lookup("#canvas").query();
    }

    private List<String> menu() {
        return items().stream().map(MenuItem::getText).toList();
    }

    private static List<MenuItem> items() {
        return Window.getWindows().stream().filter(ContextMenu.class::isInstance).filter(Window::isShowing)
                .flatMap(menu -> ((ContextMenu) menu).getItems().stream()).toList();
    }

    @Test
    void theMenuKeyAndShiftF10OpenTheMenuOfTheSelection() {
        window.select(get(Host.class, "node1").id());
        Frames.after(canvas()::requestFocus);
        window.push(KeyCode.CONTEXT_MENU);
        Frames.pass();
        assertThat(menu()).startsWith("Add guest node", "Add managed VM", "Add service…", "Simulate failure");
        window.push(KeyCode.ESCAPE);
        assertThat(menu()).isEmpty();
        assertThat(window.selection().ids()).as("Esc has closed the menu and done nothing else")
                .containsExactly(get(Host.class, "node1").id());
        window.push(KeyCode.SHIFT, KeyCode.F10);
        Frames.pass();
        assertThat(menu()).contains("Add service…");
        window.push(KeyCode.ESCAPE);
    }

    @Test
    void aLinkIsDrawnByKeysAlone() {
        window.select(get(Primitive.class, "backup-1").id());
        window.run(Command.CONNECT);
        TextField search = window.lookup("#link-search").queryAs(TextField.class);
        Frames.after(() -> search.setText("backup-2"));
        window.push(KeyCode.ENTER);
        Frames.pass();
        assertThat(menu()).first().isEqualTo("backup-2 starts after backup-1");
        Frames.after(items().getFirst()::fire);
        assertThat(window.design().topology().all(OrderConstraint.class).map(OrderConstraint::then)).contains("backup-2");
    }

    @Test
    void pasteGoesIntoWhatIsSelectedOrWhereThePointerIs() throws Exception {
        ElementId rackB = get(Rack.class, "rack-b").id();
        window.moveTo(new Point2D(300, 985));
        window.select(get(Host.class, "remote1").id());
        window.run(Command.COPY);
        window.select(rackB);
        window.run(Command.PASTE);
        assertThat(get(Host.class, "remote3").place()).isEqualTo(Optional.of(rackB));
        // The new host and its findings enlarge the drawing, which is then fitted again.
        window.settle();
        Frames.pass();
        ElementId rackC = get(Rack.class, "rack-c").id();
        Bounds bounds = ((CanvasView) canvas()).boundsOf(rackC).orElseThrow();
        window.moveTo(canvas().localToScreen(bounds.getCenterX(), bounds.getMinY() + 8));
        Frames.pass();
        window.run(Command.PASTE);
        assertThat(get(Host.class, "remote4").place()).isEqualTo(Optional.of(rackC));
        assertThat(window.session().steps()).hasSize(2);
    }

    @Test
    void cutAndPasteMovesAHostAndChangesNothingElse() {
        Host host = get(Host.class, "node2");
        ElementId rackC = get(Rack.class, "rack-c").id();
        Design moved = Edit.put("", host.withPlace(Optional.of(rackC))).apply(window.session().design());
        window.moveTo(new Point2D(300, 985));
        window.select(host.id());
        window.run(Command.CUT);
        window.select(rackC);
        window.run(Command.PASTE);
        assertThat(window.session().design().topology()).isEqualTo(moved.topology());
    }

    @Test
    void typingGoesOnFromTheNameOfANewOptionToItsValue() throws TimeoutException {
        window.select(get(ClusterNode.class, "node1").id());
        window.settle();
        Frames.after(() -> FoldingSection.attachBodies(window.lookup("#inspector").query()));
        Button add = window.lookup("Add option").match(Button.class::isInstance).queryButton();
        Frames.after(() -> FoldingSection.reveal(add));
        Frames.after(add::fire);
        Scene scene = canvas().getScene();
        for (String text : List.of("place", "cellar")) {
            Frames.after(() -> {
                TextField field = (TextField) scene.getFocusOwner();
                field.setText(text);
                field.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
            });
            window.settle();
        }
        assertThat(get(ClusterNode.class, "node1").corosync()).containsEntry("place", "cellar");
    }

    @Test
    void theViewMovesOnWhileSomethingIsHeldAtAnEdge() throws TimeoutException {
        CanvasView view = (CanvasView) canvas();
        Bounds host = view.boundsOf(get(Host.class, "node1").id()).orElseThrow();
        double left = view.model().viewport().left();
        window.moveTo(view.localToScreen(host.getMinX() + host.getWidth() / 4, host.getMinY() + Math.min(8, host.getHeight() / 2)))
                .press(MouseButton.PRIMARY);
        window.moveTo(view.localToScreen(view.getWidth() / 2, view.getHeight() / 2))
                .moveTo(view.localToScreen(view.getWidth() - 3, view.getHeight() / 2));
        Frames.until(() -> view.model().viewport().left() > left + 200);
        assertThat(view.model().feedback().dx()).as("the host comes along").isGreaterThan(200);
        window.push(KeyCode.ESCAPE);
        window.release(MouseButton.PRIMARY);
        assertThat(window.session().steps()).isEmpty();
    }

    @Test
    void whatIsConnectedIsSelected() {
        window.select(get(Primitive.class, "fence-node1").id());
        window.run(Command.SELECT_CONNECTED);
        assertThat(window.selection().ids()).contains(get(Host.class, "node1").id());
    }

    /// The window may not have the keys yet when a list over it has just closed.
    private void press(KeyCode key) {
        Frames.after(() -> Event.fireEvent(canvas(), new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false)));
    }

    private void choose(String text) {
        TextField search = window.lookup("#link-search").queryAs(TextField.class);
        Frames.after(() -> search.setText(text));
        window.push(KeyCode.ENTER);
        Frames.pass();
    }

    @Test
    void aLinkIsFoundBentAndPutElsewhereByKeysAlone() {
        ElementId node = get(Host.class, "node1").id();
        window.run(Command.OVERLAY_FENCING);
        window.select(node);
        window.run(Command.OVERLAY_FENCING);
        window.run(Command.CONNECT);
        choose("fence-node1 fences");
        Label objects = window.lookup("#status-selected-line").queryAs(Label.class);
        assertThat(objects.getText()).isEqualTo("Selected: fence-node1 fences node1, level 1");
        for (KeyCode key : List.of(KeyCode.TAB, KeyCode.TAB, KeyCode.RIGHT, KeyCode.RIGHT)) {
            press(key);
        }
        assertThat(window.design().diagram().spots()).extractingByKey(node).extracting(Diagram.Spot::lanes)
                .isEqualTo(Map.of("fencing 1", List.of(2, 0)));
        for (KeyCode key : List.of(KeyCode.TAB, KeyCode.TAB, KeyCode.TAB, KeyCode.TAB, KeyCode.ENTER)) {
            press(key);
        }
        choose("fence-node3");
        assertThat(get(FencingLevel.class, "fl-node1-1").devices()).containsExactly("fence-node3");
        window.run(Command.OVERLAY_NONE);
    }

    @Test
    void theLegendWithoutAnOverlayIsChosenSeparately() {
        CanvasView view = (CanvasView) canvas();
        // the window is that of all tests, and one of them may have left an overlay or a legend on
        window.run(Command.OVERLAY_NONE);
        if (view.model().hasLegend()) {
            window.run(Command.LEGEND);
        }
        window.run(Command.LEGEND);
        Frames.pass();
        assertThat(window.lookup("#canvas-legend").query().isVisible()).isTrue();
        window.run(Command.LEGEND);
        assertThat(view.model().hasLegend()).isFalse();
        window.run(Command.OVERLAY_POWER);
        assertThat(view.model().hasLegend()).as("that of an overlay is another one").isTrue();
        window.run(Command.OVERLAY_NONE);
    }
}
