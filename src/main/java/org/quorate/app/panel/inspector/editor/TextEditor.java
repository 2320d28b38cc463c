package org.quorate.app.panel.inspector.editor;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.css.PseudoClass;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.analysis.Facts;
import org.quorate.app.widget.control.Completion;
import org.quorate.app.widget.control.Typing;
import org.quorate.app.widget.control.ValueField;
import org.quorate.model.Topology;

/// A text field. What is typed is judged at once and becomes the value on Enter or when the field loses the focus; Esc
/// brings the value back.
public final class TextEditor<T> implements Editor<T> {

    /// of values that differ, so many are named; more would be cut off
    private static final int NAMED = 2;
    private static final String NEEDED = "needed";
    private static final PseudoClass REFUSED = PseudoClass.getPseudoClass("refused");

    private final Codec<T> codec;
    private final Consumer<T> changed;
    private final TextInputControl field;
    private final Label reason = new Label();
    private final VBox node;
    private final boolean wide;
    private boolean needed;
    private @Nullable T value;
    private String shown = "";
    private Supplier<String> prompt;
    private Runnable complete = () -> { };
    private @Nullable Completion completion;
    private List<String> present = List.of();
    private final HBox line;
    private boolean suggesting;
    private @Nullable Button choose;

    private TextEditor(Codec<T> codec, Consumer<T> changed, TextInputControl field, HBox line, String prompt, boolean wide) {
        this.codec = codec;
        this.changed = changed;
        this.field = field;
        this.prompt = () -> prompt;
        this.wide = wide;
        this.line = line;
        node = new VBox(line);
        field.setPromptText(prompt);
        reason.setGraphic(new FontIcon("mdi2a-alert-octagon"));
        reason.getStyleClass().add("field-error");
        reason.setWrapText(true);
        field.textProperty().subscribe((before, now) -> {
            judge();
            complete.run();
        });
        field.focusedProperty().subscribe((before, focused) -> {
            if (!focused) {
                take();
                complete.run();
                miss();
            }
        });
        field.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        Typing.endsWith(field, () -> {
            take();
            complete.run();
        });
    }

    /// A field of one line.
    ///
    /// @param prompt      what an empty field shows: the default
    /// @param suggestions what the arrow beside the field offers
    public static <T> EditorType<T> line(Codec<T> codec, String prompt, Function<Topology, List<String>> suggestions, boolean suggesting) {
        return (context, changed) -> {
            TextField field = new ValueField();
            HBox.setHgrow(field, Priority.ALWAYS);
            HBox line = new HBox(field);
            line.getStyleClass().add("field-line");
            TextEditor<T> editor = new TextEditor<>(codec, changed, field, line, prompt, false);
            if (!codec.unit().isEmpty()) {
                Label unit = new Label(codec.unit());
                unit.getStyleClass().add("muted");
                unit.setMinWidth(Region.USE_PREF_SIZE);
                line.getChildren().add(unit);
            }
            if (suggesting) {
                editor.suggest(field, () -> suggestions.apply(context.topology().get()));
            }
            return editor;
        };
    }

    /// A field whose prompt depends on the design.
    public static EditorType<Optional<String>> derived(Function<Facts, String> prompt, String... usual) {
        EditorType<Optional<String>> line = line(Codec.TEXT.optional(), "", _ -> List.of(usual), true);
        return (context, changes) -> {
            TextEditor<Optional<String>> editor = (TextEditor<Optional<String>>) line.create(context, changes);
            editor.prompt = () -> prompt.apply(context.facts().get());
            return editor;
        };
    }

    /// A field that says so when it is left empty.
    public static <T> EditorType<Optional<T>> needed(Codec<Optional<T>> codec, String prompt) {
        EditorType<Optional<T>> line = line(codec, prompt, _ -> List.of(), false);
        return (context, changes) -> {
            TextEditor<Optional<T>> editor = (TextEditor<Optional<T>>) line.create(context, changes);
            editor.needed = true;
            editor.field.getStyleClass().add(NEEDED);
            return editor;
        };
    }

    /// Whether a field is empty that must not be.
    public static boolean isMissing(TextInputControl field) {
        return field.getStyleClass().contains(NEEDED) && field.getText().isEmpty();
    }

    /// A field of several lines, for remarks.
    public static EditorType<String> area(String prompt) {
        return (context, changed) -> {
            TextArea area = new TextArea();
            area.setWrapText(true);
            area.setPrefRowCount(4);
            HBox.setHgrow(area, Priority.ALWAYS);
            return takingAtPauses(new TextEditor<>(Codec.TEXT, changed, area, new HBox(area), prompt, true));
        };
    }

    /// A line of words that are right however they end: a title, an author.
    public static EditorType<String> words(String prompt) {
        return (context, changed) -> {
            TextField field = new ValueField();
            HBox.setHgrow(field, Priority.ALWAYS);
            return takingAtPauses(new TextEditor<>(Codec.TEXT, changed, field, new HBox(field), prompt, true));
        };
    }

