package org.quorate.app.dialog.blueprint;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Control;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.LabelledChoice;
import org.quorate.app.widget.control.Labels;
import org.quorate.blueprint.Parameter;
import org.quorate.text.NameRanges;

/// The fields of a blueprint's parameters, by section. Defaults follow the values on which they depend.
final class ParameterForm extends VBox {

    private static final String ADVANCED = "Advanced";
    private static final int PAIR_HEIGHT = 24;
    private static final Map<String, Integer> SECTION_ORDER = Map.of("Cluster", -1, "Fencing", 1, ADVANCED, 2);

    private final BiConsumer<String, String> entered;
    private final Map<Parameter, Control> fields = new HashMap<>();
    private final Map<Parameter, ListView<String>> pairLists = new HashMap<>();
    private final Hyperlink more = new Hyperlink("Advanced");
    private final VBox advanced = new VBox(6);
    private boolean filling;

    ParameterForm(BiConsumer<String, String> entered) {
        super(6);
        this.entered = entered;
        more.setId("blueprint-advanced");
        more.getStyleClass().addAll("strong", "blueprint-section");
        more.setOnAction(_ -> advanced.setVisible(!advanced.isVisible()));
        advanced.setVisible(false);
        advanced.managedProperty().bind(advanced.visibleProperty());
        advanced.visibleProperty().subscribe(open -> more.setGraphic(Icons.fold(open, "unknown-icon")));
    }

    void show(List<Parameter> parameters) {
        fields.clear();
        pairLists.clear();
        getChildren().clear();
        for (String section : parameters.stream().map(Parameter::section).distinct()
                .sorted(Comparator.comparing(name -> SECTION_ORDER.getOrDefault(name, 0))).toList()) {
            List<HBox> rows = parameters.stream().filter(parameter -> parameter.section().equals(section)).map(this::row).toList();
            if (section.equals(ADVANCED)) {
                advanced.getChildren().setAll(rows);
                getChildren().addAll(more, advanced);
            } else {
                getChildren().add(Labels.of(section, "strong", "blueprint-section"));
                getChildren().addAll(rows);
            }
        }
    }

    void fill(DesignRequest request) {
        Map<String, String> values = request.values();
        filling = true;
        fields.forEach((parameter, field) -> {
            String value = values.getOrDefault(parameter.name(), "");
            if (field instanceof LabelledChoice choice) {
                choice.setValue(value);
            } else if (field instanceof TextField text) {
                text.setPromptText(parameter.example() ? "Can be entered later" : value);
                if (getScene() == null || !text.equals(getScene().getFocusOwner())) {
                    text.setText(parameter.example() ? request.entered().getOrDefault(parameter.name(), "") : value);
                }
            }
        });
        filling = false;
        pairLists.forEach((parameter, list) -> list.getItems().setAll(pairs(values.getOrDefault(parameter.name(), ""))));
    }

    private static List<String> pairs(String names) {
        return NameRanges.listOrItems(names).stream().gather(Gatherers.windowFixed(2)).map(pair -> String.join(" and ", pair)).toList();
    }

    /// @param name the invalid parameter; empty if there is none
    void markInvalid(String name) {
        fields.forEach((parameter, field) -> {
            field.pseudoClassStateChanged(PseudoClass.getPseudoClass("danger"), parameter.name().equals(name));
            if (parameter.name().equals(name) && parameter.section().equals(ADVANCED)) {
                advanced.setVisible(true);
            }
        });
    }

    private HBox row(Parameter parameter) {
        Control field = field(parameter);
        fields.put(parameter, field);
        Region entry = parameter.pairs() ? new VBox(4, field, pairList(parameter)) : field;
        entry.setPrefWidth(0);
        HBox.setHgrow(entry, Priority.ALWAYS);
        Label label = Labels.of(parameter.label(), "muted", "blueprint-label");
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        label.setLabelFor(field);
        HBox row = new HBox(label, entry);
        row.setAlignment(parameter.pairs() ? Pos.BASELINE_LEFT : Pos.CENTER_LEFT);
        return row;
    }

    private ListView<String> pairList(Parameter parameter) {
        ListView<String> list = new ListView<>();
        list.setId("blueprint-pairs-" + parameter.name());
        list.setAccessibleText(parameter.label());
        list.setFixedCellSize(PAIR_HEIGHT);
        list.setPrefHeight(PAIR_HEIGHT * 4 + 2);
        pairLists.put(parameter, list);
        return list;
    }

    private Control field(Parameter parameter) {
        String id = "blueprint-value-" + parameter.name();
        BiConsumer<String, String> listener = (_, value) -> {
            if (!filling) {
                entered.accept(parameter.name(), value);
            }
        };
        if (parameter.choices().isEmpty()) {
            TextField text = new TextField();
            text.setId(id);
            text.textProperty().subscribe(listener);
            return text;
        }
        LabelledChoice choice = new LabelledChoice(id, parameter.choices(), parameter.optional());
        choice.valueProperty().subscribe(listener);
        return choice;
    }
}
