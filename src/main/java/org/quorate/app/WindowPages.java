package org.quorate.app;

import java.util.Optional;
import javafx.application.Platform;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.stage.Stage;
import org.quorate.app.mode.Modes;
import org.quorate.app.shell.Painted;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.welcome.WelcomePage;

/// Switches a window between the start page, the page shown while a file opens, and the design. Keeps the title up to date.
final class WindowPages {

    private final Stage stage;
    private final Workspace work;
    private final WindowFrame frame;
    private final Modes modes;
    private final Runnable designShown;
    private final BooleanProperty onStartPage = new SimpleBooleanProperty();
    private Optional<String> opening = Optional.empty();

    /// @param designShown runs after a design and its panels have appeared
    WindowPages(Stage stage, Workspace work, WindowFrame frame, Modes modes, Runnable designShown) {
        this.stage = stage;
        this.work = work;
        this.frame = frame;
        this.modes = modes;
        this.designShown = designShown;
    }

    ReadOnlyBooleanProperty onStartPageProperty() {
        return onStartPage;
    }

    /// Whether a design is being opened, or its panels are still to be filled.
    boolean isOpening() {
        return opening.isPresent() || frame.regionsShownProperty().get() && !work.seen().get();
    }

    void showStartPage(WelcomePage page) {
        opening = Optional.empty();
        frame.showPage(page);
        onStartPage.set(true);
        updateTitle();
    }

    /// Shows the name of the window's first design while the file is read, so that no panel describes an empty design.
    void showOpening(String name) {
        if (!frame.regionsShownProperty().get()) {
            frame.showPage(new OpeningPage(name));
            onStartPage.set(false);
            opening = Optional.of(name);
            updateTitle();
        }
    }

    /// Returns whether the window has an earlier design to show.
    boolean cancelOpening() {
        opening = Optional.empty();
        updateTitle();
        return frame.regionsShownProperty().get();
    }

    /// Paints the drawing first, and then fills the panels.
    void showDesign() {
        frame.showRegions();
        onStartPage.set(false);
        updateTitle();
        Painted.then(stage.getScene(), () -> {
            opening = Optional.empty();
            updateTitle();
            Platform.runLater(() -> {
                frame.fill();
                work.seen().set(true);
                designShown.run();
            });
        });
        work.actions().refresh();
    }

    void designChanged() {
        if (onStartPage.get()) {
            showDesign();
        }
        frame.showRegions();
        work.actions().refresh();
        updateTitle();
    }

    void updateTitle() {
        stage.setTitle(opening.map(name -> "Opening " + name + " – Quorate").orElseGet(this::designTitle));
    }

    private String designTitle() {
        String document = modes.documentName().orElseGet(() -> (work.session().isUnsaved() ? "• " : "") + work.store().name());
        return document + " – Quorate" + modes.titleSuffix().map(" – "::concat).orElse("");
    }
}
