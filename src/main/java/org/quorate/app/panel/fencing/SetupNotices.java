package org.quorate.app.panel.fencing;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.compose.fencing.FencingSetup.Consent;
import org.quorate.compose.fencing.FencingTable;
import org.quorate.compose.fencing.SetupNotice;
import org.quorate.compose.table.TableEdit;
import org.quorate.text.Count;
import org.quorate.text.Identifiers;

/// The lines below the fencing table: rejected, missing and conflicting values, and nodes that keep other fencing.
final class SetupNotices extends VBox {

    private static final int MOST_REJECTED = 3;

    private final EditableGrid<FencingTable> grid;
    private final Consumer<Consent> consent;
    private List<SetupNotice> shown = List.of();

    SetupNotices(EditableGrid<FencingTable> grid, Consumer<Consent> consent) {
        this.grid = grid;
        this.consent = consent;
        getStyleClass().add("setup-notices");
    }

    void show(List<SetupNotice> notices) {
        // A click on a link first ends the edit of a cell, and must still find the link afterwards.
        if (notices.equals(shown) && getChildren().size() == notices.size()) {
            return;
        }
        shown = notices;
        getChildren().setAll(notices.stream().map(this::line).toList());
    }

    /// Adds a line that lasts until the next [#show].
    void showRejected(TableEdit<FencingTable> edit) {
        if (edit.rejected().isEmpty()) {
            return;
        }
        List<String> all = edit.rejected().stream().map(rejected -> "\"%s\"%s: %s".formatted(rejected.text(),
                rejected.at().row() < edit.table().rowCount() ? " for " + edit.table().setup().nodes().get(rejected.at().row()).name() : "",
                rejected.reason())).toList();
        HBox line = line("fencing-rejected", "mdi2a-alert-octagon", "error-icon",
                "Rejected %s. %s%s".formatted(Count.of(all.size(), "value"),
                        all.stream().limit(MOST_REJECTED).collect(Collectors.joining(" ")),
                        all.size() > MOST_REJECTED ? " Point here to see all." : ""));
        Hints.on(line, String.join("\n", all));
        getChildren().addFirst(line);
    }

    private HBox line(SetupNotice notice) {
        String id = "fencing-" + Identifiers.of(notice.kind());
        HBox line = switch (notice.kind()) {
            case CONFLICT, DISABLED -> line(id, "mdi2a-alert-octagon", "error-icon", notice.text());
            case MISSING_VALUES, MISSING_DISK, REMOTE_WATCHDOG, DIFFERENT -> line(id, "mdi2a-alert", "warning-icon", notice.text());
            case LOCKED -> line(id, "mdi2l-lock-outline", "unknown-icon", notice.text());
        };
        switch (notice.kind()) {
            case MISSING_VALUES -> {
                link(line, "Next missing value", grid::nextMissing);
                if (TableEdit.firstGap(grid.table()).isPresent()) {
                    link(line, "Continue the series", grid::continueSeries);
                }
            }
            case LOCKED -> link(line, "Override…", () -> consent.accept(Consent.OVERRIDE));
            case DIFFERENT -> link(line, "Use these levels", () -> consent.accept(Consent.ALL_NODES));
            case DISABLED -> link(line, "Enable fencing", () -> consent.accept(Consent.ENABLE_FENCING));
            case CONFLICT, MISSING_DISK, REMOTE_WATCHDOG -> {
            }
        }
        return line;
    }

    private static HBox line(String id, String icon, String style, String text) {
        HBox line = new HBox(Icons.of(icon, style), Labels.wrapped(text));
        line.setId(id);
        line.getStyleClass().add("setup-notice");
        return line;
    }

    private static void link(HBox line, String text, Runnable run) {
        Hyperlink link = new Hyperlink(text);
        link.setMinWidth(USE_PREF_SIZE);
        link.setOnAction(_ -> run.run());
        line.getChildren().add(link);
    }
}
