package org.quorate.app.mode.lesson;

import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.FreeKeys;
import org.quorate.lesson.Question;
import org.quorate.lesson.Step;

/// Digits choose an answer, Enter gives it and goes on, and the arrows step through what happens, wherever the focus is: nobody has to look
/// for it in front of a class. Text fields and open menus keep them, and the canvas has them back for the task.
final class LessonKeys {

    private final Course course;
    private final LessonPanel panel;
    private final QuestionPlayback enactment;
    private final EventHandler<KeyEvent> filter = this::pressed;

    /// @param panel not yet in a window
    LessonKeys(Course course, LessonPanel panel, QuestionPlayback enactment) {
        this.course = course;
        this.panel = panel;
        this.enactment = enactment;
        panel.sceneProperty().subscribe(this::listen);
    }

    private void listen(@Nullable Scene before, @Nullable Scene now) {
        if (before != null) {
            before.removeEventFilter(KeyEvent.KEY_PRESSED, filter);
        }
        if (now != null) {
            now.addEventFilter(KeyEvent.KEY_PRESSED, filter);
        }
    }

    private void pressed(KeyEvent event) {
        if ((!(course.step() instanceof Step.Solve) || course.isReplaying()) && FreeKeys.has(event)
                && use(event.getCode(), event.getTarget() instanceof Node node ? node : panel)) {
            event.consume();
        }
    }

    private boolean use(KeyCode key, Node target) {
        return switch (key) {
            case ENTER -> {
                if (target instanceof Button button && !Choices.holds(button)) {
                    button.fire();
                } else {
                    goOn();
                }
                yield true;
            }
            case LEFT -> step(-1);
            case RIGHT -> step(1);
            // the name of a key of the number pad has more words
            default -> key.isDigitKey() && choose(key.getName().substring(key.getName().length() - 1));
        };
    }

    private void goOn() {
        if (course.isAsking()) {
            course.give();
        } else {
            course.next();
        }
    }

    /// Before the answer there is nothing to step to but the question.
    private boolean step(int by) {
        if (course.isAsking()) {
            panel.takeFocus();
        } else {
            enactment.timeline().step(by);
        }
        return true;
    }

    private boolean choose(String digit) {
        if (course.isAsking()) {
            Question question = course.posed().orElseThrow().question();
            int place = question.keys().indexOf(digit);
            if (place >= 0) {
                course.choose(question.choices().get(place));
            }
        }
        return course.isAsking();
    }
}
