package org.quorate.lesson;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.designfile.ScenarioForms;
import org.quorate.designfile.form.Choice;
import org.quorate.designfile.form.Definitions;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Form;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.form.Schema;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.designfile.yaml.Place;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.YamlPrinter;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.Similar;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Scenario;
import org.quorate.rules.catalogue.RuleCatalogue;

/// A lesson as text.
///
/// @param name how messages call the file
/// @param root the tree that was read
record LessonText(String name, Lesson lesson, Mapping root) {

    private static final List<String> RULES = RuleCatalogue.standard().ids();

    /// an entry of a design, as it is
    private static final Form<Mapping> ENTRY = new Form<>() {
        @Override
        public Optional<Mapping> read(Node node, String what, Reading reading) {
            if (node instanceof Mapping mapping) {
                return Optional.of(mapping);
            }
            reading.unexpected(node, what, "a mapping");
            return Optional.empty();
        }

        @Override
        public Node write(Mapping value) {
            return value;
        }

        @Override
        public Schema schema(Definitions definitions) {
            return Schema.type("object");
        }
    };

    private static final Form<Goals.Wanted> WANTED = new Form<>() {
        private final Form<List<String>> names = Forms.list(Forms.TEXT);

        @Override
        public Optional<Goals.Wanted> read(Node node, String what, Reading reading) {
            return node instanceof Sequence ? names.read(node, what, reading).map(each -> new Goals.Wanted(Optional.empty(), each))
                    : Forms.WHOLE_NUMBER.read(node, what, reading).map(count -> new Goals.Wanted(Optional.of(count), List.of()));
        }

        @Override
        public Node write(Goals.Wanted value) {
            return value.count().map(Forms.WHOLE_NUMBER::write).orElseGet(() -> names.write(value.names()));
        }

        @Override
        public Schema schema(Definitions definitions) {
            return Schema.oneOf(Forms.WHOLE_NUMBER.schema(definitions), names.schema(definitions));
        }
    };

    private static final Form<String> RULE =
            Forms.scalar("a rule id (see 'quorate rules')", text -> Optional.of(text).filter(RULES::contains), Scalar::text,
                    Schema.TEXT);

    private static final Form<Fact> FACT =
            Forms.scalar("one of " + Fact.known(), Fact::parse, fact -> Scalar.text(fact.words()), Schema.TEXT);

    private static final RecordForm<Start> START = RecordForm.of(Start.class, "the start", "The source of the starting design.",
            Field.optional("template", Forms.TEXT, "A template name (see `quorate new`)."),
            Field.withDefault("set", Forms.map(Optional::of, Function.identity(), Forms.WHOLE_NUMBER, Style.FLOW), Map.of(),
                    "The template's parameters."),
            Field.optional("design", Forms.TEXT, "A design file in the lesson's folder, instead of a template."),
            Field.withDefault("plant", Forms.lines(ENTRY), List.of(),
                    "Faults to add: `{remove: NAME}`, `{add: LIST, entry: {...}}`, `{change: NAME, KEY: VALUE}`; null removes a key."));

    private static final Choice<Step> STEP = Choice.of(
            RecordForm.of(Step.Read.class, "a text", "A step with text to read.",
                    Field.required("text", Forms.TEXT, "The text.").as("read")),
            RecordForm.of(Step.Ask.class, "a question", "A question that learners answer before its scenario is simulated.",
                    Field.required("question", Forms.TEXT, "The question.").as("ask"),
                    Field.required("play", Forms.TEXT, "The scenario."),
                    Field.required("answer", FACT, "The simulation result that the question asks for."),
                    Field.required("then", Forms.TEXT, "The explanation after the answer. Placeholders in braces insert results.")),
            RecordForm.of(Step.Solve.class, "a task", "The task.",
                    Field.required("text", Forms.TEXT, "The task description.").as("solve")));

    private static final RecordForm<Goals> GOALS = RecordForm.of(Goals.class, "goals", "Conditions that the design must meet.",
            Field.list("gone", RULE, "Rules that must report no finding."),
            Field.list("found", RULE, "Rules that must report a finding."),
            Field.withDefault("clean", Forms.word(Severity.class), Severity.ERROR, "No finding may have this severity or a higher one."),
            Field.withDefault("have",
                    Forms.map(word -> word(Goals.Kind.values(), Goals.Kind::word, word), Goals.Kind::word, WANTED, Style.FLOW),
                    Map.of(), "Required objects: a count or a list of names for each kind."),
            Field.optional("changes", Forms.WHOLE_NUMBER, "The maximum number of objects and options that may be changed."),
            Field.withDefault("least", Forms.map(word -> word(Time.values(), Time::word, word), Time::word, Forms.WHOLE_NUMBER, Style.FLOW),
                    Map.of(), "Minimum times, in seconds."));

