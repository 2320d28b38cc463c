package org.quorate.app.mode.present;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.text.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.mode.Playback;
import org.quorate.app.mode.lesson.LessonRoom;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Note;
import org.quorate.model.edit.Edit;

@ExtendWith(WindowExtension.class)
class PresentationTest {

    private static final Path REFERENCE = Path.of("samples/scale-out-16-64-64.yaml");
    private static final Path ROLES = Path.of("samples/three-roles-of-a-vm.yaml");

    private final TestWindow window;

    PresentationTest(TestWindow window) {
        this.window = window;
    }

    @AfterEach
    void leave() {
        if (window.lookup("#present").tryQuery().isPresent()) {
            window.run(Command.PRESENT);
        }
    }

    private void open(Path sample) throws Exception {
        window.open(TestWindow.read(sample));
        window.settle();
    }

    /// The screen of the tests is larger than a projector.
    private void presentOnAProjector() throws Exception {
        window.fire("#tool-present");
        assertThat(window.stage().isFullScreen()).isTrue();
        Frames.after(() -> window.stage().setFullScreen(false));
        Frames.after(() -> {
            window.stage().setWidth(1280);
            window.stage().setHeight(720);
        });
        Frames.until(() -> scene().getWidth() == 1280 && scene().getHeight() <= 720);
        settle();
    }

    private Scene scene() {
        return window.stage().getScene();
    }

    private void settle() throws Exception {
        Frames.pass();
        window.settle();
        Frames.pass();
    }

    private void press(KeyCode... keys) throws Exception {
        for (KeyCode key : keys) {
            window.tap(key);
            settle();
        }
    }

    private void type(String name) throws Exception {
        Frames.after(() -> name.chars().forEach(letter -> Event.fireEvent(scene().getFocusOwner(),
                new KeyEvent(KeyEvent.KEY_TYPED, Character.toString(letter), "", KeyCode.UNDEFINED, false, false, false, false))));
        settle();
    }

    private DiagramSurface diagram() {
        return window.lookup("#present-diagram").queryAs(DiagramSurface.class);
    }

    private List<Shape.Text> texts() {
        return diagram().shown().orElseThrow().fitted().groups().stream().flatMap(group -> group.shapes().stream())
                .filter(Shape.Text.class::isInstance).map(Shape.Text.class::cast).toList();
    }

    private void click(String name) throws Exception {
        Shape.Text text = texts().stream().filter(each -> each.text().equals(name)).findFirst().orElseThrow();
        window.clickOn(diagram().localToScreen(text.x() + 4, text.baseline() - 4));
        settle();
    }

    private void assertReadable(String... names) {
        Rect visible = new Rect(0, 0, diagram().getWidth(), diagram().getHeight());
        assertThat(texts()).extracting(Shape.Text::text).contains(names);
        assertThat(texts()).allSatisfy(text -> {
            assertThat(text.font().size()).as(text.text()).isGreaterThan(11.5);
            assertThat(visible.contains(text.x(), text.baseline())).as(text.text() + " is in view").isTrue();
        });
    }

    /// Returns the words that are painted, so a caption that is cut off does not count.
    private String caption() {
        return painted("#present-caption") + "\n" + painted("#present-detail");
    }

    private String painted(String label) {
        return ((Text) window.lookup(label).queryAs(Label.class).lookup(".text")).getText();
    }

    /// Explains the roles of a VM, simulates a host failure in the reference deployment, and saves a slide. With the click
    /// that opens the first sample, these are 12 actions.
    @Test
    void aLectureFitsAProjector() throws Exception {
        open(ROLES);
        presentOnAProjector();

        press(KeyCode.RIGHT);
        assertThat(caption()).contains("Cluster node in a VM on kvm1: has a vote", "does not start, stop or move this VM", "Level 1")
                .contains("Level 2: fence-kvm1 (conditional).").doesNotContain("only if");
        assertThat(texts()).extracting(Shape.Text::text).anyMatch(text -> text.contains("not in the cluster"));
        press(KeyCode.RIGHT);
        assertThat(caption()).contains("Guest node on", "has no vote", "by stopping its VM");
        press(KeyCode.RIGHT);
        assertThat(caption()).contains("is not a node, so it has no vote", "vm-mail");

        window.fire("#present-samples");
        window.clickOn("16 cluster nodes, 64 guest nodes, 64 services");
        Frames.until(() -> window.design().topology().all(Host.class).count() == 16);
        settle();
        assertReadable("node01", "node16");
        type("node05");
        press(KeyCode.ENTER);
        assertThat(caption()).contains("Host node05 fails.", "Step 1 of");
        press(KeyCode.END);
        assertThat(caption()).contains("If host node05 fails, 4 services are down", "Showing 5 of 16 hosts.");
        assertThat(words()).contains("3 other hosts");
        assertThat(painted("#present-moves")).isEqualTo("4 guests move from node05 to 4 nodes.");
        assertReadable("node05", "node06", "node09", "guest05", "guest21", "guest37", "guest53", "web05", "db53");
        assertThat(window.lookup("#present-export-picture").queryButton().getText()).isEqualTo("Slide…");
        assertThat(diagram().getWidth() * diagram().getHeight()).isGreaterThan(0.75 * 1280 * 720);
        for (Node button : window.lookup("#present-buttons .button").queryAll()) {
            assertThat(scene().getRoot().getLayoutBounds().contains(button.localToScene(button.getLayoutBounds()))).isTrue();
        }

        Path slide = window.home().resolve("slide.png");
        window.dialogs().willChoose(slide);
        window.fire("#present-export-picture");
        Frames.until(() -> Files.exists(slide) && caption().contains("slide.png was saved."));
        Image image = new Image(slide.toUri().toString());
        assertThat(List.of(image.getWidth(), image.getHeight())).containsExactly(1920.0, 1080.0);
    }

