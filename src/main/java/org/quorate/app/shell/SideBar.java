package org.quorate.app.shell;

import java.util.List;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.scene.control.Button;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Buttons;

/// The panels at the left, under tabs; folds to a rail of icons.
final class SideBar extends StackPane {

    /// width of the rail
    static final double RAIL = 44;

    private final TabDock dock;
    private final VBox rail = new VBox();
    private final ReadOnlyBooleanWrapper folded = new ReadOnlyBooleanWrapper();

    SideBar(List<Panel> panels) {
        dock = new TabDock(panels, false);
        dock.addButton(Buttons.icon("fold-side", "mdi2c-chevron-left", "Collapse the side panels", () -> setFolded(true)));
        getStyleClass().add("side-bar");
        rail.getStyleClass().add("rail");
        panels.forEach(panel -> rail.getChildren().add(railButton(panel)));
        setFolded(false);
    }

    /// Puts the panels in.
    void fill() {
        dock.fill();
    }

    boolean holds(Panel panel) {
        return dock.holds(panel);
    }

    Panel shownPanel() {
        return dock.shownProperty().get();
    }

    void open(Panel panel) {
        setFolded(false);
        dock.open(panel);
    }

    ReadOnlyBooleanProperty foldedProperty() {
        return folded.getReadOnlyProperty();
    }

    void setFolded(boolean fold) {
        folded.set(fold);
        getChildren().setAll(fold ? rail : dock);
    }

    private Button railButton(Panel panel) {
        return Buttons.icon("rail-" + panel.id(), panel.icon(), panel.title(), () -> {
            open(panel);
            panel.takeFocus();
        });
    }
}
