package org.quorate.app.widget.control;

import javafx.scene.control.TextField;
import org.controlsfx.control.textfield.CustomTextField;
import org.controlsfx.control.textfield.TextFields;

/// Fields to type in.
public final class Fields {

    private Fields() {
    }

    /// What is typed narrows a list; a button in it empties it.
    public static TextField search(String id, String prompt) {
        TextField field = TextFields.createClearableTextField();
        field.setId(id);
        field.setPromptText(prompt);
        ((CustomTextField) field).setLeft(Icons.of("mdi2m-magnify", "search-icon"));
        return field;
    }
}
