package org.quorate.lesson;

import java.util.List;
import java.util.Optional;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Elements;

/// Tells a design that was handed in by mistake from one that was made of a lesson's start. The former may meet goals by chance.
public final class Origin {

    private static final double HALF = 0.5;
    private static final double QUARTER = 0.25;

    private Origin() {
    }

    /// What a design is instead, as the rest of a sentence that begins with its file; empty: it is an answer to the lesson.
    ///
    /// @param score a design that solves the lesson in a way of its own is an answer, however much it has changed
    public static Optional<String> other(Design start, Design design, Score score) throws UnusableFileException {
        String title = design.info().title();
        boolean isTitledAlike = !title.isEmpty() && title.equals(start.info().title());
        for (LessonFolder lesson : isTitledAlike || title.isEmpty() ? List.<LessonFolder>of() : Lessons.all()) {
            Design other = lesson.start();
            if (other.info().title().equals(title) && common(other, design) >= HALF) {
                return Optional.of("is the design of lesson " + lesson.name());
            }
        }
        return score.isSolved() || common(start, design) >= (isTitledAlike ? QUARTER : HALF) ? Optional.empty()
                : Optional.of("is not based on the starting design of this lesson");
    }

    /// The share of the larger design's elements that both have alike.
    private static double common(Design one, Design other) {
        Elements ones = one.topology().elements();
        Elements others = other.topology().elements();
        return ones.stream().filter(element -> others.find(element.id()).filter(element::equals).isPresent()).count()
                / (double) Math.max(1, Math.max(ones.size(), others.size()));
    }
}
