package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.agents.RuntimeValues;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.cib.XmlElement;
import org.quorate.cli.output.ImportedLines;
import org.quorate.cli.output.Location;
import org.quorate.cli.output.ProgressLine;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.compose.consequences.Consequences;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.FollowingDevices;
import org.quorate.designfile.Passwords;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.Place;
import org.quorate.export.change.RemovedNodes;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.ChangedSecrets;
import org.quorate.importing.Clusters;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.importing.source.Source;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.edit.EditPath;
import org.quorate.platform.FileNames;
import org.quorate.profile.Places;
import org.quorate.rules.Checker;
import org.quorate.simulate.Status;

/// Designs by the names that are given to a command: a design file, a CIB, a CIB and its corosync.conf, a folder with both,
/// `-` for a standard stream. What has to be known about a file goes to standard error.
final class DesignFiles {

    static final String STANDARD = "-";

    /// @param comments of the design file it came from
    /// @param files    that it was read from
    /// @param places   where in them findings stand
    record Named(String name, Design design, Comments comments, List<NamedText> files, Location.Finder places) {

        /// A design that is in no file yet.
        static Named fresh(String name, Design design) {
            return new Named(name, design, Comments.NONE, List.of(), _ -> Optional.empty());
        }

        /// How the cluster stands, if a CIB that it was read from says so.
        Optional<XmlElement> status() throws UnusableFileException {
            return Importer.status(files);
        }

        /// Returns the facts of this design, or of a completed one, with the cluster status if there is one.
        Facts factsWithStatus(Design completed) throws UnusableFileException {
            return Facts.of(completed.topology(), hasStatus() ? Status.of(status()) : Optional.empty());
        }

        /// Avoids parsing a large status only to mention it.
        boolean hasStatus() {
            return files.stream().anyMatch(file -> file.text().contains("<node_state") && Importer.isCib(file));
        }

        /// Adapts a checker to the kind of input.
        Checker checkedBy(Checker checker) {
            return (files.stream().anyMatch(Importer::isCib) ? checker.forCluster() : checker).withEditPath(editPath());
        }

        /// Returns the path that the window would take after opening the file. The text is read again only if there is an edit.
        EditPath editPath() {
            Lazy<FollowingDevices> devices = new Lazy<>(this::followingDevices);
            return Consequences.path(_ -> false, edit -> devices.get().with(edit));
        }

        private FollowingDevices followingDevices() {
            try {
                return comments.text().isEmpty() ? FollowingDevices.NONE : DesignText.parse(name, comments.text()).followingDevices();
            } catch (UnusableFileException unexpected) {
                throw new IllegalStateException("The same text was read before.", unexpected);
            }
        }

        boolean isImported() {
            return !files.isEmpty() && !DesignText.looksLikeDesign(files.getFirst().text());
        }

        Named with(Design changed) {
            return new Named(name, changed, comments, files, places);
        }
    }

    private final Streams streams;
    private final boolean usesStatus;
    private final boolean partly;
    private final Optional<InputLog> log;

    DesignFiles(Streams streams) {
        this(streams, false, false, Optional.empty());
    }

    private DesignFiles(Streams streams, boolean usesStatus, boolean partly, Optional<InputLog> log) {
        this.streams = streams;
        this.usesStatus = usesStatus;
        this.partly = partly;
        this.log = log;
    }

    /// The same for a command that reads a CIB's status, and so does not say that it is left out.
    DesignFiles usingStatus() {
        return new DesignFiles(streams, true, partly, log);
    }

    /// The same, but lines of a listing that are not understood are left out.
    DesignFiles partly() {
        return new DesignFiles(streams, usesStatus, true, log);
    }

    /// The same, but messages wait in a log.
    DesignFiles logging(InputLog held) {
        return new DesignFiles(streams, usesStatus, partly, Optional.of(held));
    }

    Concealment concealment() {
        return new Concealment(this);
    }

