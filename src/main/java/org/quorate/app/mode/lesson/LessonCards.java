package org.quorate.app.mode.lesson;

import atlantafx.base.controls.Spacer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.quorate.app.shell.Painted;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.StartButton;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Attempts;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Lessons;

/// The next lessons, on the page at the start: one that was begun goes on. Read once the page is on the screen.
public final class LessonCards extends VBox {

    private static final int FEW = 3;

    private final Attempts attempts;
    private final Newest reading;
    private final Consumer<LessonFolder> open;
    private final Label solved = Labels.of("", "muted");
    private final Hyperlink more = new Hyperlink();
    private final VBox cards = new VBox();
    private boolean all;

    /// @param open is told which one is chosen
    public LessonCards(Attempts attempts, Tasks tasks, Consumer<LessonFolder> open) {
        this.attempts = attempts;
        this.open = open;
        reading = new Newest(tasks);
        setId("welcome-lessons");
        more.setId("all-lessons");
        more.setOnAction(_ -> {
            all = !all;
            read();
        });
        HBox head = new HBox(8, Labels.of("Learn", "welcome-section"), solved, new Spacer(), more);
        head.setAlignment(Pos.BASELINE_LEFT);
        cards.getStyleClass().add("welcome-column");
        getChildren().addAll(head, cards);
        getStyleClass().add("welcome-column");
        sceneProperty().subscribe(scene -> {
            if (scene != null) {
                Painted.then(scene, this::read);
            }
        });
    }

    /// The learner's progress in a lesson, with the label for what a click does.
    private enum State {
        NEW("Start"),
        STARTED("Continue"),
        SOLVED("Reopen");

        private final String verb;

        State(String verb) {
            this.verb = verb;
        }
    }

    private record Card(LessonFolder folder, Lesson lesson, State state) {}

    private void read() {
        reading.run(this::find, this::show);
    }

    private List<Card> find() {
        Set<String> done;
        try {
            done = attempts.progress().solved();
        } catch (IOException unreadable) {
            done = Set.of();
        }
        List<Card> found = new ArrayList<>();
        for (LessonFolder folder : Lessons.all()) {
            try {
                found.add(new Card(folder, folder.lesson(),
                        done.contains(folder.name()) ? State.SOLVED : attempts.find(folder).isPresent() ? State.STARTED : State.NEW));
            } catch (UnusableFileException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        return found;
    }

    private void show(List<Card> found) {
        long done = found.stream().filter(card -> card.state() == State.SOLVED).count();
        solved.setText(done == 0 ? "" : done + " solved");
        more.setText(all ? "Show fewer" : "Show all %d lessons".formatted(found.size()));
        List<Card> next = found.stream().filter(card -> card.state() != State.SOLVED).limit(FEW).toList();
        cards.getChildren().setAll((all || next.isEmpty() ? found : next).stream().map(this::button).toList());
    }

    private Button button(Card card) {
        boolean again = card.state() == State.SOLVED;
        Button button = new StartButton(again ? Icons.of("mdi2c-check-circle", "ok-icon") : Icons.of("mdi2s-school-outline"),
                card.lesson().title(), card.lesson().minutes() + " minutes", Labels.of(card.state().verb, "lesson-verb"),
                () -> open.accept(card.folder()));
        button.setId("lesson-card-" + card.folder().name());
        button.setAccessibleText("Lesson: %s, %d minutes, %s".formatted(card.lesson().title(), card.lesson().minutes(), card.state().verb));
        return button;
    }
}
