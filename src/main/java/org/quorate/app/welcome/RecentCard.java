package org.quorate.app.welcome;

import atlantafx.base.controls.Spacer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.finding.Severities;
import org.quorate.app.widget.theme.Theme;
import org.quorate.finding.Severity;
import org.quorate.platform.HomeFolder;

/// A design that was open before: its picture, where it is, when it was saved, and what the rules said. Of a file that is gone it says so.
final class RecentCard extends StackPane {

    /// @param find   asks where the file is now
    /// @param remove takes it out of the list
    RecentCard(Path file, Optional<Portraits.Portrait> known, ObservableValue<Theme> theme, Runnable open, Runnable find, Runnable remove) {
        MiniatureView picture = new MiniatureView(theme);
        known.map(Portraits.Portrait::picture).ifPresent(picture::show);
        boolean there = Files.exists(file);
        Label folder = Labels.of(folder(file), "muted");
        VBox words = new VBox(3, Labels.of(String.valueOf(file.getFileName()), "strong"), folder,
                there ? facts(file, known) : gone(find, remove));
        words.getStyleClass().add("card-words");
        VBox card = new VBox(picture, words);
        if (there) {
            Button button = new Button(null, card);
            button.setAccessibleText(String.valueOf(file.getFileName()));
            button.getStyleClass().add("welcome-card");
            button.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
            button.setOnAction(_ -> open.run());
            card.prefWidthProperty().bind(button.widthProperty().subtract(2));
            card.setMouseTransparent(true);
            getChildren().add(button);
        } else {
            card.getStyleClass().add("welcome-card");
            getChildren().add(card);
        }
    }

    private static HBox facts(Path file, Optional<Portraits.Portrait> known) {
        HBox line = new HBox(6, Labels.of(when(file), "muted"), new Spacer());
        if (known.filter(portrait -> !portrait.isOf(file)).isPresent()) {
            line.getChildren().add(Labels.of("changed on disk", "muted"));
        }
        known.filter(portrait -> portrait.isOf(file)).ifPresent(portrait -> {
            if (portrait.errors() + portrait.warnings() == 0) {
                line.getChildren().addAll(Icons.verdict(true), new Label("no findings"));
            }
            if (portrait.errors() > 0) {
                line.getChildren().addAll(Severities.icon(Severity.ERROR, 14), new Label(Long.toString(portrait.errors())));
            }
            if (portrait.warnings() > 0) {
                line.getChildren().addAll(Severities.icon(Severity.WARNING, 14), new Label(Long.toString(portrait.warnings())));
            }
        });
        line.setAlignment(Pos.CENTER_LEFT);
        return line;
    }

    private static HBox gone(Runnable find, Runnable remove) {
        HBox line = new HBox(6, new Label("not found"), new Spacer(), Buttons.of("Locate…", find), Buttons.of("Remove", remove));
        line.getChildren().forEach(each -> ((Region) each).setMinWidth(Region.USE_PREF_SIZE));
        line.setAlignment(Pos.CENTER_LEFT);
        return line;
    }

    private static String folder(Path file) {
        String folder = String.valueOf(file.getParent());
        String home = HomeFolder.path().toString();
        return folder.equals(home) || folder.startsWith(home + File.separator) ? "~" + folder.substring(home.length()) : folder;
    }

    private static String when(Path file) {
        try {
            Instant time = Files.getLastModifiedTime(file).toInstant();
            LocalDate day = LocalDate.ofInstant(time, ZoneId.systemDefault());
            LocalDate today = LocalDate.now(ZoneId.systemDefault());
            String clock = DateTimeFormatter.ofPattern("HH:mm").withZone(ZoneId.systemDefault()).format(time);
            return day.equals(today) ? "today, " + clock : day.equals(today.minusDays(1)) ? "yesterday, " + clock
                    : DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.ENGLISH).format(day);
        } catch (IOException gone) {
            return "";
        }
    }
}
