package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Goal;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Score;
import org.quorate.model.Design;

/// What `quorate learn` says, for people, programs and spreadsheets.
public interface LearnReport {

    enum Format {
        text,
        json,
        csv
    }

    /// A design of a learner.
    ///
    /// @param score   empty: it has none
    /// @param trouble why it has none, in a few words
    record Scored(String file, Optional<Score> score, String trouble) {

        public static Scored of(String file, Score score) {
            return new Scored(file, Optional.of(score), "");
        }

        public static Scored unusable(String file) {
            return new Scored(file, Optional.empty(), "cannot be used");
        }

        public static Scored mistaken(String file) {
            return new Scored(file, Optional.empty(), "wrong file");
        }

        public boolean isSolved() {
            return score.filter(Score::isSolved).isPresent();
        }
    }

    /// A goal that some of a class have missed.
    record Missed(String goal, int times) {

        /// The most missed one first.
        public static List<Missed> of(List<Scored> designs) {
            Map<String, Integer> times = new LinkedHashMap<>();
            designs.stream().flatMap(each -> each.score().stream()).flatMap(score -> score.missed().stream())
                    .forEach(goal -> times.merge(goal.explained(), 1, Integer::sum));
            return times.entrySet().stream().map(entry -> new Missed(entry.getKey(), entry.getValue()))
                    .sorted(Comparator.comparingInt(Missed::times).reversed()).toList();
        }
    }

    /// All goals, in the order of the lesson.
    static List<String> goals(List<Scored> designs) {
        return designs.stream().flatMap(each -> each.score().stream()).flatMap(score -> score.goals().stream()).map(Goal::explained)
                .distinct().toList();
    }

    public static LearnReport of(Format format, PrintStream out) {
        return switch (format) {
            case text -> new LearnText(out);
            case json -> new LearnJson(out);
            case csv -> new LearnCsv(out);
        };
    }

    /// @param solved the names of those that are
    void lessons(List<LessonFolder> lessons, Set<String> solved) throws UnusableFileException;

    void task(LessonFolder folder, Lesson lesson) throws UnusableFileException;

    /// @param start the design that the learner began with
    void score(Lesson lesson, Design start, Scored design);

    /// Of a class.
    void table(Lesson lesson, List<Scored> designs);
}