    /// Each pause puts the text into the design, and with it into the recovery file.
    private static TextEditor<String> takingAtPauses(TextEditor<String> editor) {
        TextInputControl field = editor.field;
        PauseTransition pause = new PauseTransition(Duration.millis(400));
        pause.setOnFinished(_ -> {
            if (field.isFocused() && editor.value != null && !field.getText().equals(editor.value)) {
                editor.changed.accept(field.getText());
            }
        });
        field.textProperty().subscribe((_, _) -> {
            if (field.isFocused()) {
                pause.playFromStart();
            }
        });
        return editor;
    }

    @Override
    public Region node() {
        return node;
    }

    @Override
    public boolean isWide() {
        return wide;
    }

    @Override
    public void show(T newValue) {
        String text = codec.write().apply(newValue);
        boolean typing = isTyping();
        value = newValue;
        if (!typing) {
            shown = text;
            field.setPromptText(prompt.get());
            if (!text.equals(field.getText())) {
                field.setText(text);
            }
        }
    }

    @Override
    public void showAll(List<T> values) {
        List<String> texts = values.stream().distinct().map(codec.write()).toList();
        if (texts.size() == 1) {
            present(List.of());
            show(values.getFirst());
        } else {
            present(texts.stream().filter(text -> !text.isEmpty()).toList());
            List<String> named = texts.stream().map(text -> text.isEmpty() ? "not set" : text).toList();
            showNothing(texts.size() > NAMED ? "%s (%d values)".formatted(MIXED, texts.size()) : MIXED + ": " + String.join(", ", named));
        }
    }

    /// Offers the values that several objects have, where they differ.
    private void present(List<String> texts) {
        present = texts;
        if (!texts.isEmpty() && choose == null && field instanceof TextField) {
            choose = suggestions(List::of);
            line.getChildren().add(choose);
        } else if (texts.isEmpty() && choose != null && !suggesting) {
            line.getChildren().remove(choose);
            choose = null;
        }
    }

    @Override
    public void showNothing(String hint) {
        value = null;
        shown = "";
        field.setPromptText(hint);
        field.setText("");
    }

    /// Completes what is typed; the button shows all there is.
    private void suggest(TextField textField, Supplier<List<String>> offered) {
        choose = suggestions(offered);
        line.getChildren().add(choose);
        suggesting = true;
        Completion names = Completion.of(textField, this::choose);
        completion = names;
        complete = () -> {
            if (isTyping()) {
                names.offer(offered.get());
            } else {
                names.end();
            }
        };
    }

    private boolean isTyping() {
        return field.isFocused() && !field.getText().equals(shown);
    }

    private void choose(String text) {
        field.setText(text);
        take();
    }

    private Button suggestions(Supplier<List<String>> offered) {
        Button button = new Button(null, new FontIcon("mdi2m-menu-down"));
        button.getStyleClass().addAll("flat", "suggest");
        button.setAccessibleText("Suggestions");
        button.setFocusTraversable(false);
        button.setOnAction(event -> {
            ContextMenu menu = new ContextMenu();
            Stream.concat(present.stream(), offered.get().stream()).distinct().forEach(text -> menu.getItems().add(suggestion(text)));
            menu.show(button, Side.BOTTOM, 0, 0);
        });
        return button;
    }

    private MenuItem suggestion(String text) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(event -> choose(text));
        return item;
    }

    private void key(KeyEvent event) {
        boolean moves = event.getCode() == KeyCode.DOWN || event.getCode() == KeyCode.UP;
        if (completion != null && (moves ? completion.move(event.getCode()) : event.getCode() == KeyCode.ENTER && completion.take())) {
            event.consume();
        } else if (event.getCode() == KeyCode.ENTER && (field instanceof TextField || event.isShortcutDown())) {
            take();
            complete.run();
            event.consume();
        } else if (event.getCode() == KeyCode.ESCAPE && completion != null && completion.close()) {
            event.consume();
        } else if (event.getCode() == KeyCode.ESCAPE && !field.getText().equals(shown)) {
            field.setText(shown);
            event.consume();
        }
    }

    private void miss() {
        if (needed && value != null && field.getText().isEmpty()) {
            say("This value is required.");
        }
    }

    /// While the user types, only the colour changes: a line that comes or goes would move the fields below.
    private void judge() {
        String refusal = null;
        try {
            if (!field.getText().equals(shown)) {
                codec.read().apply(field.getText());
            }
        } catch (IllegalArgumentException refused) {
            refusal = refused.getMessage();
        }
        if (field.isFocused()) {
            field.pseudoClassStateChanged(REFUSED, refusal != null);
            reason.setVisible(refusal != null);
        } else {
            say(refusal);
        }
    }

    private void take() {
        if (field.getText().equals(shown)) {
            if (!reason.isVisible()) {
                say(null);
            }
            return;
        }
        try {
            T read = codec.read().apply(field.getText());
            shown = codec.write().apply(read);
            field.setText(shown);
            if (!read.equals(value)) {
                changed.accept(read);
            }
            say(null);
        } catch (IllegalArgumentException refused) {
            shown = value == null ? "" : codec.write().apply(value);
            say(refused.getMessage());
        }
    }

    /// The reason stands below the field: a decoration of ControlsFX would lie over the text and tell the reason in a tooltip alone.
    private void say(@Nullable String text) {
        field.pseudoClassStateChanged(REFUSED, text != null);
        node.getChildren().remove(reason);
        if (text != null) {
            reason.setText(text);
            reason.setVisible(true);
            node.getChildren().add(reason);
        }
    }
}
