package org.quorate.app.view.table;

import org.quorate.analysis.Facts;
import org.quorate.compose.table.DesignTable;
import org.quorate.model.Design;

/// Supplies the table of a [Sheet].
interface TableSource {

    DesignTable read(Design design, Facts facts);

    /// Whether a click on a row opens the inspector.
    default boolean opensInspector() {
        return false;
    }
}
