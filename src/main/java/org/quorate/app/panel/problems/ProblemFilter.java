package org.quorate.app.panel.problems;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import org.quorate.app.widget.control.Fields;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.finding.Severities;
import org.quorate.finding.Severity;
import org.quorate.rules.CheckResult;

/// What stands beside the panel's tab: how many findings there are, which are listed, and how they are grouped.
final class ProblemFilter extends HBox {

    private static final double LEAST_FILTER = 84;

    private final Map<Severity, ToggleButton> toggles = new EnumMap<>(Severity.class);

    /// @param arrange changes what is listed
    ProblemFilter(Consumer<Consumer<ProblemList>> arrange) {
        getStyleClass().add("tab-accessory");
        for (Severity severity : Severity.values()) {
            ToggleButton toggle = new ToggleButton("0", Severities.icon(severity, 14));
            toggle.setId("show-" + severity.word());
            toggle.getStyleClass().add("severity-toggle");
            toggle.setSelected(true);
            toggle.setMinWidth(USE_PREF_SIZE);
            Hints.on(toggle, "Show findings of severity " + severity.word());
            toggle.setOnAction(_ -> arrange.accept(list -> list.toggle(severity)));
            toggles.put(severity, toggle);
            getChildren().add(toggle);
        }
        ComboBox<Grouping> grouping = new ComboBox<>();
        grouping.setId("problem-grouping");
        grouping.getItems().setAll(Grouping.values());
        grouping.setValue(Grouping.CAUSE);
        grouping.setAccessibleText("Group the findings");
        grouping.setMinWidth(USE_PREF_SIZE);
        grouping.setOnAction(_ -> arrange.accept(list -> list.group(grouping.getValue())));
        TextField filter = Fields.search("problem-filter", "Filter");
        filter.setAccessibleText("Filter findings");
        filter.textProperty().subscribe((_, text) -> arrange.accept(list -> list.filter(text)));
        filter.setPrefWidth(140);
        // it gives way first
        filter.setMinWidth(0);
        filter.visibleProperty().bind(filter.widthProperty().greaterThan(LEAST_FILTER));
        getChildren().addAll(grouping, filter);
    }

    void show(CheckResult result) {
        toggles.forEach((severity, toggle) -> toggle.setText(Long.toString(result.count(severity))));
    }
}
