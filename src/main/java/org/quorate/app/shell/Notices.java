package org.quorate.app.shell;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.widget.control.Buttons;

/// What the window says without asking: bars under the toolbar that stay until they are answered, and notes below the
/// view that go by themselves. Notes are no `Notifications` of ControlsFX: those are windows of their own, two of one moment lie over each
/// other, and they cover the status bar.
public final class Notices {

    private static final Duration SHOWN = Duration.seconds(5);

    private final VBox bars = new VBox();
    private final VBox notes = new VBox();

    public Notices() {
        notes.getStyleClass().add("notes");
        notes.setPickOnBounds(false);
    }

    /// Stands under the toolbar.
    public Region bars() {
        return bars;
    }

    /// Stands below the view.
    public Region notes() {
        return notes;
    }

    /// Shows a bar; one with the same id is replaced.
    ///
    /// @param answers what its buttons say and do; each closes the bar
    public void ask(String id, String text, Map<String, Runnable> answers) {
        close(id);
        Label label = new Label(text, new FontIcon("mdi2a-alert"));
        label.setWrapText(true);
        label.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(label, Priority.ALWAYS);
        HBox bar = new HBox(label);
        bar.setId(id);
        bar.getStyleClass().add("notice-bar");
        answers.forEach((verb, run) -> bar.getChildren().add(Buttons.of(verb, () -> {
            close(id);
            run.run();
        })));
        bars.getChildren().add(bar);
    }

    /// The bars and notes that wait for an answer, each with its buttons.
    public List<Node> questions() {
        return Stream.concat(bars.getChildren().stream(), notes.getChildren().stream().filter(note -> note.getStyleClass().contains("asking"))).toList();
    }

    public void close(String id) {
        bars.getChildren().removeIf(bar -> id.equals(bar.getId()));
        notes.getChildren().removeIf(note -> id.equals(note.getId()));
    }

    /// Shows a note that stays until it is answered or closed; one with the same id is replaced.
    public void offer(String id, String text, Map<String, Runnable> answers) {
        close(id);
        Note note = note(text, answers);
        note.setId(id);
        // below those that go by themselves, so that its buttons stay where they are
        note.toFront();
        note.getStyleClass().add("asking");
    }

    /// Says something for five seconds.
    public void say(String text) {
        say(text, new LinkedHashMap<>());
    }

    /// Says something for five seconds, with buttons.
    public void say(String text, Map<String, Runnable> offers) {
        fade(note(text, offers));
    }

    /// The same for what may be outdated sooner, and is closed by its id then.
    public void say(String id, String text, Map<String, Runnable> offers) {
        Note note = note(text, offers);
        note.setId(id);
        fade(note);
    }

    private void fade(Note note) {
        PauseTransition pause = new PauseTransition(SHOWN);
        pause.setOnFinished(event -> notes.getChildren().remove(note));
        pause.play();
    }

    private Note note(String text, Map<String, Runnable> offers) {
        List<Button> buttons = offers.keySet().stream().map(verb -> Buttons.of(verb, () -> { })).toList();
        Note note = new Note(text, buttons);
        for (Button button : buttons) {
            Runnable answer = Objects.requireNonNull(offers.get(button.getText()));
            button.setOnAction(_ -> {
                notes.getChildren().remove(note);
                answer.run();
            });
        }
        notes.getChildren().addFirst(note);
        return note;
    }
}
