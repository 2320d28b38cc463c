package org.quorate.app.files;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javafx.collections.FXCollections;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.ChoiceWords;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.spreadsheet.ColumnMapping;
import org.quorate.spreadsheet.RoleChoice;
import org.quorate.spreadsheet.Sheet;
import org.quorate.spreadsheet.TableChoices;
import org.quorate.spreadsheet.Target;

/// Edits the meanings of the role values and columns of one table.
final class TableForm extends VBox {

    /// A column with more values is unlikely to hold roles.
    private static final int MOST_ROLES = 60;
    private static final List<Optional<MachineKind>> KINDS =
            List.of(Optional.empty(), Optional.of(MachineKind.HOST), Optional.of(MachineKind.VM));

    private final Consumer<UnaryOperator<TableChoices>> edit;
    private final GridPane roles = grid(252, 160);
    private final GridPane general = grid(252, 160);
    /// An empty choice leaves the role to the failover pairs.
    private final Map<String, ComboBox<Optional<RoleChoice>>> roleBoxes = new HashMap<>();
    private final Map<Integer, ComboBox<Target>> columnBoxes = new HashMap<>();
    private final ComboBox<Optional<MachineKind>> kind;
    private boolean updating;
    private boolean hasPairs;

    TableForm(TableChoices table, boolean importsPairs, Consumer<UnaryOperator<TableChoices>> edit) {
        super(12);
        this.edit = edit;
        kind = choice("csv-kind", "Host or VM", KINDS, each -> each.map(known -> "Assume " + known.noun()).orElse("Automatic"),
                chosen -> edit.accept(present -> present.withKind(chosen)));
        general.addRow(0, new Label("Host or VM, if a row does not specify it"), kind);
        getChildren().addAll(roles, columns(table.mapping()), general);
        show(table, importsPairs);
    }

    private static GridPane grid(int... widths) {
        GridPane grid = new GridPane(12, 4);
        IntStream.of(widths).forEach(width -> grid.getColumnConstraints().add(new ColumnConstraints(width)));
        return grid;
    }

    private GridPane columns(ColumnMapping mapping) {
        int highest = mapping.targets().stream().flatMap(target -> target.column().stream()).mapToInt(MachineColumn::index).max().orElse(0);
        List<Target> targets = Target.choices(Math.min(highest + 2, MachineColumn.MOST));
        GridPane grid = grid(132, 108, 160);
        grid.addRow(0, Labels.of("Column", "strong"), Labels.of("First value", "strong"), Labels.of("Import as", "strong"));
        Sheet sheet = mapping.sheet();
        List<String> examples = mapping.examples();
        IntStream.range(0, examples.size()).filter(at -> !sheet.isEmptyColumn(at)).forEach(at -> {
            ComboBox<Target> box = choice("csv-column-" + at, "Import " + sheet.title(at) + " as", targets, Target::title,
                    chosen -> edit.accept(table -> table.withMapping(table.mapping().with(at, chosen))));
            columnBoxes.put(at, box);
            grid.addRow(columnBoxes.size(), new Label(sheet.title(at)), Labels.of(examples.get(at), "muted"), box);
        });
        return grid;
    }

    /// @param importsPairs whether any table of the file gives failover pairs
    void show(TableChoices table, boolean importsPairs) {
        updating = true;
        Map<String, RoleChoice> meanings = table.roleValues();
        List<String> values = meanings.keySet().stream().limit(MOST_ROLES).toList();
        if (!roleBoxes.keySet().equals(Set.copyOf(values)) || hasPairs != importsPairs) {
            hasPairs = importsPairs;
            listRoles(values);
        }
        roleBoxes.forEach((value, box) -> box.setValue(shownRole(table, value, meanings)));
        columnBoxes.forEach((at, box) -> box.setValue(table.mapping().targets().get(at)));
        kind.setValue(table.kind());
        for (GridPane ofMachines : List.of(roles, general)) {
            ofMachines.setVisible(!table.mapping().listsSwitches());
            ofMachines.setManaged(ofMachines.isVisible());
        }
        updating = false;
    }

    private void listRoles(List<String> values) {
        roleBoxes.clear();
        roles.getChildren().clear();
        roles.addRow(0, Labels.of("Role in the file", "strong"), Labels.of("Role in the cluster", "strong"));
        for (String value : values) {
            String title = value.isEmpty() ? "Rows without a role" : value;
            List<Optional<RoleChoice>> choices = new ArrayList<>(RoleChoice.all().stream().map(Optional::of).toList());
            if (mayFollowPairs(value)) {
                choices.add(Optional.empty());
            }
            ComboBox<Optional<RoleChoice>> box = choice("csv-role-" + roleBoxes.size(), "Role for " + title, choices,
                    each -> each.map(RoleChoice::title).orElse("Node if in a pair"),
                    chosen -> edit.accept(table -> withRole(table, value, chosen)));
            roleBoxes.put(value, box);
            roles.addRow(roleBoxes.size(), new Label(title), box);
        }
    }

    private boolean mayFollowPairs(String value) {
        return hasPairs && TableChoices.leavesRoleOpen(value);
    }

    private Optional<RoleChoice> shownRole(TableChoices table, String value, Map<String, RoleChoice> meanings) {
        return mayFollowPairs(value) && !table.isRoleChosen(value) ? Optional.empty() : Optional.ofNullable(meanings.get(value));
    }

    private TableChoices withRole(TableChoices table, String value, Optional<RoleChoice> chosen) {
        if (chosen.equals(shownRole(table, value, table.roleValues()))) {
            return table;
        }
        return chosen.map(role -> table.withRole(value, role)).orElseGet(() -> table.withoutRole(value));
    }

    private <T> ComboBox<T> choice(String id, String description, List<T> items, Function<T, String> title, Consumer<T> chosen) {
        ComboBox<T> box = new ComboBox<>(FXCollections.observableArrayList(items));
        box.setId(id);
        box.setAccessibleText(description);
        box.setConverter(new ChoiceWords<>(title));
        box.setMaxWidth(Double.MAX_VALUE);
        // The arrow keys pass over other values, each of which would take its meaning from another column.
        Runnable commit = () -> {
            if (!updating && !box.isShowing()) {
                chosen.accept(box.getValue());
            }
        };
        box.valueProperty().subscribe((_, _) -> commit.run());
        box.showingProperty().subscribe((_, _) -> commit.run());
        return box;
    }
}
