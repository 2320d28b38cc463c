package org.quorate.app.dialog.cabling;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import org.quorate.analysis.work.Lazy;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.compose.cabling.CableRow;
import org.quorate.compose.cabling.CablingResult;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;

/// Asks for the pattern of each network, and previews the result in the background.
final class CableDialog {

    private static final double WIDTH = 820;

    private final CablingSetup setup;
    private final Checker checker;
    private final Supplier<List<Finding>> findingsBefore;
    private final Newest counting;
    private final Newest simulation;
    private final List<RowControls> rows;
    private final CablePreview preview;

    CableDialog(Design design, CablingSetup setup, Tasks tasks, Checker checker) {
        this.setup = setup;
        this.checker = checker;
        findingsBefore = new Lazy<>(() -> checker.check(design).findings());
        counting = new Newest(tasks);
        simulation = new Newest(tasks);
        preview = new CablePreview(new PendingMark(counting.freshness()));
        rows = setup.proposal().stream().map(row -> new RowControls(setup, row)).toList();
        rows.forEach(row -> row.listen(this::update));
    }

    /// Asks until the subnets are usable. Empty: the user cancelled.
    Optional<Edit> ask(Dialogs dialogs) {
        VBox content = content();
        String heading = "Cable " + setup.subject();
        update();
        try {
            while (dialogs.confirm(heading, content, "Add cables")) {
                try {
                    return Optional.of(setup.edit(answers()));
                } catch (IllegalArgumentException refused) {
                    refuse(refused);
                }
            }
            return Optional.empty();
        } finally {
            counting.forget();
            simulation.forget();
        }
    }

    private VBox content() {
        GridPane grid = new GridPane(14, 8);
        Stream.of("Network", "Use", "Subnet", "Pattern in each site", "New cables")
                .forEach(title -> grid.addRow(0, Labels.of(title, "strong")));
        rows.forEach(row -> row.addTo(grid));
        String scope = setup.isForAll() ? "To cable only some hosts, select them first." : "Only the selection is cabled.";
        VBox content = new VBox(12,
                Labels.wrapped("A switch is added only if none fits the pattern. " + scope, "muted"), grid,
                preview);
        content.setId("cable-dialog");
        content.setPrefWidth(WIDTH);
        return content;
    }

    private List<CableRow> answers() {
        return rows.stream().map(RowControls::row).toList();
    }

    private void update() {
        List<CableRow> answers = answers();
        simulation.forget();
        preview.showPending();
        counting.<Runnable>run(() -> {
            try {
                CablingResult result = setup.result(answers);
                return () -> show(result);
            } catch (IllegalArgumentException refused) {
                return () -> refuse(refused);
            }
        }, Runnable::run);
    }

    private void show(CablingResult result) {
        rows.forEach(row -> row.show(Optional.of(result)));
        preview.show(result);
        simulation.run(() -> CablingForecast.of(result.design(), checker, findingsBefore), preview::show);
    }

    private void refuse(IllegalArgumentException refused) {
        rows.forEach(row -> row.show(Optional.empty()));
        preview.refuse(String.valueOf(refused.getMessage()));
    }
}
