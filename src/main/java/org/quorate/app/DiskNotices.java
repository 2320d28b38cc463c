package org.quorate.app;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.app.action.Command;
import org.quorate.app.files.FileCommands;
import org.quorate.app.files.FileState;
import org.quorate.app.files.MergeTrial;
import org.quorate.app.files.Opened;
import org.quorate.app.files.recovery.Autosave;
import org.quorate.app.files.recovery.Leftover;
import org.quorate.app.files.recovery.RecoveryFolder;
import org.quorate.app.mode.compare.CompareMode;
import org.quorate.app.mode.compare.Version;
import org.quorate.app.shell.Notices;
import org.quorate.diff.MetadataChanges;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey;
import org.quorate.model.Design;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Says that somebody else has changed the design's file or has it open too, and offers what can be done.
final class DiskNotices {

    private static final String CHANGED = "changed-on-disk";
    private static final String BESIDE = "open-beside";

    private final Workspace work;
    private final Notices notices;
    private final CompareMode compare;
    private final FileCommands files;
    private final RecoveryFolder recovery;
    private final Autosave autosave;
    /// the design for which the bar offers no merge: it has no edits, or they do not go with the file
    private Optional<Design> unmerged = Optional.empty();

    /// @param recovery has what other windows have not saved yet
    /// @param autosave of this window
    DiskNotices(Workspace work, Notices notices, CompareMode compare, FileCommands files, RecoveryFolder recovery, Autosave autosave) {
        this.work = work;
        this.notices = notices;
        this.compare = compare;
        this.files = files;
        this.recovery = recovery;
        this.autosave = autosave;
        work.store().listen(() -> notices.close(CHANGED));
        work.session().listen((_, _) -> renewMerge());
    }

    /// An edit or an undo may have made one possible.
    private void renewMerge() {
        if (unmerged.filter(design -> design != work.session().design()).isPresent()) {
            unmerged = Optional.empty();
            if (work.store().isChangedOnDisk()) {
                tellChanged();
            }
        }
    }

    /// @param replaces whether the file no longer holds the design that was saved
    /// @param trial    whether the edits here and those in the file go together
    private record Change(String words, boolean replaces, MergeTrial trial) {
    }

    /// The file holds something else than when it was read. The window may have the only copy then, so the design counts as unsaved.
    void tellChanged() {
        Optional<Design> saved = work.session().saved();
        Design mine = work.session().design();
        Optional<FileState> told = work.store().onDisk();
        Supplier<MergeTrial> trial = work.store().mergeTrial();
        work.store().path().ifPresent(file -> work.tasks().run("Reading " + work.store().name(),
                _ -> {
                    Design other = Opened.read(file).design();
                    return new Change(
                            saved.map(was -> difference(was, mine, other))
                                    .orElse(" since you started editing. Click Compare to see the differences"),
                            !saved.equals(Optional.of(other)), trial.get());
                }, change -> {
                    if (change.replaces() && work.store().isChangedOnDisk()) {
                        work.session().markLost(true);
                    }
                    ask(told, change.words(), change.trial());
                    unmerged = Optional.of(mine).filter(_ -> change.trial().both().isEmpty());
                    renewMerge();
                },
                _ -> {
                    work.session().markLost(work.store().isChangedOnDisk());
                    work.store().markUnreadable(told);
                    askUnreadable(told);
                }));
    }

    /// ` in 2 objects and description`: what the others have done, which no edit here makes untrue.
    ///
    /// @param saved what the file held
    static String difference(Design saved, Design mine, Design other) {
        int objects = Differences.between(saved, other).size();
        List<String> parts = Stream.concat(Stream.of(Count.of(objects, "object")).filter(_ -> objects > 0),
                MetadataChanges.between(saved, other).stream().flatMap(DiskNotices::names)).toList();
        return !parts.isEmpty() ? " in " + Names.listed(parts, 3) : mine.equals(saved) ? " (only comments, formatting or diagram layout)"
                : "";
    }

    /// The fields of the description by their own names, since the window has nothing of that name.
    private static Stream<String> names(ObjectChange change) {
        return change.key().type() == ObjectKey.Type.DESCRIPTION ? change.values().stream().map(value -> "its " + value.name())
                : Stream.of(change.title());
    }

    /// @param told       the file of which the bar speaks
    /// @param difference what has changed
    private void ask(Optional<FileState> told, String difference, MergeTrial trial) {
        Map<String, Runnable> answers = new LinkedHashMap<>();
        answers.put("Compare", () -> {
            ask(told, difference, trial);
            compare.compareWithFile();
        });
        if (trial.both().isPresent()) {
            answers.put("Merge", () -> {
                ask(told, difference, trial);
                files.mergeWithFile(this::tellChanged);
            });
        }
        answers.put("Reload", () -> {
            ask(told, difference, trial);
            files.reload();
        });
        show(told, difference + "." + trial.obstacle().map(why -> " " + why).orElse(""), answers);
    }

    private void askUnreadable(Optional<FileState> told) {
        show(told, " and is no longer a valid design file.", Map.of("Show errors", () -> {
            askUnreadable(told);
            files.reload();
        }));
    }

    /// @param rest of the bar's text
    private void show(Optional<FileState> told, String rest, Map<String, Runnable> others) {
        if (work.store().isChangedOnDisk()) {
            Map<String, Runnable> answers = new LinkedHashMap<>(others);
            answers.put("Keep my version", () -> work.store().accept(told));
            notices.ask(CHANGED, work.store().name() + " has changed on disk" + rest, answers);
        }
    }

    /// While the file is gone, the window may have the only copy: the design counts as unsaved.
    void tellGone(boolean gone) {
        work.session().markLost(gone);
        notices.close(CHANGED);
        if (gone) {
            Map<String, Runnable> answers = new LinkedHashMap<>();
            answers.put("Save again", () -> work.actions().run(Command.SAVE));
            answers.put("Save as…", () -> work.actions().run(Command.SAVE_AS));
            answers.put("Not now", () -> {});
            notices.ask(CHANGED, work.store().name() + " has been deleted or moved.", answers);
        }
    }

    /// @param beside whether another window has the file open
    void tellBeside(boolean beside) {
        notices.close(BESIDE);
        if (beside) {
            Map<String, Runnable> answers = new LinkedHashMap<>();
            answers.put("Compare", () -> work.store().path().ifPresent(this::compareBeside));
            answers.put("OK", () -> {});
            notices.ask(BESIDE,
                    work.store().name() + " is also open in another window. The window that saves second will ask which version to keep.",
                    answers);
        }
    }

    /// With what the other window shows: its edits, else what is in the file.
    private void compareBeside(Path file) {
        String own = autosave.id();
        compare.compareWith(new Version("in the other window", () -> {
            List<Leftover> unsaved = recovery.unsavedBeside(file, own);
            return unsaved.isEmpty() ? Opened.read(file) : Opened.fresh(unsaved.getFirst().design(), List.of());
        }));
    }
}
