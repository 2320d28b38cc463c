package org.quorate.app.panel.inspector.rule;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.Typing;

/// A text field for a location rule, with completions and the matching nodes or the error below it. Enter or leaving the field applies
/// the rule; Esc restores it. The completions are not in a popup, which would hide the result.
public final class RuleField extends VBox {

    private static final PseudoClass REFUSED = PseudoClass.getPseudoClass("refused");
    private static final int CHARACTERS_PER_ROW = 30;
    private static final int MAX_ROWS = 6;
    private static final int COMPLETION_CHARACTERS = 44;

    private final Supplier<Facts> facts;
    private final Consumer<TypedRule> changed;
    private final TextArea field = new TextArea();
    private final HBox completions = new HBox(8);
    private final Label result = Labels.wrapped("", "rule-result");
    private Optional<TypedRule> value = Optional.empty();

    /// @param changed may throw `IllegalArgumentException` with a sentence
    public RuleField(Supplier<Facts> facts, Consumer<TypedRule> changed) {
        this.facts = facts;
        this.changed = changed;
        getStyleClass().add("rule-field");
        getChildren().addAll(field, completions, result);
        completions.setManaged(false);
        completions.getStyleClass().add("rule-completions");
        completions.visibleProperty().bind(field.focusWithinProperty());
        field.getStyleClass().add("mono");
        field.setWrapText(true);
        field.setMinHeight(USE_PREF_SIZE);
        field.setAccessibleText("Location rule in pcs syntax");
        field.textProperty().subscribe(_ -> check());
        field.caretPositionProperty().subscribe(this::showCompletions);
        field.focusedProperty().subscribe((_, focused) -> {
            if (focused) {
                // The line stays after the focus has left, so that nothing moves during a click.
                completions.setManaged(true);
                showCompletions();
            } else {
                apply();
            }
        });
        field.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        Typing.endsWith(field, this::apply);
    }

    /// Text that the user has typed but not applied stays.
    public void show(Optional<TypedRule> rule) {
        boolean keepsText = isEdited() && rule.equals(value);
        value = rule;
        if (!keepsText && isEdited()) {
            restore();
        }
        check();
    }

    public void startTyping() {
        applyCss();
        field.requestFocus();
    }

    private String storedText() {
        return value.map(TypedRule::text).orElse("");
    }

    private boolean isEdited() {
        return !field.getText().equals(storedText());
    }

    private void restore() {
        field.setText(storedText());
        if (field.isFocused()) {
            field.end();
        }
    }

    private void check() {
        field.setPrefRowCount(Math.clamp(field.getLength() / CHARACTERS_PER_ROW + 1, 2, MAX_ROWS));
        try {
            Optional<TypedRule> rule = isEdited() ? Optional.of(TypedRule.parse(field.getText())) : value;
            showResult(rule.map(typed -> RuleMatches.of(typed.rule(), facts.get()))
                    .orElse("Example: score=-INFINITY #kind ne remote. Tab completes a word; Enter adds the rule."), false);
        } catch (IllegalArgumentException invalid) {
            showResult(invalid.getMessage(), true);
        }
    }

    private void apply() {
        if (!isEdited()) {
            return;
        }
        String text = field.getText();
        try {
            TypedRule rule = TypedRule.parse(text);
            // The edit can move the focus, which must not apply the text a second time.
            restore();
            changed.accept(rule);
        } catch (IllegalArgumentException invalid) {
            if (!isEdited()) {
                field.setText(text);
            }
            showResult(invalid.getMessage(), true);
        }
    }

    private void showResult(@Nullable String text, boolean isError) {
        result.setText(text);
        result.pseudoClassStateChanged(REFUSED, isError);
        field.pseudoClassStateChanged(REFUSED, isError);
    }

    private RuleCompletion completion() {
        return RuleCompletion.of(field.getText(0, Math.min(field.getCaretPosition(), field.getLength())), facts.get());
    }

    private void showCompletions() {
        completions.getChildren().clear();
        int length = 0;
        for (String word : field.isFocused() ? completion().words() : List.<String>of()) {
            length += word.length() + 1;
            if (length > COMPLETION_CHARACTERS && !completions.getChildren().isEmpty()) {
                break;
            }
            Label label = new Label(word);
            label.setOnMousePressed(event -> {
                insert(word);
                event.consume();
            });
            completions.getChildren().add(label);
        }
    }

    private void insert(String word) {
        int end = field.getCaretPosition();
        int start = end - completion().prefix().length();
        String restOfWord = field.getText().substring(end).split("[\\s()]", 2)[0];
        field.replaceText(start, end + restOfWord.length(), word.endsWith("=") ? word : word + " ");
    }

    private void key(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER) {
            apply();
        } else if (event.getCode() == KeyCode.ESCAPE && isEdited()) {
            restore();
        } else if (event.getCode() == KeyCode.TAB && event.isShiftDown()) {
            field.requestFocusTraversal(TraversalDirection.PREVIOUS);
        } else if (event.getCode() == KeyCode.TAB) {
            completion().forTab().filter(_ -> isEdited())
                    .ifPresentOrElse(this::insert, () -> field.requestFocusTraversal(TraversalDirection.NEXT));
        } else {
            return;
        }
        event.consume();
    }
}
