package org.quorate.app.mode.whatif.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.FixedDesigns;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;

@ExtendWith(WindowExtension.class)
class CombinationsPanelTest {

    @Test
    void pairsAreSimulatedOnRequestAndEnterPlaysOne(TestWindow window) throws Exception {
        window.open(FixedDesigns.named("two-node-qdevice"));
        window.run(Command.SWEEP_PAIRS);
        window.settle();
        TreeView<?> tree = window.lookup("#combinations").query();
        assertThat(tree.getTreeItem(0).getValue().toString()).startsWith("Quorum is lost");
        Frames.pass();
        assertThat(tree.getHeight()).as("the scenarios above it leave it room").isGreaterThan(200);
        Frames.after(() -> {
            tree.getTreeItem(0).setExpanded(true);
            tree.getSelectionModel().select(tree.getTreeItem(0).getChildren().size());
            tree.requestFocus();
        });
        window.tap(KeyCode.ENTER);
        window.settle();
        assertThat(window.lookup(".what-if-chip").queryAll()).hasSize(2);
        window.run(Command.WHAT_IF_MODE);
        assertThat(tree.getRoot().getChildren()).isEmpty();
    }

    @Test
    void cancellingEndsTheWait(TestWindow window) throws Exception {
        window.open(FixedDesigns.named("two-node-qdevice"));
        window.run(Command.WHAT_IF_MODE);
        window.settle();
        try (AutoCloseable _ = window.pauseBackground()) {
            window.run(Command.SWEEP_PAIRS);
            window.fire("#status-cancel");
        }
        window.settle();
        assertThat(window.labels("#combinations-state").getFirst()).startsWith("No combinations are simulated.");
    }

    @Test
    void aStorageWithUnknownImpactIsNamed(TestWindow window) throws Exception {
        window.open(TestWindow.read(Path.of("src/test/resources/cases/window/rooms-final.yaml")));
        window.run(Command.SWEEP_PAIRS);
        window.settle();
        assertThat(window.labels("#combinations-state").getFirst()).contains("san-1");
    }
}
