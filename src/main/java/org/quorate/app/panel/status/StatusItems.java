package org.quorate.app.panel.status;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Labels;
import org.quorate.model.Design;

/// The content of the status bar: the to-do list or the lines of a mode, the selected diagram line, and the save state.
public final class StatusItems {

    private static final int MODE_LINES = 3;
    private static final double WIDEST_CAPTION = 300;

    private final Region todo;
    private final List<StatusItem> modeItems =
            IntStream.rangeClosed(1, MODE_LINES).mapToObj(number -> new StatusItem("status-mode-" + number)).toList();
    private final HBox modeRow = new HBox(16);
    private final StackPane entries;
    private final Label selectedLine = Labels.of("", "muted");
    private final Label saved = Labels.of("", "muted");

    /// One entry of a mode.
    ///
    /// @param style class of the icon
    /// @param leads shows more of it; empty: there is no more
    public record Line(String text, String icon, String style, Optional<Runnable> leads) {

        private static final Line NONE = new Line("", "", "", Optional.empty());
    }

    /// @param link the caption of the selected diagram line
    public StatusItems(DesignSession session, Selection selection, TodoList todoList, Supplier<Optional<String>> link) {
        todo = todoList.node();
        modeRow.getChildren().addAll(modeItems);
        modeRow.setAlignment(Pos.CENTER_LEFT);
        entries = new StackPane(todo, modeRow);
        lend(List.of());
        saved.setId("status-saved");
        saved.setMinWidth(Region.USE_PREF_SIZE);
        selectedLine.setId("status-selected-line");
        selectedLine.setMaxWidth(WIDEST_CAPTION);
        selectedLine.managedProperty().bind(selectedLine.textProperty().isNotEmpty());
        Hints.on(selectedLine, selectedLine::getText);
        Runnable show = () -> {
            boolean isInNoFile = session.saved().isEmpty();
            boolean isUntouched = isInNoFile && !session.isUnsaved() && session.design().equals(Design.EMPTY);
            saved.setText(isUntouched ? "" : session.isUnsaved() || isInNoFile ? "Not saved" : "Saved");
            selectedLine.setText(link.get().map(caption -> "Selected: " + caption).orElse(""));
        };
        selection.listen(show);
        session.listen((_, _) -> show.run());
        session.listenSaved(show);
        show.run();
    }

    public Region entries() {
        return entries;
    }

    public List<? extends Node> right() {
        return List.of(selectedLine, saved);
    }

    /// Shows the lines of a mode instead of the to-do list.
    ///
    /// @param lines none: the to-do list again
    public void lend(List<Line> lines) {
        todo.setVisible(lines.isEmpty());
        modeRow.setVisible(!lines.isEmpty());
        for (int index = 0; index < MODE_LINES; index++) {
            modeItems.get(index).show(index < lines.size() ? lines.get(index) : Line.NONE);
        }
    }
}