    Outputs outputs(Passwords passwords) {
        return new Outputs(streams, Places.ofUser().outputFiles(passwords));
    }

    Named read(String name) throws Refusal, IOException, UnusableFileException {
        return readOne(List.of(name));
    }

    /// @throws Refusal if the names make several designs
    Named readOne(List<String> names) throws Refusal, IOException, UnusableFileException {
        List<Named> designs = readAll(names);
        if (designs.size() > 1) {
            throw new Refusal("Expected one design, but the files contain %d. Specify one design, or the files of one cluster.".formatted(designs.size()));
        }
        return designs.getFirst();
    }

    /// A corosync.conf belongs to the CIB before or after it.
    List<Named> readAll(List<String> names) throws Refusal, IOException, UnusableFileException {
        List<Named> designs = new ArrayList<>();
        List<NamedText> waiting = new ArrayList<>();
        for (String name : names) {
            SheetInput.requireNoSheet(name);
        }
        for (Source source : Source.byCluster(sources(names))) {
            List<NamedText> texts = texts(source);
            if (DesignText.looksLikeDesign(texts.getFirst().text())) {
                flush(waiting, designs);
                designs.add(design(texts.getFirst()));
                continue;
            }
            List<List<NamedText>> clusters = Clusters.of(texts);
            for (List<NamedText> cluster : clusters) {
                if (clusters.size() > 1 || !cluster.stream().allMatch(text -> Clusters.fits(waiting, text))) {
                    flush(waiting, designs);
                }
                waiting.addAll(cluster);
            }
        }
        flush(waiting, designs);
        tellApart(designs);
        return designs;
    }

    /// Files of two nodes look like two clusters unless their reports say whose they are.
    private void tellApart(List<Named> designs) {
        Map<List<String>, List<String>> byNodes = new LinkedHashMap<>();
        designs.stream().filter(each -> each.design().topology().cluster().corosync().imported())
                .filter(each -> !DesignText.looksLikeDesign(each.files().getFirst().text()))
                .forEach(each -> byNodes.computeIfAbsent(each.design().topology().all(ClusterNode.class).map(ClusterNode::name).toList(),
                        _ -> new ArrayList<>()).add(each.name()));
        byNodes.entrySet().stream().filter(same -> !same.getKey().isEmpty() && same.getValue().size() > 1)
                .forEach(same -> tell(same.getValue().getLast(), List.of(new FileProblem(Severity.WARNING, 0, 0,
                        ("This file lists the same nodes as %s, but the two are checked separately. To compare them, pack them into one "
                                + "archive as NODE/corosync.conf, or use 'quorate diff'.").formatted(same.getValue().getFirst())))));
    }

    private void flush(List<NamedText> waiting, List<Named> designs) throws UnusableFileException {
        if (!waiting.isEmpty()) {
            Imported imported = PartlyOption.read(List.copyOf(waiting), false, partly);
            String name = waiting.stream().filter(Importer::isCib).findFirst().orElse(waiting.getFirst()).name();
            designs.add(new Named(name, imported.design(), Comments.NONE, List.copyOf(waiting), new ImportedLines(imported.positions())));
            tell(waiting.getFirst().name(), imported);
            waiting.clear();
        }
    }

    /// Two designs to be compared. One that comes from the files of a cluster keeps of the other what such files do not say: machines, racks,
    /// power, and the names of secrets.
    Pair readPair(String before, String after) throws Refusal, IOException, UnusableFileException {
        List<NamedText> old = texts(before);
        List<NamedText> now = texts(after);
        List<Design> both = comparable(before, after, old, now);
        boolean nowIsDesign = DesignText.looksLikeDesign(now.getFirst().text());
        Optional<XmlElement> status = Importer.status(old);
        Design earlier = status.filter(_ -> nowIsDesign).map(cib -> RemovedNodes.withEntriesFrom(cib, both.getFirst())).orElse(both.getFirst());
        return new Pair(earlier, both.getLast(), status, nowIsDesign ? after : before, !DesignText.looksLikeDesign(old.getFirst().text()),
                !nowIsDesign);
    }

