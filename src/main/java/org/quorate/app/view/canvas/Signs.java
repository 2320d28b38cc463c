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
import org.quorate.analysis.Part;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.shape.Group;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// Nodes over the canvas: the sentence beside the pointer, and for screen readers and
/// tests one for each hovered or selected element, with its id and what it is called.
final class Signs extends Pane {

    private static final double BESIDE_POINTER = 18;
    private static final double ABOVE_CARD = 10;
    private static final double WIDEST = 640;
    private static final int MOST = 50;

    private final CanvasModel model;
    private final Label sentence = new Label();
    private final Label unfenced = new Label("No resource can start until you add a fence device. The diagram shows where resources will run then.");
    private final Map<ElementId, Region> marks = new LinkedHashMap<>();

    Signs(CanvasModel model) {
        this.model = model;
        setMouseTransparent(true);
        sentence.setId("canvas-sentence");
        sentence.getStyleClass().add("canvas-sentence");
        sentence.setManaged(false);
        sentence.setWrapText(true);
        unfenced.setId("canvas-unfenced");
        unfenced.getStyleClass().add("canvas-sentence");
        unfenced.setManaged(false);
        getChildren().addAll(unfenced, sentence);
    }

    /// @param chip that is pointed at
    void update(Drawing drawing, Optional<Group> chip) {
        updateMarks(drawing);
        unfenced.setVisible(model.picture().waitsForFencing());
        unfenced.autosize();
        if (unfenced.isVisible()) {
            placeUnfenced();
        }
        Optional<Feedback.Target> target = model.feedback().target();
        sentence.setVisible(target.isPresent());
        target.ifPresent(this::say);
        if (target.isEmpty()) {
            chip.ifPresentOrElse(this::say, () -> model.links().pointed().ifPresent(this::say));
        }
    }

    /// In a corner where it covers nothing; else at the foot, since names stand at the head of a drawing.
    private void placeUnfenced() {
        Rect all = model.viewport().screen(model.shown().bounds());
        Rect foot = new Rect(8, getHeight() - unfenced.getHeight() - 4 - model.covered(), unfenced.getWidth(), unfenced.getHeight());
        Rect head = new Rect(8, 4, foot.width(), foot.height());
        unfenced.relocate(8, foot.overlaps(all) && !head.overlaps(all) ? head.y() : foot.y());
    }

    private void say(Group chip) {
        say(new Feedback.Target(Optional.empty(), true, chip.name(), chip.bounds().centerX(), chip.bounds().centerY()));
        sentence.setVisible(true);
    }

    /// What a link says, beside the pointer.
    private void say(Link link) {
        Point at = model.links().pointer();
        say(new Feedback.Target(Optional.empty(), true, link.caption() + advice(link), at.x(), at.y()));
        if (link.states() instanceof Statement.Cable(Part port)) {
            // Above the card, so that its other ports stay visible.
            model.seen().show(port.element()).map(card -> model.viewport().screenY(card.bounds().y()) - sentence.getHeight() - ABOVE_CARD)
                    .filter(y -> y >= 0).ifPresent(sentence::setLayoutY);
        }
        sentence.setVisible(true);
    }

    private static String advice(Link link) {
        if (!(link.states() instanceof Statement.Cable)) {
            return "";
        }
        return link.kind() == LinkKind.OPEN_PORT ? ". Drag to a switch, or click the question mark" : ". Drag to another switch";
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
