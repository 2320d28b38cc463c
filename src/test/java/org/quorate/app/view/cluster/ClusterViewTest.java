package org.quorate.app.view.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterDesigns;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.layout.cluster.ShownNode;
import org.quorate.model.Design;
import org.quorate.model.LocationConstraint;

/// Operates the Cluster view in the real window.
@ExtendWith(WindowExtension.class)
class ClusterViewTest {

    private TestWindow window;
    private ClusterView view;

    @BeforeEach
    void open(TestWindow shown) throws Exception {
        window = shown;
        window.open(ClusterDesigns.of(3, 30).guest("vm", "guest").location("vm", "node1", "100").design());
        window.run(Command.VIEW_CLUSTER);
        window.settle();
        view = window.lookup("#cluster-view").query();
    }

    private ClusterLayout.Spot spot(String name) {
        return view.model().spots().filter(spot -> spot.box().names().contains(name) && !spot.box().isOutline())
                .min(Comparator.comparing(spot -> spot.box().isFold())).orElseThrow();
    }

    private Point2D at(String name, double down) {
        Frames.after(view::layout);
        Rect box = view.lens().viewport().screen(spot(name).bounds());
        return view.localToScreen(box.x() + 16, box.y() + box.height() * down);
    }

    private void tap(KeyCode... keys) throws Exception {
        for (KeyCode key : keys) {
            window.tap(key);
            window.settle();
        }
    }

    private void drag(String name, String member, int choice) throws Exception {
        window.moveTo(at(name, 0.3)).press(MouseButton.PRIMARY).moveTo(at(member, 0.3)).release(MouseButton.PRIMARY);
        Frames.after(() -> javafx.stage.Window.getWindows().stream().filter(ContextMenu.class::isInstance).map(ContextMenu.class::cast)
                .findFirst().orElseThrow().getItems().get(choice).fire());
        window.settle();
    }

    @Test
    void aDragPrefersAllowsOrAvoidsAMember() throws Exception {
        drag("guest", "node2", 0);
        drag("guest", "node3", 1);

        assertThat(spot("guest").box().first().holder()).contains("node2");
        assertThat(window.design().topology().all(LocationConstraint.class))
                .extracting(each -> ((LocationConstraint.OnNode) each.place()).score().orZero()).containsExactly(100, 200, 0);

        Design before = window.design();
        NodeBox fold = spot("remote5").box();
        drag("remote5", fold.first().holder().orElseThrow(), 2);

        assertThat(fold.names()).hasSizeGreaterThan(2).noneMatch(name -> spot(name).box().first().holder().equals(fold.first().holder()));
        window.run(Command.UNDO);
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void keysClicksAndSwitchingViewsRevealFoldedNodes() throws Exception {
        tap(KeyCode.RIGHT, KeyCode.UP);
        assertThat(window.selection().ids()).containsExactlyElementsOf(spot("guest").box().ids());

        tap(KeyCode.PAGE_DOWN, KeyCode.UP);
        assertThat(view.model().choices().revealed()).as("a selected fold stays whole").isEmpty();
        tap(KeyCode.ENTER);
        ShownNode remote = view.model().selected().findFirst().orElseThrow();
        assertThat(remote.holder()).contains("node2");
        assertThat(spot(remote.name()).box().isFold()).isFalse();

        tap(KeyCode.F7);
        assertThat(spot(remote.name()).box().isFold()).isTrue();

        window.run(Command.VIEW_HARDWARE);
        window.select(remote.id());
        window.run(Command.VIEW_CLUSTER);
        window.settle();
        assertThat(spot(remote.name()).box().isFold()).isFalse();

        tap(KeyCode.ESCAPE);
        window.clickOn(at(remote.name(), 0.3));
        assertThat(view.model().choices().expanded()).hasSize(1);
    }

    @Test
    void aDoubleClickOnAShieldSetsUpFencing() {
        Point2D screen = at("node2", 0.7);
        Point2D scene = view.localToScene(view.screenToLocal(screen));
        window.clickOn(screen);
        // The robot's double-click becomes two clicks on a busy computer.
        Frames.after(() -> Stream.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)
                .forEach(type -> view.fireEvent(new MouseEvent(type,
                        scene.getX(), scene.getY(), screen.getX(), screen.getY(), MouseButton.PRIMARY, 2, false, false, false, false, false,
                        false, false, false, false, true, null))));

        assertThat(window.lookup(".sheet-backdrop").tryQuery()).isPresent();
    }

    @Test
    void whatIfFailsTheSelectedAndTheClickedMember() throws Exception {
        window.clickOn(at("node1", 0.3));
        window.run(Command.FAIL_SELECTION);
        window.settle();
        window.run(Command.WHAT_IF_END);
        window.settle();
        window.clickOn(at("node2", 0.3));
        window.settle();

        assertThat(Stream.of("node1", "node2")).allMatch(name -> spot(name).box().first().activity().isFailed());
        assertThat(view.model().picture().step()).isPresent();
    }

    @Test
    void anImportedCibOpensHereWithAssumedVotes() throws Exception {
        Design drawn = window.design();
        window.run(Command.VIEW_HARDWARE);
        window.open(Files.copy(Path.of("samples/review-me/cib.xml"), window.home().resolve("cib.xml")));
        window.settle();

        assertThat(view.model().isActive()).isTrue();
        assertThat(view.model().diagram().orElseThrow().votes(spot("shop1").box().first())).isEqualTo(1);
        assertThat(window.labels("#sizing-votes .sizing-note")).singleElement().asString().endsWith("(assumed)");
        Frames.after(window.session()::markSaved);
        window.open(drawn);
        assertThat(view.model().isActive()).isFalse();
    }
}
