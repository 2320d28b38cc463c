package org.quorate.importing.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.TextEncoding;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Clusters;
import org.quorate.importing.Form;
import org.quorate.importing.NamedText;
import org.quorate.platform.DesignNames;
import org.quorate.platform.FileNames;

/// What a file, a folder or a stream brings.
///
/// @param files at least one; a design stands alone
/// @param told  what was assumed and left out
public record Source(List<NamedText> files, List<FileProblem> told) {

    /// no configuration is larger
    static final int MAX_BYTES = 64 << 20;
    /// bytes from which on unpacking is felt
    private static final int LARGE = 1 << 20;

    public Source {
        files = List.copyOf(files);
        told = List.copyOf(told);
    }

    /// Whether it is a design, or means to be one by its name.
    public boolean isDesign() {
        Form form = Form.of(files.getFirst().text());
        return form == Form.DESIGN || !form.isOfCluster() && DesignNames.matches(files.getFirst().name());
    }

    /// @param name a path, or `ssh:HOST` for a running cluster
    /// @throws UnusableFileException if it is no text, or too large
    /// @throws IOException           if it cannot be read; the message is a sentence for users
    public static Source read(String name) throws IOException, UnusableFileException {
        return read(name, (_, _) -> {});
    }

    /// The same, telling of a large file how many of how many bytes are read.
    public static Source read(String name, BiConsumer<Long, Long> progress) throws IOException, UnusableFileException {
        if (RunningCluster.is(name)) {
            return RunningCluster.read(name);
        }
        Path path = Path.of(name);
        try {
            return Files.isDirectory(path) ? folder(path, progress) : file(path, progress);
        } catch (FileSystemException wrong) {
            throw DesignFile.unreadable(path, wrong);
        }
    }

    /// The same sources, where the reports of the nodes of one cluster have become one.
    public static List<Source> byCluster(List<Source> sources) throws UnusableFileException {
        List<List<Source>> clusters = new ArrayList<>();
        BarePlaybooks.resolved(sources).forEach(source -> clusters.stream()
                .filter(cluster -> cluster.stream().allMatch(source::isBeside)).findFirst()
                .ifPresentOrElse(cluster -> cluster.add(source), () -> clusters.add(new ArrayList<>(List.of(source)))));
        List<Source> joined = new ArrayList<>();
        for (List<Source> cluster : clusters) {
            joined.add(cluster.size() == 1 ? cluster.getFirst() : Report.ofNodes(all(cluster)));
        }
        return joined;
    }

    /// All that several sources bring.
    public static Source together(List<Source> sources) throws UnusableFileException {
        return all(byCluster(sources));
    }

    private static Source all(List<Source> sources) {
        return new Source(sources.stream().flatMap(source -> source.files.stream()).toList(),
                sources.stream().flatMap(source -> source.told.stream()).toList());
    }

    /// whether it is the report of another node of the same cluster; that of a remote node names no nodes
    private boolean isBeside(Source other) {
        String node = files.getFirst().node();
        String otherNode = other.files.getFirst().node();
        if (node.isEmpty() || otherNode.isEmpty() || node.equals(otherNode)) {
            return false;
        }
        return knows(other.files.getFirst()) && other.knows(files.getFirst());
    }

    private boolean knows(NamedText file) {
        Set<String> nodes = Clusters.nodes(files);
        return nodes.isEmpty() || nodes.stream().anyMatch(file::isOf);
    }

    private static Source file(Path path, BiConsumer<Long, Long> progress) throws IOException, UnusableFileException {
        try (InputStream in = Files.newInputStream(path)) {
            return read(FileNames.of(path), Files.size(path) < LARGE ? in : new Counted(in, Files.size(path), progress));
        }
    }

    public static Source read(String name, InputStream in) throws IOException, UnusableFileException {
        try (InputStream content = Packing.unpacked(in)) {
            Optional<Source> archive = Packing.mayBeArchive(content) ? Archive.read(name, content) : Optional.empty();
            return archive.isPresent() ? archive.get() : text(name, content);
        } catch (FileSystemException wrong) {
            throw wrong;
        } catch (IOException damaged) {
            throw damaged(name, damaged);
        }
    }

