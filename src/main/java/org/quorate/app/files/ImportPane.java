package org.quorate.app.files;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.finding.FileProblem;
import org.quorate.model.Design;
import org.quorate.spreadsheet.ClusterColumn;
import org.quorate.spreadsheet.RowPreview;
import org.quorate.spreadsheet.SheetImport;
import org.quorate.spreadsheet.SheetSelection;
import org.quorate.spreadsheet.TableChoices;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Shows the tables of a file with their mapping, beside the changes that the import would make.
final class ImportPane extends HBox {

    private static final double HEIGHT = 500;
    private static final String ALL_ROWS = "All rows";
    /// The preview of more rows is computed in the background.
    private static final int QUICK_ROWS = 100;

    private final Design design;
    private final Tasks tasks;
    private final Facts facts;
    private final List<TableChoices> proposed;
    private final List<TableChoices> tables;
    private final VBox sections = new VBox(16);
    private final Map<Integer, TableForm> forms = new HashMap<>();
    private final Label summary = Labels.wrapped("", "strong");
    private final PreviewList preview = new PreviewList(this::include);
    private final ObjectProperty<Freshness> freshness = new SimpleObjectProperty<>(Freshness.CURRENT);
    private final ComboBox<String> cluster = new ComboBox<>();
    private final HBox clusterChoice = new HBox(8, new Label("Cluster to import"), cluster);
    private Optional<Outcome> shown = Optional.empty();

    private record Outcome(List<TableChoices> tables, SheetImport result, List<RowPreview> rows) {}

    /// @param remembered the proposed tables with the user's earlier mapping
    ImportPane(List<TableChoices> proposed, List<TableChoices> remembered, Design design, Tasks tasks) {
        this.tasks = tasks;
        this.design = design;
        this.proposed = proposed;
        facts = Facts.of(design.topology());
        tables = new ArrayList<>(remembered);
        setId("csv-import");
        getStyleClass().add("csv-import");
        summary.setId("csv-summary");
        summary.setMinHeight(USE_PREF_SIZE);
        new PendingMark(freshness).dim(preview);
        VBox.setVgrow(preview, Priority.ALWAYS);
        cluster.setId("csv-cluster");
        cluster.setAccessibleText("Cluster to import");
        cluster.getItems().add(ALL_ROWS);
        cluster.setValue(ALL_ROWS);
        cluster.valueProperty().subscribe((_, _) -> show());
        clusterChoice.setAlignment(Pos.CENTER_LEFT);
        clusterChoice.managedProperty().bind(clusterChoice.visibleProperty());
        VBox right = new VBox(8, clusterChoice, summary, preview, Labels.of("Empty cells keep their values. Nothing is deleted.", "muted"));
        right.setPrefSize(540, HEIGHT);
        right.setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
        ScrollPane left = new ScrollPane(sections);
        left.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        left.setPrefSize(442, HEIGHT);
        left.setMinWidth(USE_PREF_SIZE);
        getChildren().addAll(left, right);
        listTables();
        show();
    }

    List<TableChoices> tables() {
        return List.copyOf(tables);
    }

    /// Why nothing can be imported yet.
    Optional<String> obstacle() {
        if (tables.stream().noneMatch(TableChoices::included)) {
            return Optional.of("No sheet is selected. Select the sheets that list hosts, VMs or switches.");
        }
        return tables.stream().filter(TableChoices::included).flatMap(table -> table.mapping().problems().stream()).findFirst()
                .map(FileProblem::message);
    }

    private void listTables() {
        forms.clear();
        sections.getChildren().clear();
        if (!tables.equals(proposed)) {
            sections.getChildren().add(resetting());
        }
        IntStream.range(0, tables.size()).boxed().sorted(Comparator.comparing(at -> !tables.get(at).included()))
                .forEach(at -> sections.getChildren().add(tables.size() == 1 ? form(at) : section(at)));
    }

    private Region resetting() {
        Hyperlink reset = new Hyperlink("Reset");
        reset.setId("csv-reset");
        reset.setOnAction(_ -> {
            Collections.copy(tables, proposed);
            listTables();
            show();
        });
        HBox line = new HBox(8, Labels.of("Your earlier mapping of these headers is used.", "muted"), reset);
        line.setAlignment(Pos.CENTER_LEFT);
        return line;
    }

