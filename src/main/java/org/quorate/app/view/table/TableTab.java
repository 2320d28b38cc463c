package org.quorate.app.view.table;

import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import org.quorate.app.view.canvas.state.Probe;

/// One tab of the Table view.
public interface TableTab {

    /// Its button has the id `table-tab-ID`.
    String id();

    String title();

    Region node();

    /// The controls at the right end of the tab bar. In a narrow window, buttons with an icon lose their text.
    List<Node> controls();

    /// A tab needs to compute nothing while it is not shown.
    default void setShown(boolean shown) {
    }

    /// Shows the present step of what-if; empty: what-if has ended.
    default void probe(Optional<Probe> probe) {
    }

    /// Returns whether background work will still change the tab.
    default boolean isBusy() {
        return false;
    }
}
