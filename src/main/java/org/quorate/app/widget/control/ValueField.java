package org.quorate.app.widget.control;

import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.text.Text;
import org.jspecify.annotations.Nullable;

/// A field that cuts no letter. While it has no focus, what is too long for it ends in an ellipsis, and a tooltip has all of it. Its
/// prompt looks unlike a value.
public final class ValueField extends TextField {

    private static final PseudoClass UNSET = PseudoClass.getPseudoClass("unset");
    private static final PseudoClass SHORTENED = PseudoClass.getPseudoClass("shortened");

    /// made when it is first needed: most values fit
    private @Nullable Label shortened;

    public ValueField() {
        textProperty().subscribe(text -> {
            pseudoClassStateChanged(UNSET, text == null || text.isEmpty());
            requestLayout();
        });
        promptTextProperty().subscribe(this::requestLayout);
        focusedProperty().subscribe(this::requestLayout);
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        boolean unset = getLength() == 0;
        String whole = unset ? getPromptText() : getText();
        double room = getWidth() - snappedLeftInset() - snappedRightInset();
        boolean cut = !isFocused() && whole != null && room > 0 && !fits(whole, room);
        pseudoClassStateChanged(SHORTENED, cut);
        if (cut) {
            Label label = shortened();
            label.setText(unset ? whole.replace(" (default)", "") : whole);
            label.resizeRelocate(snappedLeftInset(), 0, room, getHeight());
        }
        tell(cut ? whole : null);
        if (shortened != null && shortened.isVisible() != cut) {
            shortened.setVisible(cut);
            // the field's own text goes and comes in the same frame
            applyCss();
        }
    }

    private void tell(@Nullable String whole) {
        if (whole == null) {
            setTooltip(null);
        } else if (getTooltip() == null) {
            setTooltip(new Tooltip(whole));
        } else {
            getTooltip().setText(whole);
        }
    }

    private boolean fits(String words, double room) {
        if (words.length() * getFont().getSize() <= room) {
            return true;
        }
        Text text = new Text(words);
        text.setFont(getFont());
        return text.getLayoutBounds().getWidth() <= room;
    }

    private Label shortened() {
        Label label = shortened;
        if (label == null) {
            label = new Label();
            label.getStyleClass().setAll("shortened-value");
            label.setManaged(false);
            label.setVisible(false);
            label.setMouseTransparent(true);
            label.setEllipsisString("…");
            shortened = label;
            getChildren().add(label);
        }
        return label;
    }
}