    private Region section(int at) {
        CheckBox included = new CheckBox("Sheet " + SheetSelection.name(tables.get(at), tables));
        included.setId("csv-sheet-" + at);
        included.setMnemonicParsing(false);
        included.getStyleClass().add("csv-sheet");
        included.setSelected(tables.get(at).included());
        VBox section = new VBox(8, included);
        included.selectedProperty().subscribe(selected -> {
            section.getChildren().retainAll(included);
            if (selected) {
                section.getChildren().add(form(at));
            }
            edit(at, table -> table.withIncluded(selected));
        });
        return section;
    }

    private TableForm form(int at) {
        return forms.computeIfAbsent(at, _ -> new TableForm(tables.get(at), importsPairs(), change -> edit(at, change)));
    }

    private boolean importsPairs() {
        return tables.stream().anyMatch(TableChoices::importsPairs);
    }

    private void edit(int at, UnaryOperator<TableChoices> change) {
        TableChoices changed = change.apply(tables.get(at));
        if (!changed.equals(tables.get(at))) {
            tables.set(at, changed);
            forms.forEach((index, form) -> form.show(tables.get(index), importsPairs()));
            show();
        }
    }

    private void include(List<SheetImport.Row> rows, boolean imported) {
        rows.stream().collect(Collectors.groupingBy(SheetImport.Row::table, Collectors.mapping(SheetImport.Row::line, Collectors.toList())))
                .forEach((at, lines) -> tables.set(at, tables.get(at).withLines(lines, imported)));
        show();
    }

    /// Returns the tables without the rows of the clusters that are not chosen.
    private List<TableChoices> ofCluster() {
        return cluster.getSelectionModel().getSelectedIndex() > 0 ? ClusterColumn.only(tables, cluster.getValue()) : tables();
    }

    private void listClusters() {
        List<String> names = ClusterColumn.names(tables);
        clusterChoice.setVisible(names.size() > 1);
        if (!cluster.getItems().subList(1, cluster.getItems().size()).equals(names)) {
            cluster.getSelectionModel().selectFirst();
            cluster.getItems().remove(1, cluster.getItems().size());
            cluster.getItems().addAll(names);
        }
    }

    private void show() {
        listClusters();
        List<TableChoices> wanted = ofCluster();
        if (wanted.stream().filter(TableChoices::included).mapToInt(table -> table.sheet().rows().size()).sum() <= QUICK_ROWS) {
            show(outcome(wanted));
        } else {
            summary.setText("Updating the preview…");
            freshness.set(Freshness.PENDING);
            tasks.run("Previewing the import", _ -> outcome(wanted), this::show, failure -> summary.setText(failure.getMessage()));
        }
    }

    private Outcome outcome(List<TableChoices> wanted) {
        SheetImport result = SheetImport.of(design, facts, wanted);
        return new Outcome(wanted, result, RowPreview.of(result));
    }

    private void show(Outcome outcome) {
        if (outcome.tables().equals(ofCluster())) {
            shown = Optional.of(outcome);
            freshness.set(Freshness.CURRENT);
            summary.setText(obstacle().orElseGet(() -> summary(outcome.result(), outcome.rows())));
            preview.show(outcome.tables(), outcome.result().problems(), outcome.rows());
        }
    }

    /// The design can be replaced while the dialog is open, for example by a change of its file.
    Design importedInto(Design present) {
        return shown.filter(outcome -> outcome.tables().equals(ofCluster()) && present.equals(design)).map(Outcome::result)
                .orElseGet(() -> SheetImport.of(present, Facts.of(present.topology()), ofCluster())).design();
    }

    private static String summary(SheetImport result, List<RowPreview> rows) {
        List<String> sentences = new ArrayList<>();
        if (!result.added().isEmpty()) {
            sentences.add("Adds " + result.added() + ".");
        }
        for (MachineKind kind : MachineKind.values()) {
            long changed = rows.stream().filter(each -> !each.added() && !each.cells().isEmpty()).map(RowPreview::row)
                    .filter(row -> row.kind().equals(Optional.of(kind))).map(SheetImport.Row::name).distinct().count();
            if (changed > 0) {
                sentences.add("Changes " + Count.of(changed, kind.noun()) + ".");
            }
        }
        if (!result.movedSwitches().isEmpty()) {
            sentences.add("Changes the place of " + Names.listed(result.movedSwitches(), 3) + ".");
        }
        if (!result.changedFencing().isEmpty()) {
            sentences.add("Also updates " + Names.listed(result.changedFencing(), 3) + ".");
        }
        if (result.lacksClusterNodes()) {
            sentences.add("No row is a cluster node. To create nodes, choose their role on the left.");
        }
        String text = sentences.isEmpty() ? "Nothing changes." : String.join(" ", sentences);
        return result.hasErrors() && !result.isPastLimit() ? text + " Values with errors are skipped." : text;
    }
}
