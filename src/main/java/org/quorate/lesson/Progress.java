package org.quorate.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.designfile.AtomicWrite;

/// Which lessons somebody has solved.
///
/// @param file a name a line; empty: nothing is kept
public record Progress(Optional<Path> file) {

    /// The names of the lessons.
    ///
    /// @throws IOException if the file cannot be read
    public Set<String> solved() throws IOException {
        return file.isPresent() && Files.exists(file.get()) ? new TreeSet<>(Files.readAllLines(file.get())) : Set.of();
    }

    /// @throws IOException if it cannot be kept; the message is a sentence for users
    public void add(LessonFolder lesson) throws IOException {
        Set<String> all = new TreeSet<>(solved());
        if (file.isPresent() && all.add(lesson.name())) {
            Files.createDirectories(file.get().toAbsolutePath().getParent());
            AtomicWrite.replace(file.get(), String.join("\n", all) + "\n");
        }
    }
}
