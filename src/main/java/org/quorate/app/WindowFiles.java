package org.quorate.app;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.MenuItem;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.quorate.app.files.DiskWatch;
import org.quorate.app.files.FileCommands;
import org.quorate.app.files.ImportMemory;
import org.quorate.app.files.Opened;
import org.quorate.app.files.RecentMenu;
import org.quorate.app.files.recovery.Autosave;
import org.quorate.app.files.recovery.RecoveryOffer;
import org.quorate.app.welcome.Sample;
import org.quorate.app.widget.control.Typing;
import org.quorate.lesson.LessonFolder;
import org.quorate.model.Design;

/// Manages the files of a window: opening, saving, autosave, recovery, changes on disk, and the start page that lists recent files.
final class WindowFiles implements FileCommands.Watcher {

    private static final String IMPORT_NOTE = "import-note";

    private final Stage stage;
    private final Program program;
    private final WindowParts parts;
    private final Workspace work;
    private final WindowModes modes;
    private final WindowPages pages;
    private final FileCommands commands;
    private final StartPage start;
    private final Autosave autosave;
    private final DiskWatch diskWatch;

    WindowFiles(WindowParts parts) {
        this.parts = parts;
        stage = parts.stage();
        program = parts.program();
        work = parts.work();
        modes = parts.modes();
        pages = parts.pages();
        commands = new FileCommands(work.session(), work.store(), parts.dialogs(), work.tasks(), program.running(),
                program.spreadsheets(work, parts.dialogs()), this);
        new ImportMemory(program.settings().beside("imports.properties"), work.store(), work.tasks(), parts.dialogs(), parts.notices())
                .start();
        start = new StartPage(program, work, commands, file -> open(List.of(file)), this::openLesson);
        autosave = new Autosave(work.session(), work.store(), program.recovery(), program.writer(), program.clock());
        autosave.keepAlso(parts.edits()::unpasted);
        DiskNotices disk = new DiskNotices(work, parts.notices(), modes.compare(), commands, program.recovery(), autosave);
        diskWatch = new DiskWatch(work.store(), program.openFiles(), disk::tellChanged, disk::tellGone, disk::tellBeside);
    }

    FileCommands commands() {
        return commands;
    }

    RecentMenu recentMenu() {
        return start.menu();
    }

    /// Returns new menu items that open the samples.
    List<MenuItem> samples() {
        return Sample.menuItems(sample -> {
            Typing.end(stage.getScene());
            commands.beginWithSample(Opened.copyOf(sample));
        });
    }

    void startWatching() {
        diskWatch.start();
    }

    /// Stops watching, and deletes the recovery file. The user has saved or discarded the edits.
    void release() {
        diskWatch.stop();
        autosave.forget();
    }

    void open(List<Path> chosen) {
        Typing.end(stage.getScene());
        commands.open(chosen);
    }

    void openLesson(LessonFolder folder) {
        Typing.end(stage.getScene());
        if (commands.mayLeave()) {
            modes.lesson().open(folder);
        }
    }

    void showStartPage() {
        pages.showStartPage(start.page());
    }

    /// Closes the window. The last window stays open, and shows the start page.
    void close() {
        if (pages.onStartPageProperty().get() || Window.getWindows().stream().anyMatch(other -> other instanceof Stage && other != stage)) {
            WindowCommands.close(stage);
        } else if (commands.mayLeave()) {
            modes.whatIf().leave();
            work.store().begin(Design.EMPTY);
            showStartPage();
        }
    }

    /// Stores the thumbnail that the start page shows for the design.
    void keepPortrait() {
        if (modes.all().showsUserDesign()) {
            start.keepPortrait();
        }
    }

    /// Responds to another file becoming the window's document.
    void fileChanged() {
        modes.compare().leave();
        pages.showDesign();
    }

    /// Shows another design whole, with nothing selected.
    void designSwitched() {
        work.selection().clear();
        parts.notices().close(IMPORT_NOTE);
        parts.area().showNewDesign();
    }

    RecoveryOffer recoveryOffer() {
        return new RecoveryOffer(program.recovery(), parts.dialogs(), work.session(), work.store(), autosave, leftover -> {
            DesignerWindow other = new DesignerWindow(new Stage(), program);
            other.show();
            other.files().recoveryOffer().restore(leftover);
        });
    }

    @Override
    public boolean takes(Path file) {
        boolean isLesson = file.endsWith(LessonFolder.LESSON);
        if (isLesson) {
            modes.lesson().open(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        }
        return isLesson;
    }

    @Override
    public boolean keeps() {
        return modes.lesson().keep();
    }

    @Override
    public boolean mayDropCut() {
        return parts.edits().mayDropCut();
    }

    @Override
    public void opening(String name) {
        pages.showOpening(name);
    }

    @Override
    public void refused() {
        if (!pages.cancelOpening()) {
            showStartPage();
        }
    }

    @Override
    public Optional<Runnable> recovery(Path file) {
        return recoveryOffer().of(file);
    }

    @Override
    public void used(Path file) {
        if (modes.all().showsUserDesign()) {
            start.used(file);
        }
    }

    @Override
    public void opened() {
        boolean wasImported = work.session().design().topology().cluster().importedCib();
        if (wasImported && work.session().status().isEmpty() && modes.all().showsUserDesign()) {
            parts.notices().say("Services are shown where a newly started cluster would place them. "
                    + "To see where they run now, import the cluster's CIB into this design.");
        }
    }

    @Override
    public void compare() {
        modes.compare().compareWithFile();
    }

    @Override
    public void imported(String name, Design merged, List<String> remarks, Runnable taken) {
        modes.compare().offer(name, merged, remarks, taken);
    }

    @Override
    public void say(String message) {
        parts.notices().say(message);
    }

    @Override
    public void offer(String text, Map<String, Runnable> answers) {
        parts.notices().offer(IMPORT_NOTE, text, answers);
    }
}
