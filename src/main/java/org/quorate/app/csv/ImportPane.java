package org.quorate.app.csv;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.collections.FXCollections;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.app.control.Icons;
import org.quorate.app.control.Labels;
import org.quorate.app.control.WrappedCell;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.spreadsheet.ColumnMapping;
import org.quorate.spreadsheet.Sheet;
import org.quorate.spreadsheet.SheetImport;
import org.quorate.spreadsheet.SheetImport.RowChange;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Shows the columns of a file with their targets, beside the changes that the import would make.
final class ImportPane extends HBox {

    private static final double HEIGHT = 400;

    private final Design design;
    private final Facts facts;
    private final MachineKind kind;
    private final List<ComboBox<Target>> choices = new ArrayList<>();
    private final Label summary = Labels.wrapped("", "strong");
    private final ListView<Entry> entries = new ListView<>();
    private ColumnMapping mapping;
    private SheetImport result;

    private record Target(Optional<MachineColumn> column) {

        @Override
        public String toString() {
            return column.map(MachineColumn::title).orElse("Ignore");
        }
    }

    private record Entry(String icon, String style, String title, String details) {}

    ImportPane(ColumnMapping recognised, Design design, MachineKind kind) {
        this.design = design;
        this.kind = kind;
        facts = Facts.of(design.topology());
        mapping = recognised;
        result = merged();
        setId("csv-import");
        getStyleClass().add("csv-import");
        summary.setId("csv-summary");
        summary.setMinHeight(USE_PREF_SIZE);
        entries.setId("csv-changes");
        entries.setCellFactory(_ -> new WrappedCell<>(ImportPane::row));
        VBox.setVgrow(entries, Priority.ALWAYS);
        VBox preview = new VBox(8, summary, entries, Labels.of("Empty cells keep their values. Nothing is deleted.", "muted"));
        preview.setPrefSize(460, HEIGHT);
        preview.setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
        getChildren().addAll(columns(), preview);
        show();
    }

    ColumnMapping mapping() {
        return mapping;
    }

    SheetImport result() {
        return result;
    }

    private SheetImport merged() {
        return SheetImport.of(design, facts, mapping, kind == MachineKind.VM ? kind : mapping.kind());
    }

    private Region columns() {
        int most = Math.clamp(mapping.targets().stream().flatMap(Optional::stream).mapToInt(MachineColumn::index).max().orElse(0) + 2L, 2,
                MachineColumn.MOST);
        List<Target> targets = Stream.concat(Stream.of(Optional.<MachineColumn>empty()),
                ColumnMapping.choices(most, most).stream().map(Optional::of)).map(Target::new).toList();
        GridPane grid = new GridPane(12, 6);
        grid.getColumnConstraints().addAll(new ColumnConstraints(116), new ColumnConstraints(104), new ColumnConstraints(150));
        grid.addRow(0, Labels.of("Column", "strong"), Labels.of("First value", "strong"), Labels.of("Import as", "strong"));
        Sheet sheet = mapping.sheet();
        List<String> examples = mapping.examples();
        for (int position = 0; position < mapping.targets().size(); position++) {
            int at = position;
            ComboBox<Target> choice = new ComboBox<>(FXCollections.observableArrayList(targets));
            choice.setId("csv-column-" + at);
            choice.setMaxWidth(Double.MAX_VALUE);
            choice.setAccessibleText("Import " + sheet.header().cell(at) + " as");
            choice.valueProperty().subscribe((_, chosen) -> {
                if (!chosen.equals(target(at))) {
                    mapping = mapping.with(at, chosen.column());
                    result = merged();
                    show();
                }
            });
            choices.add(choice);
            grid.addRow(at + 1, new Label(sheet.header().cell(at)), Labels.of(examples.get(at), "muted"), choice);
        }
        ScrollPane scroll = new ScrollPane(grid);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.setPrefSize(412, HEIGHT);
        scroll.setMinWidth(USE_PREF_SIZE);
        return scroll;
    }

    private Target target(int position) {
        return new Target(mapping.targets().get(position).filter(column -> column.field() != MachineField.FENCING));
    }

    private void show() {
        IntStream.range(0, choices.size()).forEach(at -> choices.get(at).setValue(target(at)));
        List<RowChange> changes = result.changes();
        long changed = changes.stream().filter(change -> !change.added()).count();
        String text = Stream.of(result.added().isEmpty() ? "" : "Adds " + result.added() + ".",
                changed == 0 ? "" : "Changes " + Count.of(changed, result.kind().noun()) + ".",
                result.changedFencing().isEmpty() ? "" : "Also updates " + Names.listed(result.changedFencing(), 3) + ".")
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
        summary.setText(!mapping.problems().isEmpty() ? "Map the columns first."
                : (text.isEmpty() ? "Nothing changes." : text) + (result.hasErrors() ? " Values with errors are skipped." : ""));
        entries.getItems().setAll(
                Stream.concat(result.problems().stream().map(ImportPane::entry), changes.stream().map(ImportPane::entry)).toList());
    }

    private static Entry entry(FileProblem problem) {
        boolean error = problem.severity() == Severity.ERROR;
        return new Entry(error ? "mdi2a-alert-circle" : "mdi2a-alert", error ? "error-icon" : "warning-icon", "Line " + problem.line(),
                problem.message());
    }

    private static Entry entry(RowChange change) {
        return new Entry(change.added() ? "mdi2p-plus" : "mdi2p-pencil-outline", "unknown-icon", change.name(),
                change.cells().stream().map(cell -> cell.column().title() + ": " + (cell.before().isEmpty() ? "" : cell.before() + " → ")
                        + (cell.after().isEmpty() ? "Unknown" : cell.after())).collect(Collectors.joining(" · ")));
    }

    private static Region row(Entry entry) {
        Label title = Labels.of(entry.title(), "strong");
        title.setGraphic(Icons.of(entry.icon(), entry.style()));
        return new VBox(2, title, Labels.wrapped(entry.details(), "muted", "csv-details"));
    }
}
