package org.quorate.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.platform.FileNames;
import org.quorate.template.Edition;
import org.quorate.template.Template;
import org.quorate.template.Templates;

/// The files of a lesson: `lesson.yaml`, `start.yaml`, `solution.yaml`, other solutions (`also-NAME.yaml`) and ideas that do not solve it
/// (`trap-NAME.yaml`).
///
/// @param name  that of the folder
/// @param place how messages call the folder
/// @param texts by the names of the files
public record LessonFolder(String name, String place, Map<String, String> texts) {

    public static final String LESSON = "lesson.yaml";
    public static final String START = "start.yaml";
    public static final String SOLUTION = "solution.yaml";

    public LessonFolder {
        texts = Map.copyOf(texts);
    }

    /// Whether a folder has a lesson.
    public static boolean isLesson(Path folder) {
        return Files.isRegularFile(folder.resolve(LESSON));
    }

    /// @throws IOException if it cannot be read; the message is a sentence for users
    public static LessonFolder read(Path folder) throws IOException, UnusableFileException {
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".yaml")).toList()) {
                texts.put(file.getFileName().toString(), DesignFile.readText(file));
            }
        }
        return new LessonFolder(folder.toAbsolutePath().normalize().getFileName().toString(), FileNames.of(folder), texts);
    }

    /// What names it on the command line.
    public String argument() {
        return isOwn() && Lessons.all().stream().noneMatch(each -> each.texts.equals(texts)) ? place : name;
    }

    /// Whether somebody made it who uses the program.
    boolean isOwn() {
        return !place.equals(Lessons.place(name));
    }

    private String path(String file) {
        return place + "/" + file;
    }

    /// @throws UnusableFileException if the lesson has mistakes
    public Lesson lesson() throws UnusableFileException {
        return text().lesson();
    }

    LessonText text() throws UnusableFileException {
        return LessonText.parse(path(LESSON), texts.getOrDefault(LESSON, ""));
    }

    /// The design that learners begin with, as text.
    ///
    /// @throws UnusableFileException if the lesson or the design has mistakes
    public String startText() throws UnusableFileException {
        Optional<Start> made = lesson().start();
        return made.isPresent() ? DesignText.print(start(), Comments.NONE) : texts.getOrDefault(START, "");
    }

    /// The design that learners begin with.
    ///
    /// @throws UnusableFileException if the lesson or the design has mistakes
    public Design start() throws UnusableFileException {
        LessonText text = text();
        Optional<Start> made = text.lesson().start();
        return made.isPresent() ? Planting.of(text, origin(text, made.get()), made.get().plant()) : design(text, START);
    }

    private Design origin(LessonText text, Start start) throws UnusableFileException {
        if (start.design().isPresent()) {
            return design(text, start.design().get());
        }
        Optional<Template> template = start.template().flatMap(Templates::named);
        if (template.isEmpty()) {
            throw text.unusable(text.place("start", "template"),
                    "start needs an existing template or a design. Use 'quorate new' to list the templates.");
        }
        try {
            return template.get().create(start.set(), Edition.LESSON);
        } catch (IllegalArgumentException impossible) {
            throw text.unusable(text.place("start", "set"), String.valueOf(impossible.getMessage()));
        }
    }

    private Design design(LessonText text, String file) throws UnusableFileException {
        if (!texts.containsKey(file)) {
            throw text.unusable(text.place("start", "design"), "The lesson has no file %s.".formatted(file));
        }
        return DesignText.parse(path(file), texts.getOrDefault(file, "")).design();
    }

    /// A design that solves it: that of the author, or the one without the planted faults.
    ///
    /// @throws UnusableFileException if the lesson or the design has mistakes
    public Design solution() throws UnusableFileException {
        LessonText text = text();
        return text.lesson().start().isPresent() && !texts.containsKey(SOLUTION) ? origin(text, text.lesson().start().get())
                : design(text, SOLUTION);
    }

    /// The other designs, by their files' names.
    List<String> attempts() {
        return texts.keySet().stream().filter(file -> file.startsWith("also-") || file.startsWith("trap-")).sorted().toList();
    }

    Design attempt(String file) throws UnusableFileException {
        return design(text(), file);
    }
}
