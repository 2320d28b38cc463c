package org.quorate.app.panel.fencing;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.values.Durations;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.fencing.FencingMethod;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.fencing.PlannedLevel;
import org.quorate.compose.fencing.PlannedLevel.Setting;

/// The method and settings of one fencing level.
final class LevelCard extends VBox {

    private static final PseudoClass INVALID = PseudoClass.getPseudoClass("invalid");

    private final int index;
    private final Supplier<FencingSetup> setup;
    private final Consumer<FencingSetup> change;
    private final Label handle;
    private final ComboBox<FencingMethod> method = new ComboBox<>();
    private final Label note = Labels.wrapped("", "level-note");
    private final Map<Node, String> invalid = new LinkedHashMap<>();

    LevelCard(int index, Supplier<FencingSetup> setup, Consumer<FencingSetup> change) {
        this.index = index;
        this.setup = setup;
        this.change = change;
        getStyleClass().add("level-card");
        handle = Labels.of("Level " + (index + 1), "strong", "level-handle");
        handle.setId(id("handle"));
        handle.setGraphic(Icons.of("mdi2d-drag-vertical"));
        handle.setMaxWidth(Double.MAX_VALUE);
        handle.setFocusTraversable(true);
        handle.setAccessibleHelp("Press Left or Right to move the level.");
        HBox.setHgrow(handle, Priority.ALWAYS);
        Button remove =
                Buttons.icon(id("remove"), "mdi2c-close", "Remove level " + (index + 1), () -> change.accept(setup.get().removing(index)));
        remove.getStyleClass().add("small");
        HBox head = new HBox(handle, remove);
        head.setAlignment(Pos.CENTER_LEFT);
        note.setPrefWidth(0);
        note.setMaxWidth(Double.MAX_VALUE);
        note.managedProperty().bind(note.textProperty().isNotEmpty());
        getChildren().addAll(head, methodChoice(), fields(), note);
    }

    Label handle() {
        return handle;
    }

    boolean focusInvalid() {
        invalid.keySet().stream().findFirst().ifPresent(Node::requestFocus);
        return !invalid.isEmpty();
    }

    void show() {
        method.setValue(level().method());
        note.pseudoClassStateChanged(INVALID, !invalid.isEmpty());
        note.setText(invalid.values().stream().findFirst().orElseGet(this::description));
    }

    private PlannedLevel level() {
        return setup.get().levels().get(index);
    }

    private String id(String part) {
        return "level-" + (index + 1) + "-" + part;
    }

    private String description() {
        return switch (level().method()) {
            case IPMI, HYPERVISOR -> "";
            case PDU -> level().used().size() > 2 ? "" : "All outlets of a node are powered off before any is powered on again.";
            case SCSI -> "A fenced node loses write access to the disks, but keeps running.";
            case SBD_DISK -> "A node resets itself when it reads the request from the disk.";
            case WATCHDOG -> "A lost node resets itself. It is assumed fenced after %s."
                    .formatted(Durations.seconds(setup.get().watchdogWait(level())));
            case KDUMP -> "Waits for a crash dump, and so adds %s to the fencing of a hung node. Alone, it fences nothing."
                    .formatted(level().get(Setting.TIMEOUT).flatMap(Durations::millis).map(Durations::seconds).orElse("its timeout"));
            case OTHER -> "Each node keeps its existing devices. Edit them in the inspector.";
        };
    }

    private Node methodChoice() {
        method.setId(id("method"));
        method.setAccessibleText("Method of level " + (index + 1));
        method.getItems().setAll(setup.get().methodsFor(index));
        method.setValue(level().method());
        method.setCellFactory(_ -> new MethodCell());
        method.setButtonCell(new MethodCell());
        method.setMaxWidth(Double.MAX_VALUE);
        onChoice(method, chosen -> {
            if (chosen != level().method()) {
                change.accept(setup.get().withMethod(index, chosen));
            }
        });
        return method;
    }

