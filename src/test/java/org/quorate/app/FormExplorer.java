package org.quorate.app;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.event.ActionEvent;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Control;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Pane;
import javafx.stage.Window;
import org.quorate.app.panel.inspector.editor.FoldingSection;

/// Operates every field of the inspector without knowing its meaning: fills it, changes it and empties it, and adds, unfolds and
/// removes rows. A control is identified by the ids around it, so each one is used once although the form is rebuilt. On the JavaFX thread.
final class FormExplorer {

    /// The order in which controls are used. Within the last phase, inner controls come before those that would remove them.
    private enum Phase {
        FILL, CHANGE, OPEN, TAKE_APART
    }

    /// @param depth in the scene graph
    /// @param path  the ids around the control
    private record Step(Phase phase, int depth, String path, String verb, Runnable run) {

        String name() {
            return path + verb;
        }

        long rank() {
            return phase == Phase.TAKE_APART ? -1000 * path.chars().filter(each -> each == '/').count() - depth : 0;
        }
    }

    /// A field gets the first text that it accepts, and later the first of the other list.
    private static final List<String> FIRST = List.of("3", "2030-03-01", "10.1.0.0/24", "ocf:pacemaker:Stateful");
    private static final List<String> SECOND = List.of("4", "2031-03-01", "10.2.0.0/24", "ocf:pacemaker:Dummy");

    private final Node inspector;
    private final Set<String> schemaKeys;
    /// Rows of the same kind occur in many forms, and rules contain rules, so each kind is unfolded only once.
    private final Set<String> unfolded = new HashSet<>();
    private final Map<String, String> originalTexts = new HashMap<>();
    private boolean emptying;

    /// @param schemaKeys options with these names are all filled; of other options and parameters, only the first
    FormExplorer(Node inspector, Set<String> schemaKeys) {
        this.inspector = inspector;
        this.schemaKeys = schemaKeys;
    }

    /// Whether the current step empties a text field.
    boolean isEmptying() {
        return emptying;
    }

    /// @param kept the ids of fields that stay as they are
    /// @param isShown false once the form's object is gone, as an entry is after its last value
    void explore(List<String> kept, BooleanSupplier isShown) {
        operate(Phase.FILL, kept, isShown);
    }

    /// Only empties and removes.
    void takeApart() {
        operate(Phase.TAKE_APART, List.of(), () -> true);
    }

    private void operate(Phase first, List<String> kept, BooleanSupplier isShown) {
        Set<String> done = new HashSet<>();
        originalTexts.clear();
        while (isShown.getAsBoolean()) {
            List<Step> steps = new ArrayList<>();
            FoldingSection.attachBodies(inspector);
            collect(inspector, "", 0, steps);
            Optional<Step> next = steps.stream().filter(step -> step.phase().compareTo(first) >= 0 && !done.contains(step.name()))
                    .filter(step -> kept.stream().noneMatch(step.path()::endsWith)).min(
                            Comparator.comparing(Step::phase).thenComparingLong(Step::rank));
            if (next.isEmpty()) {
                return;
            }
            done.add(next.get().name());
            next.get().run().run();
        }
    }

    private void collect(Node node, String around, int depth, List<Step> steps) {
        String id = Objects.toString(node.getId(), "");
        String path = id.startsWith("field-") || id.startsWith("option-") || id.startsWith("parameter-") ? around + "/" + id : around;
        if (isVariant(node) && node.lookup(".combo-box") instanceof ComboBox<?> list) {
            String inner = path + "/variant" + list.getItems().indexOf(list.getValue());
            // All variants are chosen before the fields beside them are emptied, and two of them again afterwards.
            for (int i = 1; i <= list.getItems().size(); i++) {
                int index = i % list.getItems().size();
                steps.add(new Step(Phase.TAKE_APART, depth + 100, path, " variant " + i, () -> choose(list, index)));
            }
            for (int index : List.of(list.getItems().size() - 1, 0)) {
                steps.add(new Step(Phase.TAKE_APART, 0, path, " again variant " + index, () -> choose(list, index)));
            }
            ((Parent) node).getChildrenUnmodifiable().stream().skip(1).forEach(child -> collect(child, inner, depth + 1, steps));
            return;
        }
        if (!(node instanceof Control control)) {
            if (node instanceof Parent parent) {
                parent.getChildrenUnmodifiable().forEach(child -> collect(child, path, depth + 1, steps));
            }
        } else if (path.contains("field-") && !control.isDisabled()) {
            switch (control) {
                case TextInputControl field when field.isEditable() -> typing(field, path, depth, steps);
                case CheckBox box -> {
                    steps.add(new Step(Phase.FILL, depth, path, " toggle", box::fire));
                    if (box.isSelected()) {
                        steps.add(new Step(Phase.TAKE_APART, depth, path, " untick", box::fire));
                    }
                }
                case ComboBox<?> list -> choosing(list, path, depth, steps);
                case Button button -> pressing(button, path, depth, steps);
                default -> {
                }
            }
        }
    }

    private static boolean isVariant(Node node) {
        return node.getStyleClass().contains("variant-editor");
    }

