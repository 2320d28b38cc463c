package org.quorate.app.files;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.application.Platform;
import org.quorate.analysis.unknown.MissingFiles;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.CommandChoice;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.files.ImportQuestions.Answers;
import org.quorate.app.files.ImportQuestions.Way;
import org.quorate.app.task.Tasks;
import org.quorate.finding.FileProblem;
import org.quorate.importing.Imported;
import org.quorate.importing.Merged;
import org.quorate.importing.RecordedTimes;
import org.quorate.importing.source.PastedCommands;
import org.quorate.importing.source.RunningCluster;
import org.quorate.importing.source.Source;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;

/// Imports files, a running cluster or pasted text, as a new design or into the open one.
public final class ImportCommands {

    private static final Map<Command, String> IMPORT_CHOICES = Map.of(
            Command.IMPORT_FILES, "CIB, corosync.conf, pcs or crm text, archive or spreadsheet",
            Command.IMPORT_FOLDER, "a cluster's files, or an unpacked support archive",
            Command.IMPORT_RUNNING, "reads one node over SSH, and changes nothing");
    private static final String PASTED = "The pasted text";

    private final FileCommands commands;
    private final DesignSession session;
    private final DesignStore store;
    private final Dialogs dialogs;
    private final Tasks tasks;
    private final RunningCluster running;
    private final CsvImport spreadsheets;
    private final FileCommands.Watcher watcher;
    private final ImportNote note;
    private BooleanSupplier mayMerge = () -> true;

    ImportCommands(FileCommands commands, DesignSession session, DesignStore store, Dialogs dialogs, Tasks tasks, RunningCluster running,
            CsvImport spreadsheets, FileCommands.Watcher watcher) {
        this.commands = commands;
        this.session = session;
        this.store = store;
        this.dialogs = dialogs;
        this.tasks = tasks;
        this.running = running;
        this.spreadsheets = spreadsheets;
        this.watcher = watcher;
        note = new ImportNote(session, dialogs, watcher);
    }

    void bind(Actions actions) {
        actions.bind(Command.IMPORT, () -> new CommandChoice(actions, dialogs).ask(Command.Submenu.IMPORT, IMPORT_CHOICES));
        actions.bind(Command.IMPORT_FILES, () -> commands.choose(Command.IMPORT_FILES.title(), this::importFiles));
        actions.bind(Command.IMPORT_FOLDER,
                () -> dialogs.chooseFolder(Command.IMPORT_FOLDER.title(), store.folder()).map(List::of).ifPresent(this::importFiles));
        actions.bind(Command.IMPORT_RUNNING, this::askForNode);
        actions.bind(Command.IMPORT_INTO, () -> commands.choose(Command.IMPORT_INTO.title(), this::importInto));
        mayMerge = actions.get(Command.IMPORT_INTO).enabledProperty()::get;
    }

    private void askForNode() {
        String label = "SSH address of one cluster node, such as node1 or root@node1 (with sudo: ssh+sudo:node1)";
        dialogs.ask(Command.IMPORT_RUNNING.title(), label, "Import").ifPresent(this::importRunning);
    }

    private void importRunning(String node) {
        String name = RunningCluster.named(node);
        tasks.run("Importing from " + node, progress -> FileReading.cluster(List.of(running.source(name, progress::isCancelled))),
                imported -> place(node, Found.on(name, imported), OpenDesign.REPLACE_OR_MERGE), failure -> commands.refused(node, failure));
    }

    /// Imports a cluster that is pasted into an empty window, as if the text were a file.
    ///
    /// @param otherwise runs if the window has a design, the text is no cluster, or its commands name no cluster node
    public void importPasted(String text, Runnable otherwise) {
        Optional<Source> source = commands.isEmpty() && store.path().isEmpty() ? FileReading.pasted(text) : Optional.empty();
        if (source.isEmpty()) {
            otherwise.run();
            return;
        }
        boolean isCommands = PastedCommands.areIn(text);
        tasks.run("Importing the pasted text", _ -> FileReading.cluster(List.of(source.get())), imported -> {
            if (isCommands && imported.design().topology().all(ClusterNode.class).findAny().isEmpty()) {
                otherwise.run();
            } else {
                place(PASTED, Found.on(FileReading.PASTED, imported), OpenDesign.REPLACE);
            }
        }, failure -> {
            if (isCommands) {
                otherwise.run();
            } else {
                commands.refused(PASTED, failure);
            }
        });
    }

