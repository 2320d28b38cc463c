package org.quorate.app.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.app.dialog.Dialogs;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.importing.source.Source;
import org.quorate.platform.DesignNames;
import org.quorate.platform.OperatingSystem;
import org.quorate.spreadsheet.Spreadsheet;

/// Reads what a user opens, away from the JavaFX thread. What a file is, is seen from its content.
public final class FileReading {

    /// What can be opened.
    public static final List<Dialogs.FileKind> KINDS = List.of(
            new Dialogs.FileKind("Designs, cluster files and spreadsheets", Stream.concat(DesignNames.patterns(OperatingSystem.current()).stream(),
                    Stream.of("*.bak", "*.xml", "*.conf", "*.txt", "*.crm", "*.sh", "*.json", "*.xlsx", "*.xlsm", "*.csv", "*.tsv", "*.tar*", "*.tgz", "*.txz", "*.zip")).toList()),
            new Dialogs.FileKind("All files", List.of("*")));

    /// The name of pasted text, where a file's name would be.
    static final String PASTED = "pasted text";

    private FileReading() {
    }

    /// @param files one design, or what there is of a cluster
    /// @throws IOException with a sentence for users
    public static Opened read(List<Path> files) throws IOException, UnusableFileException {
        Path first = files.getFirst();
        return files.size() == 1 && isDesign(first) ? Opened.read(first) : Opened.imported(cluster(files));
    }

    /// Whether the names suggest a cluster's files. Only reading them tells for sure.
    static boolean mayBeCluster(List<Path> files) {
        return files.size() > 1 || !DesignNames.matches(String.valueOf(files.getFirst().getFileName())) && !isTable(files);
    }

    /// A cluster's files with the corosync.conf in their folder, if they lack one.
    static Optional<List<Path>> withCorosyncBeside(List<Path> files, Opened read) {
        return read.found().filter(found -> found.last().hasCib() && !found.last().hasCorosync())
                .map(_ -> files.getFirst().resolveSibling("corosync.conf")).filter(file -> Files.isRegularFile(file) && !files.contains(file))
                .map(file -> Stream.concat(files.stream(), Stream.of(file)).toList());
    }

    /// Whether the files are one host table. Only a file that is named like a table is read for that.
    static boolean isTable(List<Path> files) {
        return files.size() == 1 && Spreadsheet.hasSheetName(files.getFirst()) && containsTable(files);
    }

    /// The same for a file of any name.
    static boolean containsTable(List<Path> files) {
        try {
            return files.size() == 1 && Spreadsheet.isSheet(files.getFirst());
        } catch (IOException unreadable) {
            return false;
        }
    }

    /// The cluster files in a text; empty if it has none.
    static Optional<Source> pasted(String text) {
        try {
            Source source = Source.read(PASTED, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
            return Optional.of(source).filter(_ -> source.files().stream().anyMatch(file -> Form.of(file.text()).isOfCluster()));
        } catch (IOException | UnusableFileException noCluster) {
            return Optional.empty();
        }
    }

    private static boolean isDesign(Path file) throws IOException, UnusableFileException {
        return Files.isRegularFile(file) && Source.read(file.toString()).isDesign();
    }

    /// What there is of a cluster, with names in the place of secrets.
    ///
    /// @throws IOException with a sentence for users
    static Found cluster(List<Path> files) throws IOException, UnusableFileException {
        List<Source> sources = new ArrayList<>();
        for (Path file : files) {
            sources.add(Source.read(file.toString()));
        }
        return Found.in(ImportSource.of(files, sources.stream().flatMap(source -> source.files().stream()).toList()), cluster(sources));
    }

    /// The same of what somebody has read already.
    static Imported cluster(Collection<Source> sources) throws UnusableFileException {
        Source all = Source.together(List.copyOf(sources));
        List<NamedText> texts = all.files();
        Stream<FileProblem> told = all.told().stream();
        Imported imported = Importer.read(texts, false);
        return new Imported(imported.design(), imported.form(), imported.hasCorosync(), imported.survey(), Importer.status(texts),
                Stream.concat(told, imported.problems().stream()).toList(), imported.omittedLines(), imported.positions());
    }
}
