package org.quorate.app.mode.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.cli.Answer;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.simulate.Placement;

/// The window in what-if: what a click does there, and what stays of it.
@ExtendWith(WindowExtension.class)
class WhatIfModeTest {

    @Test
    void itGivesWayToAPanelThatIsAskedFor(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.WHAT_IF_MODE);
        window.run(Command.PANEL_STATUS);
        assertThat(window.lookup("#tab-status").queryAs(ToggleButton.class).isSelected()).isTrue();
        assertThat(window.lookup("#timeline").query().getLayoutBounds().getHeight()).as("the diagram needs the height").isBetween(100.0,
                170.0);

        window.run(Command.PANEL_INSPECTOR);

        assertThat(window.lookup("#inspector").tryQuery()).isPresent();
        assertThat(window.lookup("#timeline").tryQuery()).isEmpty();
    }

    @Test
    void aClickFailsAHostAndTheDesignStays(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        Host host = before.topology().all(Host.class).findFirst().orElseThrow();
        window.run(Command.WHAT_IF_MODE);
        window.settle();
        assertThat(window.lookup("#canvas").query().getCursor()).isEqualTo(Cursor.CROSSHAIR);
        window.select(host.id());
        Node mark = window.lookup("#element-" + host.id().value()).query();
        Bounds place = mark.localToScreen(mark.getBoundsInLocal());
        window.clickOn(place.getMinX() + place.getWidth() / 4, place.getMinY() + 5);
        window.settle();
        assertThat(window.lookup(".what-if-chip").queryAllAs(Button.class)).extracting(Button::getText).singleElement().asString()
                .contains(host.name());
        assertThat(window.labels("#consequences .label")).as("the result").contains("The remaining nodes keep quorum");
        window.fire("#timeline-first");
        assertThat(window.labels("#timeline-words")).as("the first moment").containsExactly("Host " + host.name() + " fails.");
        assertThat(window.labels("#consequences .label")).anyMatch(text -> text.startsWith("Down: 1 host"))
                .contains("The failure is not detected yet");
        window.run(Command.WHAT_IF_END);
        assertThat(window.labels("#consequences .label")).contains("The remaining nodes keep quorum");
        assertThat(window.design()).isSameAs(before);
        window.run(Command.WHAT_IF_MODE);
        assertThat(window.lookup("#what-if-bar").tryQuery()).isEmpty();
    }

    @Test
    void itCanBeginWithHowTheClusterStands(TestWindow window) throws Exception {
        window.open(Path.of("src/test/resources/cases/status-now.xml"));
        Frames.until(() -> window.design().topology().all(ClusterNode.class).count() == 3);
        window.fail("n2");
        window.run(Command.WHAT_IF_END);
        assertThat(window.labels("#consequences .label")).as("n3 is down already").contains("Quorum is lost");
        window.run(Command.WHAT_IF_NOW);
        window.settle();
        window.run(Command.WHAT_IF_END);
        assertThat(window.labels("#consequences .label")).contains("The remaining nodes keep quorum");
        window.dialogs().willAnswer("Do not save");
        window.open(TestWindow.threeNodes());
        assertThat(window.actions().get(Command.WHAT_IF_NOW).enabledProperty().get()).as("a design says nothing of it").isFalse();
    }

    @Test
    void errorsThatPutItInDoubtAreNamedWithTheConsequences(TestWindow window) throws Exception {
        window.open(Path.of("src/main/resources/lessons/13-review-a-cluster/start.yaml"));
        window.run(Command.WHAT_IF_MODE);
        Frames.until(() -> window.labels(".doubts .label").stream().anyMatch(text -> text.contains("Corosync address")));
        window.open(TestWindow.threeNodes());
        try (AutoCloseable _ = window.pauseBackground()) {
            window.run(Command.WHAT_IF_MODE);
            assertThat(window.lookup(".doubts").queryAllAs(Node.class)).as("those of the closed design").noneMatch(Node::isVisible);
        }
        window.settle();
        assertThat(window.lookup(".doubts").queryAllAs(Node.class)).noneMatch(Node::isVisible);
    }

    @Test
    void thePartsOfAClusterHaveTheDoubtsThatTheCommandNames(TestWindow window, @TempDir Path folder) throws Exception {
        window.open(Files.writeString(folder.resolve("shop.txt"), """
                pcs cluster setup shop n1 n2 n3
                pcs resource create db ocf:heartbeat:pgsql node_list="a b" promotable notify=true
                """));
        window.run(Command.WHAT_IF_MODE);
        String heading = Answer.to("simulate", folder.resolve("shop.txt").toString()).out().lines().skip(1).findFirst().orElseThrow();
        Frames.until(() -> window.labels(".doubts .label").stream().anyMatch(text -> text.startsWith(heading)));
    }

    @Test
    void allNodesAreUpdatedOneByOne(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.ROLLING_UPDATE);
        window.settle();
        assertThat(window.lookup(".what-if-chip").queryAllAs(Button.class)).extracting(Button::getText).as("the latest")
                .contains("remote2 leaves standby?");
        assertThat(window.labels("#timeline-words")).as("the first").singleElement().asString().endsWith("is shut down.");
        assertThat(window.labels("#timeline-detail")).as("from the first node on").singleElement().asString().startsWith("Step 1 of");
        assertThat(window.labels("#consequences .label")).anyMatch(text -> text.matches("Upgrade step 1 of 5: node. is out of service"))
                .anyMatch(text -> text.startsWith("While this node is upgraded, quorum is kept unless"));
    }

    @Test
    void aLaterEventShowsItsOwnResult(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.fail("rack-b");
        window.fail("node1");
        assertThat(window.labels("#consequences .label")).contains("Quorum is lost");
    }

    @Test
    void arrowsStepAndEscLeavesWhereverTheFocusIs(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.fail("rack-b");
        window.fire("#timeline-first");
        for (String place : List.of("#canvas", "#consequences", "#what-if-leave", "#tab-scenarios", "#timeline-lanes")) {
            Frames.after(window.lookup(place).query()::requestFocus);
            window.tap(KeyCode.RIGHT);
            assertThat(window.labels("#timeline-detail")).as(place).singleElement().asString().startsWith("Step 2 of");
            window.tap(KeyCode.LEFT);
            assertThat(window.labels("#timeline-detail")).as(place).singleElement().asString().startsWith("Step 1 of");
        }
        Frames.after(window.lookup("#tab-scenarios").query()::requestFocus);
        window.tap(KeyCode.ESCAPE);
        assertThat(window.lookup("#what-if-bar").tryQuery()).isEmpty();
        Frames.after(window.lookup("#canvas").query()::requestFocus);
        window.select(window.design().topology().all(Host.class).findFirst().orElseThrow().id());
        Design before = window.design();
        window.tap(KeyCode.RIGHT);
        assertThat(window.design()).as("the keys are the canvas' again").isNotEqualTo(before);
    }

    @Test
    void aTextFieldKeepsItsArrows(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.fail("rack-b");
        window.fire("#timeline-first");
        window.fire(".assumed .folded-note-title");
        window.fire("#tell-concurrent-fencing");
        window.tap(KeyCode.RIGHT);
        assertThat(window.labels("#timeline-detail")).singleElement().asString().startsWith("Step 1 of");
    }

    @Test
    void oneSwitchSetsTheStateOfAllViews(TestWindow window) throws Exception {
        window.open(Path.of("src/test/resources/cases/status-running.xml"));
        Frames.until(() -> window.design().topology().all(ClusterNode.class).count() == 3);
        window.settle();
        Labeled state = window.lookup("#status-start").query();
        assertThat(state.getText()).isEqualTo("State: As found");
        assertThat(Placement.estimate(window.session().facts()).node("web")).contains("node3");
        window.run(Command.WHAT_IF_NOW);
        window.settle();
        assertThat(state.getText()).isEqualTo("State: All nodes up");
        assertThat(Placement.estimate(window.session().facts()).node("web")).contains("node1");
    }

    @Test
    void theTimelineNamesAnOutageThatTheClusterDoesNotNotice(TestWindow window) throws Exception {
        window.open(CabledDesigns.design("client-switch"));
        window.fail("sw-public");
        window.settle();

        assertThat(window.labels(".label")).noneMatch(text -> text != null && text.contains("continues unchanged"))
                .anyMatch(text -> text != null && text.contains("shop runs, but is unreachable"));
    }
}
