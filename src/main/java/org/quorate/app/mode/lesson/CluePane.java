package org.quorate.app.mode.lesson;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Labels;
import org.quorate.lesson.Step;
import org.quorate.text.Markdown;

/// Shows what a learner needs to answer a question: the settings of the design, and the latest reading.
final class CluePane extends ScrollPane {

    CluePane(List<Clues.Topic> clues, Optional<Step.Read> reading) {
        VBox column = new VBox();
        column.getStyleClass().add("lesson-clue-topics");
        clues.forEach(topic -> column.getChildren().add(section(topic.heading(), topic.lines())));
        reading.ifPresent(read -> column.getChildren().add(section("Reminder", List.of(Markdown.plain(read.text().strip())))));
        setContent(column);
        setId("lesson-clues");
        setAccessibleText("Facts for this question");
        getStyleClass().add("lesson-clues");
        getStylesheets().add(LessonPanel.sheet());
        setFitToWidth(true);
    }

    /// Returns a pane in large type, without the reading, which has had its own slide. Empty if the question needs no settings.
    static Optional<Region> presented(List<Clues.Topic> clues) {
        if (clues.isEmpty()) {
            return Optional.empty();
        }
        CluePane pane = new CluePane(clues, Optional.empty());
        pane.setId("present-clues");
        pane.getStyleClass().add("presented");
        return Optional.of(pane);
    }

    private static VBox section(String heading, List<String> lines) {
        VBox section = new VBox(Labels.wrapped(heading, "strong"));
        section.getStyleClass().add("lesson-clue-topic");
        lines.forEach(line -> section.getChildren().add(Labels.wrapped(line)));
        return section;
    }
}
