package org.quorate.app.mode.lesson;

import atlantafx.base.controls.Spacer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.lesson.Draft;
import org.quorate.lesson.Proof;
import org.quorate.model.Scenario;
import org.quorate.rules.catalogue.RuleCatalogue;

/// What an author does, from top to bottom: break the design, tick goals, write the texts, prove.
final class MakerPanel extends BorderPane {

    private static final double WIDTH = 424;

    private final Requests requests;
    private final VBox goals = new VBox(8);
    private final Map<CheckBox, Scenario> scenarios = new LinkedHashMap<>();
    private final Map<CheckBox, String> rules = new LinkedHashMap<>();
    private final TextField title = new TextField();
    private final TextArea seen = area("lesson-seen");
    private final TextArea task = area("lesson-task");
    private final TextArea hint = area("lesson-hint-text");
    private final TextArea remember = area("lesson-remember");
    private final TextArea why = area("lesson-why");
    private final Label asked = Labels.wrapped("");
    private final VBox question = new VBox(4, asked, field("Explanation of the answer (optional)", why));
    private final ScrollPane scroll = new ScrollPane();
    private final Label missing = Labels.wrapped("", "muted");
    private final VBox proof = new VBox(8);

    /// Is told what came of a proof.
    interface Proven {
        void show(Path folder, Proof proof);
    }

    /// Writes a lesson and proves it.
    interface Saving {
        void save(Draft draft, Draft.Texts texts, Proven proven);
    }

    /// What the panel asks for.
    ///
    /// @param compare finds what could be goals
    /// @param attempt  opens the lesson as a learner
    record Requests(Consumer<Consumer<Draft>> compare, Saving save, BiConsumer<Path, Proven> prove, Consumer<Path> attempt,
            Runnable leave) {}

    MakerPanel(Requests requests) {
        this.requests = requests;
        setId("make-lesson");
        getStyleClass().add("lesson");
        getStylesheets().add(LessonPanel.sheet());
        setPrefWidth(WIDTH);
        HBox head = new HBox(Icons.of("mdi2s-school-outline", "lesson-icon"), Labels.of("Create lesson", "lesson-title"));
        head.getStyleClass().add("lesson-head");
        setTop(head);
        title.setId("lesson-title-text");
        Button save = button("lesson-save", "Save and verify…", "mdi2c-content-save-outline", this::save);
        VBox parts = new VBox(part("1  Add a fault",
                Labels.wrapped(
                        "Your original design becomes the solution. In this copy, remove a fence device, move a host or change a value."
                                + " Learners will see the design's title and notes."),
                button("lesson-compare", "Suggest lesson goals", "mdi2m-magnify", () -> requests.compare().accept(this::propose))),
                part("2  Select one to three goals", goals),
                part("3  Write the texts", field("Title", title), field("Introduction", seen), question, field("Task", task),
                        field("Hint (gives the solution)", hint), field("Summary (shown when solved)", remember)),
                part("4  Verify the lesson", missing, save, proof));
        parts.getStyleClass().add("lesson-steps");
        scroll.setContent(parts);
        scroll.setFitToWidth(true);
        scroll.setFocusTraversable(false);
        setCenter(scroll);
        HBox foot = new HBox(button("lesson-leave", "Leave", "mdi2c-close", requests.leave()), new Spacer());
        foot.getStyleClass().add("lesson-foot");
        setBottom(foot);
        goals.getChildren().setAll(Labels.wrapped("Click Suggest lesson goals to compare this copy with the solution.", "muted"));
        Stream.of(title, seen, task, hint, remember).map(TextInputControl::textProperty).forEach(text -> text.subscribe(_ -> look()));
        look();
    }

