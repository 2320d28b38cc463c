package org.quorate.app.edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.addresses.Numbering;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// What is done to all nodes at once after a few questions. Each is one step.
public final class Wizards {

    private static final double WIDTH = 460;
    private static final double OUTCOME_HEIGHT = 130;

    private final DesignSession session;
    private final Dialogs dialogs;

    public Wizards(DesignSession session, Dialogs dialogs) {
        this.session = session;
        this.dialogs = dialogs;
    }

    public void bind(Actions actions) {
        actions.bind(Command.NUMBER_ADDRESSES, Handler.when(() -> !session.facts().nodes().all().isEmpty(), this::number));
    }

    private void number() {
        Numbering numbering = new Numbering(session.design(), session.facts());
        Map<String, String> questions = new LinkedHashMap<>();
        numbering.rows().forEach(row -> questions.put("%s (%d)".formatted(row.title(), row.elements().size()), row.first()));
        ask("Assign IP addresses to all nodes",
                "Enter the first address for each group. The rest follow in sequence, skipping addresses in use. "
                        + "An unchanged group keeps its addresses; only missing ones are added.",
                "Assign", questions, answers -> {
                    List<String> replaced = numbering.replaced(numbering.sparingEdit(answers));
                    return replaced.isEmpty() ? "No existing address changes."
                            : "Replaces " + Count.of(replaced.size(), "address", "addresses") + ":\n" + String.join("\n", replaced);
                }, numbering::sparingEdit);
    }

    /// Asks until the answers make sense.
    ///
    /// @param questions with the likely answers
    /// @param preview   what comes of the answers; throws `IllegalArgumentException` when they make no sense
    private void ask(String heading, String explanation, String verb, Map<String, String> questions,
            Function<List<String>, String> preview, Function<List<String>, Edit> edit) {
        GridPane grid = new GridPane(12, 8);
        List<TextField> fields = new ArrayList<>();
        Label outcome = Labels.wrapped("", "muted");
        outcome.setId("outcome");
        // The dialog keeps its size while the answers change.
        ScrollPane scroll = new ScrollPane(outcome);
        scroll.setFitToWidth(true);
        scroll.setPrefHeight(OUTCOME_HEIGHT);
        Supplier<List<String>> answers = () -> fields.stream().map(TextField::getText).toList();
        questions.forEach((question, likely) -> {
            TextField field = new TextField(likely);
            field.setPromptText(likely.isEmpty() ? "unknown" : "");
            field.setId("answer-" + fields.size());
            GridPane.setHgrow(field, Priority.ALWAYS);
            fields.add(field);
            Label label = new Label(question);
            label.setLabelFor(field);
            grid.addRow(grid.getRowCount(), label, field);
        });
        Runnable look = () -> outcome.setText(orReason(() -> {
            var _ = edit.apply(answers.get());
            return preview.apply(answers.get());
        }));
        fields.forEach(field -> field.textProperty().subscribe(_ -> look.run()));
        VBox content = new VBox(10, Labels.wrapped(explanation), grid, scroll);
        content.setPrefWidth(WIDTH);
        while (dialogs.confirm(heading, content, verb)) {
            try {
                session.commit(edit.apply(answers.get()));
                return;
            } catch (IllegalArgumentException refused) {
                outcome.setText(refused.getMessage());
            }
        }
    }

    private static String orReason(Supplier<String> text) {
        try {
            return text.get();
        } catch (IllegalArgumentException refused) {
            return String.valueOf(refused.getMessage());
        }
    }
}
