package org.quorate.app.panel.status;

import java.util.List;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.StackPane;
import org.quorate.app.action.Action;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Hints;
import org.quorate.simulate.StartState;

/// Names the state that all views show, and switches it. Hidden without a status, and while the [FoundBar] does the same.
public final class StartStateSwitch extends StackPane {

    public StartStateSwitch(DesignSession session, Action toggle, FoundBar bar) {
        MenuButton button = new MenuButton();
        button.setId("status-start");
        button.getStyleClass().addAll("flat", "status-item");
        button.setMinWidth(USE_PREF_SIZE);
        button.textProperty().bind(toggle.onProperty().map(imported -> "State: " + label(imported)));
        button.visibleProperty().bind(bar.visibleProperty().not().and(toggle.enabledProperty()));
        for (boolean imported : List.of(true, false)) {
            MenuItem item = new MenuItem(label(imported));
            item.setOnAction(_ -> session.useStatus(imported));
            button.getItems().add(item);
        }
        Hints.on(button, "The state for all views, quorum and predictions. Findings and goals are about the design.");
        managedProperty().bind(button.visibleProperty());
        getChildren().add(button);
    }

    private static String label(boolean imported) {
        return imported ? StartState.AS_FOUND : StartState.ALL_NODES_UP;
    }
}