    /// @param status how the cluster of the first stands, if its files say so
    /// @param designFile the file that the settings of the second come from
    /// @param isOfCluster whether the first comes from a cluster's files
    /// @param leadsToCluster whether the second does
    record Pair(Design before, Design after, Optional<XmlElement> status, String designFile, boolean isOfCluster, boolean leadsToCluster) {
    }

    private List<Design> comparable(String before, String after, List<NamedText> old, List<NamedText> now) throws Refusal, IOException, UnusableFileException {
        boolean oldIsDesign = DesignText.looksLikeDesign(old.getFirst().text());
        boolean nowIsDesign = DesignText.looksLikeDesign(now.getFirst().text());
        if (old.getFirst().text().isEmpty() || now.getFirst().text().isEmpty()) {
            // git compares a file that is new or gone with /dev/null
            return List.of(old.getFirst().text().isEmpty() ? Design.EMPTY : read(before).design(),
                    now.getFirst().text().isEmpty() ? Design.EMPTY : read(after).design());
        }
        if (oldIsDesign && nowIsDesign) {
            return List.of(design(old.getFirst()).design(), design(now.getFirst()).design());
        }
        if (!oldIsDesign && !nowIsDesign) {
            ChangedSecrets.Named named = ChangedSecrets.named(old, now);
            return Importer.comparable(imported(named.before()), imported(named.after()));
        }
        Design design = design((oldIsDesign ? old : now).getFirst()).design();
        Imported cluster = imported(oldIsDesign ? now : old);
        tellRuntimeValues(cluster, design);
        Design other = Importer.drifted(design, cluster);
        return oldIsDesign ? List.of(design, other)
                : List.of(RuntimeValues.deployed(other, cluster.design()), RuntimeValues.deployed(design, cluster.design()));
    }

    /// @param alone what a cluster's files say by themselves, the rest being that of the later design; empty for a design file
    /// @param status how the cluster stood, if they say so
    record Earlier(Design design, Optional<Design> alone, Optional<XmlElement> status) {
    }

    /// What a design is compared with: another design, or the files of a cluster.
    Earlier readEarlier(List<String> names, Design later) throws Refusal, IOException, UnusableFileException {
        List<NamedText> texts = texts(names);
        if (DesignText.looksLikeDesign(texts.getFirst().text())) {
            Design design = readOne(names).design();
            return new Earlier(design, Optional.empty(), Optional.empty());
        }
        Imported imported = imported(texts);
        return new Earlier(Importer.drifted(later, imported), Optional.of(imported.design()), Importer.status(texts));
    }

    private Imported imported(List<NamedText> files) throws UnusableFileException {
        Imported imported = Importer.read(files, false);
        tell(files.getFirst().name(), imported.problems());
        return imported;
    }

    /// Reads a design file only.
    ///
    /// @throws Refusal if it is none
    DesignText.Parsed readDesign(String name) throws Refusal, IOException, UnusableFileException {
        NamedText text = texts(name).getFirst();
        if (!DesignText.looksLikeDesign(text.text())) {
            throw noDesign(text.name());
        }
        return parsed(text);
    }

    static Refusal noDesign(String name) {
        return new Refusal(name + " is not a design file. Use 'quorate import' to create a design from a CIB or corosync.conf.");
    }

    private Named design(NamedText text) throws UnusableFileException {
        DesignText.Parsed parsed = parsed(text);
        tell(text.name(), parsed.unmet());
        return new Named(text.name(), parsed.design(), parsed.comments(), List.of(text),
                finding -> Optional.of(located(text.name(), parsed.places().of(finding))));
    }

    private static DesignText.Parsed parsed(NamedText text) throws UnusableFileException {
        try {
            return DesignText.parse(text.name(), text.text());
        } catch (UnusableFileException wrong) {
            throw Misspelt.with(wrong, text);
        }
    }

