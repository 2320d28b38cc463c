package org.quorate.app.view.table;

import java.util.function.BooleanSupplier;
import org.quorate.analysis.Facts;
import org.quorate.compose.table.DesignTable;
import org.quorate.model.Design;

/// Supplies the table of a [Sheet].
interface TableSource {

    DesignTable read(Design design, Facts facts);

    /// Receives an edited table before its design is committed, to keep values that the design cannot hold yet.
    default void edited(DesignTable table) {
    }

    /// Continues the background work for the table that was read last.
    ///
    /// @param changed reads the table again
    default void watch(Runnable changed, BooleanSupplier shown) {
    }

    default boolean isBusy() {
        return false;
    }

    /// Whether a click on a row opens the inspector.
    default boolean opensInspector() {
        return false;
    }
}
