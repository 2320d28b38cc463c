package org.quorate.app.shell;

import atlantafx.base.controls.Spacer;
import java.util.List;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.geometry.Orientation;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.app.control.Buttons;

/// Panels one above the other at the left, all of them shown; folds to a rail of icons.
final class SideBar extends StackPane {

    /// width of the rail
    static final double RAIL = 44;

    private final List<Panel> panels;
    private final SplitPane stack = new SplitPane();
    private final VBox rail = new VBox();
    private final ReadOnlyBooleanWrapper folded = new ReadOnlyBooleanWrapper();

    SideBar(List<Panel> panels) {
        this.panels = panels;
        getStyleClass().add("side-bar");
        stack.setOrientation(Orientation.VERTICAL);
        rail.getStyleClass().add("rail");
        panels.forEach(panel -> rail.getChildren().add(railButton(panel)));
        setFolded(false);
    }

    /// Puts the panels in.
    void fill() {
        if (stack.getItems().isEmpty()) {
            panels.forEach(panel -> stack.getItems().add(titled(panel)));
            if (panels.size() == 2) {
                stack.setDividerPositions(0.6);
            }
        }
    }

    boolean holds(Panel panel) {
        return panels.contains(panel);
    }

    Panel firstPanel() {
        return panels.getFirst();
    }

    ReadOnlyBooleanProperty foldedProperty() {
        return folded.getReadOnlyProperty();
    }

    void setFolded(boolean fold) {
        folded.set(fold);
        getChildren().setAll(fold ? rail : stack);
    }

    private VBox titled(Panel panel) {
        Label title = new Label(panel.title());
        title.getStyleClass().setAll("dock-tab", "active");
        HBox strip = new HBox(title);
        strip.getStyleClass().add("tab-strip");
        if (panel == firstPanel()) {
            Button fold = Buttons.icon("fold-side", "mdi2c-chevron-left", "Collapse the side panels", () -> setFolded(true));
            fold.setFocusTraversable(false);
            strip.getChildren().addAll(new Spacer(), fold);
        }
        VBox.setVgrow(panel.content(), Priority.ALWAYS);
        VBox box = new VBox(strip, panel.content());
        box.getStyleClass().add("dock");
        return box;
    }

    private Button railButton(Panel panel) {
        return Buttons.icon("rail-" + panel.id(), panel.icon(), panel.title(), () -> {
            setFolded(false);
            panel.takeFocus();
        });
    }
}
