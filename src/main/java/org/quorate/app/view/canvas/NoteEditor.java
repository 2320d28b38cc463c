package org.quorate.app.view.canvas;

import java.util.Optional;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.widget.control.Typing;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;
import org.quorate.model.Note;
import org.quorate.model.edit.Edit;

/// A field over a note in which its text is edited. Enter or a click elsewhere keeps the text, Shift+Enter starts a line, and Esc discards.
final class NoteEditor {

    /// In pixels.
    private static final double LEAST_WIDTH = 240;
    private static final double LEAST_HEIGHT = 110;

    private final CanvasView view;
    private final CanvasModel model;
    private final TextArea field = new TextArea();
    private @Nullable ElementId edited;

    NoteEditor(CanvasView view, CanvasModel model) {
        this.view = view;
        this.model = model;
        field.setId("canvas-note");
        field.getStyleClass().add("canvas-note");
        field.setAccessibleText("Text of the note");
        field.setWrapText(true);
        field.setManaged(false);
        field.setVisible(false);
        field.focusedProperty().addListener((_, _, focused) -> {
            if (!focused) {
                keep();
            }
        });
        Typing.endsWith(field, this::keep);
        field.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        field.addEventHandler(MouseEvent.ANY, MouseEvent::consume);
    }

    TextArea field() {
        return field;
    }

    void begin(Note note) {
        model.selection().set(note.id());
        edited = note.id();
        field.setText(note.shownText());
        field.setVisible(true);
        place();
        field.requestFocus();
        field.selectAll();
    }

    /// Follows the note when the view moves.
    void place() {
        Optional.ofNullable(edited).flatMap(model.drawn()::boundsOf).map(model.viewport()::screen).ifPresent(this::place);
    }

    private void place(Rect note) {
        double width = Math.min(Math.max(note.width(), LEAST_WIDTH), view.getWidth());
        double height = Math.min(Math.max(note.height(), LEAST_HEIGHT), view.getHeight());
        field.resizeRelocate(Math.floor(Math.clamp(note.x(), 0, view.getWidth() - width)),
                Math.floor(Math.clamp(note.y(), 0, view.getHeight() - height)), Math.ceil(width), Math.ceil(height));
    }

    private void pressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER && event.isShiftDown()) {
            field.replaceSelection("\n");
        } else if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.TAB) {
            keep();
        } else if (event.getCode() == KeyCode.ESCAPE) {
            close();
        } else {
            return;
        }
        event.consume();
    }

    private void keep() {
        Optional<Note> note = model.session().design().topology().find(Optional.ofNullable(edited), Note.class);
        String text = field.getText().strip();
        close();
        note.filter(old -> !text.equals(old.shownText().strip()))
                .ifPresent(old -> model.session().commit(Edit.put("Edit note", new Note(old.id(), old.name(), text))));
    }

    private void close() {
        edited = null;
        if (field.isFocused()) {
            view.requestFocus();
        }
        field.setVisible(false);
        view.requestLayout();
    }
}
