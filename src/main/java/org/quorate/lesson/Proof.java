package org.quorate.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Place;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.Similar;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Resource;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.text.Count;

/// Whether a lesson holds what it promises: its start misses the goals, its solutions meet them, and wrong ideas do not.
///
/// @param steps    what was tried, in order
/// @param problems what is wrong, with its place in `lesson.yaml`
public record Proof(Lesson lesson, String file, List<Line> steps, List<FileProblem> problems) {

    private static final String ANY = Scenario.Expectation.ANY;

    public Proof {
        steps = List.copyOf(steps);
        problems = List.copyOf(problems);
    }

    /// Something that was tried.
    public record Line(boolean isRight, String text) {}

    public boolean isProven() {
        return problems.stream().noneMatch(problem -> problem.severity() == Severity.ERROR) && steps.stream().allMatch(Line::isRight);
    }

    /// @throws UnusableFileException if the lesson or one of its designs cannot be read
    public static Proof of(LessonFolder folder) throws UnusableFileException {
        return new Trial(folder).proof();
    }

    private static final class Trial {

        private final LessonFolder folder;
        private final LessonText text;
        private final Design start;
        private final Design solution;
        private final List<Line> steps = new ArrayList<>();
        private final List<FileProblem> problems = new ArrayList<>();

        Trial(LessonFolder folder) throws UnusableFileException {
            this.folder = folder;
            text = folder.text();
            start = folder.start();
            solution = folder.solution();
        }

        Proof proof() throws UnusableFileException {
            Judge judge = new Judge(text.lesson(), start);
            Score first = judge.score(start);
            steps.add(new Line(!first.isSolved() && first.points() == 0 && first.of() > 0, told("start", first)));
            if (first.isSolved()) {
                problem(text.place("goals"), "The starting design already meets all goals. Add a fault or a goal.");
            } else if (first.of() == 0) {
                problem(text.place("goals"),
                        "No goal earns points. Add a rule to gone, or a scenario result that the starting design does not meet.");
            }
            if (text.lesson().steps().isEmpty() || !(text.lesson().steps().getLast() instanceof Step.Solve)) {
                problem(text.place("steps"), "The last step is not a task, so learners cannot finish. Add a solve step at the end.");
            }
            expectations();
            locks();
            attempt(judge, "solution", solution, true);
            for (String file : folder.attempts()) {
                attempt(judge, file.replaceFirst("\\.yaml$", ""), folder.attempt(file), file.startsWith("also-"));
            }
            questions();
            unwritten(text.root());
            return new Proof(text.lesson(), text.name(), steps, problems);
        }

        private void unwritten(Node node) {
            switch (node) {
                case Mapping mapping -> mapping.entries().forEach(entry -> unwritten(entry.value()));
                case Sequence sequence -> sequence.items().forEach(this::unwritten);
                case Scalar scalar -> {
                    if (Draft.Texts.isUnwritten(scalar.text())) {
                        problems.add(new FileProblem(Severity.WARNING, node.place().line(), node.place().column(),
                                "Learners would read \"%s\". Replace the placeholder in capitals with your own text."
                                        .formatted(scalar.text())));
                    }
                }
            }
        }

        private void problem(Place at, String message) {
            problems.add(text.problem(at, message));
        }

        private void attempt(Judge judge, String name, Design design, boolean isRight) {
            Score score = judge.score(design);
            steps.add(new Line(score.isSolved() == isRight, told(name, score)));
        }

        private static String told(String name, Score score) {
            String missed = score.missed().stream().map(goal -> "%s (%s)".formatted(goal.text(), goal.actual().orElse("")))
                    .collect(Collectors.joining("; "));
            return "%s: %s, %d of %d points, %s%s".formatted(name, score.isSolved() ? "solved" : "not solved", score.points(), score.of(),
                    Count.of(score.changes(), "change"), missed.isEmpty() ? "" : "; missed: " + missed);
        }

