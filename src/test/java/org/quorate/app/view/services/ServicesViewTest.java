package org.quorate.app.view.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.drawing.services.BoxState;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.export.ExportOptions;
import org.quorate.export.svg.SvgExporter;
import org.quorate.layout.Rect;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Operates the Services view in the real window.
@ExtendWith(WindowExtension.class)
class ServicesViewTest {

    private TestWindow window;
    private ServicesView view;

    @BeforeEach
    void open(TestWindow shown) throws Exception {
        window = shown;
        Designs designs = Designs.cluster().hosts(2).fenceEach().resource("disk", "systemd:disk").resource("db", "systemd:db")
                .resource("app", "systemd:app").resource("web1").resource("web2").resource("web3").order("disk", "db")
                .operation("disk", "monitor", "10s");
        window.open(designs.design());
        window.run(Command.VIEW_SERVICES);
        window.settle();
        view = window.lookup("#services").query();
    }

    private ElementId named(String name) {
        return window.design().topology().named(Resource.class, name).orElseThrow().id();
    }

    private Rect box(String name) {
        List<Rect> found = new ArrayList<>();
        Frames.after(() -> found.add(view.boundsOf(List.of(named(name))).orElseThrow()));
        return found.getFirst();
    }

    private Point2D middle(String name) {
        return view.localToScreen(box(name).centerX(), box(name).y() + 14);
    }

    private void tap(KeyCode... keys) throws Exception {
        for (KeyCode key : keys) {
            window.tap(key);
            window.settle();
        }
    }

    private void takeFirstChoice() throws Exception {
        Frames.after(() -> javafx.stage.Window.getWindows().stream().filter(ContextMenu.class::isInstance).map(ContextMenu.class::cast)
                .findFirst()
                .orElseThrow().getItems().getFirst().fire());
        window.settle();
    }

    private List<List<String>> constraints() {
        return window.design().topology().all(Constraint.class).map(Constraint::resources).toList();
    }

    @Test
    void theViewAndTheExplanationFollowTheStatusOfAClusterWithANodeDown() throws Exception {
        window.open(Files.copy(Path.of("src/test/resources/cases/status-now.xml"), window.home().resolve("cib.xml")));
        Frames.until(() -> window.design().topology().named(Resource.class, "web").isPresent());
        window.run(Command.VIEW_SERVICES);
        window.select(named("db"));
        window.settle();

        ServicesDiagram diagram = view.model().diagram().orElseThrow();
        assertThat(diagram.outline().graph().showing(named("db")).flatMap(diagram::state).orElseThrow().chips())
                .singleElement().satisfies(chip -> assertThat(chip.node()).contains("n1"));
        assertThat(window.labels("#why .score-node.strong")).containsExactly("n1");
        assertThat(window.labels("#why .muted")).anyMatch(text -> text.startsWith("As found"));
    }

    @Test
    void aDragFromTheRightEdgeOrdersAndColocatesAllStacksInOneStep() throws Exception {
        Design before = window.design();
        window.moveTo(view.localToScreen(box("db").right(), box("db").centerY())).press(MouseButton.PRIMARY).moveTo(middle("web1"))
                .release(MouseButton.PRIMARY);
        takeFirstChoice();

        assertThat(constraints()).hasSize(7).contains(List.of("db", "web1"), List.of("db", "web3"), List.of("web2", "db"));
        assertThat(box("web1")).isEqualTo(box("web3")).matches(fold -> fold.x() > box("db").right());
        assertThat(Stream.of("#field-first", "#field-with")).as("the inspector shows both kinds")
                .allMatch(id -> window.lookup(id).tryQuery().isPresent());
        window.run(Command.UNDO);
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void aClickSelectsAnEdgeAndDeleteRemovesOnlyItsConstraints() throws Exception {
        window.clickOn(view.localToScreen(box("disk").right() + 30, box("disk").centerY()));
        window.run(Command.DELETE);

        assertThat(constraints()).isEmpty();
        assertThat(window.design().topology().all(Primitive.class)).extracting(Primitive::name).contains("disk", "db");
    }

    @Test
    void theKeyboardConnectsGroupsAndReorders() throws Exception {
        tap(KeyCode.RIGHT, KeyCode.RIGHT);
        assertThat(window.selection().ids()).containsExactly(named("db"));
        window.run(Command.CONNECT);
        window.enter(window.lookup("#link-search").query(), "app");
        takeFirstChoice();
        assertThat(constraints()).containsExactly(List.of("disk", "db"), List.of("db", "app"), List.of("app", "db"));

        window.select(named("app"), named("db"));
        window.run(Command.GROUP_SELECTED);
        window.settle();
        tap(KeyCode.ENTER, KeyCode.DOWN);
        assertThat(window.selection().ids()).containsExactly(named("app"));
        window.push(KeyCode.ALT, KeyCode.UP);
        window.settle();
        assertThat(window.design().topology().all(Group.class)).extracting(Group::members).containsExactly(List.of("app", "db"));
    }

    @Test
    void aFoldSelectsAllStacksAndF7ExpandsIt() throws Exception {
        window.clickOn(middle("web1"));
        assertThat(window.selection().ids()).containsExactly(named("web1"), named("web2"), named("web3"));
        tap(KeyCode.F7);
        assertThat(box("web1")).isNotEqualTo(box("web2"));
        tap(KeyCode.F7);
        assertThat(box("web1")).isEqualTo(box("web2"));
    }

    @Test
    void eachViewKeepsItsZoomAndASwitchRevealsTheSelection() throws Exception {
        window.run(Command.ZOOM_IN);
        window.run(Command.COLLAPSE_LANES);
        double zoom = view.lens().viewport().zoom();
        window.run(Command.OVERLAY_POWER);
        CanvasView canvas = window.lookup("#canvas").query();
        double hardware = canvas.model().viewport().zoom();
        window.select(named("db"));
        Frames.after(window.lookup("#tool-view-services").queryAs(ButtonBase.class)::fire);
        window.settle();

        assertThat(view.lens().viewport().zoom()).isEqualTo(zoom);
        assertThat(view.getLayoutBounds().contains(box("db").centerX(), box("db").centerY())).isTrue();
        window.run(Command.ZOOM_OUT);
        window.run(Command.OVERLAY_NONE);
        assertThat(canvas.model().viewport().zoom()).isEqualTo(hardware);
    }

    @Test
    void aClickInWhatIfFailsTheResourceAndThePictureShowsIt() throws Exception {
        Design before = window.design();
        window.run(Command.WHAT_IF_MODE);
        window.settle();
        window.clickOn(middle("disk"));
        window.settle();
        window.run(Command.WHAT_IF_END);
        window.settle();

        ServicesDiagram diagram = view.model().diagram().orElseThrow();
        assertThat(diagram.state(diagram.outline().graph().showing(named("db")).orElseThrow()).orElseThrow().condition())
                .isEqualTo(BoxState.Condition.DIMMED);
        assertThat(
                new SvgExporter().export(before, ExportOptions.DEFAULT.withLook(ExportOptions.Look.PRINT.withView(view.picture()))).text())
                .contains(">Stopped<");
        assertThat(window.design()).isSameAs(before);
    }
}
