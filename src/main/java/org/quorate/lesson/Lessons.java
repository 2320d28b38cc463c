package org.quorate.lesson;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.finding.UnusableFileException;
import org.quorate.platform.FileNames;

/// The lessons that come with the program, in their order.
public final class Lessons {

    private static final String RESOURCE = "/lessons";

    private Lessons() {
    }

    /// All of them.
    public static List<LessonFolder> all() {
        try {
            URI place = Objects.requireNonNull(Lessons.class.getResource(RESOURCE)).toURI();
            if (!"jar".equals(place.getScheme())) {
                return read(Path.of(place));
            }
            URI jar = ((JarURLConnection) place.toURL().openConnection()).getJarFileURL().toURI();
            try (FileSystem files = FileSystems.newFileSystem(Path.of(jar))) {
                return read(files.getPath(RESOURCE));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (URISyntaxException | UnusableFileException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static List<LessonFolder> read(Path folder) throws IOException, UnusableFileException {
        List<LessonFolder> lessons = new ArrayList<>();
        try (Stream<Path> folders = Files.list(folder)) {
            for (Path each : folders.filter(LessonFolder::isLesson).sorted().toList()) {
                LessonFolder read = LessonFolder.read(each);
                lessons.add(new LessonFolder(read.name(), place(read.name()), read.texts()));
            }
        }
        return lessons;
    }

    /// How messages call the folder of one of them.
    static String place(String name) {
        return "lessons/" + name;
    }

    /// A lesson by its number, name, title or folder.
    ///
    /// @throws IOException           if the folder cannot be read; the message is a sentence for users
    /// @throws UnusableFileException if a file in the folder is no text
    public static Optional<LessonFolder> named(String name) throws IOException, UnusableFileException {
        Optional<Path> folder = FileNames.path(name).filter(LessonFolder::isLesson);
        if (folder.isPresent()) {
            return Optional.of(LessonFolder.read(folder.get()));
        }
        String number = name.matches("[0-9]") ? "0" + name : name;
        return all().stream()
                .filter(lesson -> lesson.name().equals(name) || lesson.name().startsWith(number + "-") || isTitled(lesson, name))
                .findFirst();
    }

    private static boolean isTitled(LessonFolder folder, String title) {
        try {
            return folder.lesson().title().equalsIgnoreCase(title);
        } catch (UnusableFileException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// The lesson that follows. None follows the last one, or one that does not come with the program.
    public static Optional<LessonFolder> after(LessonFolder lesson) {
        return all().stream().dropWhile(each -> !each.name().equals(lesson.name())).skip(1).findFirst();
    }
}
