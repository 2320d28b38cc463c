package org.quorate.app.panel.inspector.editor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.controlsfx.control.SearchableComboBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.ChoiceWords;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PowerFeed;

/// Editors of single values that are chosen instead of typed.
public final class Controls {

    private static final ElementId FRESH = ElementId.of("new.one");

    private Controls() {
    }

    /// Yes or no.
    public static EditorType<Boolean> flag(String text) {
        return (context, changed) -> {
            CheckBox box = new CheckBox(text);
            box.setOnAction(event -> {
                box.setIndeterminate(false);
                changed.accept(box.isSelected());
            });
            return editor(box, value -> {
                box.setIndeterminate(false);
                box.setSelected(value);
            }, _ -> box.setIndeterminate(true));
        };
    }

    /// One of a few values.
    public static <T> EditorType<T> choice(List<T> values, java.util.function.Function<T, String> word) {
        return (context, changed) -> {
            ComboBox<T> box = box(word);
            box.getItems().setAll(values);
            box.setOnAction(event -> {
                if (box.getValue() != null) {
                    changed.accept(box.getValue());
                }
            });
            return editor(box, value -> quietly(box, value), hint -> showHint(box, hint));
        };
    }

    /// Yes, no, or not stated.
    public static EditorType<Optional<Boolean>> answer() {
        return choice(List.of(Optional.empty(), Optional.of(true), Optional.of(false)),
                value -> value.map(yes -> yes ? "yes" : "no").orElse("not set"));
    }

    /// Another element, or none. Typing searches the list, which is long in a large design.
    @SafeVarargs
    public static EditorType<Optional<ElementId>> reference(String none, Class<? extends Element>... types) {
        return reference(none, true, List.of(types), Optional.empty());
    }

    /// The power feed that something draws from. The list ends with one that is not there yet.
    public static EditorType<Optional<ElementId>> feed(String none) {
        return reference(none, true, List.of(PowerFeed.class), Optional.of("New feed"));
    }

    /// @param fresh what an entry is called that makes a new element
    private static EditorType<Optional<ElementId>> reference(String none, boolean optional, List<Class<? extends Element>> types,
            Optional<String> fresh) {
        return (context, changed) -> {
            ComboBox<Optional<ElementId>> box = box(new SearchableComboBox<>(),
                    id -> id.map(present -> present.equals(FRESH) ? fresh.orElseThrow() : name(context, present)).orElse(none));
            box.setOnShowing(event -> {
                List<Optional<ElementId>> ids = new ArrayList<>();
                if (optional) {
                    ids.add(Optional.empty());
                }
                context.candidates(types).forEach(element -> ids.add(Optional.of(element.id())));
                fresh.ifPresent(_ -> ids.add(Optional.of(FRESH)));
                var handler = box.getOnAction();
                box.setOnAction(null);
                Optional<ElementId> kept = box.getValue();
                box.getItems().setAll(ids);
                box.setValue(kept);
                box.setOnAction(handler);
            });
            AtomicReference<@Nullable Optional<ElementId>> shown = new AtomicReference<>();
            // a search that is given up gives the box its old value back, which is no change
            box.setOnAction(event -> {
                Optional<ElementId> chosen = box.getValue();
                if (chosen != null && chosen.equals(Optional.of(FRESH))) {
                    context.feed().run();
                } else if (chosen != null && !chosen.equals(shown.getAndSet(chosen))) {
                    changed.accept(chosen);
                }
            });
            Button go = Buttons.icon("go", "mdi2a-arrow-right", "Go to this object",
                    () -> Optional.ofNullable(box.getValue()).flatMap(id -> id).ifPresent(context.go()));
            go.getStyleClass().add("small");
            HBox.setHgrow(box, Priority.ALWAYS);
            HBox line = new HBox(box, go);
            line.getStyleClass().add("field-line");
            AtomicReference<String> called = new AtomicReference<>("");
            return editor(line, value -> {
                shown.set(value);
                String name = box.getConverter().toString(value);
                // the box asks for the name only when it gets another value
                if (!name.equals(called.getAndSet(name))) {
                    quietly(box, null);
                }
                quietly(box, value);
                go.setVisible(value.isPresent());
                go.setAccessibleText("Go to " + name);
            }, hint -> {
                shown.set(null);
                showHint(box, hint);
            });
        };
    }

    /// Another element.
    @SafeVarargs
    public static EditorType<ElementId> required(Class<? extends Element>... types) {
        return reference("choose", false, List.of(types), Optional.empty())
                .as(id -> id.orElseThrow(() -> new IllegalArgumentException("Select an object.")), Optional::of);
    }

    /// Text that is shown and not edited.
    public static <T> EditorType<T> readOnly(java.util.function.Function<T, String> text) {
        return (context, changed) -> {
            Label label = new Label();
            label.getStyleClass().addAll("mono", "raw");
            label.setWrapText(true);
            return editor(label, value -> label.setText(text.apply(value)), label::setText);
        };
    }

    private static String name(FormContext context, ElementId id) {
        return context.topology().get().find(id).map(Element::name).orElse("missing: " + id);
    }

    private static <T> ComboBox<T> box(java.util.function.Function<T, String> word) {
        return box(new ComboBox<>(), word);
    }

    private static <T> ComboBox<T> box(ComboBox<T> box, java.util.function.Function<T, String> word) {
        box.setMaxWidth(Double.MAX_VALUE);
        box.setConverter(new ChoiceWords<>(word));
        box.valueProperty().subscribe(value -> box.pseudoClassStateChanged(PseudoClass.getPseudoClass("unset"), value == null || value.equals(Optional.empty())));
        return box;
    }

    private static <T> void showHint(ComboBox<T> box, String hint) {
        box.setPromptText(hint);
        quietly(box, null);
    }

    /// without telling the handler, which is for the user's choices
    private static <T> void quietly(ComboBox<T> box, @Nullable T value) {
        var handler = box.getOnAction();
        box.setOnAction(null);
        box.setValue(value);
        box.setOnAction(handler);
    }

    private static <T> Editor<T> editor(Region node, Consumer<T> show, Consumer<String> nothing) {
        return new Editor<>() {
            @Override
            public Region node() {
                return node;
            }

            @Override
            public void show(T value) {
                show.accept(value);
            }

            @Override
            public void showNothing(String hint) {
                nothing.accept(hint);
            }
        };
    }
}