    @Test
    void aRackFailureIsToldOnceForTheBackRow() throws Exception {
        open(REFERENCE);
        presentOnAProjector();
        type("rack-b");
        press(KeyCode.ENTER, KeyCode.END);

        assertThat(caption()).contains("Step 10 of 10");
        assertThat(painted("#present-moves")).isEqualTo("16 guests move from rack-b to the other 3 racks.");
        assertThat(texts()).allMatch(text -> text.font().size() >= 15).filteredOn(text -> text.text().startsWith("guest")).hasSize(16);
    }

    @Test
    void theResultSaysThatNodesStayUnfenced() throws Exception {
        open(Path.of("src/test/resources/cases/canvas/sixty-nodes.yaml"));
        presentOnAProjector();
        type("rack2");
        press(KeyCode.ENTER, KeyCode.END);

        assertThat(painted("#present-caption")).endsWith("12 nodes cannot be fenced.");
    }

    @Test
    void aFailedClusterNodeHasLostItsVoteAndItsGuestIsFenced() throws Exception {
        open(Path.of("samples/three-node-remotes-guests.yaml"));
        presentOnAProjector();
        type("node1");
        press(KeyCode.ENTER);
        for (int step = 0; step < 10 && !caption().contains("guest2 is fenced"); step++) {
            press(KeyCode.RIGHT);
        }

        assertThat(texts()).extracting(Shape.Text::text).contains("cluster node · vote lost").doesNotContain("sw-1");
        assertThat(diagram().shown().orElseThrow().fitted().groups()).extracting(Group::name)
                .anyMatch(name -> name.contains("guest2") && name.contains("fenced"));
    }

    private List<String> words() {
        return texts().stream().map(Shape.Text::text).toList();
    }

    private void fail(String design, String name) throws Exception {
        open(Path.of("src/test/resources/cases/present", design));
        presentOnAProjector();
        type(name);
        press(KeyCode.ENTER);
    }

    /// Returns the words of the picture at the next step with this caption.
    private List<String> stepTo(String sentence) throws Exception {
        for (int step = 0; step < 10 && !caption().contains(sentence); step++) {
            press(KeyCode.RIGHT);
        }
        assertThat(caption()).contains(sentence);
        return words();
    }

    @Test
    void theBadgesOfAGuestFollowTheCaptions() throws Exception {
        fail("bakery.yaml", "pantry");

        assertThat(stepTo("The DC schedules")).contains("guest node", "may still run").doesNotContain("fenced");
        assertThat(stepTo("pantry is fenced")).contains("guest node", "fenced");
        assertThat(stepTo("vm-pantry has restarted. pantry is still starting.")).contains("guest node", "starting");
    }

    @Test
    void aFencingFailsOnlyAtItsStep() throws Exception {
        fail("bakery-nofence.yaml", "kiosk");

        assertThat(stepTo("The DC schedules")).contains("fencing pending").doesNotContain("cannot be fenced", "blocked");
        assertThat(stepTo("kiosk cannot be fenced")).contains("remote node", "cannot be fenced");
        assertThat(stepTo("till is blocked")).contains("blocked");
        Frames.until(() -> caption().contains("This prediction may be wrong"));
    }

    @Test
    void aServiceOnALostRemoteNodeMayRunUntilTheFencing() throws Exception {
        fail("bakery.yaml", "kiosk");

        assertThat(words()).contains("remote node", "loss not detected");
        assertThat(stepTo("detects the loss")).contains("may still run");
        assertThat(stepTo("The DC schedules")).contains("may still run");
        assertThat(stepTo("kiosk is fenced by")).contains("remote node", "stopped by fencing");
        assertThat(stepTo("Recovery waits until kiosk is fenced at 73 s.")).contains("till, recipes");
    }

