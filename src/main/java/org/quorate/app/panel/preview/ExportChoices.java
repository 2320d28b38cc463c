package org.quorate.app.panel.preview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import org.jspecify.annotations.NullMarked;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.files.DesignStore;
import org.quorate.app.files.Opened;
import org.quorate.app.settings.SettingsFile;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

/// Offers the version, style and extent of the chosen format.
@NullMarked
final class ExportChoices extends FlowPane {

    private static final String DESIGN_VERSION = "Version set in the design";

    private final DesignSession session;
    private final Selection selection;
    private final DesignStore store;
    private final ObservableValue<Format> format;
    private final ComboBox<String> target = new ComboBox<>();
    private final ComboBox<Style> style = new ComboBox<>();
    private final CheckBox part = new CheckBox("Selection only");
    private final ObjectProperty<ExportRequest> request = new SimpleObjectProperty<>();
    private boolean isListing;
    /// whether a command has turned on "Selection only", and not the user
    private boolean isPartByCommand;

    ExportChoices(DesignSession session, Selection selection, ObservableValue<Format> format, DesignStore store) {
        super(8, 6);
        setAlignment(Pos.CENTER_LEFT);
        this.session = session;
        this.selection = selection;
        this.store = store;
        this.format = format;
        target.setId("export-target");
        target.setTooltip(new Tooltip("The version of pcs or Pacemaker to export for"));
        style.setId("export-style");
        part.setId("export-part");
        part.setTooltip(new Tooltip("Export only the selected objects and their dependencies"));
        Label styleLabel = new Label("Style");
        styleLabel.setLabelFor(style);
        styleLabel.visibleProperty().bind(style.visibleProperty());
        for (Control choice : List.of(part, styleLabel, style, target)) {
            choice.setMinWidth(USE_PREF_SIZE);
            choice.managedProperty().bind(choice.visibleProperty());
            getChildren().add(choice);
        }
        listOptions();
        format.subscribe((_, _) -> listOptions());
        target.valueProperty().subscribe((_, _) -> publish());
        style.valueProperty().subscribe((_, _) -> publish());
        part.setOnAction(_ -> {
            isPartByCommand = false;
            publish();
        });
        selection.listen(this::publish);
        session.listenSaved(this::listStyles);
        store.listenImport(this::listStyles);
    }

    ObservableValue<ExportRequest> request() {
        return request;
    }

    /// Turns on "Selection only" until [#endSelectionExport].
    void exportSelection() {
        isPartByCommand |= !part.isSelected();
        part.setSelected(true);
        publish();
    }

    void endSelectionExport() {
        if (isPartByCommand) {
            isPartByCommand = false;
            part.setSelected(false);
            publish();
        }
    }

    /// Restores the last format and style, and stores each later choice. "Selection only" is not stored, because a selection does not last.
    void rememberIn(SettingsFile settings, FormatChoice formats) {
        List<String> stored = List.of(settings.get().export().split(" "));
        formats.choose(stored.getFirst());
        style.getItems().stream().filter(each -> stored.contains(each.name())).findFirst().ifPresent(style::setValue);
        request.map(now -> now.format().id() + now.style().map(each -> " " + each.name()).orElse(""))
                .subscribe((_, choice) -> settings.set(settings.get().withExport(choice)));
    }

    private void listOptions() {
        List<String> targets = format.getValue().targets();
        list(target, Stream.concat(Stream.of(DESIGN_VERSION), targets.stream()).toList());
        target.setVisible(!targets.isEmpty());
        listStyles();
    }

    private void listStyles() {
        List<Style> styles = new ArrayList<>(format.getValue().styles());
        if (store.found().isEmpty()) {
            styles.remove(Style.CHANGES_SINCE_IMPORT);
        } else if (session.saved().isEmpty()) {
            styles.remove(Style.CHANGES);
        }
        boolean isNewImport = styles.contains(Style.CHANGES_SINCE_IMPORT) && !style.getItems().contains(Style.CHANGES_SINCE_IMPORT);
        list(style, styles);
        if (isNewImport) {
            style.setValue(Style.CHANGES_SINCE_IMPORT);
        }
        publish();
    }

    /// Keeps the chosen item if it is still offered.
    private <T> void list(ComboBox<T> box, List<T> items) {
        if (!box.getItems().equals(items)) {
            Optional<T> kept = Optional.ofNullable(box.getValue()).filter(items::contains);
            isListing = true;
            box.getItems().setAll(items);
            box.setValue(kept.or(() -> items.stream().findFirst()).orElse(null));
            isListing = false;
        }
    }

    private void publish() {
        if (isListing) {
            return;
        }
        Format chosen = format.getValue();
        Optional<Style> chosenStyle = Optional.ofNullable(style.getValue());
        part.setVisible(chosen.extent() == Format.Extent.DESIGN_OR_SELECTION);
        boolean isPart = part.isVisible() && part.isSelected();
        style.setVisible(style.getItems().size() > 1 && !isPart);
        List<ElementId> objects = isPart ? List.copyOf(selection.whole()) : List.of();
        request.set(new ExportRequest(chosen, Optional.ofNullable(target.getValue()).filter(chosen.targets()::contains), chosenStyle,
                isPart, objects, chosenStyle.flatMap(this::baseline)));
    }

    private Optional<Design> baseline(Style chosen) {
        return switch (chosen) {
            case CHANGES -> session.saved();
            case CHANGES_SINCE_IMPORT -> store.found().map(Opened::imported).map(Opened::design);
            case GUARDED, GUARDED_FROM_CIB, PLAIN -> Optional.empty();
        };
    }
}
