package org.quorate.app.dialog.cabling;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import org.quorate.app.widget.control.ChoiceWords;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.cabling.CablePattern;
import org.quorate.compose.cabling.CableRow;
import org.quorate.compose.cabling.CablingResult;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.model.Network;

/// The controls for one network in the Cable… dialog.
final class RowControls {

    private static final double SUBNET_WIDTH = 150;
    private static final double PATTERN_WIDTH = 270;
    private static final double COUNT_WIDTH = 80;

    private final CableRow proposed;
    private final CheckBox wanted;
    private final Label use;
    private final TextField subnet;
    private final ComboBox<CablePattern> pattern;
    private final Label cables = Labels.of("", "muted");

    RowControls(CablingSetup setup, CableRow proposed) {
        this.proposed = proposed;
        String name = proposed.network().name();
        wanted = new CheckBox(name);
        wanted.setId("cable-" + proposed.id());
        wanted.setMnemonicParsing(false);
        wanted.setSelected(proposed.isWanted());
        List<CablePattern> patterns = setup.patterns(proposed);
        use = Labels.of(use(proposed, patterns) + (setup.isNew(proposed) ? " (new)" : ""), "muted");
        subnet = new TextField(proposed.network().subnet().orElse(""));
        subnet.setId("cable-subnet-" + proposed.id());
        subnet.setPromptText("not specified");
        subnet.setAccessibleText("Subnet of " + name);
        subnet.setPrefWidth(SUBNET_WIDTH);
        subnet.disableProperty().bind(wanted.selectedProperty().map(isWanted -> !isWanted || setup.hasFixedSubnet(proposed)));
        pattern = ChoiceWords.box("cable-pattern-" + proposed.id(), patterns, this::label, PATTERN_WIDTH);
        pattern.setValue(proposed.pattern());
        pattern.setAccessibleText("Pattern of " + name);
        pattern.disableProperty().bind(wanted.selectedProperty().not());
        cables.setMinWidth(COUNT_WIDTH);
    }

    private static String use(CableRow row, List<CablePattern> patterns) {
        return row.link().isPresent() ? "Corosync link " + row.link().getAsInt() : switch (row.purpose()) {
            case CLUSTER -> "Cluster nodes";
            case SERVICE -> "Clients and services";
            case STORAGE -> patterns.contains(CablePattern.DIRECT) ? "Storage or replication" : "Hosts and arrays";
            case MANAGEMENT -> "BMCs and PDUs";
        };
    }

    private String label(CablePattern choice) {
        boolean isManagement = proposed.purpose() == Network.Purpose.MANAGEMENT;
        return switch (choice) {
            case ONE_SWITCH -> isManagement ? "One management switch" : "One switch";
            case TWO_SWITCHES -> isManagement ? "Two switches, BMCs and PDUs apart" : "Two switches, a cable to each";
            case TOP_OF_RACK -> (proposed.isRedundant() ? "Two switches" : "One switch") + " per rack, with uplinks";
            case EXISTING_SWITCH -> "A switch of another network";
            case HOST_PORT -> "BMCs share a port of their host";
            case DIRECT -> "Direct cable between the two hosts";
        };
    }

    void addTo(GridPane grid) {
        grid.addRow(grid.getRowCount(), wanted, use, subnet, pattern, cables);
    }

    void listen(Runnable changed) {
        wanted.selectedProperty().subscribe((_, _) -> changed.run());
        subnet.textProperty().subscribe((_, _) -> changed.run());
        pattern.valueProperty().subscribe((_, _) -> changed.run());
    }

    CableRow row() {
        Optional<String> typed = Optional.of(subnet.getText().strip()).filter(text -> !text.isEmpty());
        return proposed.withWanted(wanted.isSelected()).withPattern(pattern.getValue()).withSubnet(typed);
    }

    void show(Optional<CablingResult> result) {
        cables.setText(result.filter(_ -> wanted.isSelected()).map(each -> each.cables().getOrDefault(proposed.id(), 0))
                .map(count -> count == 0 ? "none" : count.toString()).orElse(""));
    }
}
