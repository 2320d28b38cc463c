package org.quorate.app;

import java.nio.file.Path;
import java.util.List;
import javafx.geometry.Rectangle2D;
import javafx.scene.layout.StackPane;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.finder.Finder;
import org.quorate.app.settings.Settings;
import org.quorate.app.shell.Painted;
import org.quorate.app.shell.WindowIcons;
import org.quorate.app.widget.control.Typing;
import org.quorate.app.widget.control.WholeText;
import org.quorate.model.Names;

/// One window with one design: puts its parts together.
public final class DesignerWindow {

    private static final double LEAST_WIDTH = 1000;
    private static final double LEAST_HEIGHT = 700;
    /// the title bar, which is as high as the desktop wants it
    private static final double FRAME = 40;

    private final Stage stage;
    private final Program program;
    private final WindowParts parts;
    private final Workspace work;
    private final WindowFiles files;

    public DesignerWindow(Stage stage, Program program) {
        this.stage = stage;
        WindowIcons.on(stage);
        WholeText.showInTooltips();
        this.program = program;
        parts = WindowParts.of(stage, program, this::welcome, () -> files().keepPortrait());
        work = parts.work();
        files = new WindowFiles(parts);
        WindowPages pages = parts.pages();
        StackPane layers = new StackPane(parts.area().frame());
        new CommandBindings(parts, files).bind(new Finder(work.session(), work.actions(), parts.area()::go, parts.area()::addToSelection, layers), layers);
        stage.setScene(WindowScene.of(parts, files, layers));
        stage.setOnCloseRequest(this::closeRequested);
        pages.updateTitle();
        parts.modes().all().listen(pages::updateTitle);
        work.check().listen(files::keepPortrait);
        work.session().listen((before, after) -> pages.designChanged());
        work.session().listenSaved(pages::updateTitle);
        work.session().listenSaved(files::keepPortrait);
        work.store().listen(files::fileChanged);
        work.store().listenSwitch(files::designSwitched);
        work.selection().listen(work.actions()::refresh);
    }

    public void show() {
        Settings settings = program.settings().get();
        Rectangle2D screen = Screen.getPrimary().getVisualBounds();
        stage.setMinWidth(Math.min(LEAST_WIDTH, screen.getWidth()));
        stage.setMinHeight(Math.min(LEAST_HEIGHT, screen.getHeight()));
        stage.setWidth(Math.min(settings.width(), screen.getWidth()));
        stage.setHeight(Math.min(settings.height(), screen.getHeight()));
        stage.setMaximized(settings.maximised() || settings.width() > screen.getWidth() || settings.height() > screen.getHeight() - FRAME);
        stage.show();
        files.startWatching();
    }

    /// Opens a design, or imports the files of a cluster.
    public void open(List<Path> chosen) {
        files.open(chosen);
    }

    /// Shows the window for files that are given at the start: with their name first, which is there while they are read.
    public void show(List<Path> chosen) {
        parts.pages().showOpening(chosen.getFirst().getFileName().toString());
        show();
        Painted.then(stage.getScene(), () -> files.commands().open(chosen, this::offerRecovery));
    }

    /// Shows the page at the start.
    public void welcome() {
        files.showStartPage();
    }

    /// Offers what an earlier run left behind.
    public void offerRecovery() {
        files.recoveryOffer().make();
    }

    /// What the window works on.
    Workspace work() {
        return work;
    }

    WindowParts parts() {
        return parts;
    }

    WindowFiles files() {
        return files;
    }

    /// Whether work is under way whose result will change what is shown.
    boolean isBusy() {
        return parts.modes().all().isBusy() || parts.modes().presentation().isBusy()
                || !work.tasks().running().isEmpty() || work.check().isStale() || work.fencing().isStale()
                || work.steps().isStale() || work.found().isStale() || parts.area().panels().isBusy()
                || work.goals().isBusy() || parts.area().views().shown().isBusy();
    }

    /// Whether the design that is being opened, or its panels, are still to come.
    boolean isOpening() {
        return parts.pages().isOpening();
    }

    /// Selects the first object with a name.
    void select(String name) {
        Names.of(work.session().design().topology().elements()).find(name).stream().findFirst().ifPresent(element -> parts.area().go(element.id()));
    }

    /// Fails the first object with a name, in what-if.
    void fail(String name) {
        select(name);
        work.actions().run(Command.FAIL_SELECTION);
    }

    /// Shows the panel with an id.
    void openPanel(String id) {
        parts.area().openPanel(id);
    }

    private void closeRequested(WindowEvent event) {
        Typing.end(stage.getScene());
        if (files.commands().mayLeave()) {
            leave();
        } else {
            event.consume();
        }
    }

    /// Ends what goes on in the window, and hides it. The edits are saved, or the user let them go.
    void leave() {
        files.release();
        if (!stage.isFullScreen()) {
            program.settings().set(program.settings().get().withWindow(stage.getWidth(), stage.getHeight(), stage.isMaximized()));
        }
        stage.hide();
    }
}
