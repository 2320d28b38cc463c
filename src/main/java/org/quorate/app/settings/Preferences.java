package org.quorate.app.settings;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.action.Command;
import org.quorate.app.action.KeyNames;
import org.quorate.app.action.Keys;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.ChoiceWords;
import org.quorate.app.widget.control.Fields;
import org.quorate.app.widget.control.Labels;
import org.quorate.platform.OperatingSystem;

/// What the user can set: how large everything is, and which keys run which command. Keys count at once, the size from the
/// next start.
public final class Preferences extends VBox {

    private static final List<Double> SCALES = List.of(0.0, 1.0, 1.25, 1.5, 1.75, 2.0);

    private final SettingsFile settings;
    private final Keys keys;
    private final TextField search = Fields.search("preferences-search", "Search commands");
    private final ListView<Command> commands = new ListView<>();
    private final TextField key = new TextField();
    private final Label remark = Labels.wrapped("", "muted");

    public Preferences(SettingsFile settings, Keys keys) {
        super(10);
        this.settings = settings;
        this.keys = keys;
        commands.setId("preferences-commands");
        commands.setPrefSize(520, 300);
        commands.setCellFactory(_ -> new CommandCell());
        search.textProperty().subscribe(this::list);
        list();
        key.setId("preferences-key");
        key.setEditable(false);
        key.setPromptText("Press the new shortcut");
        key.addEventFilter(KeyEvent.KEY_PRESSED, this::press);
        HBox.setHgrow(key, Priority.ALWAYS);
        Button reset = Buttons.of("Reset", this::reset);
        reset.setId("preferences-default");
        HBox change = new HBox(8, key, reset);
        change.disableProperty().bind(commands.getSelectionModel().selectedItemProperty().isNull());
        GridPane size = new GridPane(12, 8);
        size.addRow(0, new Label("Interface scale"), scale(), Labels.of("applies after a restart", "muted"));
        getChildren().addAll(size, Labels.of("Keyboard shortcuts", "strong"), search, commands, change, remark);
    }

    /// Opens with the cursor in the search for shortcuts.
    public Preferences atShortcuts() {
        // The dialog first gives the focus to its own first control.
        sceneProperty().subscribe((_, _) -> Platform.runLater(search::requestFocus));
        return this;
    }

    private ComboBox<Double> scale() {
        ComboBox<Double> choice = new ComboBox<>();
        choice.setId("preferences-scale");
        choice.getItems().setAll(SCALES);
        choice.setConverter(new ChoiceWords<>(scale -> scale == 0 ? "system default" : Math.round(scale * 100) + " %"));
        choice.setValue(settings.get().scale());
        choice.setOnAction(_ -> settings.set(settings.get().withScale(choice.getValue())));
        return choice;
    }

    private void list() {
        String wanted = search.getText().strip().toLowerCase(Locale.ROOT);
        commands.getItems().setAll(
                Arrays.stream(Command.values()).filter(command -> (command.topic().title() + " " + command.fullText() + " " + text(command))
                        .toLowerCase(Locale.ROOT).contains(wanted)).toList());
    }

    private String text(Command command) {
        return String.join(", ", keys.of(command).stream().map(KeyCombination::getDisplayText).toList());
    }

    /// Tab and Esc keep their meaning, so that nobody is caught in the field.
    private void press(KeyEvent event) {
        KeyCode code = event.getCode();
        if (code == KeyCode.TAB || code == KeyCode.ESCAPE) {
            return;
        }
        event.consume();
        if (code.isModifierKey() || code == KeyCode.UNDEFINED) {
            return;
        }
        if (!event.isShortcutDown() && !event.isControlDown() && !event.isAltDown()
                && !code.isFunctionKey() && code != KeyCode.INSERT && code != KeyCode.DELETE) {
            remark.setText(
                    "A shortcut cannot be a key that types text. Combine the key with %s.".formatted(KeyNames.of("Shortcut or Alt")));
            return;
        }
        set(commands.getSelectionModel().getSelectedItem(), combination(event));
    }

    private void set(Command command, KeyCombination wanted) {
        String before = keys.owner(wanted).filter(other -> other != command)
                .map(other -> " The shortcut was removed from " + other.fullText() + ".")
                .orElse("");
        keys.set(command, wanted);
        show(command.fullText() + " now has the shortcut " + wanted.getDisplayText() + "." + before);
    }

    private void reset() {
        Command command = commands.getSelectionModel().getSelectedItem();
        keys.reset(command);
        show(keys.of(command).equals(command.keys()) ? command.fullText() + " has its default shortcuts."
                : "Another command now uses the default shortcut of " + command.fullText() + ".");
    }

    private void show(String text) {
        settings.set(settings.get().withKeys(keys.ownProperty().get()));
        remark.setText(text);
        commands.refresh();
    }

    private static KeyCombination combination(KeyEvent event) {
        List<KeyCombination.Modifier> modifiers = new ArrayList<>();
        if (event.isShortcutDown()) {
            modifiers.add(KeyCombination.SHORTCUT_DOWN);
        }
        if (event.isControlDown() && OperatingSystem.current() == OperatingSystem.MACOS) {
            modifiers.add(KeyCombination.CONTROL_DOWN);
        }
        if (event.isAltDown()) {
            modifiers.add(KeyCombination.ALT_DOWN);
        }
        if (event.isShiftDown()) {
            modifiers.add(KeyCombination.SHIFT_DOWN);
        }
        return new KeyCodeCombination(event.getCode(), modifiers.toArray(KeyCombination.Modifier[]::new));
    }

    private final class CommandCell extends ListCell<Command> {

        @Override
        protected void updateItem(@Nullable Command command, boolean empty) {
            super.updateItem(command, empty);
            setText(null);
            if (empty || command == null) {
                setGraphic(null);
                return;
            }
            Label menu = Labels.of(command.topic().title(), "muted");
            menu.setPrefWidth(70);
            Label name = new Label(command.fullText());
            name.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(name, Priority.ALWAYS);
            setGraphic(new HBox(8, menu, name, Labels.of(text(command), "mono")));
        }
    }
}
