package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Region;
import javafx.stage.PopupWindow;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.Designs;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.widget.control.AgentList;
import org.quorate.layout.Rect;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

/// Where commands meet what is under way: typing, a drag, a mode, a design that is half drawn.
@ExtendWith(WindowExtension.class)
class EverydayEditingTest {

    @Test
    void anOverlayIsChosenByItsKeyAlsoFromTheExportedText(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.openPanel("export");
        window.settle();
        Frames.after(window.lookup(".styled-text-area").query()::requestFocus);
        window.push(KeyCode.ALT, KeyCode.DIGIT7);
        Frames.pass();
        assertThat(window.actions().get(Command.OVERLAY_SERVICES).onProperty().get()).isTrue();
        window.run(Command.OVERLAY_NONE);
    }

    @Test
    void theToolForLinksBeginsAnewAtAnotherObject(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.CONNECT);
        window.select(window.design().topology().named(Primitive.class, "web-1").orElseThrow().id());
        window.run(Command.CONNECT);
        assertThat(window.lookup("#link-search").queryAll()).hasSize(1);
        window.run(Command.CONNECT);
        assertThat(window.actions().get(Command.CONNECT).onProperty().get()).isFalse();
    }

    private TestWindow window;
    private CanvasView canvas;

    @BeforeEach
    void begin(TestWindow shown) {
        window = shown;
        canvas = window.lookup("#canvas").queryAs(CanvasView.class);
    }

    @Test
    void savingTakesWhatIsBeingTyped() throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.settle();
        window.unfold("#field-author");
        type("#field-author .text-field", "Typed");
        window.run(Command.SAVE);
        assertThat(TestWindow.read(file).info().author()).isEqualTo("Typed");
        assertThat(window.lookup("#field-author .text-field").queryAs(TextField.class).getCaretPosition()).isEqualTo("Typed".length());

        window.select(id(Rack.class, "rack-a"));
        window.run(Command.RENAME);
        type("#canvas-rename", "rack-east");
        window.run(Command.SAVE);
        assertThat(TestWindow.read(file).topology().named(Rack.class, "rack-east")).isPresent();
    }

    @Test
    void closingLeadsToTheWelcomePageAndPastingAwayFromIt() throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(id(Rack.class, "rack-a"));
        run(Command.COPY, Command.CLOSE);
        assertThat(window.stage().isShowing()).isTrue();
        var card = window.lookup(".button.welcome-card").queryButton();
        assertThat(card.getHeight()).isGreaterThanOrEqualTo(((Region) card.getGraphic()).getHeight());
        Region toolbar = window.lookup(org.quorate.app.shell.Toolbar.class::isInstance).queryAs(Region.class);
        assertThat(toolbar.isVisible()).isFalse();

        run(Command.PASTE);
        assertThat(toolbar.isVisible()).isTrue();
    }

    @Test
    void anAgentIsChosenByDownAndEnter() throws Exception {
        window.addService("placeholder");
        Frames.after(window.lookup("#choose-agent").queryButton()::requestFocus);
        window.fire("#choose-agent");
        var second = (AgentList.Row) window.lookup("#agent-list").queryAs(ListView.class).getItems().get(1);
        window.push(KeyCode.DOWN).push(KeyCode.ENTER);
        window.settle();
        assertThat(window.design().topology().all(Primitive.class).map(Primitive::agent)).containsExactly(second.agent());
        assertThat(window.lookup("#agent-list").tryQuery()).isEmpty();
    }

    @Test
    void beforeFencingAllStandsWhereItWasPutAndTheErrorOffersFencing() throws Exception {
        run(Command.INSERT_CLUSTER_NODE, Command.INSERT_GUEST_NODE);
        window.addService("placeholder");
        window.settle();
        assertThat(canvas.model().viewport().zoom()).isLessThanOrEqualTo(1);
        assertThat(bounds(Host.class, "node1").contains(bounds(VirtualMachine.class, "guest1"))).isTrue();
        assertThat(bounds(VirtualMachine.class, "guest1").contains(bounds(Primitive.class, "dummy"))).isTrue();
        assertThat(window.lookup("#canvas-unfenced").query().isVisible()).isTrue();

        Frames.after(window.lookup((Hyperlink link) -> link.getText().equals(Command.FENCE_ALL.text())).queryAs(Hyperlink.class)::fire);
        new FencingUser(window).apply();
        assertThat(window.finds("FEN-02")).isFalse();
        assertThat(window.lookup("#canvas-unfenced").query().isVisible()).isFalse();
    }

    @Test
    void theSignOfMissingFencingMakesWayForTheDrawing() throws Exception {
        run(Command.INSERT_CLUSTER_NODE);
        window.addService("placeholder");
        window.settle();
        Frames.pass();
        assertThat(window.lookup("#canvas-unfenced").query().localToScene(0, 0).getY())
                .isGreaterThanOrEqualTo(canvas.localToScene(0, canvas.getHeight()).getY());
    }

    @Test
    void theAddressOfANewBmcIsRequested() throws Exception {
        window.commit(Edit.of("Draw", _ -> Designs.cluster().hosts(1).network("mgmt", Network.Purpose.MANAGEMENT).switches("sw", "mgmt")
                .controller("host1", "10.0.9.1", "mgmt", "sw").design()));
        run(Command.INSERT_CLUSTER_NODE);
        assertThat(window.design().topology().named(Host.class, "node2").flatMap(Host::controller).orElseThrow().address()).isEmpty();
        assertThat(window.labels("#power-card > .label")).containsExactly("Fencing needs the BMC address of node2.");
    }

    @Test
    void oneReasonAcceptsAllFindingsOfARule() throws Exception {
        run(Command.INSERT_RACK, Command.INSERT_CLUSTER_NODE, Command.SELECT_NONE, Command.INSERT_RACK, Command.INSERT_CLUSTER_NODE);
        run(Command.FENCE_ALL);
        new FencingUser(window).apply();
        run(Command.NEXT_PROBLEM);
        window.push(KeyCode.A);
        window.settle();
        type("#accept-reason", "One room");
        window.fire("#accept-all");
        window.settle();
        assertThat(window.design().settings().waivers()).hasSize(2).noneMatch(waiver -> window.finds(waiver.rule()));
    }

    @Test
    void anAddressGoesWithTheSelectedServiceAndAnotherServiceOnlyByChoice() throws Exception {
        run(Command.INSERT_CLUSTER_NODE);
        window.addService("placeholder");
        window.addService("placeholder");
        assertThat(window.design().topology().all(ColocationConstraint.class)).isEmpty();

        window.run(Command.INSERT_FLOATING_IP);
        assertThat(window.design().topology().all(ColocationConstraint.class).map(Element::name))
                .containsExactly("colocation-ip1-dummy2-INFINITY");

        // the menu has been shown before, and still begins at its first entry
        window.run(Command.UNDO);
        window.select(window.design().topology().named(Primitive.class, "dummy2").orElseThrow().id());
        window.addService("placeholder");
        window.push(KeyCode.DOWN).push(KeyCode.DOWN).push(KeyCode.DOWN).push(KeyCode.ENTER);
        window.settle();
        assertThat(window.design().topology().all(ColocationConstraint.class)).isEmpty();
        assertThat(window.design().topology().all(Group.class).flatMap(group -> group.members().stream()))
                .containsExactly("dummy2", "dummy3");
    }

    @Test
    void aNodeGoesIntoTheOnlySite() throws Exception {
        run(Command.INSERT_SITE);
        ElementId site = window.selection().primary().orElseThrow();
        run(Command.SELECT_NONE, Command.INSERT_CLUSTER_NODE);
        assertThat(canvas.model().picture().arrangement().bounds(site).orElseThrow().contains(bounds(Host.class, "node1"))).isTrue();
    }

    @Test
    void whatIfReachesNoEarlierEdit() throws Exception {
        run(Command.INSERT_CLUSTER_NODE, Command.SELECT_NONE, Command.INSERT_RACK, Command.UNDO, Command.WHAT_IF_MODE);
        Design entered = window.design();
        for (Command command : List.of(Command.UNDO, Command.REDO)) {
            run(command);
            assertThat(window.design()).isSameAs(entered);
        }
    }

    @Test
    void undoAndRedoBringTheSelectionBack() throws Exception {
        run(Command.INSERT_RACK, Command.INSERT_HOST, Command.UNDO);
        assertThat(window.selection().elements()).singleElement().isInstanceOf(Rack.class);
        run(Command.REDO);
        assertThat(window.selection().elements()).singleElement().isInstanceOf(Host.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNDO", "DELETE", "DUPLICATE"})
    void anEditDuringADragEndsOnlyTheDrag(Command edit) throws Exception {
        run(Command.INSERT_RACK);
        Design before = window.design();
        Bounds rack = canvas.localToScreen(canvas.boundsOf(id(Rack.class, "rack-1")).orElseThrow());
        window.moveTo(rack.getCenterX(), rack.getCenterY()).press(MouseButton.PRIMARY).moveBy(30, 30);
        window.tap(KeyCode.RIGHT);
        window.run(edit);
        window.release(MouseButton.PRIMARY);
        assertThat(window.design()).isSameAs(before);
    }

    private void run(Command... commands) throws Exception {
        for (Command command : commands) {
            window.run(command);
            Frames.after(() -> List.copyOf(Window.getWindows()).stream().filter(PopupWindow.class::isInstance).forEach(Window::hide));
            window.settle();
        }
    }

    private void type(String query, String text) {
        TextField field = window.lookup(query).queryAs(TextField.class);
        Frames.after(() -> {
            field.requestFocus();
            field.setText(text);
            field.end();
        });
    }

    private ElementId id(Class<? extends Element> type, String name) {
        return window.design().topology().named(type, name).orElseThrow().id();
    }

    private Rect bounds(Class<? extends Element> type, String name) {
        return canvas.model().picture().arrangement().bounds(id(type, name)).orElseThrow();
    }
}
