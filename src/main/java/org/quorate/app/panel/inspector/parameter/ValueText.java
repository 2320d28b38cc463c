package org.quorate.app.panel.inspector.parameter;

import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.widget.words.XmlMask;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.model.Value;

/// How the value of a name/value pair is written in a text field.
public final class ValueText {

    /// what stands for a password that a design holds in the open
    public static final String MASK = XmlMask.HIDDEN;
    public static final Codec<Value> CODEC = new Codec<>(
            SecretPlaceholder::value,
            value -> switch (value) {
                case Value.Text(String text) -> text;
                case Value.Secret secret -> SecretPlaceholder.of(secret);
                case Value.Shared _, Value.Absent _ -> "";
            }, "");

    private ValueText() {
    }
}