    /// A field that must not be empty gets its original text back, which may be a default that is not written.
    private void typing(TextInputControl field, String path, int depth, List<Step> steps) {
        String original = originalTexts.computeIfAbsent(path, _ -> field.getText());
        // The session, not the field, refuses a port that the host lacks.
        boolean isHostPort = path.endsWith("/field-sharedPort");
        List<String> first = isHostPort ? List.of("1") : FIRST;
        List<String> second = isHostPort ? List.of("2") : SECOND;
        steps.add(new Step(Phase.FILL, depth, general(path), " fill", () -> typeOneOf(first, field, path)));
        steps.add(new Step(Phase.CHANGE, depth, general(path), " change", () -> typeOneOf(second, field, path)));
        if (field.getLength() > 0) {
            steps.add(new Step(Phase.TAKE_APART, depth, path, " empty", () -> {
                emptying = true;
                boolean accepted = type(field, "");
                emptying = false;
                if (!accepted) {
                    type(field, original);
                }
            }));
        }
    }

    private String general(String path) {
        int last = path.lastIndexOf('/');
        boolean isKey = path.contains("/field-list/") && schemaKeys.contains(path.substring(path.indexOf('-', last) + 1));
        return path.startsWith("/field-", last) || path.startsWith("/variant", last) || isKey ? path : path.substring(0, last) + "/any";
    }

    /// An object's name differs from all other texts, lest the object refer to itself.
    private static void typeOneOf(List<String> texts, TextInputControl field, String path) {
        for (String text : texts) {
            if (type(field, path.equals("/field-name") ? "name" + text : text)) {
                return;
            }
        }
    }

    /// @return whether the field accepts the text
    private static boolean type(TextInputControl field, String text) {
        field.setText(text);
        boolean lines = field instanceof TextArea;
        Event.fireEvent(field, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, lines, false, lines));
        return field.getPseudoClassStates().stream().noneMatch(state -> state.getPseudoClassName().equals("refused"));
    }

    /// The first entry of a list is the empty one, if there is one.
    private void choosing(ComboBox<?> list, String path, int depth, List<Step> steps) {
        steps.add(new Step(Phase.FILL, depth, general(path), " choose", () -> choose(list, 1)));
        steps.add(new Step(Phase.CHANGE, depth, general(path), " choose another", () -> choose(list, 2)));
        if (list.getValue() != null && !list.getValue().equals(Optional.empty())) {
            steps.add(new Step(Phase.TAKE_APART, depth, path, " choose the first", () -> choose(list, 0)));
        }
    }

    private static <T> void choose(ComboBox<T> list, int index) {
        Event.fireEvent(list, new Event(ComboBoxBase.ON_SHOWING));
        if (index < list.getItems().size()) {
            list.setValue(list.getItems().get(index));
            // A list that has not been drawn yet has no skin to report the choice.
            if (list.getSkin() == null) {
                Event.fireEvent(list, new ActionEvent());
            }
        }
    }

    private void pressing(Button button, String path, int depth, List<Step> steps) {
        String text = Objects.toString(button.getText(), "");
        if (button.getStyleClass().contains("row-menu")) {
            if (button.getParent().lookup(".row-details") == null) {
                String kind = button.getAccessibleText().replaceAll("\\d", "") + fieldsOf(button.getParent());
                unfolding(kind, path, depth, steps, () -> chooseFromMenu(button, "Show all fields"));
            }
            int rows = button.getParent().getParent().getChildrenUnmodifiable().size();
            steps.add(new Step(Phase.TAKE_APART, depth, path, " remove one of " + rows, () -> chooseFromMenu(button, "Remove")));
        } else if (button.getStyleClass().contains("add-row") && button.getId() == null) {
            steps.add(new Step(text.startsWith("Remove") ? Phase.TAKE_APART : Phase.OPEN, depth, path, " " + text, () -> {
                button.requestFocus();
                button.fire();
            }));
        } else if (button.getStyleClass().contains("folded-line") && button.getParent().getChildrenUnmodifiable().size() == 1) {
            unfolding(path.replaceFirst(".*?((/variant\\d)?/[^/]*)$", "$1"), path, depth, steps, button::fire);
        }
    }

    private static List<String> fieldsOf(Parent row) {
        return row.getChildrenUnmodifiable().stream().flatMap(child -> child.getId() != null && child.getId().startsWith("field-")
                ? Stream.of(child.getId()) : child instanceof Pane pane ? fieldsOf(pane).stream() : Stream.empty()).toList();
    }

    private void unfolding(String kind, String path, int depth, List<Step> steps, Runnable unfold) {
        if (!unfolded.contains(kind)) {
            steps.add(new Step(Phase.OPEN, depth, path, " unfold " + kind, () -> {
                unfolded.add(kind);
                unfold.run();
            }));
        }
    }

    private static void chooseFromMenu(Button button, String entry) {
        button.fire();
        ContextMenu menu = Window.getWindows().stream().filter(ContextMenu.class::isInstance).map(ContextMenu.class::cast)
                .filter(each -> each.getOwnerNode() == button).findFirst().orElseThrow();
        menu.hide();
        menu.getItems().stream().filter(item -> entry.equals(item.getText())).findFirst().ifPresent(MenuItem::fire);
    }
}
