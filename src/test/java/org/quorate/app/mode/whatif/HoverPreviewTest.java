package org.quorate.app.mode.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.BorderPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.FixedDesigns;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.Frames;
import org.quorate.app.ScriptedDialogs;
import org.quorate.app.Stages;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.mode.whatif.events.EventMenu;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.Views;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.app.widget.theme.Theme;
import org.quorate.app.widget.theme.Themes;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Statement;
import org.quorate.layout.BoxId;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.simulate.whatif.event.Event;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/// What the pointer shows on the canvas before anything is failed.
@ExtendWith(ApplicationExtension.class)
class HoverPreviewTest {

    private final DesignSession session = new DesignSession(FixedDesigns.named("three-node-remotes-guests"), InstantSource.system());
    private final Selection selection = new Selection(session);
    private final ElementId rack = session.design().topology().named(Rack.class, "rack-b").orElseThrow().id();
    private final ElementId node = session.design().topology().named(Host.class, "node2").orElseThrow().id();
    private final Deque<Runnable> background = new ArrayDeque<>();
    private CanvasView canvas;
    private CanvasProbe probe;
    private EventMenu menu;
    private Playthrough playthrough;
    private Stage stage;

    @Start
    private void start(Stage shown) {
        stage = shown;
        Tasks tasks = new Tasks(background::add, Platform::runLater);
        Themes themes = new Themes(Theme.LIGHT);
        canvas = new CanvasView(session, selection, themes, tasks);
        Views views = new Views(List.of(canvas), selection);
        playthrough = new Playthrough(session, tasks);
        playthrough.listen(() -> probe.show());
        menu = new EventMenu(session, playthrough, new ScriptedDialogs());
        probe = new CanvasProbe(session, playthrough, canvas, views, tasks, menu);
        Scene scene = new Scene(new BorderPane(views), 980, 760);
        themes.dress(scene);
        Stages.show(stage, scene);
    }

    @BeforeEach
    void enter() {
        Frames.after(() -> {
            probe.show();
            playthrough.play(List.of());
            // the names that are drawn of what is selected are told
            selection.set(node);
        });
        answer();
    }

    @AfterEach
    void hide() {
        Frames.after(stage::hide);
    }

    private void answer() {
        Frames.after(() -> {
            while (!background.isEmpty()) {
                background.poll().run();
            }
        });
    }

    private void hover(FxRobot robot, ElementId element) {
        Bounds place = canvas.localToScreen(canvas.boundsOf(element).orElseThrow());
        robot.moveTo(place.getMinX() + 40, place.getMinY() + 8);
        Frames.pass();
    }

    private static String sentence(FxRobot robot) {
        return robot.lookup("#view-hint").queryAs(Label.class).getText();
    }

    /// What the drawing says of a node.
    private String drawn(FxRobot robot) {
        return Optional.ofNullable(robot.lookup("#element-" + node.value()).query().getAccessibleText()).orElseThrow();
    }

    @Test
    void whatWouldBeLostIsShownUntilThePointerLeaves(FxRobot robot) {
        hover(robot, rack);
        assertThat(sentence(robot)).isEqualTo("rack-b fails: computing…");
        assertThat(drawn(robot)).isEqualTo("cluster node node2");
        answer();
        assertThat(sentence(robot)).isEqualTo("rack-b fails: quorum kept, 2 nodes fenced, 1 guest node fenced, backup-2 stays stopped");
        assertThat(drawn(robot)).startsWith("cluster node node2, predicted: fenced by watchdog");
        robot.moveTo(canvas.localToScreen(3, 3));
        Frames.pass();
        assertThat(drawn(robot)).isEqualTo("cluster node node2");
        assertThat(robot.lookup("#view-hint").query().isVisible()).isFalse();
        assertThat(playthrough.outcomes()).isEmpty();
    }

