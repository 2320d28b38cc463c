package org.quorate.app.panel.status;

import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.text.Text;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.finding.Mark;

/// One entry of the to-do list: a mark, a title and a few words.
final class StepButton extends Button {

    static final StepState CHECKING = StepState.of(Mark.NONE, "checking", CheckedSteps.FINDINGS);
    private static final String SEPARATOR = "\n";

    private final Step step;
    private final Label title;
    private StepState state = CHECKING;

    StepButton(Step step, Consumer<Destination> open) {
        this.step = step;
        title = Labels.of(step.title(), "strong");
        title.setGraphic(state.mark().icon());
        title.setMinWidth(USE_PREF_SIZE);
        setId(step.id());
        getStyleClass().addAll("status-item", "status-step");
        setMnemonicParsing(false);
        setAlignment(Pos.CENTER_LEFT);
        setGraphic(title);
        setOnAction(_ -> open.accept(state.destination()));
        Hints.on(this, () -> step.title() + ": " + state.words() + SEPARATOR + String.join(SEPARATOR, state.details()));
        show(state);
    }

    StepState state() {
        return state;
    }

    void show(StepState next) {
        if (next.mark() != state.mark()) {
            title.setGraphic(next.mark().icon());
        }
        state = next;
        setAccessibleText("%s, %s: %s".formatted(step.title(), next.mark().spoken(), next.words()));
        setAccessibleHelp(String.join(" ", next.details()));
        setText(next.words());
        requestLayout();
    }

    /// Returns the width that shows some words completely.
    double widthFor(String words) {
        Text text = new Text(words);
        text.setFont(getFont());
        return Math.ceil(text.getLayoutBounds().getWidth() + title.prefWidth(-1) + getGraphicTextGap()) + snappedLeftInset()
                + snappedRightInset() + 1;
    }
}
