package org.quorate.app.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.FileProblems;
import org.quorate.app.shell.Notices;
import org.quorate.app.task.RunningTask;
import org.quorate.app.task.Tasks;
import org.quorate.finding.UnusableFileException;
import org.quorate.text.Names;

/// Remembers which files each design was imported from, and reads them again when the design is opened. Change scripts, comparisons and
/// reports then still start from the imported cluster. The paths are kept with the user's settings, and not in the design.
public final class ImportMemory {

    private static final String NOTICE = "import-source";
    private static final int NAMED = 3;

    private final PropertiesFile memory;
    private final DesignStore store;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final Notices notices;
    private Optional<Path> design = Optional.empty();
    /// of the open design, even while they cannot be read
    private List<ImportSource> sources = List.of();
    private Optional<RunningTask> reading = Optional.empty();

    public ImportMemory(Path file, DesignStore store, Tasks tasks, Dialogs dialogs, Notices notices) {
        memory = new PropertiesFile(file);
        this.store = store;
        this.tasks = tasks;
        this.dialogs = dialogs;
        this.notices = notices;
    }

    public void start() {
        store.listenSwitch(this::opened);
        store.listenImport(this::imported);
        store.listen(this::saved);
    }

    private void opened() {
        stopAsking();
        design = store.path();
        sources = store.found().map(Found::sources).orElseGet(this::remembered);
        if (store.found().isEmpty() && !sources.isEmpty()) {
            read(sources.stream().map(ImportSource::files).toList(), this::useIfUnchanged);
        }
    }

    private void imported() {
        stopAsking();
        remember(store.found().map(Found::sources).orElse(List.of()));
    }

    /// A design that is saved under another name takes its sources along, and replaces those of an overwritten design.
    private void saved() {
        if (!design.equals(store.path())) {
            design = store.path();
            remember(sources);
        }
    }

    private void stopAsking() {
        reading.ifPresent(RunningTask::cancel);
        reading = Optional.empty();
        notices.close(NOTICE);
    }

    private void read(List<List<Path>> imports, Consumer<Found> then) {
        String names = names(imports.stream().flatMap(List::stream).toList());
        reading = Optional.of(tasks.run("Reading the imported cluster", _ -> found(imports), then,
                failure -> ask("Changes since import are not available, because %s cannot be read. %s".formatted(names,
                        FileProblems.of(failure).lines().findFirst().orElse("")), Map.of())));
    }

    private static Found found(List<List<Path>> imports) throws IOException, UnusableFileException {
        Found found = FileReading.cluster(imports.getFirst());
        for (List<Path> files : imports.subList(1, imports.size())) {
            found = FileReading.cluster(files).after(found);
        }
        return found;
    }

    /// A script that starts from newer files would also undo what others have changed in the cluster since the import.
    private void useIfUnchanged(Found found) {
        if (found.sources().equals(sources)) {
            store.recall(found);
        } else {
            ask("%s changed after the import. A change script that starts from there also reverts the cluster's own changes."
                    .formatted(names(sources.stream().flatMap(source -> source.files().stream()).toList())),
                    Map.of("Use anyway", () -> store.recall(found)));
        }
    }

    private static String names(List<Path> files) {
        return Names.listed(files.stream().map(Path::toString).toList(), NAMED);
    }

    private void ask(String text, Map<String, Runnable> first) {
        Map<String, Runnable> answers = new LinkedHashMap<>(first);
        answers.put("Choose files…", () -> choose(() -> ask(text, first)));
        answers.put("Forget import", () -> remember(List.of()));
        notices.ask(NOTICE, text, answers);
    }

    private void choose(Runnable cancelled) {
        List<Path> files = dialogs.openFiles("Select all files of the cluster as it was imported", FileReading.KINDS, store.folder());
        if (files.isEmpty()) {
            cancelled.run();
        } else {
            read(List.of(files), store::recall);
        }
    }

    private List<ImportSource> remembered() {
        try {
            return design.map(file -> memory.read().getProperty(key(file), "")).orElse("").lines().map(ImportSource::parse).toList();
        } catch (IllegalArgumentException damaged) {
            return List.of();
        }
    }

    private void remember(List<ImportSource> present) {
        sources = present;
        design.ifPresent(file -> {
            Properties all = memory.read();
            String lines = present.stream().map(ImportSource::line).collect(Collectors.joining("\n"));
            if (!lines.equals(all.getProperty(key(file), ""))) {
                all.compute(key(file), (_, _) -> lines.isEmpty() ? null : lines);
                memory.write(all);
            }
        });
    }

    private static String key(Path file) {
        return file.toAbsolutePath().normalize().toString();
    }
}
