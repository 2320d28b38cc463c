package org.quorate.app.panel.inspector.resource;

import java.util.Optional;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.widget.control.Hints;

/// A button that looks like a drop-down list and opens a [Picker].
final class ChoiceButton extends Button {

    private static final PseudoClass UNSET = PseudoClass.getPseudoClass("unset");

    private final Region arrow = new Region();

    /// @param name what a screen reader calls the button
    ChoiceButton(String name, Consumer<ChoiceButton> open) {
        getStyleClass().add("choice-button");
        setMnemonicParsing(false);
        setMinWidth(0);
        setMaxWidth(Double.MAX_VALUE);
        setAccessibleRole(AccessibleRole.COMBO_BOX);
        setAccessibleHelp(name);
        Hints.on(this, () -> name + ": " + getText());
        arrow.getStyleClass().add("choice-arrow");
        arrow.setManaged(false);
        setOnAction(_ -> open.accept(this));
    }

    /// @param value empty: the objects differ; an empty text: no value
    void show(Optional<String> value, Optional<Node> icon) {
        setText(value.map(text -> text.isEmpty() ? "Not set" : text).orElse(Editor.MIXED));
        setGraphic(icon.orElse(null));
        pseudoClassStateChanged(UNSET, value.orElse("").isEmpty());
    }

    /// The skin replaces the children whenever the graphic changes.
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (arrow.getParent() == null) {
            getChildren().add(arrow);
            arrow.applyCss();
        }
        arrow.resizeRelocate(getWidth() - 15, Math.rint(getHeight() / 2) - 2, 8, 4);
    }
}
