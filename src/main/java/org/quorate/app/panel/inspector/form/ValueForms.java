package org.quorate.app.panel.inspector.form;

import java.util.List;
import javafx.scene.layout.Region;
import org.quorate.agents.SecretParameters;
import org.quorate.app.panel.inspector.editor.Changes;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.editor.VariantEditor;
import org.quorate.app.panel.inspector.parameter.ValueText;
import org.quorate.model.Nv;
import org.quorate.model.Value;

/// Forms of the values in sets of name/value pairs.
final class ValueForms {

    private ValueForms() {
    }

    static List<Form<?>> all() {
        return List.of(text(), secret(), shared(), absent());
    }

    /// A field for text and for secrets, which says of other values what they are.
    static EditorType<Value> line() {
        EditorType<Value> type = Editors.line(ValueText.CODEC, "value");
        return (context, changed) -> {
            Editor<Value> field = type.create(context, changed);
            return new Editor<>() {
                @Override
                public Region node() {
                    return field.node();
                }

                @Override
                public void show(Value value) {
                    switch (value) {
                        case Value.Text _, Value.Secret _ -> field.show(value);
                        case Value.Shared(String pair) -> field.showNothing("same as " + pair);
                        case Value.Absent _ -> field.showNothing("no value");
                    }
                }

                @Override
                public void showNothing(String hint) {
                    field.showNothing(hint);
                }
            };
        };
    }

    static EditorType<Value> kinds() {
        return VariantEditor.of(List.of(
                new VariantEditor.Variant<>("text", Value.Text.class, RecordEditor.of(text()), context -> new Value.Text("")),
                new VariantEditor.Variant<>("secret", Value.Secret.class, RecordEditor.of(secret()), context -> new Value.Secret("secret")),
                new VariantEditor.Variant<>("reference to another pair", Value.Shared.class, RecordEditor.of(shared()),
                        context -> new Value.Shared(Suggestions.pairs(context.topology().get()).stream().findFirst().orElse("id"))),
                new VariantEditor.Variant<>("nothing", Value.Absent.class, RecordEditor.of(absent()), context -> new Value.Absent())));
    }

    private static Form<Value.Text> text() {
        return Form.of(Value.Text.class, Field.of("text", "Text", Editors.text("empty")).help("Exported exactly as entered"));
    }

    private static Form<Value.Secret> secret() {
        return Form.of(Value.Secret.class, Field.of("name", "Secret name", Editors.required("A name"))
                .help("Name that the exported script uses to ask for the secret. The design never stores the secret itself."));
    }

    private static Form<Value.Shared> shared() {
        return Form.of(Value.Shared.class, Field.of("pair", "ID of the name/value pair to reuse", Editors.naming(Codec.required("A CIB ID"), "", Suggestions::pairs))
                .help("CIB ID of the name/value pair to reuse"));
    }

    private static Form<Value.Absent> absent() {
        return Form.of(Value.Absent.class);
    }

    /// A password that stands in a design in the open is not shown: an import may have been told to keep it.
    static EditorType<Nv> masked(EditorType<Nv> type) {
        return (context, changed) -> new Masked(type, context, changed);
    }

    private static final class Masked implements Editor<Nv> {

        private final Editor<Nv> editor;

        Masked(EditorType<Nv> type, FormContext context, Changes<Nv> changes) {
            editor = type.create(context, change -> changes.make(pair -> {
                Nv next = change.apply(masked(pair));
                return next.value().equals(Value.of(ValueText.MASK)) ? new Nv(next.name(), pair.value(), next.id()) : next;
            }));
        }

        @Override
        public Region node() {
            return editor.node();
        }

        @Override
        public boolean isWide() {
            return editor.isWide();
        }

        @Override
        public java.util.Optional<Runnable> more() {
            return editor.more();
        }

        @Override
        public void show(Nv pair) {
            editor.show(masked(pair));
        }

        private static Nv masked(Nv pair) {
            boolean hidden = pair.value() instanceof Value.Text(String text) && SecretParameters.isSecret(pair.name(), text);
            return hidden ? new Nv(pair.name(), Value.of(ValueText.MASK), pair.id()) : pair;
        }

        @Override
        public void showNothing(String hint) {
            editor.showNothing(hint);
        }
    }
}