    @Test
    void enterRestoresTheLastFailureAndAnEarlierOneIsNamed() throws Exception {
        fail("bakery.yaml", "kiosk");
        type("oven3");
        press(KeyCode.ENTER);
        assertThat(caption()).contains("Still failed: kiosk.", "Enter restores oven3.");

        press(KeyCode.ENTER, KeyCode.ENTER, KeyCode.END);

        assertThat(caption()).doesNotContain("Still failed", "Enter restores");
    }

    @Test
    void unverifiedFencingIsExplained() throws Exception {
        open(Path.of("src/test/resources/cases/present/bakery.yaml"));
        presentOnAProjector();
        type("kiosk");

        assertThat(caption()).contains("fence-kiosk (the design has too little data");
    }

    @Test
    void aRemoteControlWalksAndSteps() throws Exception {
        open(ROLES);
        presentOnAProjector();

        press(KeyCode.PAGE_DOWN);
        assertThat(caption()).startsWith("node3 · Cluster node in a VM");
        click("node1");
        assertThat(caption()).startsWith("node1 · Cluster node");
        press(KeyCode.ENTER, KeyCode.PAGE_DOWN, KeyCode.SPACE, KeyCode.RIGHT, KeyCode.PAGE_UP);
        assertThat(caption()).contains("Step 3 of");
        window.push(KeyCode.SHORTCUT, KeyCode.ALT, KeyCode.DIGIT2);
        settle();
        assertReadable("Cluster nodes", "node1");
        assertThat(caption()).contains("Step 3 of");

        Design before = window.design();
        type("node2");
        press(KeyCode.DELETE);
        assertThat(window.design()).as("nothing edits the hidden design").isSameAs(before);

        window.run(Command.VIEW_HARDWARE);
        open(Path.of("samples/two-node-qdevice.yaml"));
        settle();
        assertThat(texts()).as("another design ends the failure").extracting(Shape.Text::text).doesNotContain("kvm1");
        assertThat(caption()).doesNotContain("Step 3");
    }

    @Test
    void aSelectedNoteDoesNotHideTheDiagram() throws Exception {
        open(ROLES);
        Note note = new Note(ElementId.of("memo"), "memo", "Ask first");
        window.commit(Edit.put("Add note", note));
        window.select(note.id());

        presentOnAProjector();

        assertThat(texts()).extracting(Shape.Text::text).contains("Ask first", "node1");
    }

    @Test
    void escapeRestoresTheWindow() throws Exception {
        open(REFERENCE);
        window.run(Command.ZOOM_100);
        CanvasView canvas = window.lookup("#canvas").queryAs(CanvasView.class);
        Viewport before = canvas.model().viewport();
        window.push(KeyCode.SHIFT, KeyCode.F11);
        settle();
        type("guest37");
        assertThat(texts()).extracting(Shape.Text::text).contains("guest37");
        press(KeyCode.ENTER);
        window.run(Command.VIEW_SERVICES);

        press(KeyCode.ESCAPE);

        assertThat(window.lookup("#present").tryQuery()).isEmpty();
        assertThat(window.stage().isFullScreen()).isFalse();
        assertThat(window.actions().get(Command.WHAT_IF_MODE).onProperty().get()).isFalse();
        assertThat(scene().getFocusOwner()).isSameAs(canvas);
        assertThat(canvas.model().viewport()).isEqualTo(before);
    }

    @Test
    void aSavedScenarioPlaysFromItsFirstStepByKeyboard() throws Exception {
        open(REFERENCE);
        presentOnAProjector();

        press(KeyCode.TAB, KeyCode.TAB, KeyCode.ENTER, KeyCode.DOWN, KeyCode.ENTER);

        assertThat(caption()).contains("Step 1 of");
    }

    @Test
    void aLessonIsReadAndAnswered() throws Exception {
        new LessonRoom(window).open("05-two-nodes-two-triggers");
        presentOnAProjector();
        assertThat(window.labels("#present-clues .label")).isEmpty();

        press(KeyCode.PAGE_DOWN);
        assertThat(caption()).contains("?", "[1] ");
        assertThat(window.labels("#present-clues .label")).contains("Votes", "two_node=1");
        press(KeyCode.DIGIT1);
        assertThat(caption()).contains("Press Enter to answer");
        press(KeyCode.ENTER);
        assertThat(caption()).contains("Incorrect.");
        press(KeyCode.PAGE_DOWN);
        assertThat(caption()).contains("Step ").doesNotContain("[1] ");
    }

    @Test
    void theCaptionSaysThatASimulationRuns() throws Exception {
        open(ROLES);
        presentOnAProjector();
        press(KeyCode.PAGE_DOWN);

        Frames.after(() -> {
            Event.fireEvent(scene().getFocusOwner(), new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
            assertThat(((Playback) scene().lookup("#timeline")).caption().text()).isEqualTo("Simulating…");
        });
        settle();
    }
}