    private static final Form<Lesson.Panel> PANEL =
            Forms.scalar("one of " + Arrays.stream(Lesson.Panel.values()).map(Lesson.Panel::word).collect(Collectors.joining(", ")),
                    word -> word(Lesson.Panel.values(), Lesson.Panel::word, word), panel -> Scalar.text(panel.word()), Schema.TEXT);

    private static final RecordForm<Lesson> LESSON = RecordForm.of(Lesson.class, "a lesson", "A lesson.",
            Field.required("title", Forms.TEXT, "The title.").as("lesson"),
            Field.required("minutes", Forms.WHOLE_NUMBER, "The duration in minutes."),
            Field.required("learn", Forms.TEXT, "What the lesson teaches, in one sentence."),
            Field.optional("start", START, "The source of the starting design, if there is no start.yaml."),
            Field.withDefault("scenarios", Forms.lines(ScenarioForms.SCENARIO), List.of(),
                    "Failures to simulate. Their expected results are goals."),
            Field.required("steps", Forms.lines(STEP), "Texts, questions and the task, in order."),
            Field.withDefault("goals", GOALS, Goals.NONE, "Conditions that the design must meet."),
            Field.list("lock", Forms.TEXT, "Names of objects and options that must not be changed."),
            Field.list("hide", PANEL, "Panels that are hidden until the lesson is solved."),
            Field.withDefault("hints", Forms.lines(Forms.TEXT), List.of(), "Hints. The last one gives the solution."),
            Field.required("end", Forms.TEXT, "The summary, shown when the lesson is solved.")).inLines();

    private static <E> Optional<E> word(E[] all, Function<E, String> words, String word) {
        return Stream.of(all).filter(each -> words.apply(each).equals(word)).findFirst();
    }

    /// @throws UnusableFileException with every problem that was found, each with its line and column
    static LessonText parse(String name, String text) throws UnusableFileException {
        Problems problems = new Problems();
        Optional<LessonText> read = YamlReader.read(text, problems).flatMap(
                document -> LESSON.read(document.root(), "The lesson", new Reading(problems))
                        .map(lesson -> new LessonText(name, lesson, (Mapping) document.root())));
        read.ifPresent(lesson -> lesson.checkQuestions(problems));
        if (problems.areFatal() || read.isEmpty()) {
            throw new UnusableFileException(name, problems.errors());
        }
        return read.get();
    }

    /// A lesson in the form of its file.
    static String print(Lesson lesson) {
        return YamlPrinter.print((Mapping) LESSON.write(lesson), Comments.NONE);
    }

    private void checkQuestions(Problems problems) {
        List<String> scenarios = lesson.scenarios().stream().map(Scenario::name).toList();
        List<Node> steps = ((Sequence) root.value("steps").orElseThrow()).items();
        for (int i = 0; i < steps.size(); i++) {
            if (lesson.steps().get(i) instanceof Step.Ask ask && steps.get(i) instanceof Mapping step) {
                if (!scenarios.contains(ask.play())) {
                    problems.error(step.value("play").orElseThrow().place(),
                            "The lesson has no scenario %s.%s".formatted(ask.play(), Similar.hint(ask.play(), scenarios)));
                }
                Step.Ask.BRACES.matcher(ask.then()).results().map(found -> found.group(1))
                        .filter(fact -> !fact.equals(Step.Ask.ANSWER) && Fact.parse(fact).isEmpty())
                        .forEach(fact -> problems.error(step.value("then").orElseThrow().place(),
                                "The placeholder {%s} does not exist. Use one of: answer, %s.".formatted(fact, Fact.known())));
            }
        }
    }

    /// Where something stands: keys, and the numbers of items.
    Place place(Object... steps) {
        Node node = root;
        Place place = root.place();
        for (Object step : steps) {
            Optional<Node> next = switch (node) {
                case Mapping mapping -> mapping.value(step.toString());
                case Sequence sequence when step instanceof Integer index -> sequence.items().stream().skip(index).findFirst();
                case Sequence _, Scalar _ -> Optional.empty();
            };
            if (next.isEmpty()) {
                return place;
            }
            place = node instanceof Mapping mapping ? mapping.entry(step.toString()).orElseThrow().key().place() : next.get().place();
            node = next.get();
        }
        return place;
    }

    FileProblem problem(Place at, String message) {
        return new FileProblem(Severity.ERROR, at.line(), at.column(), message);
    }

    UnusableFileException unusable(Place at, String message) {
        return new UnusableFileException(name, List.of(problem(at, message)));
    }
}
