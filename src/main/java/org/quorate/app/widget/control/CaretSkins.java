package org.quorate.app.widget.control;

import impl.org.controlsfx.skin.CustomTextFieldSkin;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.TextAreaSkin;
import javafx.scene.control.skin.TextFieldSkin;
import org.controlsfx.control.textfield.CustomTextField;

/// Animates a caret only while its field has the focus. JavaFX starts the animation whenever the caret moves, and an idle window would
/// then wake up 60 times a second. `base.css` selects these skins.
public final class CaretSkins {

    private CaretSkins() {
    }

    public static final class ForField extends TextFieldSkin {

        public ForField(TextField field) {
            super(field);
        }

        @Override
        public void setCaretAnimating(boolean isAnimating) {
            super.setCaretAnimating(isAnimating && getSkinnable().isFocused());
        }
    }

    /// Also shows the icon and the button of a search field.
    public static final class ForSearch extends CustomTextFieldSkin {

        public ForSearch(CustomTextField field) {
            super(field);
        }

        @Override
        public ObjectProperty<Node> leftProperty() {
            return ((CustomTextField) getSkinnable()).leftProperty();
        }

        @Override
        public ObjectProperty<Node> rightProperty() {
            return ((CustomTextField) getSkinnable()).rightProperty();
        }

        @Override
        public void setCaretAnimating(boolean isAnimating) {
            super.setCaretAnimating(isAnimating && getSkinnable().isFocused());
        }
    }

    public static final class ForArea extends TextAreaSkin {

        public ForArea(TextArea area) {
            super(area);
        }

        @Override
        public void setCaretAnimating(boolean isAnimating) {
            super.setCaretAnimating(isAnimating && getSkinnable().isFocused());
        }
    }
}
