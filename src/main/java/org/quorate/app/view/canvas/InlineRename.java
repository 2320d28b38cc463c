package org.quorate.app.view.canvas;

import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.widget.control.Typing;
import org.quorate.compose.Verdict;
import org.quorate.compose.naming.Naming;
import org.quorate.layout.Rect;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// A field over an element in which its name is edited: Enter or a click elsewhere renames, Esc leaves it. A name that cannot be given is told
/// while it is typed.
final class InlineRename {

    private static final PseudoClass REFUSED = PseudoClass.getPseudoClass("refused");
    private static final double LEAST_WIDTH = 120;
    private static final double HEIGHT = 26;

    private final CanvasView view;
    private final CanvasModel model;
    private final TextField field = new TextField();
    private final Label reason = new Label();
    private @Nullable ElementId renamed;

    InlineRename(CanvasView view, CanvasModel model) {
        this.view = view;
        this.model = model;
        field.setId("canvas-rename");
        field.getStyleClass().add("canvas-rename");
        field.setManaged(false);
        field.setVisible(false);
        reason.setId("canvas-rename-refused");
        reason.getStyleClass().add("canvas-sentence");
        reason.pseudoClassStateChanged(REFUSED, true);
        reason.setManaged(false);
        reason.visibleProperty().bind(field.visibleProperty().and(reason.textProperty().isNotEmpty()));
        field.textProperty().addListener((_, _, _) -> judge());
        field.focusedProperty().addListener((_, _, focused) -> {
            if (!focused) {
                Optional<Verdict> verdict = verdict();
                end();
                if (verdict.orElse(null) instanceof Verdict.Offers offers) {
                    model.session().commit(offers.best().edit());
                }
            }
        });
        field.setOnAction(_ -> commit());
        Typing.endsWith(field, this::commit);
        field.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == javafx.scene.input.KeyCode.ESCAPE) {
                leave();
                event.consume();
            }
        });
    }

    TextField field() {
        return field;
    }

    /// Says below the field why a name cannot be given.
    Label reason() {
        return reason;
    }

    void begin(ElementId id) {
        Optional<Element> element = model.element(id);
        if (element.isPresent() && model.picture().arrangement().show(id).isPresent()) {
            renamed = id;
            model.selection().set(id);
            field.setText(element.get().name());
            field.setVisible(true);
            place();
            field.requestFocus();
            field.selectAll();
        }
    }

    /// Follows the element when the view moves.
    void place() {
        Optional.ofNullable(renamed).flatMap(model.drawn()::boundsOf).map(model.viewport()::screen).ifPresent(this::place);
    }

    private void place(Rect bounds) {
        double width = Math.clamp(bounds.width(), LEAST_WIDTH, 280);
        field.resizeRelocate(inView(bounds.x(), width), Math.round(bounds.y()), width, HEIGHT);
        reason.autosize();
        reason.relocate(inView(bounds.x(), reason.getWidth()), Math.round(bounds.y()) + HEIGHT + 4);
    }

    private double inView(double x, double width) {
        return Math.floor(Math.max(0, Math.min(x, view.getWidth() - width)));
    }

    private Optional<Verdict> verdict() {
        return Optional.ofNullable(renamed).map(id -> Naming.of(model.session().design(), id, field.getText().strip()));
    }

    private void judge() {
        Optional<Verdict> verdict = verdict();
        boolean refused = verdict.filter(Verdict.Refusal.class::isInstance).isPresent();
        field.pseudoClassStateChanged(REFUSED, refused);
        reason.setText(refused ? verdict.get().sentence() : "");
        view.requestLayout();
        field.setAccessibleHelp(refused ? verdict.get().sentence() : null);
    }

    private void commit() {
        Optional<Verdict> verdict = verdict();
        if (verdict.isPresent() && verdict.get() instanceof Verdict.Offers offers) {
            leave();
            model.session().commit(offers.best().edit());
        }
    }

    private void leave() {
        end();
        view.requestFocus();
    }

    private void end() {
        renamed = null;
        field.setVisible(false);
        view.requestLayout();
    }
}
