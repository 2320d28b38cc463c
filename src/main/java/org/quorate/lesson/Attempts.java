package org.quorate.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.designfile.AtomicWrite;

/// Keeps how far somebody has come in each lesson, with the design that was made of its first one.
///
/// @param progress which lessons are solved
public record Attempts(Path folder, Progress progress) {

    /// A lesson that does not come with the program begins anew when its author has changed it.
    private static String name(LessonFolder lesson) {
        return lesson.isOwn() ? lesson.name() + "-" + Integer.toHexString(lesson.texts().hashCode()) : lesson.name();
    }

    /// Where the learner's design is kept.
    public Path design(LessonFolder lesson) {
        return folder.resolve(name(lesson) + ".yaml");
    }

    private Path state(LessonFolder lesson) {
        return folder.resolve(name(lesson) + ".attempt");
    }

    /// Empty: the lesson begins, also where nothing usable is kept.
    public Optional<Attempt> find(LessonFolder lesson) {
        try {
            return Files.exists(design(lesson)) ? parse(Files.readAllLines(state(lesson))) : Optional.empty();
        } catch (IOException | NumberFormatException unusable) {
            return Optional.empty();
        }
    }

    private static Optional<Attempt> parse(List<String> lines) {
        return lines.size() < 3 ? Optional.empty()
                : Optional.of(new Attempt(Integer.parseInt(lines.get(0)),
                        Arrays.stream(lines.get(1).split(" ")).filter(word -> !word.isEmpty()).map("right"::equals).toList(),
                        Integer.parseInt(lines.get(2))));
    }

    /// @throws IOException if it cannot be kept; the message is a sentence for users
    public void keep(LessonFolder lesson, Attempt attempt) throws IOException {
        Files.createDirectories(folder);
        AtomicWrite.replace(state(lesson), "%d\n%s\n%d\n".formatted(attempt.step(),
                attempt.predictions().stream().map(right -> right ? "right" : "wrong").collect(Collectors.joining(" ")), attempt.hints()));
    }

    /// Writes the first design of a lesson, from which it begins anew.
    ///
    /// @throws IOException if it cannot be written; the message is a sentence for users
    public void begin(LessonFolder lesson, String start) throws IOException {
        Files.createDirectories(folder);
        AtomicWrite.replace(design(lesson), start);
        keep(lesson, Attempt.NONE);
    }
}
