package org.quorate.app.mode.lesson;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.lesson.Question;

/// The answers to choose from, each with the key that chooses it. Many short answers have two columns.
final class Choices extends FlowPane {

    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");
    private static final int MOST_IN_ONE_COLUMN = 5;
    private static final double GAP = 4;
    /// of a button, at its left and right together
    private static final double PADDING = 18;

    private final int columns;

    Choices(Course course, Question question) {
        super(GAP, GAP);
        columns = question.isNamed() && question.choices().size() > MOST_IN_ONE_COLUMN ? 2 : 1;
        getStyleClass().add("lesson-choices");
        setMinWidth(0);
        for (String choice : question.choices()) {
            getChildren().add(row(course, question, choice, getChildren().size() + 1));
        }
    }

    /// Whether a button is one of the rows.
    static boolean holds(Button button) {
        return button.getStyleClass().contains("lesson-choice");
    }

    private Button row(Course course, Question question, String choice, int number) {
        int place = course.answer().indexOf(choice);
        boolean chosen = place >= 0;
        Label sign = question.form() == Question.Form.ORDER ? Labels.of(chosen ? Integer.toString(place + 1) : "", "lesson-place")
                : new Label("", Icons.of(icon(question.form(), chosen)));
        Label words = Labels.of(choice, "strong");
        HBox.setHgrow(words, Priority.ALWAYS);
        words.setMaxWidth(Double.MAX_VALUE);
        String key = question.keys().get(number - 1);
        HBox line = new HBox(sign, words, Labels.of(key.isEmpty() ? "" : "key " + key, "muted", "lesson-key"));
        line.getStyleClass().add("lesson-choice-line");
        Button button = Buttons.of("", () -> course.choose(choice));
        button.setGraphic(line);
        button.setId("lesson-choice-" + number);
        button.setAlignment(Pos.CENTER_LEFT);
        button.getStyleClass().add("lesson-choice");
        button.pseudoClassStateChanged(CHOSEN, chosen);
        button.setAccessibleRole(question.form() == Question.Form.ONE ? AccessibleRole.RADIO_BUTTON : AccessibleRole.CHECK_BOX);
        button.setAccessibleText(choice + (chosen ? ", selected" : ""));
        line.minWidthProperty().bind(widthProperty().map(width -> room(width.doubleValue(), columns)));
        line.maxWidthProperty().bind(widthProperty().map(width -> room(width.doubleValue(), 1)));
        return button;
    }

    /// Returns the width that the content of a button has in one of so many columns.
    private static double room(double width, int columns) {
        return Math.max(0, Math.floor((width + GAP) / columns - GAP - PADDING));
    }

    private static String icon(Question.Form form, boolean chosen) {
        return form == Question.Form.ONE ? chosen ? "mdi2r-radiobox-marked" : "mdi2r-radiobox-blank"
                : chosen ? "mdi2c-checkbox-marked" : "mdi2c-checkbox-blank-outline";
    }
}
