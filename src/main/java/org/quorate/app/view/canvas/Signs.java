package org.quorate.app.view.canvas;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.shape.Group;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;

/// Nodes over the canvas: the sentence beside the pointer, and for screen readers and
/// tests one for each hovered or selected element, with its id and what it is called.
final class Signs extends Pane {

    private static final double BESIDE_POINTER = 18;
    private static final double WIDEST = 640;
    private static final int MOST = 50;

    private final CanvasModel model;
    private final Label sentence = new Label();
    private final Map<ElementId, Region> marks = new LinkedHashMap<>();

    Signs(CanvasModel model) {
        this.model = model;
        setMouseTransparent(true);
        sentence.setId("canvas-sentence");
        sentence.getStyleClass().add("canvas-sentence");
        sentence.setManaged(false);
        sentence.setWrapText(true);
        getChildren().add(sentence);
    }

    /// @param chip that is pointed at
    void update(Drawing drawing, Optional<Group> chip) {
        updateMarks(drawing);
        Optional<Feedback.Target> target = model.feedback().target().filter(_ -> model.probe().isEmpty());
        sentence.setVisible(target.isPresent());
        target.ifPresent(this::say);
        if (target.isEmpty()) {
            chip.ifPresent(this::say);
        }
    }

    private void say(Group chip) {
        say(new Feedback.Target(Optional.empty(), true, chip.name(), chip.bounds().centerX(), chip.bounds().centerY()));
        sentence.setVisible(true);
    }

    private void say(Feedback.Target target) {
        sentence.setText(target.sentence());
        sentence.setGraphic(target.legal() ? null : new FontIcon("mdi2c-cancel"));
        sentence.pseudoClassStateChanged(javafx.css.PseudoClass.getPseudoClass("refused"), !target.legal());
        sentence.applyCss();
        double width = Math.min(sentence.prefWidth(-1), Math.min(WIDEST, getWidth() - 8));
        sentence.resize(Math.ceil(width), Math.ceil(sentence.prefHeight(Math.ceil(width))));
        double x = model.viewport().screenX(target.x()) + BESIDE_POINTER;
        double y = model.viewport().screenY(target.y()) + BESIDE_POINTER;
        sentence.relocate(Math.max(0, Math.min(x, getWidth() - sentence.getWidth() - 4)), Math.max(0, Math.min(y, getHeight() - sentence.getHeight() - 4)));
    }

    private void updateMarks(Drawing drawing) {
        List<ElementId> wanted = new ArrayList<>(model.selection().ids().stream().limit(MOST).toList());
        model.hovered().filter(id -> !wanted.contains(id)).ifPresent(wanted::add);
        marks.entrySet().removeIf(mark -> !wanted.contains(mark.getKey()) && getChildren().remove(mark.getValue()));
        for (ElementId id : wanted) {
            model.seen().show(id).ifPresent(placed -> place(marks.computeIfAbsent(id, this::mark), placed, drawing));
        }
    }

    private Region mark(ElementId id) {
        Region mark = new Region();
        mark.setId("element-" + id.value());
        mark.setManaged(false);
        mark.setAccessibleRole(AccessibleRole.NODE);
        getChildren().addFirst(mark);
        return mark;
    }

    private void place(Region mark, Placed placed, Drawing drawing) {
        Rect bounds = model.viewport().screen(placed.bounds());
        mark.resizeRelocate(bounds.x(), bounds.y(), bounds.width(), bounds.height());
        mark.setAccessibleText(drawing.group(placed, model.view()).name());
    }
}