    private void place(String name, Found found, OpenDesign present) {
        place(name, found, Optional.empty(), present, () -> {}, () -> {});
    }

    /// Asks the questions about a cluster that was read, and opens or merges it.
    ///
    /// @param withCorosync its files together with a corosync.conf that the user has not chosen
    void place(String name, Found found, Optional<List<Path>> withCorosync, OpenDesign present, Runnable placed, Runnable notPlaced) {
        boolean offersMerge = present == OpenDesign.REPLACE_OR_MERGE && !commands.isEmpty() && mayMerge.getAsBoolean();
        Optional<String> unsaved = Optional.of(store.path().isPresent() ? store.name() : "the open design")
                .filter(_ -> present != OpenDesign.RELEASED && commands.wouldLoseChanges());
        Optional<String> times = new RecordedTimes(found.status()).offer(found.design());
        Answers answers = new ImportQuestions(name, withCorosync.isPresent(), offersMerge, unsaved, times).ask(dialogs);
        boolean continues = switch (answers.way()) {
            case OPEN -> present == OpenDesign.RELEASED || watcher.mayDropCut();
            case SAVE_AND_OPEN -> watcher.mayDropCut() && commands.save();
            case MERGE -> true;
            case CANCEL -> false;
        };
        if (!continues) {
            notPlaced.run();
            return;
        }
        Consumer<Found> take = cluster -> {
            if (answers.way() == Way.MERGE) {
                merge(name, cluster, answers.usesTimes());
            } else {
                open(name, cluster, answers.usesTimes());
            }
            placed.run();
        };
        if (!answers.withCorosync()) {
            take.accept(found);
            return;
        }
        tasks.run("Reading corosync.conf", _ -> FileReading.cluster(withCorosync.orElseThrow()), take, failure -> {
            commands.refused(name, failure);
            notPlaced.run();
        }).onUserCancel(notPlaced);
    }

    private void open(String name, Found found, Optional<Boolean> usesTimes) {
        Opened opened = Opened.imported(found);
        store.open(opened);
        note.show(found.names().size() > 1 ? "The cluster" : name, found, opened.remarks(), MissingFiles.summary(session.facts()),
                usesTimes);
    }

    /// A spreadsheet adds its hosts to the open design; for a cluster, the user decides.
    private void importFiles(List<Path> files) {
        Path first = files.getFirst();
        if (!FileReading.containsTable(files)) {
            commands.read(files, OpenDesign.REPLACE_OR_MERGE, () -> {});
        } else if (mayMerge.getAsBoolean() && (!session.design().equals(Design.EMPTY) || store.path().isPresent())) {
            spreadsheets.merge(first);
        } else if (commands.mayLeave()) {
            watcher.opening(first.getFileName().toString());
            commands.openSpreadsheet(first, () -> {});
        }
    }

    private void importInto(List<Path> files) {
        if (FileReading.containsTable(files)) {
            spreadsheets.merge(files.getFirst());
        } else {
            String name = files.getFirst().getFileName().toString();
            tasks.run("Reading " + name, progress -> FileReading.cluster(files), found -> merge(name, found, Optional.empty()),
                    failure -> commands.refused(name, failure));
        }
    }

    /// Compares in the background, and again if the design was edited meanwhile.
    private void merge(String name, Found found, Optional<Boolean> usesTimes) {
        Design present = session.design();
        Optional<Path> file = store.path();
        tasks.run("Comparing with " + name, progress -> found.into(present, file), merged -> {
            if (session.design() == present) {
                offer(name, found, merged, usesTimes);
            } else {
                merge(name, found, usesTimes);
            }
        }, failure -> commands.refused(name, failure));
    }

    private void offer(String name, Found found, Merged merged, Optional<Boolean> usesTimes) {
        Imported imported = found.last();
        List<String> lines = new ArrayList<>(merged.changes());
        imported.problems().forEach(problem -> lines.add(problem.toString()));
        if (merged.changes().isEmpty()) {
            store.find(found);
            note.show(name, found, List.of(), Optional.empty(), usesTimes);
            dialogs.tell(name + " contains no changes for this design.", String.join("\n", lines));
            return;
        }
        watcher.imported(name, merged.design(), imported.problems().stream().map(FileProblem::toString).toList(), () -> {
            store.find(found);
            // the design changes only after this
            Platform.runLater(() -> note.show(name, found, List.of(), Optional.empty(), usesTimes));
        });
    }
}