    private static Location located(String name, Place place) {
        return new Location(name, place.line(), place.column());
    }

    /// Names the values of a cluster that are neither compared with a design nor imported into it.
    void tellRuntimeValues(Imported cluster, Design design) {
        RuntimeValues.note(cluster.design(), design).ifPresent(note -> streams.notes().println(Terminal.line(note)));
    }

    void tell(String name, Imported imported) {
        log.ifPresent(held -> held.omitted(name, imported.omittedLines()));
        tell(name, imported.problems());
    }

    /// Says what has to be known about a file.
    void tell(String name, List<FileProblem> problems) {
        log.ifPresentOrElse(held -> {
            problems.stream().filter(problem -> problem.severity() == Severity.ERROR)
                    .forEach(problem -> held.refused(problem.file().isEmpty() ? name : problem.file()));
            problems.forEach(problem -> held.add(problem.severity(), problem.line(), () -> print(name, List.of(problem))));
        }, () -> print(name, problems));
    }

    private void print(String name, List<FileProblem> problems) {
        problems.stream().filter(problem -> !(usesStatus && problem.isAboutStatus()))
                .forEach(problem -> (problem.severity() == Severity.ERROR ? streams.err() : streams.notes()).println(Commands.line(name, problem)));
    }

    private List<NamedText> texts(String name) throws IOException, UnusableFileException {
        return texts(sources(List.of(name)).getFirst());
    }

    private List<Source> sources(List<String> names) throws IOException, UnusableFileException {
        List<Source> sources = new ArrayList<>();
        for (String name : names) {
            try (ProgressLine progress = new ProgressLine(streams, "reading")) {
                sources.add(name.equals(STANDARD) ? Source.read("standard input", streams.in()) : Source.read(name, progress::show));
            }
        }
        return sources;
    }

    /// The files of one cluster.
    List<NamedText> texts(List<String> names) throws IOException, UnusableFileException {
        return texts(Source.together(sources(names)));
    }

    private List<NamedText> texts(Source source) {
        tell(source.files().getFirst().name(), source.told());
        return source.files();
    }

    /// Makes a new file.
    ///
    /// @throws Refusal if there is one already
    void create(String name, Design design) throws Refusal, IOException {
        if (!name.equals(STANDARD) && Files.exists(Path.of(name))) {
            throw new Refusal(name + " already exists. Choose another name, or delete it first.");
        }
        write(name, Named.fresh(name, design));
    }

    /// @throws Refusal if a file is there that is no design: an import is never overwritten by a design
    void write(String name, Named edited) throws Refusal, IOException {
        Named design = concealment().of(edited);
        String text = DesignText.write(design.design(), design.comments());
        Outputs outputs = outputs(Passwords.of(design.design()));
        if (name.equals(STANDARD)) {
            outputs.writeText(name, text, false);
            return;
        }
        requireDesign(name);
        Path path = Path.of(name);
        if (isInput(path, design.files().stream().map(NamedText::name).toList())) {
            Optional<NamedText> read = design.files().stream().filter(each -> each.name().equals(FileNames.of(path))).findFirst();
            outputs.save(path, read.map(NamedText::text), text);
        } else {
            outputs.writeText(name, text, false);
        }
    }

    /// Whether an existing file is one of the inputs, however it is spelled.
    static boolean isInput(Path file, List<String> inputs) throws IOException {
        for (String input : inputs) {
            if (Files.exists(file) && FileNames.isFile(input) && Files.isSameFile(file, Path.of(input))) {
                return true;
            }
        }
        return false;
    }

    /// @throws Refusal if a file is there that is no design
    void requireDesign(String name) throws Refusal, IOException {
        Path path = Path.of(name);
        if (Files.isDirectory(path) || Files.exists(path) && Files.size(path) > 0 && !DesignFile.isDesign(path)) {
            throw new Refusal(name + " is not a design file and was not overwritten. Specify an output file with -o DESIGN.");
        }
    }
}
