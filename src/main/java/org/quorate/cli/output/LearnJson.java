package org.quorate.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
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

/// For programs.
record LearnJson(PrintStream out) implements LearnReport {

    @Override
    public void lessons(List<LessonFolder> lessons, Set<String> solved) throws IOException, UnusableFileException {
        List<Lesson> read = new ArrayList<>();
        for (LessonFolder folder : lessons) {
            read.add(folder.lesson());
        }
        Json.write(out, json -> {
            json.writeStartArray();
            for (int i = 0; i < read.size(); i++) {
                json.writeStartObject();
                head(json, lessons.get(i), read.get(i));
                json.writeBooleanField("solved", solved.contains(lessons.get(i).name()));
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private static void head(JsonGenerator json, LessonFolder folder, Lesson lesson) throws IOException {
        json.writeStringField("name", folder.name());
        json.writeStringField("lesson", lesson.title());
        json.writeNumberField("minutes", lesson.minutes());
        json.writeStringField("learn", lesson.learn());
    }

    @Override
    public void task(LessonFolder folder, Lesson lesson) throws IOException {
        Json.write(out, json -> {
            json.writeStartObject();
            head(json, folder, lesson);
            json.writeArrayFieldStart("steps");
            for (Step step : lesson.steps()) {
                json.writeStartObject();
                switch (step) {
                    case Step.Read read -> json.writeStringField("read", read.text());
                    case Step.Ask ask -> json.writeStringField("ask", ask.question());
                    case Step.Solve solve -> json.writeStringField("solve", solve.text());
                }
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    @Override
    public void score(Lesson lesson, Design start, Scored design) throws IOException {
        Json.write(out, json -> scored(json, lesson, design));
    }

    @Override
    public void table(Lesson lesson, List<Scored> designs) throws IOException {
        Json.write(out, json -> {
            json.writeStartObject();
            json.writeStringField("lesson", lesson.title());
            json.writeArrayFieldStart("designs");
            for (Scored each : designs) {
                scored(json, lesson, each);
            }
            json.writeEndArray();
            json.writeArrayFieldStart("missed");
            for (Missed missed : Missed.of(designs)) {
                json.writeStartObject();
                json.writeStringField("goal", missed.goal());
                json.writeNumberField("times", missed.times());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void scored(JsonGenerator json, Lesson lesson, Scored design) throws IOException {
        json.writeStartObject();
        json.writeStringField("lesson", lesson.title());
        json.writeStringField("design", design.file());
        json.writeBooleanField("solved", design.isSolved());
        if (design.score().isPresent()) {
            Score score = design.score().get();
            json.writeNumberField("points", score.points());
            json.writeNumberField("of", score.of());
            json.writeNumberField("changes", score.changes());
            json.writeArrayFieldStart("goals");
            for (Goal goal : score.goals()) {
                json.writeStartObject();
                json.writeStringField("goal", goal.text());
                json.writeBooleanField("met", goal.isMet());
                json.writeStringField("actual", goal.actual().orElse(null));
                json.writeEndObject();
            }
            json.writeEndArray();
        } else {
            json.writeStringField("trouble", design.trouble());
        }
        json.writeEndObject();
    }
}
