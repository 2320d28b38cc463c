package org.quorate.app.widget.control;

import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.TextInputControl;

/// What is being typed into a field is not in the design yet. Keys and menus take no focus from the field, so a command asks for it.
public final class Typing {

    private Typing() {
    }

    /// @param take puts the field's text into the design
    public static void endsWith(TextInputControl field, Runnable take) {
        field.getProperties().put(Typing.class, take);
    }

    /// Whether a field shows a text that the design does not take.
    public static boolean isRefused(Scene scene) {
        return scene.getRoot().lookupAll(".text-input").stream()
                .anyMatch(field -> field.isVisible() && field.getPseudoClassStates().contains(PseudoClass.getPseudoClass("refused")));
    }

    /// Takes the texts of all fields of a form, which may have left its scene.
    public static void endIn(Node form) {
        for (Node field : form.lookupAll(".text-input")) {
            if (field.getProperties().get(Typing.class) instanceof Runnable take) {
                take.run();
            }
        }
    }

    /// Takes the text of the field that has the keyboard. Typing goes on where it was.
    public static void end(Scene scene) {
        if (scene.getFocusOwner() instanceof TextInputControl field && field.getProperties().get(Typing.class) instanceof Runnable take) {
            int anchor = field.getAnchor();
            int caret = field.getCaretPosition();
            take.run();
            field.selectRange(anchor, caret);
        }
    }
}
