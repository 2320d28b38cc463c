package org.quorate.app.view.canvas;

import java.util.List;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;

/// A small lock on the upper left corner of what is to stay as it is.
final class Locks extends Pane {

    private static final double SIZE = 18;

    private final CanvasModel model;
    private Set<ElementId> locked = Set.of();

    Locks(CanvasModel model) {
        this.model = model;
        setMouseTransparent(true);
        setManaged(false);
    }

    void show(Set<ElementId> elements) {
        locked = Set.copyOf(elements);
    }

    void update() {
        List<Rect> boxes = locked.stream().flatMap(id -> model.seen().find(BoxId.of(id)).stream())
                .map(placed -> model.viewport().screen(placed.bounds())).filter(box -> box.height() >= SIZE / 2).toList();
        getChildren().remove(Math.min(boxes.size(), getChildren().size()), getChildren().size());
        for (int i = 0; i < boxes.size(); i++) {
            if (i == getChildren().size()) {
                getChildren().add(lock());
                getChildren().get(i).applyCss();
            }
            getChildren().get(i).resizeRelocate(Math.rint(boxes.get(i).x() - SIZE / 2), Math.rint(boxes.get(i).y() - SIZE / 2), SIZE, SIZE);
        }
    }

    private static Node lock() {
        Label lock = new Label("", new FontIcon("mdi2l-lock"));
        lock.getStyleClass().add("canvas-lock");
        lock.setAccessibleText("locked");
        lock.setManaged(false);
        return lock;
    }
}
