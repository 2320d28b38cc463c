package org.quorate.app.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.FileProblems;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.Tasks;
import org.quorate.importing.source.RunningCluster;
import org.quorate.model.Design;
import org.quorate.platform.DesignNames;
import org.quorate.platform.OperatingSystem;

/// New, open, save: what the file menu does.
public final class FileCommands {

    private static final String SAVE = "Save";
    private static final String DO_NOT_SAVE = "Do not save";
    private static final String RESTORE = "Restore";
    private static final String COMPARE = "Compare";
    private static final String MERGE = "Merge";
    private static final String SAVE_AS = "Save as…";
    private static final String KEEP_MY_VERSION = "Keep my version";
    private static final String RELOAD = "Reload";
    private static final String TRY_AGAIN = "Try again";
    private static final List<Dialogs.FileKind> DESIGNS = List.of(new Dialogs.FileKind("Designs", DesignNames.patterns(OperatingSystem.current())),
            new Dialogs.FileKind("All files", List.of("*")));

    private final DesignSession session;
    private final DesignStore store;
    private final Dialogs dialogs;
    private final Tasks tasks;
    private final CsvImport spreadsheets;
    private final Watcher watcher;
    private final ImportCommands imports;

    /// Hears what becomes of files.
    public interface Watcher {

        /// Opens a file that is no design but a lesson; else false.
        boolean takes(Path file);

        /// Keeps what is not saved without asking, where the window does that; else false.
        boolean keeps();

        /// Asks about what was cut and not pasted; false: the design stays.
        boolean mayDropCut();

        /// A file is being read.
        void opening(String name);

        /// What was being read cannot be used; the user knows.
        void refused();

        /// Restores what a crash has left of a file; empty: it has left nothing.
        Optional<Runnable> recovery(Path file);

        /// A design file was opened or saved.
        void used(Path file);

        /// Shows a passing note, for example that saving kept a numbered copy of a file.
        void say(String message);

        /// A design file was opened.
        void opened();

        /// Shows the note about an import. It stays until one of its buttons is pressed.
        void offer(String text, Map<String, Runnable> answers);

        /// The user wants to see what differs between the design and its file.
        void compare();

        /// A cluster's files would change the design.
        ///
        /// @param name    of the first of them
        /// @param merged  what the design would be
        /// @param remarks what is worth knowing about the files
        /// @param taken   runs when the user has agreed
        void imported(String name, Design merged, List<String> remarks, Runnable taken);
    }

    public FileCommands(DesignSession session, DesignStore store, Dialogs dialogs, Tasks tasks, RunningCluster running, CsvImport spreadsheets,
            Watcher watcher) {
        this.session = session;
        this.store = store;
        this.dialogs = dialogs;
        this.tasks = tasks;
        this.spreadsheets = spreadsheets;
        this.watcher = watcher;
        imports = new ImportCommands(this, session, store, dialogs, tasks, running, spreadsheets, watcher);
    }

    public ImportCommands imports() {
        return imports;
    }

    public void bind(Actions actions) {
        actions.bind(Command.NEW_EMPTY, () -> begin(Design.EMPTY));
        actions.bind(Command.OPEN, () -> choose("Open", this::open));
        imports.bind(actions);
        actions.bind(Command.SAVE, () -> save());
        actions.bind(Command.SAVE_AS, () -> saveAs());
        actions.bind(Command.SAVE_COPY, this::saveCopy);
        actions.bind(Command.RELOAD, Handler.when(() -> store.path().isPresent(), this::reload));
    }

    /// A new design, after the present one was taken care of.
    public void begin(Design design) {
        if (mayLeave()) {
            store.begin(design);
        }
    }

    /// The same for a sample or template.
    public void beginWithSample(Opened sample) {
        if (mayLeave()) {
            store.beginWithSample(sample);
        }
    }

    /// Opens a design, or imports the files of a cluster. What cannot be used is told, and the present design stays.
    public void open(List<Path> files) {
        if (FileReading.mayBeCluster(files)) {
            read(files, OpenDesign.REPLACE, () -> { });
        } else if (mayLeave()) {
            read(files, OpenDesign.RELEASED, () -> { });
        }
    }

    /// Opens the first files of a window.
    ///
    /// @param then runs once they are open or refused
    public void open(List<Path> files, Runnable then) {
        read(files, OpenDesign.RELEASED, then);
    }

