package org.quorate.app.widget.grid;

/// The two appearances of an [EditableGrid]. The style sheet has the same heights.
public enum GridLook {
    /// The columns share the width of a dialog.
    FITTED(32, 48),
    /// Numbered rows with fixed names, and columns that scroll.
    SHEET(28, 30);

    private final double rowHeight;
    private final double headerHeight;

    GridLook(double rowHeight, double headerHeight) {
        this.rowHeight = rowHeight;
        this.headerHeight = headerHeight;
    }

    double rowHeight() {
        return rowHeight;
    }

    double headerHeight() {
        return headerHeight;
    }
}