        /// What speaks of things that neither the start nor the solution has can never come true.
        private void expectations() {
            List<Scenario> scenarios = text.lesson().scenarios();
            for (int i = 0; i < scenarios.size(); i++) {
                Scenario.Expectation expected = scenarios.get(i).expected();
                int scenario = i;
                for (Map.Entry<String, String> run : expected.runs().entrySet()) {
                    Place at = text.place("scenarios", scenario, "expect", "runs", run.getKey());
                    if (!hasResource(run.getKey())) {
                        problem(at, "%s is expected to run, but does not exist in the starting design or the solution."
                                .formatted(run.getKey()));
                    } else if (!run.getValue().equals(ANY) && !hasNode(run.getValue())) {
                        problem(at,
                                "%s is expected on node %s, which does not exist in the starting design or the solution.".formatted(
                                        run.getKey(),
                                        run.getValue()));
                    }
                }
                Stream.of(Map.entry("fenced", expected.fenced()), Map.entry("unfenceable", expected.unfenceable()))
                        .forEach(list -> list.getValue().stream().filter(node -> !hasNode(node)).forEach(node -> problem(
                                text.place("scenarios", scenario, "expect", list.getKey()),
                                "Node %s does not exist in the starting design or the solution.".formatted(node))));
            }
        }

        private void locks() {
            List<String> names = Contents.of(start).things().keySet().stream().map(Contents.Thing::name).distinct().toList();
            List<String> locked = text.lesson().lock();
            for (int i = 0; i < locked.size(); i++) {
                String name = locked.get(i);
                if (!names.contains(name)) {
                    problem(text.place("lock", i),
                            "%s is locked, but does not exist in the starting design.%s".formatted(name, Similar.hint(name, names)));
                }
            }
        }

        private boolean hasResource(String name) {
            String resource = name.replaceFirst(":.*", "");
            return Stream.of(start, solution).anyMatch(design -> design.topology().named(Resource.class, resource).isPresent());
        }

        private boolean hasNode(String name) {
            return Stream.of(start, solution).anyMatch(design -> Facts.of(design.topology()).nodes().find(name).isPresent());
        }

        private void questions() {
            List<Step> all = text.lesson().steps();
            for (int i = 0; i < all.size(); i++) {
                if (all.get(i) instanceof Step.Ask ask) {
                    Place at = text.place("steps", i, "play");
                    Place step = text.place("steps", i);
                    ask.facts().map(Fact::resource).distinct()
                            .filter(name -> !name.isEmpty() && start.topology().named(Resource.class, name).isEmpty())
                            .forEach(name -> problem(step,
                                    "The question refers to resource %s, which does not exist in the starting design.".formatted(name)));
                    spoilers(ask, all.subList(i + 1, all.size()), text.place("steps", i, "then"));
                    Optional<Prediction> outcome = play(ask, at);
                    outcome.ifPresent(
                            each -> steps.add(new Line(true, "%s -> %s".formatted(ask.question().strip(), ask.then(each).strip()))));
                }
            }
        }

        /// What is said after a question must not answer a later one.
        private void spoilers(Step.Ask ask, List<Step> later, Place at) {
            for (Step step : later) {
                if (step instanceof Step.Ask other && text.lesson().playsTheSame(ask, other)
                        && ask.then().contains("{" + other.answer().words() + "}")) {
                    problems.add(new FileProblem(Severity.WARNING, at.line(), at.column(),
                            "{%s} reveals the answer to a later question. Move it to that question.".formatted(other.answer().words())));
                }
            }
        }

        private Optional<Prediction> play(Step.Ask ask, Place at) {
            try {
                return Optional.of(text.lesson().played(ask, start));
            } catch (UnclearEventException unclear) {
                problem(at, "Scenario \"%s\" cannot be simulated on the starting design: %s".formatted(ask.play(), unclear.getMessage()));
                return Optional.empty();
            }
        }
    }
}