    /// Asks where a file is now that is not there any more, and opens it.
    ///
    /// @return whether the user knew
    public boolean find(Path gone) {
        List<Path> files = dialogs.openFiles("Locate " + gone.getFileName(), DESIGNS, Optional.empty());
        if (!files.isEmpty()) {
            open(files);
        }
        return !files.isEmpty();
    }

    /// @return whether the design was saved
    public boolean save() {
        return store.path().map(this::write).orElseGet(this::saveAs);
    }

    /// Asks what to do with what is cut, and with unsaved changes.
    ///
    /// @return whether the present design may go
    public boolean mayLeave() {
        if (!watcher.mayDropCut()) {
            return false;
        }
        if (!wouldLoseChanges()) {
            return true;
        }
        String heading = store.isGone() ? "Save this design? " + store.name() + " no longer exists on disk."
                : store.path().isPresent() ? "Save the changes to " + store.name() + "?" : "Save this new design?";
        return switch (dialogs.choose(heading, "Unsaved changes will be lost.", List.of(SAVE, DO_NOT_SAVE, "Cancel"))) {
            case SAVE -> save();
            case DO_NOT_SAVE -> true;
            default -> false;
        };
    }

    boolean wouldLoseChanges() {
        return session.isUnsaved() && !watcher.keeps();
    }

    /// Reads the file again. Nobody is asked to give up edits for a file that cannot be read.
    public void reload() {
        store.path().ifPresent(file -> tasks.run("Opening " + store.name(), progress -> FileReading.read(List.of(file)), read -> {
            if (store.isKeptIn(file) && (session.saved().equals(Optional.of(session.design()))
                    || dialogs.confirm("Reload " + store.name() + "?", "Your unsaved changes will be lost.", RELOAD))) {
                show(store.name(), read);
            }
        }, failure -> refused(file, failure)));
    }

    /// Adds to the design what somebody else has changed in its file: in the background, and once more when it was edited meanwhile.
    ///
    /// @param failed runs when the two do not go together
    public void mergeWithFile(Runnable failed) {
        Opened mine = store.present();
        Supplier<MergeTrial> work = store.mergeTrial();
        tasks.run("Merging " + store.name(), progress -> work.get(), trial -> {
            if (!store.path().equals(mine.path()) || !store.isChangedOnDisk()) {
                return;
            }
            if (session.design() != mine.design()) {
                mergeWithFile(failed);
            } else if (trial.both().isPresent()) {
                store.take(trial.both().get());
            } else {
                failed.run();
                dialogs.tell(store.name() + " cannot be merged.",
                        trial.obstacle().orElse("You have no unsaved edits, or the file is not a valid design.") + " Use Compare to see the differences.");
            }
        }, failure -> {
            failed.run();
            dialogs.tell(store.name() + " cannot be merged.", FileProblems.of(failure));
        });
    }

    void read(List<Path> files, OpenDesign present, Runnable then) {
        if (present == OpenDesign.RELEASED && watcher.takes(files.getFirst())) {
            return;
        }
        String name = files.getFirst().getFileName().toString();
        watcher.opening(name);
        if (FileReading.isTable(files)) {
            openSpreadsheet(files.getFirst(), then);
            return;
        }
        Runnable notOpened = () -> {
            watcher.refused();
            then.run();
        };
        tasks.run("Opening " + name, progress -> FileReading.read(files), read -> {
            if (read.found().isPresent()) {
                imports.place(name, read.found().get(), FileReading.withCorosyncBeside(files, read), present, then, notOpened);
            } else if (present == OpenDesign.RELEASED) {
                show(name, read);
                then.run();
            } else if (mayLeave()) {
                // saving may have changed this very file
                read(files, OpenDesign.RELEASED, then);
            } else {
                notOpened.run();
            }
        }, failure -> {
            refused(files.getFirst(), failure);
            notOpened.run();
        }).onUserCancel(notOpened);
    }

    private void show(String name, Opened read) {
        store.open(read);
        read.path().ifPresent(watcher::used);
        read.path().ifPresent(_ -> watcher.opened());
        if (!read.remarks().isEmpty()) {
            dialogs.tell(name + " was opened with warnings.", FileProblems.list(read.remarks()));
        }
    }

    boolean isEmpty() {
        return session.design().topology().elements().size() == 0;
    }

