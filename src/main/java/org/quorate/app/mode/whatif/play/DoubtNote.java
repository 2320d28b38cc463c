package org.quorate.app.mode.whatif.play;

import java.util.List;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.FoldedNote;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.finding.Finding;
import org.quorate.rules.Doubts;
import org.quorate.text.Count;

/// Names the findings that put what a panel predicts in doubt. Takes no room when there are none.
public final class DoubtNote extends VBox {

    /// the panel of the problems has them all
    private static final int MOST = 2;

    private final Label words = Labels.wrapped("");
    private final FoldedNote note = new FoldedNote("doubts", Icons.of("mdi2a-alert", "warning-icon"), new VBox(words));

    public DoubtNote(ObservableValue<List<Finding>> doubts) {
        getChildren().add(note);
        doubts.subscribe(this::show);
    }

    private void show(List<Finding> doubts) {
        note.setVisible(!doubts.isEmpty());
        note.setTitle("Prediction may be wrong: " + Count.of(doubts.size(), "finding"));
        words.setText(
                doubts.stream().limit(MOST).map(doubt -> "• " + doubt.message())
                        .collect(Collectors.joining("\n", Doubts.heading(doubts.size()) + ".\n",
                                doubts.size() > MOST ? "\nSee the Findings panel for the full list." : "")));
    }
}