    private static TextArea area(String id) {
        TextArea area = new TextArea();
        area.setId(id);
        area.setWrapText(true);
        area.setPrefRowCount(3);
        area.addEventFilter(KeyEvent.KEY_PRESSED, key -> {
            if (key.getCode() == KeyCode.TAB) {
                area.requestFocusTraversal(key.isShiftDown() ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
                key.consume();
            }
        });
        return area;
    }

    private static Button button(String id, String text, String icon, Runnable run) {
        Button button = Buttons.of(text, icon, run);
        button.setId(id);
        return button;
    }

    private static VBox part(String heading, javafx.scene.Node... content) {
        VBox part = new VBox(10, Labels.of(heading, "lesson-question"));
        part.getStyleClass().add("lesson-part");
        part.getChildren().addAll(content);
        return part;
    }

    private static VBox field(String words, TextInputControl field) {
        Label label = Labels.of(words, "muted");
        label.setLabelFor(field);
        return new VBox(4, label, field);
    }

    private void propose(Draft draft) {
        scenarios.clear();
        rules.clear();
        draft.scenarios().forEach(scenario -> scenarios.put(box(words(scenario)), scenario));
        draft.gone().forEach(rule -> rules.put(box("Fix %s: %s".formatted(rule, RuleCatalogue.standard().page(rule).orElseThrow().title())),
                rule));
        List<CheckBox> all = Stream.concat(scenarios.keySet().stream(), rules.keySet().stream()).toList();
        // one failure and one rule; more make a lesson long
        Stream.concat(scenarios.keySet().stream().limit(1), rules.keySet().stream().limit(1)).forEach(each -> each.setSelected(true));
        goals.getChildren().setAll(all);
        look();
    }

    private CheckBox box(String words) {
        CheckBox box = new CheckBox(words);
        box.setMnemonicParsing(false);
        box.setWrapText(true);
        box.selectedProperty().subscribe(_ -> look());
        return box;
    }

    private static String words(Scenario scenario) {
        return Stream.concat(scenario.expected().quorate().stream().map(_ -> "quorum is kept"),
                scenario.expected().runs().keySet().stream().map(service -> service + " runs"))
                .collect(Collectors.joining(", ", scenario.name() + ": ", ""));
    }

    private Draft draft() {
        return new Draft(ticked(scenarios), ticked(rules));
    }

    private static <T> List<T> ticked(Map<CheckBox, T> boxes) {
        return boxes.entrySet().stream().filter(entry -> entry.getKey().isSelected()).map(Map.Entry::getValue).toList();
    }

    /// Says what is still to be done.
    private void look() {
        asked.setText(draft().question("").map(ask -> "Question for learners: " + ask.question()).orElse(""));
        question.setVisible(!asked.getText().isEmpty());
        question.setManaged(question.isVisible());
        boolean aimless = draft().scenarios().isEmpty() && draft().gone().isEmpty();
        boolean wordless = Stream.of(title, seen, task, hint, remember).anyMatch(text -> text.getText().isBlank());
        missing.setText(aimless ? "Select at least one goal for the lesson."
                : wordless ? "Enter the title, introduction, task, hint and summary first." : "");
        missing.setVisible(!missing.getText().isEmpty());
        missing.setManaged(missing.isVisible());
    }

    private void save() {
        if (!missing.isVisible()) {
            String aim = task.getText().strip();
            requests.save().save(draft(), new Draft.Texts(title.getText().strip(), aim.replaceFirst("(?s)([.!?])\\s.*", "$1"),
                    seen.getText().strip(), why.getText().strip(), aim, List.of(hint.getText().strip()), remember.getText().strip()),
                    this::show);
        }
    }

    private void show(Path folder, Proof result) {
        proof.getChildren().clear();
        result.steps().forEach(line -> {
            HBox row = new HBox(8, Icons.verdict(line.isRight()), Labels.wrapped(line.text()));
            proof.getChildren().add(row);
        });
        result.problems()
                .forEach(problem -> proof.getChildren().add(new HBox(8, Icons.verdict(false), Labels.wrapped(problem.toString()))));
        proof.getChildren().addAll(
                Labels.wrapped(result.isProven() ? "The lesson is verified." : "Verification failed. Fix lesson.yaml or the designs.",
                        "strong"),
                new HBox(8, button("lesson-prove", "Verify again", "mdi2c-check", () -> requests.prove().accept(folder, this::show)),
                        button("lesson-attempt", "Try lesson", "mdi2p-play", () -> requests.attempt().accept(folder))),
                Labels.wrapped("To verify more designs, save them in the lesson folder with File > Save a copy. Name a likely wrong "
                        + "solution trap-NAME.yaml, and another correct solution also-NAME.yaml.", "muted"));
        scroll.applyCss();
        scroll.layout();
        scroll.setVvalue(1);
    }
}