    @Test
    void aSiteCountsItsServicesAndItsGroundFailsNothing(FxRobot robot) {
        ElementId site = session.design().topology().named(Site.class, "hall-1").orElseThrow().id();
        hover(robot, site);
        answer();
        assertThat(sentence(robot)).startsWith("hall-1 fails: ").contains("6 services");

        Bounds place = canvas.localToScreen(canvas.boundsOf(site).orElseThrow());
        robot.clickOn(place.getMaxX() - 8, place.getMaxY() - 4);
        answer();
        assertThat(sentence(robot)).isEmpty();
        assertThat(playthrough.instants()).isEmpty();
    }

    @Test
    void aClickOnACableFailsItAndAnotherRestoresIt(FxRobot robot) {
        Link cable = canvas.model().links().drawn().stream().filter(link -> link.states().equals(new Statement.Cable(Part.port(node, 1))))
                .findFirst().orElseThrow();
        Viewport viewport = canvas.model().viewport();
        robot.clickOn(canvas.localToScreen(viewport.screenX(cable.route().getFirst().x()), viewport.screenY(cable.route().getFirst().y())));
        answer();
        assertThat(playthrough.instants()).containsExactly(List.of(new Event.Fail(Part.port(node, 1))));
        assertThat(menu.clicked(Part.port(node, 1))).contains(new Event.Return(Part.port(node, 1)));
    }

    @Test
    void thePictureOfBeforeStaysUntilTheNextIsThere(FxRobot robot) {
        hover(robot, rack);
        answer();
        // A robot would cross the ground of the rack, which has no preview.
        Frames.after(() -> probe.hover(Optional.of(BoxId.of(node)), 0, 0));
        assertThat(sentence(robot)).isEqualTo("host node2 fails: computing…");
        assertThat(drawn(robot)).as("nothing flickers").startsWith("cluster node node2, predicted: fenced by watchdog");
        answer();
        assertThat(drawn(robot)).startsWith("cluster node node2, predicted: fenced by fence-node2");
    }

    @Test
    void anAnswerThatComesTooLateIsDropped(FxRobot robot) {
        hover(robot, rack);
        robot.moveTo(canvas.localToScreen(3, 3));
        Frames.pass();
        answer();
        assertThat(drawn(robot)).isEqualTo("cluster node node2");
    }

    @Test
    void whatHasFailedIsNoLongerOutlinedAndItsReturnIsToldInWordsOnly(FxRobot robot) {
        hover(robot, rack);
        answer();
        Frames.after(() -> probe.click(BoxId.of(rack), false));
        answer();
        Frames.after(() -> playthrough.look(0));
        assertThat(drawn(robot)).isEqualTo("cluster node node2, down with rack-b");
        Frames.after(() -> playthrough.look(playthrough.moments().size() - 1));
        assertThat(drawn(robot)).startsWith("cluster node node2, fenced by watchdog at ");
        Frames.after(() -> probe.hover(Optional.of(BoxId.of(rack)), 0, 0));
        answer();
        assertThat(sentence(robot)).isEqualTo("rack-b returns: quorum kept, no service stays stopped");
        assertThat(drawn(robot)).startsWith("cluster node node2, fenced by watchdog at ").doesNotContain("would be");
    }

    @Test
    void aQuestionBeforeTheEngineIsThereWaitsForIt(FxRobot robot) {
        Frames.after(playthrough::forget);
        Frames.after(() -> playthrough.play(List.of()));
        assertThat(menu.of(BoxId.of(rack))).singleElement().satisfies(item -> {
            assertThat(item.getText()).isEqualTo("Computing…");
            assertThat(item.isDisable()).isTrue();
        });
        hover(robot, rack);
        assertThat(sentence(robot)).isEqualTo("rack-b fails: computing…");
        answer();
        hover(robot, rack);
        answer();
        assertThat(sentence(robot)).startsWith("rack-b fails: quorum kept");
        assertThat(menu.of(BoxId.of(rack))).extracting(MenuItem::getText).contains("Fail");
    }
}
