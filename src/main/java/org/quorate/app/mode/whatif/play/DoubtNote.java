package org.quorate.app.mode.whatif.play;

import java.util.List;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.finding.Finding;
import org.quorate.rules.Doubts;

/// Names the findings that put what a panel predicts in doubt. Takes no room when there are none.
public final class DoubtNote extends HBox {

    /// the panel of the problems has them all
    private static final int MOST = 2;

    private final Label words = Labels.wrapped("");

    public DoubtNote(ObservableValue<List<Finding>> doubts) {
        getStyleClass().addAll("assumption-words", "doubts");
        getChildren().addAll(Icons.of("mdi2a-alert", "warning-icon"), words);
        managedProperty().bind(visibleProperty());
        doubts.subscribe(this::show);
    }

    private void show(List<Finding> doubts) {
        setVisible(!doubts.isEmpty());
        words.setText(
                doubts.stream().limit(MOST).map(doubt -> "• " + doubt.message())
                        .collect(Collectors.joining("\n", Doubts.heading(doubts.size()) + ".\n",
                                doubts.size() > MOST ? "\nSee the Findings panel for the full list." : "")));
    }
}
