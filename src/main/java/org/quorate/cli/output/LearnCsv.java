package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Score;
import org.quorate.lesson.Step;
import org.quorate.model.Design;

/// For spreadsheets, as RFC 4180 has it.
public record LearnCsv(PrintStream out) implements LearnReport {

    private static final String FORMULA = "=+-@\t\r";

    @Override
    public void lessons(List<LessonFolder> lessons, Set<String> solved) throws UnusableFileException {
        row("lesson", "title", "minutes", "solved", "learn");
        for (LessonFolder folder : lessons) {
            Lesson lesson = folder.lesson();
            row(folder.name(), lesson.title(), Integer.toString(lesson.minutes()), yes(solved.contains(folder.name())), lesson.learn());
        }
    }

    @Override
    public void task(LessonFolder folder, Lesson lesson) {
        row("step", "text");
        lesson.steps().forEach(step -> {
            switch (step) {
                case Step.Read read -> row("read", read.text());
                case Step.Ask ask -> row("ask", ask.question());
                case Step.Solve solve -> row("solve", solve.text());
            }
        });
    }

    @Override
    public void score(Lesson lesson, Design start, Scored design) {
        rows(List.of(design), LearnReport.goals(List.of(design)));
    }

    @Override
    public void table(Lesson lesson, List<Scored> designs) {
        List<String> goals = LearnReport.goals(designs);
        rows(designs, goals);
        List<Missed> missed = Missed.of(designs);
        row(Stream.concat(Stream.of("missed by", "", "", "", ""), goals.stream()
                .map(goal -> Integer.toString(missed.stream().filter(each -> each.goal().equals(goal)).mapToInt(Missed::times).sum()))));
    }

    private void rows(List<Scored> designs, List<String> goals) {
        row(Stream.concat(Stream.of("design", "solved", "points", "of", "changes"), goals.stream()));
        for (Scored each : designs) {
            Stream<String> result = each.score()
                    .map(score -> Stream.of(each.file(), yes(score.isSolved()), Integer.toString(score.points()),
                            Integer.toString(score.of()), Integer.toString(score.changes())))
                    .orElseGet(() -> Stream.of(each.file(), each.trouble(), "", "", ""));
            row(Stream.concat(result, goals.stream().map(goal -> each.score().map(score -> met(score, goal)).orElse(""))));
        }
    }

    /// Empty where the design was not asked for it.
    private static String met(Score score, String goal) {
        return score.goals().stream().filter(each -> each.explained().equals(goal)).findFirst().map(each -> yes(each.isMet())).orElse("");
    }

    private static String yes(boolean holds) {
        return holds ? "yes" : "no";
    }

    private void row(String... cells) {
        row(Stream.of(cells));
    }

    private void row(Stream<String> cells) {
        out.print(line(cells) + "\r\n");
    }

    public static String line(Stream<String> cells) {
        return CSVFormat.RFC4180.format(cells.map(LearnCsv::cell).toArray());
    }

    /// An apostrophe keeps a spreadsheet from taking a name for a formula.
    private static String cell(String text) {
        String safe = Terminal.line(text).strip();
        return !safe.isEmpty() && FORMULA.indexOf(safe.charAt(0)) >= 0 ? "'" + safe : safe;
    }
}
