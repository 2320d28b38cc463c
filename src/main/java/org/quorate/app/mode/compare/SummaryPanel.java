package org.quorate.app.mode.compare;

import java.util.Optional;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.shell.Panel;
import org.quorate.app.widget.control.PendingMark;

/// The tab with which a comparison starts.
final class SummaryPanel implements Panel {

    private final SummaryTable table;
    private final VBox content;
    private final PendingMark pending;

    SummaryPanel(SummaryTable table, Region foot, PendingMark pending) {
        this.pending = pending;
        this.table = table;
        table.setId(id());
        VBox.setVgrow(table, Priority.ALWAYS);
        content = new VBox(table, foot);
    }

    @Override
    public String id() {
        return "compare-summary";
    }

    @Override
    public String title() {
        return "Summary";
    }

    @Override
    public String icon() {
        return "mdi2t-target";
    }

    @Override
    public Optional<PendingMark> pending() {
        return Optional.of(pending);
    }

    @Override
    public Region content() {
        return content;
    }

    @Override
    public void takeFocus() {
        table.requestFocus();
    }
}
