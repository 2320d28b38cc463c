package org.quorate.app.legibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.app.Frames;
import org.quorate.app.Stages;
import org.quorate.app.legibility.Fault.Kind;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.WholeText;
import org.testfx.api.FxToolkit;

class CutTextTest {

    private static final String MESSAGE = "node1 cannot be fenced, so its resources cannot be recovered.";

    private Stage stage;

    @BeforeEach
    void start() throws TimeoutException {
        stage = FxToolkit.registerPrimaryStage();
        Frames.after(WholeText::showInTooltips);
    }

    @AfterEach
    void hide() {
        Frames.after(stage::hide);
    }

    private List<Kind> faults(Supplier<Node> content) {
        Frames.after(() -> Stages.show(stage, new Scene(new StackPane(content.get()), 200, 100)));
        return CutText.inFrontOf(stage).stream().map(Fault::kind).toList();
    }

    private static ScrollPane belowTheFold(Node node) {
        Region filler = new Region();
        filler.setMinHeight(300);
        // The first focus would scroll to it.
        node.setFocusTraversable(false);
        ScrollPane scroll = new ScrollPane(new VBox(filler, node));
        scroll.setFitToWidth(true);
        return scroll;
    }

    @Test
    void aMessageOrButtonMayNotBeShortened() {
        assertThat(faults(() -> new Label(MESSAGE))).containsExactly(Kind.SHORTENED);
        assertThat(faults(() -> new Button(MESSAGE))).containsExactly(Kind.SHORTENED);
        assertThat(faults(() -> Labels.wrapped(MESSAGE))).isEmpty();
    }

    @Test
    void aShortenedNameNeedsATooltip() {
        assertThat(faults(() -> Labels.name(MESSAGE))).isEmpty();
        assertThat(faults(() -> new TextField(MESSAGE))).isEmpty();
        assertThat(faults(() -> {
            Label name = Labels.name(MESSAGE);
            name.setMouseTransparent(true);
            return name;
        })).containsExactly(Kind.NO_TOOLTIP);
    }

    @Test
    void theWholeTextJoinsAnotherTooltip() {
        faults(() -> {
            VBox row = new VBox(Labels.name(MESSAGE));
            Hints.on(row, "Click to select");
            return row;
        });
        Frames.after(() -> {
            Node name = stage.getScene().lookup(".label");
            assertThat(Hover.tooltips(name)).containsExactly(MESSAGE + "\nClick to select");
            assertThat(Hover.tooltips(name.getParent())).containsExactly("Click to select");
        });
    }

    @Test
    void onlyVerticalScrollingMayBeNeeded() {
        assertThat(faults(() -> belowTheFold(Labels.wrapped(MESSAGE)))).isEmpty();
        assertThat(faults(() -> new ScrollPane(new Label(MESSAGE)))).containsExactly(Kind.CLIPPED);
        assertThat(faults(() -> new Pane(new Label(MESSAGE)))).containsExactly(Kind.CLIPPED);
    }

    @Test
    void textMayNotBeCovered() {
        assertThat(faults(() -> new StackPane(new Label("Legend"), new Label("Imported")))).containsExactly(Kind.COVERED);
        assertThat(faults(() -> new StackPane(new Label("Legend"), new TextField()))).containsExactly(Kind.COVERED);
    }

    @Test
    void aWordMayNotBeBroken() {
        assertThat(faults(() -> {
            Label narrow = new Label("votes");
            narrow.setWrapText(true);
            narrow.setMinWidth(0);
            narrow.setMaxWidth(12);
            return narrow;
        })).containsExactly(Kind.BROKEN_WORD);
        assertThat(faults(() -> {
            Label narrow = Labels.wrapped("votes");
            narrow.setMaxWidth(12);
            return narrow;
        })).isEmpty();
    }

    @Test
    void theMainButtonNeedsNoScrolling() {
        assertThat(faults(() -> belowTheFold(new Button("Cancel")))).isEmpty();
        assertThat(faults(() -> {
            Button apply = new Button("Apply");
            apply.setDefaultButton(true);
            return belowTheFold(apply);
        })).containsExactly(Kind.MAIN_BUTTON_OUT_OF_VIEW);
    }

    @Test
    void onlyAnOpenSheetIsInspected() {
        assertThat(faults(() -> {
            StackPane sheet = new StackPane(new Button(MESSAGE));
            sheet.getStyleClass().add("sheet-backdrop");
            return new StackPane(new Label("Behind"), sheet);
        })).containsExactly(Kind.SHORTENED);
    }
}
