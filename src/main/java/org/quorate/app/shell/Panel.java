package org.quorate.app.shell;

import java.util.Optional;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.scene.layout.Region;
import org.quorate.app.widget.control.PendingMark;

/// Something that stands in a region of the window under a tab.
public interface Panel {

    /// The name under which settings and tests know it: `problems`.
    String id();

    /// What the tab says.
    String title();

    /// The literal of the icon that stands for it in the folded side bar.
    String icon();

    Region content();

    /// What stands beside the tabs while it is shown.
    default Optional<Region> accessory() {
        return Optional.empty();
    }

    /// A number that the tab shows.
    default Optional<ReadOnlyIntegerProperty> count() {
        return Optional.empty();
    }

    /// Whether it needs more width than the other panels at the right.
    default boolean isWide() {
        return false;
    }

    /// The mark for a panel that as a whole shows a result of background work. Its region applies the mark.
    default Optional<PendingMark> pending() {
        return Optional.empty();
    }

    /// Takes the keyboard focus.
    default void takeFocus() {
        content().requestFocus();
    }
}
