package org.quorate.app.panel.inspector.parameter;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.agents.Parameter;
import org.quorate.app.panel.inspector.editor.Changes;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.FormRows;
import org.quorate.app.panel.inspector.editor.TextEditor;
import org.quorate.model.Value;

/// Edits names and values of which many are known: a field for each of these, and a list of the others.
public final class OptionsEditor implements Editor<Map<String, String>> {

    private final List<Known> known;
    private final List<String> elsewhere;
    private final Changes<Map<String, String>> changes;
    private final List<Editor<Optional<String>>> fields = new ArrayList<>();
    private final Editor<Map<String, String>> others;
    private final FormRows node = new FormRows();

    /// An option that is known.
    ///
    /// @param key    as it is written
    /// @param editor of its value; empty: it is not there
    public record Known(String key, String label, String help, EditorType<Optional<String>> editor) {

        /// @param prompt what is so when it is not there
        /// @param usual  values that are offered
        public static Known of(String key, String label, String prompt, String help, String... usual) {
            List<String> values = List.of(usual);
            return new Known(key, label, help, TextEditor.line(Codec.TEXT.optional(), prompt, topology -> values, !values.isEmpty()));
        }

        /// With the type and meaning of a parameter.
        ///
        /// @param prompt what is so when it is not there
        public static Known of(Parameter parameter, String label, String prompt) {
            return new Known(parameter.name(), label, ParameterEditor.meaning(parameter), ParameterEditor.of(parameter, prompt)
                    .as(value -> value.map(ValueText.CODEC.write()), text -> text.map(Value::of)));
        }

        public static Known of(Parameter parameter, String label) {
            return of(parameter, label, ParameterEditor.prompt(parameter));
        }
    }

    private OptionsEditor(List<Known> known, List<String> elsewhere, FormContext context, Changes<Map<String, String>> changes) {
        this.elsewhere = elsewhere;
        this.known = known;
        this.changes = changes;
        for (Known option : known) {
            Editor<Optional<String>> field = option.editor().create(context, change -> set(changes, option.key(), change));
            field.node().setId("option-" + option.key());
            fields.add(field);
            node.add(option.label(), option.help(), field);
        }
        others = Editors.options().create(context, this::setOthers);
        node.add("", "", others);
    }

    public static EditorType<Map<String, String>> of(Known... known) {
        return (context, changes) -> new OptionsEditor(List.of(known), List.of(), context, changes);
    }

    /// Without an option that has its field [#alone].
    public static EditorType<Map<String, String>> besides(Known alone, Known... known) {
        return (context, changes) -> new OptionsEditor(List.of(known), List.of(alone.key()), context, changes);
    }

    /// The field of one option; the others stay as they are.
    public static EditorType<Map<String, String>> alone(Known option) {
        return (context, changes) -> {
            Editor<Optional<String>> field = option.editor().create(context, change -> set(changes, option.key(), change));
            field.node().setId("option-" + option.key());
            field.node().setMinWidth(0);
            Region around = new VBox(field.node());
            return new Editor<>() {
                @Override
                public Region node() {
                    return around;
                }

                @Override
                public void show(Map<String, String> options) {
                    showAll(List.of(options));
                }

                @Override
                public void showAll(List<Map<String, String>> values) {
                    field.showAll(values.stream().map(options -> Optional.ofNullable(options.get(option.key()))).toList());
                }

                @Override
                public void showNothing(String hint) {
                    field.showNothing(hint);
                }
            };
        };
    }

    @Override
    public Region node() {
        return node;
    }

    @Override
    public boolean isWide() {
        return true;
    }

    @Override
    public void show(Map<String, String> options) {
        showAll(List.of(options));
    }

    @Override
    public void showAll(List<Map<String, String>> values) {
        for (int i = 0; i < known.size(); i++) {
            String key = known.get(i).key();
            fields.get(i).showAll(values.stream().map(options -> Optional.ofNullable(options.get(key))).toList());
        }
        others.showAll(values.stream().map(this::rest).toList());
    }

    @Override
    public void showNothing(String hint) {
        fields.forEach(field -> field.showNothing(hint));
        others.showNothing(hint);
    }

    private static void set(Changes<Map<String, String>> changes, String key, UnaryOperator<Optional<String>> change) {
        changes.make(options -> {
            Map<String, String> next = new LinkedHashMap<>(options);
            change.apply(Optional.ofNullable(options.get(key))).ifPresentOrElse(text -> next.put(key, text), () -> next.remove(key));
            return next;
        });
    }

    private void setOthers(UnaryOperator<Map<String, String>> change) {
        changes.make(options -> {
            Map<String, String> rest = change.apply(rest(options));
            rest.keySet().stream().filter(this::isKnown).findFirst().ifPresent(key -> {
                throw new IllegalArgumentException("Set " + key + " in its own field above.");
            });
            Map<String, String> next = new LinkedHashMap<>(options);
            next.keySet().removeIf(key -> !rest.containsKey(key) && !isKnown(key));
            next.putAll(rest);
            return next;
        });
    }

    private Map<String, String> rest(Map<String, String> options) {
        Map<String, String> rest = new LinkedHashMap<>(options);
        rest.keySet().removeIf(this::isKnown);
        return rest;
    }

    private boolean isKnown(String key) {
        return elsewhere.contains(key) || known.stream().anyMatch(option -> option.key().equals(key));
    }
}
