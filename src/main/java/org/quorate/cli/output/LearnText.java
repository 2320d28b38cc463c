package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Checklist;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Score;
import org.quorate.lesson.Step;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.text.Count;

/// For people.
record LearnText(PrintStream out) implements LearnReport {

    private static final int WIDTH = 100;

    @Override
    public void lessons(List<LessonFolder> lessons, Set<String> solved) throws UnusableFileException {
        for (LessonFolder folder : lessons) {
            Lesson lesson = folder.lesson();
            line("%s  %-34s %-6s  %s".formatted(folder.name().substring(0, 2), lesson.title(),
                    solved.contains(folder.name()) ? "solved" : "%2d min".formatted(lesson.minutes()), lesson.learn()));
        }
    }

    @Override
    public void task(LessonFolder folder, Lesson lesson) {
        line("%s (%d min)".formatted(lesson.title(), lesson.minutes()));
        paragraph("", lesson.learn());
        int question = 0;
        for (Step step : lesson.steps()) {
            switch (step) {
                case Step.Read read -> paragraph("", read.text());
                case Step.Ask ask -> paragraph("Question %d: ".formatted(++question), ask.question());
                case Step.Solve solve -> paragraph("Task: ", solve.text());
            }
        }
        String locked = lesson.lock().isEmpty() ? "" : " Do not change %s.".formatted(String.join(", ", lesson.lock()));
        paragraph("", lesson.goals().conditions() + locked);
        out.println();
        line("quorate learn %s -o mine.yaml   writes the starting design".formatted(folder.argument()));
        line("quorate learn %s mine.yaml      checks your design against the goals".formatted(folder.argument()));
    }

    private void paragraph(String before, String text) {
        out.println();
        StringBuilder line = new StringBuilder(before);
        for (String word : text.strip().split("\\s+")) {
            if (line.length() + word.length() > WIDTH) {
                line(line.toString().stripTrailing());
                line.setLength(0);
            }
            line.append(word).append(' ');
        }
        line(line.toString().stripTrailing());
    }

    @Override
    public void score(Lesson lesson, Design start, Scored design) {
        design.score().ifPresent(score -> goals(lesson, start, score));
    }

    private void goals(Lesson lesson, Design start, Score score) {
        line("%s, %d of %d points, %s".formatted(score.isSolved() ? "Solved" : "Not solved", score.points(), score.of(),
                Count.of(score.changes(), "change")));
        score.consequence().ifPresent(consequence -> paragraph("Reason: ", consequence + "."));
        out.println();
        Checklist.of(lesson, score).forEach(item -> line(
                (item.isMet() ? "met      " : "NOT MET  ") + item.text()
                        + (item.instead().isEmpty() ? "" : " (%s)".formatted(item.instead()))));
        if (score.isSolved()) {
            lesson.questions().forEach(question -> paragraph("", question.question().strip() + " " + answer(lesson, start, question)));
            paragraph("", lesson.end());
        }
    }

    private static String answer(Lesson lesson, Design start, Step.Ask question) {
        try {
            return question.then(lesson.played(question, start));
        } catch (UnclearEventException unclear) {
            return String.valueOf(unclear.getMessage());
        }
    }

    @Override
    public void table(Lesson lesson, List<Scored> designs) {
        List<Missed> missed = Missed.of(designs);
        List<String> goals = LearnReport.goals(designs);
        String columns = "%-" + Math.max("design".length(), designs.stream().mapToInt(each -> each.file().length()).max().orElse(0))
                + "s  %-14s  %10s  %s";
        line("%s: solved by %d of %d.".formatted(lesson.title(), designs.stream().filter(Scored::isSolved).count(), designs.size()));
        out.println();
        line(columns.formatted("design", "result", "points", "goals missed"));
        for (Scored each : designs) {
            line(each.score().map(score -> columns.formatted(each.file(), score.isSolved() ? "solved" : "not solved",
                    score.points() + " of " + score.of(), score.missed().stream().map(goal -> goals.indexOf(goal.explained()) + 1).sorted()
                            .map(String::valueOf).collect(Collectors.joining(" "))))
                    .orElseGet(() -> columns.formatted(each.file(), each.trouble(), "", "")).stripTrailing());
        }
        if (!missed.isEmpty()) {
            out.println();
            line("goal  missed by  (most missed first)");
            missed.forEach(each -> line("%4d  %9d  %s".formatted(goals.indexOf(each.goal()) + 1, each.times(), each.goal())));
        }
    }

    private void line(String text) {
        out.println(Terminal.line(text));
    }
}