    void openSpreadsheet(Path file, Runnable then) {
        spreadsheets.open(file, () -> store.begin(Design.EMPTY), imported -> {
            if (!imported) {
                watcher.refused();
            }
            then.run();
        });
    }

    void refused(String name, Exception failure) {
        dialogs.tell(name + " cannot be opened.", why(failure));
    }

    /// The same with the other copies that there are of a file.
    private void refused(Path file, Exception failure) {
        String name = String.valueOf(file.getFileName());
        String text = why(failure) + (Files.isRegularFile(file.resolveSibling(name + ".bak"))
                ? "\n\n" + name + ".bak in the same folder contains the previous version. Try opening that file." : "");
        Optional<Runnable> recovery = watcher.recovery(file);
        if (recovery.isEmpty()) {
            dialogs.tell(name + " cannot be opened.", text);
        } else if (dialogs.choose(name + " cannot be opened.", text + "\n\nA recovery file contains the whole design, including unsaved changes.",
                List.of(RESTORE, "Close")).equals(RESTORE)) {
            recovery.get().run();
        }
    }

    private String why(Exception failure) {
        return FileProblems.of(failure) + (isEmpty() ? "" : "\n\nThe open design is unchanged.");
    }

    void choose(String title, Consumer<List<Path>> then) {
        List<Path> files = dialogs.openFiles(title, FileReading.KINDS, store.folder());
        if (!files.isEmpty()) {
            then.accept(files);
        }
    }

    private boolean saveAs() {
        return target(Command.SAVE_AS.title()).map(this::write).orElse(false);
    }

    private void saveCopy() {
        target("Save a copy").ifPresent(file -> {
            try {
                store.storePositions();
                store.saveCopy(file).ifPresent(watcher::say);
            } catch (IOException failed) {
                dialogs.tell(file.getFileName() + " could not be saved.", String.valueOf(failed.getMessage()));
            }
        });
    }

    private Optional<Path> target(String title) {
        String extension = DesignNames.extension(OperatingSystem.current());
        String name = store.path().map(file -> file.getFileName().toString()).orElse(store.nameBeside(extension));
        return dialogs.saveFile(title, name, DESIGNS, store.folder()).map(file -> file.getFileName().toString().contains(".") ? file : file.resolveSibling(file.getFileName() + extension));
    }

    private boolean write(Path file) {
        if (!store.isKeptIn(file) || !store.isChangedOnDisk()) {
            return replace(file);
        }
        String name = store.name();
        Optional<FileState> told = store.onDisk();
        boolean merges = store.mayMerge();
        boolean reads = !store.isUnreadable();
        String verb = dialogs.choose(name + " has changed on disk since it was opened" + (reads ? "." : " and is no longer a valid design file."),
                (merges ? "Merge: combine both sets of changes, unless they conflict. Review the result, then save.\n"
                        : store.obstacle().map(why -> why + "\n").orElse(""))
                + "Keep my version: overwrite the file. Until the next save, the version on disk is kept as "
                + name + ".bak." + (reads ? "\nReload: open the version on disk and discard your changes." : ""),
                Stream.of(COMPARE, MERGE, SAVE_AS, KEEP_MY_VERSION, RELOAD, "Cancel").filter(each -> merges || !each.equals(MERGE))
                        .filter(each -> reads || !List.of(COMPARE, RELOAD).contains(each)).toList());
        if (verb.equals(MERGE)) {
            mergeWithFile(() -> { });
        }
        if (verb.equals(KEEP_MY_VERSION)) {
            store.accept(told);
        }
        if (verb.equals(COMPARE)) {
            watcher.compare();
        }
        if (verb.equals(RELOAD)) {
            read(List.of(file), OpenDesign.RELEASED, () -> { });
        }
        return verb.equals(SAVE_AS) ? saveAs() : verb.equals(KEEP_MY_VERSION) && write(file);
    }

    private boolean replace(Path file) {
        try {
            store.storePositions();
            store.save(file).ifPresent(watcher::say);
            watcher.used(file);
            return true;
        } catch (IOException failed) {
            String verb = dialogs.choose(file.getFileName() + " could not be saved.", failed.getMessage() + "\n\nYour changes are kept in the recovery file.",
                    List.of(SAVE_AS, TRY_AGAIN, "Cancel"));
            return verb.equals(SAVE_AS) ? saveAs() : verb.equals(TRY_AGAIN) && write(file);
        }
    }
}