    /// Arrow keys in an open list do not choose yet, because a choice can replace the card.
    private <T> void onChoice(ComboBox<T> box, Consumer<T> chosen) {
        Runnable choose = () -> {
            if (!box.isShowing() && getScene() != null && box.getValue() != null) {
                chosen.accept(box.getValue());
            }
        };
        box.valueProperty().subscribe(choose);
        box.showingProperty().subscribe(choose);
    }

    private Node fields() {
        GridPane fields = new GridPane(7, 5);
        for (Setting setting : level().used()) {
            Region field = field(setting);
            field.setId(id(setting.name().toLowerCase(Locale.ROOT)));
            field.setMinWidth(0);
            field.setPrefWidth(135);
            field.setMaxWidth(Double.MAX_VALUE);
            GridPane.setHgrow(field, Priority.ALWAYS);
            Label label = Labels.of(title(setting), "muted");
            label.setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
            label.setLabelFor(field);
            if (setting == Setting.SECRET) {
                label.setGraphic(Icons.of("mdi2l-lock-outline", "search-icon"));
                label.setContentDisplay(ContentDisplay.RIGHT);
                Hints.on(field, "The name of a secret. The exported script asks for its value.");
            }
            fields.addRow(fields.getRowCount(), label, field);
        }
        return fields;
    }

    private String title(Setting setting) {
        return switch (setting) {
            case AGENT -> "Agent";
            case USER -> "User";
            case SECRET -> level().usesCommunity() ? "SNMP community\n(secret name)" : "Password\n(secret name)";
            case DISKS -> "Shared disk";
            case TIMEOUT -> "Timeout (s)";
        };
    }

    private Region field(Setting setting) {
        if (setting == Setting.AGENT) {
            ComboBox<String> agents = new ComboBox<>();
            agents.getItems().setAll(level().method().agents());
            agents.setPromptText("Mixed");
            level().get(setting).ifPresent(agents::setValue);
            onChoice(agents, agent -> enter(agents, setting, agent));
            return agents;
        }
        if (setting == Setting.USER || setting == Setting.TIMEOUT) {
            TextField text = new TextField(level().get(setting).orElse(""));
            text.setPromptText(level().get(setting).isEmpty() ? "Unchanged" : "");
            text.textProperty().subscribe((_, typed) -> enter(text, setting, typed));
            return text;
        }
        ComboBox<String> box = new ComboBox<>();
        box.setEditable(true);
        box.getItems().setAll(setting == Setting.SECRET ? setup.get().secrets() : setup.get().sharedDisks());
        box.setPromptText(setting == Setting.SECRET ? "Unchanged" : level().method().isSbd() ? "None (diskless)" : "Device path");
        box.setValue(level().get(setting).orElse(""));
        box.getEditor().setText(box.getValue());
        box.getEditor().textProperty().subscribe((_, typed) -> enter(box, setting, Objects.requireNonNullElse(typed, "")));
        return box;
    }

    private void enter(Node field, Setting setting, String text) {
        if (getScene() == null) {
            return;
        }
        invalid.remove(field);
        FencingSetup changed = setup.get();
        try {
            changed = text.equals(level().get(setting).orElse("")) ? changed : changed.with(index, setting, text);
        } catch (IllegalArgumentException refused) {
            invalid.put(field, String.valueOf(refused.getMessage()));
        }
        field.pseudoClassStateChanged(INVALID, invalid.containsKey(field));
        change.accept(changed);
    }

    private static final class MethodCell extends ListCell<FencingMethod> {

        @Override
        protected void updateItem(@Nullable FencingMethod item, boolean empty) {
            super.updateItem(item, empty);
            setText(item == null ? null : item.title());
            setGraphic(item == null ? null : Icons.of(switch (item) {
                case IPMI -> "mdi2c-chip";
                case PDU -> "mdi2p-power-socket";
                case HYPERVISOR -> "mdi2m-monitor-multiple";
                case SCSI, SBD_DISK -> "mdi2h-harddisk";
                case WATCHDOG -> "mdi2t-timer-outline";
                case KDUMP -> "mdi2m-memory";
                case OTHER -> "mdi2s-shield-outline";
            }, "kind-fence"));
        }
    }
}
