package org.quorate.app.files;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Fields;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.WrappedCell;
import org.quorate.compose.hosts.CellValues;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.spreadsheet.ColumnGuess;
import org.quorate.spreadsheet.RowPreview;
import org.quorate.spreadsheet.Sheet;
import org.quorate.spreadsheet.SheetImport;
import org.quorate.spreadsheet.SheetSelection;
import org.quorate.spreadsheet.TableChoices;
import org.quorate.text.Names;

/// Lists the problems of an import, then its rows, which the user can include or exclude.
final class PreviewList extends VBox {

    private static final int LISTED = 12;

    private final BiConsumer<List<SheetImport.Row>, Boolean> include;
    private final ListView<Note> notes = new ListView<>();
    private final ListView<RowPreview> rows = new ListView<>();
    private final CheckBox all = new CheckBox("All shown rows");
    private final TextField filter = Fields.search("csv-filter", "Filter by name");
    private List<RowPreview> previews = List.of();

    private record Note(Severity severity, String text) {}

    /// @param include includes or excludes rows
    PreviewList(BiConsumer<List<SheetImport.Row>, Boolean> include) {
        super(8);
        this.include = include;
        notes.setId("csv-problems");
        notes.setAccessibleText("Problems and ignored cells");
        notes.setCellFactory(_ -> new WrappedCell<>(PreviewList::view));
        notes.setPrefHeight(150);
        notes.setMinHeight(USE_PREF_SIZE);
        notes.managedProperty().bind(notes.visibleProperty());
        rows.setId("csv-changes");
        rows.setAccessibleText("Rows");
        rows.setCellFactory(_ -> new WrappedCell<>(this::view));
        setVgrow(rows, Priority.ALWAYS);
        all.setId("csv-all-rows");
        all.setOnAction(_ -> include.accept(shownMachines().toList(), all.isSelected()));
        filter.textProperty().subscribe((_, _) -> listRows());
        HBox.setHgrow(filter, Priority.ALWAYS);
        HBox tools = new HBox(16, all, filter);
        tools.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(notes, tools, rows);
    }

    void show(List<TableChoices> tables, List<FileProblem> problems, List<RowPreview> changed) {
        previews = changed;
        List<Note> current = Stream.concat(ignored(tables).stream(), problems.stream().map(problem -> note(problem, tables)))
                .sorted(Comparator.comparing(Note::severity)).toList();
        if (!current.equals(notes.getItems())) {
            notes.getItems().setAll(current);
            notes.scrollTo(0);
        }
        notes.setVisible(!notes.getItems().isEmpty());
        listRows();
    }

    private void listRows() {
        String wanted = CellValues.nameKey(filter.getText().strip());
        rows.getItems().setAll(previews.stream().filter(each -> CellValues.nameKey(each.row().name()).contains(wanted)).toList());
        all.setSelected(shownMachines().allMatch(row -> row.kind().isPresent()));
    }

    /// Totals and other skipped rows are included only one by one.
    private Stream<SheetImport.Row> shownMachines() {
        return rows.getItems().stream().map(RowPreview::row).filter(row -> row.proposed() || row.kind().isPresent());
    }

    /// Lists what is ignored, and the columns whose meaning is a guess.
    private static List<Note> ignored(List<TableChoices> tables) {
        List<Note> ignored = new ArrayList<>();
        for (TableChoices table : tables) {
            List<String> titles = table.mapping().ignored().stream().map(table.sheet()::title).toList();
            if (table.included() && table.mapping().hasNames() && !titles.isEmpty()) {
                String of = tables.size() > 1 ? " of " + SheetSelection.name(table, tables) : "";
                ignored.add(new Note(Severity.INFO, "Ignored columns%s: %s.".formatted(of, Names.first(titles, LISTED))));
            }
        }
        for (TableChoices table : tables.stream().filter(TableChoices::included).toList()) {
            for (ColumnGuess guess : ColumnGuess.in(table.mapping())) {
                ignored.add(new Note(Severity.INFO, guess.statement() + " To change that, choose another meaning for the column."));
            }
        }
        List<String> sheets = SheetSelection.ignored(tables);
        if (!sheets.isEmpty()) {
            ignored.add(new Note(Severity.INFO, "Ignored sheets: " + Names.first(sheets, LISTED) + "."));
        }
        return ignored;
    }

    private static Note note(FileProblem problem, List<TableChoices> tables) {
        Sheet.Source source = tables.stream().map(table -> table.sheet().source()).filter(each -> each.place().equals(problem.file()))
                .findFirst().orElseThrow();
        String line = (source.isWorkbook() ? source.name() + ", row " : "Line ") + problem.line();
        String place = problem.line() == 0 ? source.name() : line;
        return new Note(problem.severity(), place.isEmpty() ? problem.message() : place + ": " + problem.message());
    }

    private static Region view(Note note) {
        Label label = Labels.wrapped(note.text(), "csv-note");
        label.setGraphic(switch (note.severity()) {
            case ERROR -> Icons.of("mdi2a-alert-circle", "error-icon");
            case WARNING -> Icons.of("mdi2a-alert", "warning-icon");
            case INFO -> Icons.of("mdi2i-information-outline", "unknown-icon");
        });
        return new VBox(label);
    }

    private Region view(RowPreview preview) {
        SheetImport.Row row = preview.row();
        CheckBox box = new CheckBox(row.name());
        box.setMnemonicParsing(false);
        box.getStyleClass().add("strong");
        box.setSelected(row.kind().isPresent());
        box.setOnAction(_ -> include.accept(List.of(row), box.isSelected()));
        Label state = Labels.of(row.kind().map(kind -> state(preview) + " " + kind.noun()).orElse("skipped"), "muted");
        state.setMinWidth(USE_PREF_SIZE);
        VBox view = new VBox(2, new HBox(8, box, state));
        if (!preview.cells().isEmpty()) {
            view.getChildren().add(Labels.wrapped(preview.cells().stream().map(PreviewList::text).collect(Collectors.joining(" · ")),
                    "muted", "csv-details"));
        }
        return view;
    }

    private static String state(RowPreview preview) {
        if (preview.added()) {
            return "new";
        }
        return preview.cells().isEmpty() ? "unchanged" : "changed";
    }

    private static String text(RowPreview.CellChange cell) {
        return cell.column().title() + ": " + (cell.before().isEmpty() ? "" : cell.before() + " → ")
                + (cell.after().isEmpty() ? "Unknown" : cell.after());
    }
}
