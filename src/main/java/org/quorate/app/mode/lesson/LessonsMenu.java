package org.quorate.app.mode.lesson;

import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Lessons;
import org.quorate.lesson.Progress;

/// All lessons, with those that are solved marked. They are read when the menu is opened.
public final class LessonsMenu extends Menu {

    private final Progress progress;
    private final Consumer<LessonFolder> open;

    public LessonsMenu(Progress progress, Consumer<LessonFolder> open) {
        super("Lessons");
        this.progress = progress;
        this.open = open;
        setId("menu-lessons");
        setGraphic(new FontIcon("mdi2s-school-outline"));
        // a menu opens only when there is something in it
        getItems().add(new MenuItem());
        setOnShowing(_ -> fill());
    }

    private void fill() {
        Set<String> solved = solved();
        getItems().setAll(Lessons.all().stream().map(folder -> item(folder, solved.contains(folder.name()))).toList());
    }

    private Set<String> solved() {
        try {
            return progress.solved();
        } catch (IOException unreadable) {
            return Set.of();
        }
    }

    private MenuItem item(LessonFolder folder, boolean solved) {
        MenuItem item = new MenuItem(title(folder));
        item.setMnemonicParsing(false);
        item.setId("menu-lesson-" + folder.name());
        item.setGraphic(new FontIcon(solved ? "mdi2c-check-circle" : "mdi2c-circle-outline"));
        item.setOnAction(_ -> open.accept(folder));
        return item;
    }

    /// The number, title and duration of a lesson.
    public static String title(LessonFolder folder) {
        return "%s  %s".formatted(folder.name().replaceFirst("-.*", ""), words(folder));
    }

    private static String words(LessonFolder folder) {
        try {
            Lesson lesson = folder.lesson();
            return "%s, %d min".formatted(lesson.title(), lesson.minutes());
        } catch (UnusableFileException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
