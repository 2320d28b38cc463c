package org.quorate.app.view.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.jspecify.annotations.Nullable;

/// One half of the Table view: a tab bar, and the chosen tab below it.
final class TablePane extends BorderPane {

    /// The usual widths of a tab and of a control with its text.
    private static final double TAB_WIDTH = 92;
    private static final double CONTROL_WIDTH = 115;

    private final List<ToggleButton> buttons = new ArrayList<>();
    private final HBox controls = new HBox();
    private final List<Node> last;
    private @Nullable TableTab tab;

    /// @param prefix begins the ids of the tab buttons
    /// @param last   follows the controls of every tab
    TablePane(String prefix, List<TableTab> tabs, Consumer<TableTab> choose, List<Node> last) {
        this.last = last;
        HBox bar = new HBox();
        for (TableTab each : tabs) {
            ToggleButton button = new ToggleButton(each.title());
            button.setId(prefix + each.id());
            button.getStyleClass().setAll("dock-tab");
            button.setMinWidth(USE_PREF_SIZE);
            button.setUserData(each);
            button.setOnAction(_ -> choose.accept(each));
            buttons.add(button);
        }
        bar.getChildren().addAll(buttons);
        bar.getChildren().add(controls);
        bar.getStyleClass().add("table-bar");
        bar.setMinWidth(0);
        controls.getStyleClass().add("table-controls");
        HBox.setHgrow(controls, Priority.ALWAYS);
        setTop(bar);
        setMinSize(0, 0);
        widthProperty().subscribe(this::fitControls);
    }

    /// @param shown null: the pane gives up the nodes of its tab
    void show(@Nullable TableTab shown) {
        buttons.forEach(button -> button.setSelected(button.getUserData().equals(shown)));
        if (shown != tab) {
            tab = shown;
            controls.getChildren().setAll(shown == null ? List.of() : shown.controls());
            controls.getChildren().addAll(last);
            if (shown != null) {
                shown.node().setMinSize(0, 0);
            }
            setCenter(shown == null ? null : shown.node());
            fitControls();
        }
    }

    private void fitControls() {
        boolean crowded = getWidth() < buttons.size() * TAB_WIDTH + controls.getChildren().size() * CONTROL_WIDTH;
        for (Node control : controls.getChildren()) {
            if (control instanceof Labeled button && button.getGraphic() != null) {
                button.setContentDisplay(crowded ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.LEFT);
                button.setMinWidth(USE_PREF_SIZE);
            }
        }
    }
}
