package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.output.LearnReport;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.Passwords;
import org.quorate.finding.Similar;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Draft;
import org.quorate.lesson.Judge;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Lessons;
import org.quorate.lesson.Origin;
import org.quorate.lesson.Progress;
import org.quorate.lesson.Proof;
import org.quorate.lesson.Score;
import org.quorate.model.Design;
import org.quorate.platform.DesignNames;
import org.quorate.platform.FileNames;
import org.quorate.text.Count;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate learn`
@Command(
        name = "learn",
        description = "List lessons, start a lesson, or score solutions.",
        mixinStandardHelpOptions = true)
final class LearnCommand implements Callable<Integer> {

    /// @see LearnReport
    private final Streams streams;
    private final DesignFiles files;
    private final Progress progress;

    @Parameters(index = "0", arity = "0..1", paramLabel = "LESSON",
            description = "The lesson's number, name or folder. Omit it to list the lessons.")
    private @Nullable String name;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "DESIGN",
            description = "Solutions, or a folder of solutions. One solution gets a result for each goal; several get one line each.")
    private List<String> designs = List.of();

    @Option(names = "-o", paramLabel = "FILE", description = "Write the lesson's starting design to this file.")
    private @Nullable String output;

    @Option(names = "--prove",
            description = "For authors: verify that the solution and also-* designs meet the goals, "
                    + "and that the start and trap-* designs do not (default: all lessons).")
    private boolean prove;

    @Option(names = "--draft",
            description = "For authors: create a lesson in the new folder -o from a faulty design and its corrected version.")
    private boolean draft;

    @Option(names = "--format", defaultValue = "text", description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private LearnReport.Format format = LearnReport.Format.text;

    LearnCommand(Streams streams, DesignFiles files, Progress progress) {
        this.progress = progress;
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        List<String> all = Stream.concat(Stream.ofNullable(name), designs.stream()).toList();
        if (prove) {
            return proven(all);
        }
        if (draft) {
            draft(all);
            return ExitCode.FINE;
        }
        LearnReport report = LearnReport.of(format, streams.out());
        if (name == null) {
            report.lessons(Lessons.all(), progress.solved());
            return ExitCode.FINE;
        }
        LessonFolder folder = folder(name);
        if (output != null) {
            start(folder, output);
            return ExitCode.FINE;
        }
        Lesson lesson = folder.lesson();
        if (designs.isEmpty()) {
            report.task(folder, lesson);
            return ExitCode.FINE;
        }
        Design start = folder.start();
        List<LearnReport.Scored> scored = scored(folder, start, new Judge(lesson, start));
        if (scored.size() > 1 || !scored.getFirst().file().equals(designs.getFirst())) {
            report.table(lesson, scored);
        } else {
            report.score(lesson, start, scored.getFirst());
            if (scored.getFirst().isSolved()) {
                progress.add(folder);
            }
        }
        return scored.stream().anyMatch(each -> each.score().isEmpty()) ? ExitCode.UNUSABLE
                : scored.stream().allMatch(LearnReport.Scored::isSolved) ? ExitCode.FINE : ExitCode.FOUND;
    }

    private int proven(List<String> names) throws Refusal, IOException, UnusableFileException {
        List<LessonFolder> folders = names.isEmpty() ? Lessons.all() : new ArrayList<>();
        for (String each : names) {
            folders.add(folder(each));
        }
        int right = 0;
        for (LessonFolder folder : folders) {
            Proof proof = Proof.of(folder);
            streams.out()
                    .println(Terminal.line("%s: %s (%d min)".formatted(folder.name(), proof.lesson().title(), proof.lesson().minutes())));
            proof.steps().forEach(step -> streams.out().println(Terminal.line((step.isRight() ? "  ok     " : "  WRONG  ") + step.text())));
            files.tell(proof.file(), proof.problems());
            right += proof.isProven() ? 1 : 0;
        }
        streams.out().println("%d of %s verified".formatted(right, Count.of(folders.size(), "lesson", "lessons")));
        return right == folders.size() ? ExitCode.FINE : ExitCode.FOUND;
    }

    private void draft(List<String> pair) throws Refusal, IOException, UnusableFileException {
        if (pair.size() != 2 || output == null) {
            throw new Refusal("--draft needs a faulty design, its corrected version, and a new folder (-o FOLDER).");
        }
        Path folder = Path.of(output);
        if (Files.exists(folder)) {
            throw new Refusal(output + " already exists. Choose another name, or delete it first.");
        }
        DesignText.Parsed broken = files.readDesign(pair.get(0));
        DesignText.Parsed good = files.readDesign(pair.get(1));
        try {
            String lesson = Draft.of(broken.design(), good.design()).text();
            Files.createDirectories(folder);
            DesignFile.writeText(folder.resolve("lesson.yaml"), lesson, Passwords.NONE);
            DesignFile.writeText(folder.resolve("start.yaml"), broken.comments().text(), Passwords.of(broken.design()));
            DesignFile.writeText(folder.resolve("solution.yaml"), good.comments().text(), Passwords.of(good.design()));
            streams.err().println(Terminal.line(
                    "Replace the placeholders in capitals in %s. Then run: quorate learn --prove %s"
                            .formatted(folder.resolve("lesson.yaml"), folder)));
        } catch (IllegalArgumentException alike) {
            throw new Refusal(String.valueOf(alike.getMessage()));
        }
    }

    private static LessonFolder folder(String name) throws Refusal, IOException, UnusableFileException {
        return Lessons.named(name)
                .orElseThrow(() -> new Refusal("Lesson %s does not exist.%s Use 'quorate learn' to list the lessons.".formatted(name,
                        Similar.hint(name, Lessons.all().stream().map(LessonFolder::name).toList()))));
    }

    private void start(LessonFolder folder, String file) throws Refusal, IOException, UnusableFileException {
        if (!file.equals(DesignFiles.STANDARD) && Files.exists(Path.of(file))) {
            throw new Refusal(file + " already exists. Choose another name, or delete it first.");
        }
        files.outputs(Passwords.of(folder.start())).writeText(file, folder.startText(), false);
    }

    /// What cannot be used is said, and the others are scored.
    private List<LearnReport.Scored> scored(LessonFolder folder, Design start, Judge judge) throws IOException {
        List<LearnReport.Scored> scored = new ArrayList<>();
        for (String file : handedIn()) {
            try {
                Design design = files.readDesign(file).design();
                Score score = judge.score(design);
                Optional<String> other = Origin.other(start, design, score);
                other.ifPresent(what -> Commands
                        .ended(new Refusal("%s %s, so it gets no points. Use 'quorate learn %s -o FILE' to get the starting design."
                                .formatted(file, what, folder.argument())), streams));
                scored.add(other.isPresent() ? LearnReport.Scored.mistaken(file) : LearnReport.Scored.of(file, score));
            } catch (IOException | UnusableFileException | Refusal wrong) {
                Commands.ended(wrong, streams);
                scored.add(LearnReport.Scored.unusable(file));
            }
        }
        return scored;
    }

    /// A folder stands for the design files in it. One without any may hold the files of a cluster.
    private List<String> handedIn() throws IOException {
        List<String> all = new ArrayList<>();
        for (String given : designs) {
            try (Stream<Path> inside =
                    FileNames.path(given).filter(Files::isDirectory).isPresent() ? Files.list(Path.of(given)) : Stream.empty()) {
                Map<Boolean, List<String>> found = inside.filter(file -> !file.getFileName().toString().startsWith(".")).map(FileNames::of)
                        .sorted().collect(Collectors.partitioningBy(DesignNames::matches));
                List<String> answers = found.getOrDefault(true, List.of());
                all.addAll(answers.isEmpty() ? List.of(given) : answers);
                found.getOrDefault(false, List.of()).stream().filter(_ -> !answers.isEmpty()).forEach(file -> streams.err()
                        .println(Terminal.line(
                                "quorate: Skipped %s, because its name does not end in .yaml. To score the file, specify it by name."
                                        .formatted(file))));
            }
        }
        return all;
    }
}
