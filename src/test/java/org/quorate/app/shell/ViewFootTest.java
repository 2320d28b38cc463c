package org.quorate.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.TimeoutException;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.app.Frames;
import org.quorate.app.Stages;
import org.quorate.app.legibility.CutText;
import org.testfx.api.FxToolkit;

class ViewFootTest {

    private Stage stage;
    private Label legend;
    private ViewFoot foot;
    private Notices notices;

    @BeforeEach
    void show() throws TimeoutException {
        stage = FxToolkit.registerPrimaryStage();
        Frames.after(() -> {
            legend = new Label("ring0\nring1\nstorage");
            foot = new ViewFoot(legend, new Label("Fit"));
            notices = new Notices();
            foot.notes().getChildren().add(notices.notes());
            Stages.show(stage, new Scene(new BorderPane(null, null, null, foot, null), 400, 300));
        });
    }

    @AfterEach
    void hide() {
        Frames.after(stage::hide);
    }

    @Test
    void aHintReplacesTheWholeLegendAndMovesNothing() {
        double height = foot.getHeight();

        Frames.after(() -> foot.hint("node1 is connected to port 1 of sw-1. ".repeat(8)));
        assertThat(CutText.inFrontOf(stage)).isEmpty();
        assertThat(foot.getHeight()).isEqualTo(height);

        Frames.after(() -> foot.hint(""));
        assertThat(legend.getOpacity()).isEqualTo(1);
    }

    @Test
    void aNoteThatStaysLeavesTheLegendInView() {
        Frames.after(() -> notices.offer("import-note", "Imported with 1 remark.", Map.of("Close", () -> {})));

        assertThat(CutText.inFrontOf(stage)).isEmpty();
        assertThat(legend.getOpacity()).isEqualTo(1);
    }
}
