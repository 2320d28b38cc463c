package org.quorate.app.mode.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.layout.Region;
import org.quorate.app.mode.Caption;
import org.quorate.app.mode.Playback;
import org.quorate.app.mode.whatif.timeline.TimelineBar;
import org.quorate.lesson.Question;
import org.quorate.lesson.Step;
import org.quorate.text.Markdown;

/// A lesson in a presentation. Stepping forward answers a question, plays what follows, and goes on to the lesson's next step.
record LessonPlayback(Course course, TimelineBar timeline, Optional<Region> aside) implements Playback {

    @Override
    public Caption caption() {
        return switch (course.step()) {
            case Step.Read read -> new Caption(plain(read.text()), "");
            case Step.Ask ask -> course.isAsking() ? new Caption(plain(ask.question()), choices())
                    : new Caption(plain(course.posed().orElseThrow().then()), timeline.presentStep());
            case Step.Solve _ when course.isReplaying() ->
                    new Caption("Solved. " + course.replay().orElseThrow().verdict(), timeline.presentStep());
            case Step.Solve solve -> course.isSolved() ? new Caption("Solved. " + plain(course.lesson().end()), "")
                    : new Caption(plain(solve.text()), "Press Esc to edit the design.");
        };
    }

    private static String plain(String text) {
        return Markdown.plain(text.strip()).replaceAll("\\s+", " ");
    }

    private String choices() {
        Question question = course.posed().orElseThrow().question();
        List<String> parts = new ArrayList<>();
        course.objection().ifPresent(objection -> parts.add("Incorrect. " + objection + " Try again, or step forward to show the answer."));
        for (int i = 0; i < question.choices().size(); i++) {
            String key = question.keys().get(i);
            parts.add((key.isEmpty() ? "" : "[" + key + "] ") + question.choices().get(i));
        }
        if (!course.answer().isEmpty() && course.objection().isEmpty()) {
            parts.add("Press Enter to answer: " + String.join(", ", course.answer()));
        }
        return String.join(" · ", parts);
    }

    @Override
    public boolean hasSteps() {
        return !(course.step() instanceof Step.Solve) || course.isReplaying();
    }

    @Override
    public void step(int by) {
        if (course.isAsking()) {
            if (by > 0) {
                answer();
            }
        } else if (by > 0 && timeline.isAtEnd() && course.isReplaying()) {
            course.showReplay(false);
        } else if (by > 0 && timeline.isAtEnd()) {
            course.next();
        } else {
            timeline.step(by);
        }
    }

    private void answer() {
        if (course.objection().isPresent()) {
            course.reveal();
        } else {
            course.give();
        }
    }

    @Override
    public void start() {
        timeline.start();
    }

    @Override
    public void end() {
        timeline.end();
    }

    @Override
    public void playOrPause() {
        timeline.playOrPause();
    }

    @Override
    public boolean isPlaying() {
        return timeline.isPlaying();
    }
}
