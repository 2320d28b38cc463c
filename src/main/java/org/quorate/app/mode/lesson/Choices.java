package org.quorate.app.mode.lesson;

import java.util.ArrayList;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.lesson.Question;

/// The answers to choose from, a row each, with the key that chooses it.
final class Choices extends VBox {

    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");

    private Choices(List<Button> rows) {
        getStyleClass().add("lesson-choices");
        getChildren().addAll(rows);
    }

    /// Whether a button is one of the rows.
    static boolean holds(Button button) {
        return button.getStyleClass().contains("lesson-choice");
    }

    static Choices of(Course course, Question question) {
        List<Button> rows = new ArrayList<>();
        for (String choice : question.choices()) {
            rows.add(row(course, question, choice, rows.size() + 1));
        }
        return new Choices(rows);
    }

    private static Button row(Course course, Question question, String choice, int number) {
        int place = course.answer().indexOf(choice);
        boolean chosen = place >= 0;
        Label sign = question.form() == Question.Form.ORDER ? Labels.of(chosen ? Integer.toString(place + 1) : "", "lesson-place")
                : new Label("", Icons.of(icon(question.form(), chosen)));
        Label words = Labels.of(choice, "strong");
        HBox.setHgrow(words, Priority.ALWAYS);
        words.setMaxWidth(Double.MAX_VALUE);
        String key = question.keys().get(number - 1);
        HBox line = new HBox(sign, words, Labels.of(key.isEmpty() ? "" : "key " + key, "muted"));
        line.getStyleClass().add("lesson-choice-line");
        Button button = Buttons.of("", () -> course.choose(choice));
        button.setGraphic(line);
        button.setId("lesson-choice-" + number);
        button.setAlignment(Pos.CENTER_LEFT);
        button.setMaxWidth(Double.MAX_VALUE);
        button.getStyleClass().add("lesson-choice");
        button.pseudoClassStateChanged(CHOSEN, chosen);
        button.setAccessibleRole(question.form() == Question.Form.ONE ? AccessibleRole.RADIO_BUTTON : AccessibleRole.CHECK_BOX);
        button.setAccessibleText(choice + (chosen ? ", selected" : ""));
        line.prefWidthProperty().bind(button.widthProperty().subtract(26));
        return button;
    }

    private static String icon(Question.Form form, boolean chosen) {
        return form == Question.Form.ONE ? chosen ? "mdi2r-radiobox-marked" : "mdi2r-radiobox-blank"
                : chosen ? "mdi2c-checkbox-marked" : "mdi2c-checkbox-blank-outline";
    }
}
