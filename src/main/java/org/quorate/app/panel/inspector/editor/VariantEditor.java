package org.quorate.app.panel.inspector.editor;

import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.ChoiceWords;

/// Edits a value that is one of several kinds: a choice of the kind, and its form below.
public final class VariantEditor<T> implements WideEditor<T> {

    private final List<Variant<? extends T>> variants;
    private final FormContext context;
    private final Changes<T> changes;
    private final ComboBox<Variant<? extends T>> kind = new ComboBox<>();
    private final VBox node = new VBox(kind);
    private @Nullable Shown<? extends T> shown;

    /// One kind.
    ///
    /// @param first what a value of this kind is at first, given what it was before
    public record Variant<V>(String word, Class<V> type, EditorType<V> editor, Function<FormContext, V> first) {
    }

    private record Shown<V>(Variant<V> variant, Editor<V> editor) {

        void show(List<?> values) {
            editor.showAll(values.stream().map(variant.type()::cast).toList());
        }
    }

    private VariantEditor(List<Variant<? extends T>> variants, BinaryOperator<T> carry, FormContext context, Changes<T> changes) {
        this.variants = variants;
        this.context = context;
        this.changes = changes;
        kind.getItems().setAll(variants);
        kind.setMaxWidth(Double.MAX_VALUE);
        kind.setConverter(new ChoiceWords<>(Variant::word));
        kind.setOnAction(event -> {
            Variant<? extends T> chosen = kind.getValue();
            if (chosen != null && (shown == null || shown.variant() != chosen)) {
                changes.make(before -> carry.apply(before, chosen.first().apply(context)));
            }
        });
        node.getStyleClass().add("variant-editor");
    }

    public static <T> EditorType<T> of(List<Variant<? extends T>> variants) {
        return of(variants, (_, first) -> first);
    }

    /// @param carry combines the previous value with the first value of the chosen kind
    public static <T> EditorType<T> of(List<Variant<? extends T>> variants, BinaryOperator<T> carry) {
        return (context, changes) -> new VariantEditor<>(variants, carry, context, changes);
    }

    @Override
    public Region node() {
        return node;
    }

    @Override
    public void showAll(List<T> values) {
        variants.stream().filter(variant -> values.stream().allMatch(variant.type()::isInstance)).findFirst()
                .ifPresentOrElse(variant -> show(variant, values), () -> showNothing(""));
    }

    @Override
    public void showNothing(String hint) {
        shown = null;
        kind.setValue(null);
        node.getChildren().setAll(kind);
    }

    private <V extends T> void show(Variant<V> variant, List<T> values) {
        if (shown == null || shown.variant() != variant) {
            Editor<V> editor = variant.editor().create(context, change -> changes.make(value ->
                    variant.type().isInstance(value) ? change.apply(variant.type().cast(value)) : value));
            shown = new Shown<>(variant, editor);
            kind.setValue(variant);
            node.getChildren().setAll(kind, editor.node());
        }
        shown.show(values);
    }
}
