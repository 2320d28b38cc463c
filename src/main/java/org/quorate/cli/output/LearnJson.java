package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Goal;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Score;
import org.quorate.lesson.Step;
import org.quorate.model.Design;
import tools.jackson.core.JsonGenerator;

/// For programs.
record LearnJson(PrintStream out) implements LearnReport {

    @Override
    public void lessons(List<LessonFolder> lessons, Set<String> solved) throws UnusableFileException {
        List<Lesson> read = new ArrayList<>();
        for (LessonFolder folder : lessons) {
            read.add(folder.lesson());
        }
        Json.write(out, json -> {
            json.writeStartArray();
            for (int i = 0; i < read.size(); i++) {
                json.writeStartObject();
                head(json, lessons.get(i), read.get(i));
                json.writeBooleanProperty("solved", solved.contains(lessons.get(i).name()));
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private static void head(JsonGenerator json, LessonFolder folder, Lesson lesson) {
        json.writeStringProperty("name", folder.name());
        json.writeStringProperty("lesson", lesson.title());
        json.writeNumberProperty("minutes", lesson.minutes());
        json.writeStringProperty("learn", lesson.learn());
    }

    @Override
    public void task(LessonFolder folder, Lesson lesson) {
        Json.write(out, json -> {
            json.writeStartObject();
            head(json, folder, lesson);
            json.writeArrayPropertyStart("steps");
            for (Step step : lesson.steps()) {
                json.writeStartObject();
                switch (step) {
                    case Step.Read read -> json.writeStringProperty("read", read.text());
                    case Step.Ask ask -> json.writeStringProperty("ask", ask.question());
                    case Step.Solve solve -> json.writeStringProperty("solve", solve.text());
                }
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    @Override
    public void score(Lesson lesson, Design start, Scored design) {
        Json.write(out, json -> scored(json, lesson, design));
    }

    @Override
    public void table(Lesson lesson, List<Scored> designs) {
        Json.write(out, json -> {
            json.writeStartObject();
            json.writeStringProperty("lesson", lesson.title());
            json.writeArrayPropertyStart("designs");
            for (Scored each : designs) {
                scored(json, lesson, each);
            }
            json.writeEndArray();
            json.writeArrayPropertyStart("missed");
            for (Missed missed : Missed.of(designs)) {
                json.writeStartObject();
                json.writeStringProperty("goal", missed.goal());
                json.writeNumberProperty("times", missed.times());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void scored(JsonGenerator json, Lesson lesson, Scored design) {
        json.writeStartObject();
        json.writeStringProperty("lesson", lesson.title());
        json.writeStringProperty("design", design.file());
        json.writeBooleanProperty("solved", design.isSolved());
        if (design.score().isPresent()) {
            Score score = design.score().get();
            json.writeNumberProperty("points", score.points());
            json.writeNumberProperty("of", score.of());
            json.writeNumberProperty("changes", score.changes());
            json.writeArrayPropertyStart("goals");
            for (Goal goal : score.goals()) {
                json.writeStartObject();
                json.writeStringProperty("goal", goal.text());
                json.writeBooleanProperty("met", goal.isMet());
                json.writeStringProperty("actual", goal.actual().orElse(null));
                json.writeEndObject();
            }
            json.writeEndArray();
        } else {
            json.writeStringProperty("trouble", design.trouble());
        }
        json.writeEndObject();
    }
}
