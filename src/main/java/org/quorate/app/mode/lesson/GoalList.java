package org.quorate.app.mode.lesson;

import java.util.Comparator;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.lesson.Checklist;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.Score;
import org.quorate.model.Scenario;

/// The goals of a lesson with a circle each, the missed ones first. One that is missed plays its scenario at a click.
final class GoalList extends VBox {

    GoalList(Lesson lesson, Score score, Consumer<Scenario> play) {
        getStyleClass().add("lesson-goals");
        getChildren().add(Labels.of("Goals", "muted"));
        for (Checklist.Item item : Checklist.of(lesson, score).stream().sorted(Comparator.comparing(Checklist.Item::isMet)).toList()) {
            HBox row = row(item.isMet(), item.heading(), item.detail());
            item.scenario().filter(_ -> !item.isMet()).ifPresent(scenario -> {
                Button button = Buttons.icon("lesson-play", "mdi2p-play", "Simulate: " + scenario.name(), () -> play.accept(scenario));
                button.getStyleClass().add("small");
                row.getChildren().add(button);
            });
        }
    }

    private HBox row(boolean isMet, String text, String actual) {
        VBox words = new VBox(Labels.wrapped(text, isMet ? "muted" : "strong"));
        if (!actual.isEmpty()) {
            words.getChildren().add(Labels.wrapped(actual, "muted"));
        }
        HBox.setHgrow(words, Priority.ALWAYS);
        words.setMinWidth(0);
        HBox row = new HBox(isMet ? Icons.of("mdi2c-check-circle", "ok-icon") : Icons.of("mdi2c-circle-outline", "unknown-icon"), words);
        row.getStyleClass().add("lesson-line");
        getChildren().add(row);
        return row;
    }
}
