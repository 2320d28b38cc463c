package org.quorate.app.panel.preview;

import java.util.Locale;
import org.quorate.export.ExportOptions;

/// The kinds of pcs script.
public enum Style {

    GUARDED("Guarded, with a plan",
            "Compares the whole design with the cluster, shows a plan, and applies the differences. On new hosts, it first creates "
                    + "the cluster."),
    GUARDED_FROM_CIB("Guarded, with a CIB",
            "Like the guarded script, but it contains one CIB instead of a pcs command for each object."),
    PLAIN("Plain",
            "A bash script for a new, empty cluster. It shows no plan. For a running cluster, choose a guarded style."),
    CHANGES_SINCE_IMPORT("Changes since import",
            "Applies only your changes since the import. The cluster must still be as it was imported."),
    CHANGES("Changes since last save",
            "Applies only your changes since the last save. The cluster must match the saved design.");

    private final String title;
    private final String explanation;

    Style(String title, String explanation) {
        this.title = title;
        this.explanation = explanation;
    }

    String explanation() {
        return explanation;
    }

    boolean isChangeScript() {
        return this == CHANGES || this == CHANGES_SINCE_IMPORT;
    }

    /// Applies this style. A part of a design is always shown as pcs commands.
    ExportOptions applyTo(ExportOptions options) {
        if (this == GUARDED_FROM_CIB) {
            return options.isPartial() ? options : options.withBuild("cib");
        }
        return options.withStyle(name().toLowerCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return title;
    }
}
