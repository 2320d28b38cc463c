package org.quorate.app.widget.control;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javafx.scene.control.ListView;
import javafx.scene.control.SelectionModel;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.util.converter.DefaultStringConverter;
import org.controlsfx.control.textfield.AutoCompletionBinding;

/// Offers below a text field what the typed text can become. Keys stay with the field: Down and Up choose, and without a
/// choice Enter takes what was typed, since a name that does not exist yet may be typed too.
public final class Completion extends AutoCompletionBinding<String> {

    private static final int ROWS = 8;

    private final TextField field;
    /// read by the thread in which ControlsFX asks for it
    private final List<String> matching;
    private final Consumer<String> chosen;

    private Completion(TextField field, List<String> matching, Consumer<String> chosen) {
        super(field, _ -> List.copyOf(matching), new DefaultStringConverter());
        this.field = field;
        this.matching = matching;
        this.chosen = chosen;
        setDelay(0);
        setVisibleRowCount(ROWS);
        // a click elsewhere is meant for what is there
        getAutoCompletionPopup().setConsumeAutoHidingEvents(false);
        setHideOnEscape(false);
        getAutoCompletionPopup().getScene().addEventFilter(KeyEvent.KEY_PRESSED, this::passTabOn);
        getAutoCompletionPopup().getStyleClass().add("combo-box-popup");
        // its own style sheet is made for another theme
        getAutoCompletionPopup().skinProperty().subscribe(skin -> {
            if (skin != null && skin.getNode() instanceof ListView<?> list) {
                list.getStylesheets().clear();
            }
        });
    }

    /// The popup would use Tab to focus its list, which then also takes Enter.
    private void passTabOn(KeyEvent event) {
        if (event.getCode() == KeyCode.TAB) {
            event.consume();
            end();
            field.fireEvent(event.copyFor(field, field));
        }
    }

    /// @param chosen gets what is taken from the list
    public static Completion of(TextField field, Consumer<String> chosen) {
        return new Completion(field, new CopyOnWriteArrayList<>(), chosen);
    }

    /// Shows which of the offered texts have the typed one in them.
    public void offer(List<String> offered) {
        String typed = field.getText().strip().toLowerCase(Locale.ROOT);
        matching.clear();
        if (!typed.isEmpty()) {
            matching.addAll(offered.stream()
                    .filter(text -> text.toLowerCase(Locale.ROOT).contains(typed) && !text.equals(field.getText()))
                    .toList());
        }
        setUserInput(field.getText());
    }

    /// Shows all texts, whatever the field contains.
    public void offerAll(List<String> offered) {
        matching.clear();
        matching.addAll(offered);
        setUserInput(field.getText());
    }

    public void end() {
        matching.clear();
        hidePopup();
    }

    /// Closes the list.
    ///
    /// @return whether it was open
    public boolean close() {
        boolean open = getAutoCompletionPopup().isShowing();
        end();
        return open;
    }

    /// Moves the choice.
    ///
    /// @return whether there is a list in which to move
    public boolean move(KeyCode key) {
        Optional<SelectionModel<?>> choice = choice();
        choice.ifPresent(key == KeyCode.DOWN ? SelectionModel::selectNext : SelectionModel::selectPrevious);
        return choice.isPresent();
    }

    /// Takes what is chosen.
    ///
    /// @return whether something is
    public boolean take() {
        Optional<String> text = choice().map(SelectionModel::getSelectedItem).map(String.class::cast);
        text.ifPresent(this::completeUserInput);
        return text.isPresent();
    }

    @Override
    protected void completeUserInput(String completion) {
        end();
        chosen.accept(completion);
    }

    /// The field may have been left since it was asked for. The list gets neither the keys nor a choice of its own.
    @Override
    protected void showPopup() {
        if (field.isFocused() && !matching.isEmpty()) {
            super.showPopup();
            getAutoCompletionPopup().getScene().getRoot().requestFocus();
            choice().ifPresent(SelectionModel::clearSelection);
        }
    }

    @Override
    public void dispose() {
        end();
    }

    private Optional<SelectionModel<?>> choice() {
        return getAutoCompletionPopup().isShowing() && getAutoCompletionPopup().getSkin().getNode() instanceof ListView<?> list
                ? Optional.of(list.getSelectionModel()) : Optional.empty();
    }
}
