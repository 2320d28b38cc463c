package org.quorate.lesson;

import java.util.Optional;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// Tells a design that was handed in by mistake from one that was made of a lesson's start. The former may meet goals by chance.
public final class Origin {

    private Origin() {
    }

    /// What a design is instead, as the rest of a sentence that begins with its file; empty: it is an answer to the lesson.
    ///
    /// @param score a design that solves the lesson in a way of its own is an answer, however much it has changed
    public static Optional<String> other(Design start, Design design, Score score) throws UnusableFileException {
        String title = design.info().title();
        if (!title.isEmpty() && title.equals(start.info().title())) {
            return Optional.empty();
        }
        for (LessonFolder lesson : Lessons.all()) {
            if (!title.isEmpty() && lesson.start().info().title().equals(title)) {
                return Optional.of("is the design of lesson " + lesson.name());
            }
        }
        long kept = start.topology().elements().stream()
                .filter(element -> design.topology().find(element.id()).filter(element::equals).isPresent()).count();
        return score.isSolved() || 2 * kept >= Math.max(start.topology().elements().size(), design.topology().elements().size())
                ? Optional.empty()
                : Optional.of("has little in common with the first design of this lesson");
    }
}
