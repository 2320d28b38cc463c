package org.quorate.app.panel.inspector.editor;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Labels;
import org.quorate.model.Components;

/// Edits a record by its form: a change of a field makes a copy of the record.
public final class RecordEditor<R extends Record> implements WideEditor<R> {

    private final FormContext context;
    private final Changes<R> changes;
    private final VBox node = new VBox();
    private final List<Bound<?>> bound = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    /// The sections that are folded until they get a value.
    private final List<Part> empty = new ArrayList<>();

    private record Part(Form.Section section, Region region, List<Bound<?>> fields) {
    }

    private record Bound<T>(String component, Editor<T> editor) {

        void show(List<? extends Record> records) {
            editor.about(records);
            editor.showAll(records.stream().map(record -> RecordEditor.<T>part(record, component)).toList());
        }
    }

    private RecordEditor(FormContext context, Changes<R> changes) {
        this.context = context;
        this.changes = changes;
        node.getStyleClass().add("form");
    }

    public static <R extends Record> EditorType<R> of(Form<R> form) {
        return (context, changes) -> {
            RecordEditor<R> editor = new RecordEditor<>(context, changes);
            form.sections().forEach(section -> editor.add(section, context));
            return editor;
        };
    }

    /// The same, but sections start folded while they are empty.
    public static <R extends Record> EditorType<R> foldingEmpty(Form<R> form) {
        return (context, changes) -> {
            RecordEditor<R> editor = new RecordEditor<>(context, changes);
            form.sections().forEach(section -> editor.add(section, context));
            for (Part part : editor.parts) {
                if (part.section().kind() == Form.Kind.OTHER && part.region() instanceof FoldingSection folding && !folding.isFolded()) {
                    folding.fold(true);
                    editor.empty.add(part);
                }
            }
            return editor;
        };
    }

    /// In a list: the fields marked for it side by side, the others in a form of their own.
    static <R extends Record> RecordEditor<R> row(Form<R> form, FormContext context, Changes<R> changes) {
        RecordEditor<R> editor = new RecordEditor<>(context, changes);
        boolean captioned = needsCaptions(form.fields().filter(Field::inRow).map(Field::component).toList());
        HBox row = captioned && form.fields().allMatch(Field::inRow) ? new TableLine() : new HBox();
        row.getStyleClass().add("record-row");
        form.fields().filter(Field::inRow).forEach(field -> {
            Region control = editor.bind(field, context).node();
            Region region = captioned ? captioned(field.label(), control) : control;
            HBox.setHgrow(region, Priority.ALWAYS);
            region.setMinWidth(0);
            // a name is longer than the numbers beside it
            region.setPrefWidth(captioned && field.component().equals("name") ? 100 : 60);
            Hints.on(control, field.help().isEmpty() ? field.label() : field.label() + ": " + field.help());
            row.getChildren().add(region);
            if (row instanceof TableLine line) {
                line.compact(control);
            }
        });
        editor.node.getChildren().add(row);
        return editor;
    }

    /// A single field is named by its list, and a value by the name before it.
    private static boolean needsCaptions(List<String> components) {
        return components.size() > 1 && !components.equals(List.of("name", "value"));
    }

    private static Region captioned(String text, Region control) {
        Label caption = Labels.of(text, "row-caption");
        caption.setLabelFor(control);
        control.setMinWidth(0);
        control.setMaxWidth(Double.MAX_VALUE);
        return new VBox(caption, control);
    }

    static <R extends Record> RecordEditor<R> details(Form<R> form, FormContext context, Changes<R> changes) {
        RecordEditor<R> editor = new RecordEditor<>(context, changes);
        Predicate<Field> detail = field -> !field.inRow();
        editor.add(new Form.Section(Form.Kind.OTHER, "", form.fields().filter(detail).toList()), context);
        return editor;
    }

    @Override
    public Region node() {
        return node;
    }

    @Override
    public void showAll(List<R> values) {
        List<Bound<?>> hidden = parts.stream().filter(part -> !applies(part, values))
                .flatMap(part -> part.fields().stream()).toList();
        bound.stream().filter(each -> !hidden.contains(each)).forEach(each -> each.show(values));
        if (!parts.isEmpty()) {
            showParts(values);
        }
    }

    @Override
    public void showNothing(String hint) {
        bound.forEach(each -> each.editor().showNothing(hint));
    }

    private void add(Form.Section section, FormContext context) {
        FormRows rows = new FormRows();
        int first = bound.size();
        section.fields().forEach(field -> rows.add(field.label(), field.help(), bind(field, context)));
        FoldingSection folding = new FoldingSection(section.title(), rows);
        folding.setUserData(section.fields().isEmpty() ? "" : section.fields().getFirst().component());
        parts.add(new Part(section, section.title().isEmpty() ? rows : section.isFolded() ? folding.folded() : folding,
                List.copyOf(bound.subList(first, bound.size()))));
        node.getChildren().setAll(parts.stream().map(Part::region).toList());
    }

    private boolean applies(Part part, List<R> records) {
        return records.stream().allMatch(record -> part.section().applies().test(record, context.topology().get()));
    }

    /// Leaves out sections that say nothing of these records.
    private void showParts(List<R> records) {
        for (Part part : parts) {
            if (part.region() instanceof FoldingSection folding) {
                List<String> notes = records.stream().map(part.section().note()).distinct().toList();
                folding.note(notes.size() > 1 ? MIXED : String.join("", notes));
                if (empty.contains(part) && !records.stream().allMatch(part.section()::isEmptyIn)) {
                    empty.remove(part);
                    folding.fold(false);
                }
            }
        }
        List<Region> shown = parts.stream().filter(part -> applies(part, records)).map(Part::region).toList();
        if (!node.getChildren().equals(shown)) {
            // A section that stays is not added again, because its field would lose the focus.
            node.getChildren().retainAll(shown);
            for (int i = 0; i < shown.size(); i++) {
                if (shown.get(i).getParent() == null) {
                    node.getChildren().add(i, shown.get(i));
                }
            }
        }
    }

    private Editor<?> bind(Field field, FormContext context) {
        return bind(field.component(), field.editor(), context);
    }

    private <T> Editor<T> bind(String component, EditorType<T> type, FormContext context) {
        Editor<T> editor = type.create(context, change -> changes.make(record ->
                Components.with(record, component, change.apply(part(record, component)))));
        editor.edits(component);
        editor.node().setId("field-" + component);
        bound.add(new Bound<>(component, editor));
        return editor;
    }

    /// The form says by its editors which type a component has.
    @SuppressWarnings("unchecked")
    private static <T> T part(Record record, String component) {
        return (T) Components.get(record, component);
    }
}