    /// The configurations in a text.
    static Source text(String name, InputStream in) throws IOException, UnusableFileException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw tooLarge(name);
        }
        TextEncoding.Decoded decoded = DesignFile.decode(name, bytes);
        Source copied = PastedTextExtractor.of(new NamedText(name, decoded.text()));
        List<FileProblem> errors = copied.told().stream().filter(problem -> problem.severity() == Severity.ERROR).toList();
        if (!errors.isEmpty()) {
            throw new NoConfigurationException(name, errors);
        }
        Source all = new Source(copied.files(),
                Stream.concat(decoded.notes().stream().map(note -> note.in(name)), copied.told().stream()).toList());
        return all.files().size() < 2 ? all : Report.ofOneCluster(name, all);
    }

    /// The configurations in it. Files that are none are passed over. Where none lies in it, it is an unpacked archive.
    private static Source folder(Path folder, BiConsumer<Long, Long> progress) throws IOException, UnusableFileException {
        List<Path> paths;
        try (Stream<Path> files = Files.list(folder)) {
            paths = files.filter(Files::isRegularFile).filter(file -> !FileNames.of(file.getFileName()).startsWith("."))
                    .sorted(FileNames.ORDER).toList();
        }
        if (paths.stream().anyMatch(path -> Report.isOlder(FileNames.of(path.getFileName())))) {
            return Report.ofFolder(folder, 1);
        }
        if (Report.isUnpacked(folder)) {
            return Report.ofFolder(folder, Integer.MAX_VALUE);
        }
        List<Source> sources = new ArrayList<>();
        List<FileProblem> told = new ArrayList<>();
        for (Path path : paths) {
            try {
                Source file = read(FileNames.of(path), progress);
                if (Form.of(file.files().getFirst().text()).isOfCluster()) {
                    sources.add(file);
                }
            } catch (NoConfigurationException _) {
                // a note beside the files of the cluster
            } catch (UnusableFileException none) {
                // a report or a picture beside a cluster's files is nothing to remark on
                if (!FileNames.of(path).matches("(?is).*\\.(pdf|png)")) {
                    told.add(none.problems().getFirst().in(FileNames.of(path)));
                }
            } catch (IOException unreadable) {
                told.add(new FileProblem(Severity.WARNING, 0, 0, "This file cannot be read and was skipped.", FileNames.of(path)));
            }
        }
        Source ansible = AnsibleFolder.read(folder, sources.stream().flatMap(source -> source.files().stream()).toList());
        // A file of vars_files can lie in the folder itself.
        sources.removeIf(source -> ansible.files().stream().anyMatch(file -> file.name().equals(source.files().getFirst().name())));
        ansible.files().forEach(file -> sources.add(new Source(List.of(file), List.of())));
        told.addAll(ansible.told());
        Source all = together(sources);
        List<NamedText> texts = new ArrayList<>(all.files());
        told.addAll(all.told());
        if (texts.stream().anyMatch(text -> Form.of(text.text()) == Form.CIB)) {
            texts.stream().filter(text -> Form.of(text.text()).isListing()).forEach(text -> told
                    .add(new FileProblem(Severity.INFO, 0, 0,
                            "This file is not used, because the folder has a CIB, which is more complete.", text.name())));
            texts.removeIf(text -> Form.of(text.text()).isListing());
        }
        boolean whole = texts.stream().anyMatch(text -> Form.of(text.text()).isConfiguration());
        if (whole) {
            Source ofNodes = Report.ofNodeFolders(folder, String.join("\n", texts.stream().map(NamedText::text).toList()));
            texts.addAll(ofNodes.files());
            told.addAll(ofNodes.told());
        }
        return whole || !texts.isEmpty() && !hasFolders(folder) ? new Source(texts, told) : Report.ofFolder(folder, Integer.MAX_VALUE);
    }

    private static boolean hasFolders(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.anyMatch(Files::isDirectory);
        }
    }

    static UnusableFileException tooLarge(String name) {
        return unusable(name, "The file is larger than the limit of %d million bytes.".formatted(MAX_BYTES / 1_000_000));
    }

    static UnusableFileException damaged(String name, IOException cause) {
        return unusable(name, "The compressed file is damaged or incomplete: %s."
                .formatted(Objects.requireNonNullElse(cause.getMessage(), "it ends too early")));
    }

    static UnusableFileException unusable(String name, String message) {
        return new UnusableFileException(name, List.of(new FileProblem(Severity.ERROR, 0, 0, message)));
    }
}
