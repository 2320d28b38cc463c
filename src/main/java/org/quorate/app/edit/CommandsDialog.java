package org.quorate.app.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.application.Platform;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Button;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextArea;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.control.WrappedCell;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.importing.source.PastedCommands;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// Shows pasted pcs or crm commands with a preview of their changes, and applies them as one undo step.
public final class CommandsDialog {

    private final DesignSession session;
    private final Newest reading;
    private final TextArea commands = new TextArea();
    private final Label verdict = Labels.of("", "strong");
    private final ListView<Line> preview = new ListView<>();
    private final VBox content = new VBox(8, commands, verdict, preview);
    private boolean hasChanges;

    /// @param number in the commands; 0 if the text is about no single line
    private record Line(String text, String style, int number) {
    }

    public CommandsDialog(DesignSession session, Tasks tasks) {
        this.session = session;
        reading = new Newest(tasks);
        commands.setId("pasted-commands");
        commands.getStyleClass().add("mono");
        commands.setAccessibleText("pcs or crm commands");
        commands.setPrefRowCount(10);
        commands.setWrapText(true);
        new PendingMark(reading.freshness()).dim(verdict, preview);
        commands.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        verdict.setId("pasted-verdict");
        preview.setId("pasted-preview");
        preview.setAccessibleText("Preview");
        preview.setPrefHeight(220);
        preview.setCellFactory(_ -> new WrappedCell<>(line -> Labels.wrapped(line.text(), line.style())));
        preview.setOnMouseClicked(_ -> preview.getSelectionModel().getSelectedItems().forEach(line -> goTo(line.number())));
        content.setMinWidth(760);
        content.sceneProperty().subscribe(() -> Platform.runLater(this::opened));
    }

    static Optional<String> clipboardCommands() {
        return Optional.ofNullable(Clipboard.getSystemClipboard().getString()).filter(PastedCommands::areIn);
    }

    /// @param pastedCluster imports a text as a cluster, or else runs its second argument
    public void show(Dialogs dialogs, BiConsumer<String, Runnable> pastedCluster) {
        commands.setText(clipboardCommands().orElse(""));
        showPreview(CommandsPreview.of(commands.getText(), session.design()));
        commands.textProperty().subscribe((_, text) -> {
            Design design = session.design();
            reading.run(() -> CommandsPreview.of(text, design), this::showPreview);
        });
        while (dialogs.confirm(Command.PASTE_COMMANDS.title(), content, "Apply")) {
            // The preview can be older than the text.
            CommandsPreview result = CommandsPreview.of(commands.getText(), session.design());
            if (!result.changes().isEmpty()) {
                Edit edit = Edit.of("Paste commands", _ -> result.commands().design());
                pastedCluster.accept(commands.getText(), () -> session.commit(edit));
                break;
            }
            showPreview(result);
        }
        reading.forget();
    }

    private void showPreview(CommandsPreview result) {
        List<Line> lines = new ArrayList<>();
        for (FileProblem problem : result.commands().problems()) {
            String position = problem.line() == 0 ? "" : "Line %d: ".formatted(problem.line());
            lines.add(new Line(position + problem.message(), style(problem.severity()), problem.line()));
        }
        result.changes().forEach(change -> lines.add(new Line(change, "pasted-change", 0)));
        preview.getItems().setAll(lines);
        verdict.setText(verdict(result));
        hasChanges = !result.changes().isEmpty();
        applyButton().ifPresent(button -> button.setDisable(!hasChanges));
    }

    private static String style(Severity severity) {
        return switch (severity) {
            case ERROR -> "pasted-error";
            case WARNING -> "strong";
            case INFO -> "muted";
        };
    }

    private String verdict(CommandsPreview result) {
        if (commands.getText().isBlank()) {
            return "Type or paste commands. They change only the design; nothing is run.";
        }
        if (result.commands().problems().stream().anyMatch(problem -> problem.severity() == Severity.ERROR)) {
            return "The commands cannot be applied. Correct these errors:";
        }
        return result.changes().isEmpty() ? "The commands change nothing."
                : Count.of(result.changes().size(), "change") + " to the design. Nothing is run on a cluster.";
    }

    private void opened() {
        applyButton().ifPresent(button -> {
            button.setDisable(!hasChanges);
            (hasChanges ? button : commands).requestFocus();
        });
    }

    private Optional<Button> applyButton() {
        return content.getScene() != null && content.getScene().lookup("#dialog") instanceof DialogPane pane
                ? Optional.of((Button) pane.lookupButton(pane.getButtonTypes().getFirst())) : Optional.empty();
    }

    private void key(KeyEvent event) {
        if (event.getCode() == KeyCode.TAB) {
            commands.requestFocusTraversal(event.isShiftDown() ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
            event.consume();
        } else if (event.getCode() == KeyCode.ENTER && event.isShortcutDown()) {
            applyButton().ifPresent(Button::fire);
            event.consume();
        }
    }

    private void goTo(int number) {
        List<String> lines = commands.getText().lines().limit(number).toList();
        if (!lines.isEmpty()) {
            int end = String.join("\n", lines).length();
            commands.requestFocus();
            commands.selectRange(end, end - lines.getLast().length());
        }
    }
}
