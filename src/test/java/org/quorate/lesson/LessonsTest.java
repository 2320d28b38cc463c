package org.quorate.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.compose.drop.RoleChange;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Machine;
import org.quorate.model.Settings;
import org.quorate.model.edit.Edit;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The lessons that come with the program, and what is said of lessons with mistakes.
class LessonsTest {

    /// the example of the manual
    private static final String TEMPLATE = example();

    private static String example() {
        try {
            String page = Files.readString(Path.of("docs/lesson-format.md"));
            return page.substring(page.indexOf("```yaml\n") + "```yaml\n".length(), page.indexOf("```\n", page.indexOf("```yaml\n")));
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    private static Stream<LessonFolder> lessons() {
        return Lessons.all().stream();
    }

    private static LessonFolder folder(String lesson) {
        return new LessonFolder("mine", "mine", Map.of("lesson.yaml", lesson));
    }

    private static LessonFolder first() {
        return Lessons.all().getFirst();
    }

    @Test
    void theyAreInOrder() {
        assertThat(Lessons.all()).extracting(LessonFolder::name).hasSize(15).isSorted().first().isEqualTo("01-read-a-cluster");
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void eachIsProven(LessonFolder folder) throws UnusableFileException {
        Proof proof = Proof.of(folder);
        assertThat(proof.problems()).isEmpty();
        assertThat(proof.steps()).hasSizeGreaterThan(2).allMatch(Proof.Line::isRight);
    }

    @Test
    void aLessonCanBeMadeOfATemplate() throws UnusableFileException {
        Proof proof = Proof.of(folder(TEMPLATE));
        assertThat(proof.isProven()).as(proof.toString()).isTrue();
        assertThat(proof.steps()).extracting(Proof.Line::text).last().asString()
                .contains("Which nodes are fenced? -> node1: both of its power supplies");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "gone: [DOM-09]     | gone: [DOM-99]     | 17 | a rule id (see",
            "play: A PDU fails  | play: A PDU fials  | 15 | no scenario A PDU fials. Did you mean A PDU fails?",
            "answer: fenced     | answer: fencd      | 15 | answer is \"fencd\"; expected one of quorate, votes",
            "{answer}: both     | {anwser}: both     | 15 | placeholder {anwser} does not exist",
            "hints:             | hint:              | 18 | hint is not a valid key for a lesson. Did you mean hints?",
            "guests: 2          | guest: 2           | 6  | guest",
            "\"host:node1\"     | nod1               | 8  | nod1 does not exist in the design",
            "change: \"host:node1\" | change: node1   | 8  | objects in the design are named node1",
            "outlet: 9          | outlets: 9         | 7  | make the starting design invalid",
            "three-node-remotes | three-nodes        | 5  | start needs an existing template",
    })
    void whatIsWrongHasAPlace(String right, String wrong, int line, String message) {
        assertThatThrownBy(() -> Proof.of(folder(TEMPLATE.replace(right.strip(), wrong.strip()))))
                .isInstanceOfSatisfying(UnusableFileException.class, refused -> {
                    assertThat(refused.file()).isEqualTo("mine/lesson.yaml");
                    assertThat(refused.problems()).anySatisfy(problem -> {
                        assertThat(problem.message()).contains(message);
                        assertThat(problem.line()).isEqualTo(line);
                        assertThat(problem.column()).isPositive();
                    });
                });
    }

    @Test
    void whatCannotComeTrueHasAPlace() throws UnusableFileException {
        Proof proof = Proof.of(folder(TEMPLATE.replace("{quorate: true}", "{quorate: true, runs: {wbe: any}, fenced: [node9]}")));
        assertThat(proof.isProven()).isFalse();
        assertThat(proof.problems()).extracting(FileProblem::line).containsExactly(12, 12);
        assertThat(proof.problems()).extracting(FileProblem::message).first().asString().contains("wbe is expected to run");
    }

    @Test
    void aStartThatSolvesItIsSaid() throws UnusableFileException {
        Map<String, String> texts = new HashMap<>(first().texts());
        texts.put("start.yaml", texts.get("solution.yaml"));
        Proof proof = Proof.of(new LessonFolder("mine", "mine", texts));
        assertThat(proof.problems()).extracting(FileProblem::message)
                .containsExactly("The starting design already meets all goals. Add a fault or a goal.");
    }

    @Test
    void aLessonWithoutGoalsOfItsOwnIsSaid() throws UnusableFileException {
        Proof proof =
                Proof.of(folder(TEMPLATE.replace("goals: {gone: [DOM-09]}", "goals: {clean: info}").replace("{quorate: true}", "{}")));
        assertThat(proof.problems()).extracting(FileProblem::message).singleElement().asString().startsWith("No goal earns points");
    }

    @Test
    void nobodyIsRightByWaivingOrByTouchingWhatIsLocked() throws UnusableFileException {
        LessonFolder waits = Lessons.all().get(3);
        Judge judge = new Judge(waits.lesson(), waits.start());
        Design waived = waits.start().withSettings(new Settings(List.of(), Map.of("FEN-03", "off")));
        assertThat(judge.score(waived).points()).isZero();

        LessonFolder shop = Lessons.all().get(10);
        Design solution = shop.solution();
        LocationConstraint locked = solution.topology().named(LocationConstraint.class, "render-on-remote-nodes").orElseThrow();
        Score score = new Judge(shop.lesson(), shop.start()).score(Edit.remove("", List.of(locked.id())).apply(solution));
        assertThat(score.isSolved()).isFalse();
        assertThat(score.missed()).extracting(Goal::text).contains("locked objects are unchanged");
    }

    /// The start of a lesson with another text in the place of one.
    private static Score changed(LessonFolder folder, String text, String other) throws UnusableFileException {
        Map<String, String> texts = new HashMap<>(folder.texts());
        texts.put("also-changed.yaml", texts.get("start.yaml").replace(text, other));
        LessonFolder with = new LessonFolder("mine", "mine", texts);
        return new Judge(with.lesson(), with.start()).score(with.attempt("also-changed.yaml"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[{source: feed-b}, {}]", "[{}]", "[]"})
    void aSupplyThatIsPluggedInNowhereSolvesNothing(String supplies) throws UnusableFileException {
        Score score = changed(Lessons.all().get(6), "[{source: feed-b}]", supplies);
        assertThat(score.isSolved()).isFalse();
        assertThat(score.points()).isZero();
        assertThat(score.missed()).extracting(Goal::actual).contains(Optional.of("no power source is specified for node2"));
    }

    @Test
    void whereMistakesAreSoughtOnlyNewOnesAreNamed() throws UnusableFileException {
        LessonFolder votes = Lessons.all().get(1);
        Score score = changed(votes, "\n  resources:\n", "\n  resources:\n    - {primitive: extra, agent: 'ocf:heartbeat:IPaddr2'}\n");
        assertThat(score.goals().getFirst().actual()).hasValueSatisfying(actual -> assertThat(actual).contains("RES-21", "extra"));
        LessonFolder racks = Lessons.all().get(7);
        assertThat(new Judge(racks.lesson(), racks.start()).score(racks.start()).goals().getFirst().actual().orElse(""))
                .doesNotContain("DOM-01");
    }

    @Test
    void aDraftOfTwoDesignsIsALessonThatIsProven() throws UnusableFileException {
        LessonFolder waits = Lessons.all().get(3);
        Map<String, String> texts = new HashMap<>(waits.texts());
        texts.put("lesson.yaml", Draft.of(waits.start(), waits.solution()).text());
        LessonFolder drafted = new LessonFolder("mine", "mine", texts);
        assertThat(drafted.lesson().goals().gone()).contains("FEN-03");
        assertThat(Proof.of(drafted).isProven()).isTrue();
        assertThatThrownBy(() -> Draft.of(waits.solution(), waits.solution())).hasMessageContaining("No goals found");
    }

    @Test
    void aFaultThatBecomesAnotherErrorBringsNothing() throws UnusableFileException {
        Score score = changed(Lessons.all().get(3), "stonith-enabled: \"true\"", "stonith-enabled: \"false\"");
        assertThat(score.points()).isZero();
        assertThat(score.missed()).extracting(Goal::explained)
                .contains("FEN-03 is fixed (%s)".formatted(RuleCatalogue.standard().page("FEN-03").orElseThrow().title()));
    }

    @Test
    void equalDelaysDoNotEndTheRace() throws UnusableFileException {
        Score score = changed(Lessons.all().get(4), "        lanplus: 1\n", "        lanplus: 1\n        pcmk_delay_base: 15s\n");
        assertThat(score.missed()).extracting(Goal::text).contains("FEN-28 is fixed");
    }

    @Test
    void aDesignOfAnotherLessonHasTheSameGoals() throws UnusableFileException {
        LessonFolder racks = Lessons.all().get(7);
        Judge judge = new Judge(racks.lesson(), racks.start());
        assertThat(judge.score(first().start()).goals()).extracting(Goal::text)
                .isEqualTo(judge.score(racks.solution()).goals().stream().map(Goal::text).toList());
    }

    @Test
    void nothingFollowsTheLastLessonOrOneOfOnesOwn() {
        assertThat(Lessons.after(first())).map(LessonFolder::name).contains("02-count-the-votes");
        assertThat(Lessons.after(Lessons.all().getLast())).isEmpty();
        assertThat(Lessons.after(folder(TEMPLATE))).isEmpty();
    }

    @Test
    void aTextThatAnswersALaterQuestionIsSaid() throws UnusableFileException {
        String lesson = TEMPLATE.replace("  - {ask:",
                "  - {ask: Guess, play: A PDU fails, answer: quorate, then: \"Without {fenced}.\"}\n  - {ask:");
        assertThat(Proof.of(folder(lesson)).problems()).extracting(FileProblem::line, FileProblem::message)
                .containsExactly(tuple(15, "{fenced} reveals the answer to a later question. Move it to that question."));
    }

    @Test
    void mistakesAreCountedAndNamedOnceTheyAreMended() throws IOException, UnusableFileException {
        LessonFolder review = Lessons.named("13").orElseThrow();
        List<Checklist.Item> items = Checklist.of(review.lesson(), changed(review, "shop04", "shop4"));
        assertThat(items.getFirst().instead()).isEqualTo("1 of 10 fixed");
        assertThat(items.get(1).text()).startsWith("this mistake is fixed: ").contains("fence-shop4", "shop04");
        assertThat(items.get(2).text()).isEqualTo("the design has no error");
        assertThat(items.toString()).doesNotContain("QUO-", "NET-");
    }

    @Test
    void theSurplusVotersOfTheLargestLessonCanBeMadeRemoteNodes() throws IOException, UnusableFileException {
        LessonFolder large = Lessons.named("12").orElseThrow();
        Design start = large.start();
        Design design = start;
        for (String host : List.of("node17", "node18")) {
            Machine machine = design.topology().find(ElementId.of(host), Machine.class).orElseThrow();
            design = RoleChange.of(design, Facts.of(design.topology()), List.of(machine), MachineRole.REMOTE).choices()
                    .getFirst().edit()
                    .apply(design);
        }
        assertThat(new Judge(large.lesson(), start).score(design).missed()).extracting(Goal::text).containsOnly("the design has no error",
                "QUO-20 is fixed", "RES-05 is fixed", "64 guest nodes", "node01 crashes: db44 runs on guest44",
                "Rack A loses its power: db44 runs on guest44");
    }

    @Test
    void aGroupRunsWhereItsMembersDoAndWhatIsNotThereIsSaid() throws UnusableFileException {
        String lesson = TEMPLATE.replace("three-node-remotes-guests", "two-node-qdevice").replace("{guests: 2}", "{}");
        assertThat(Proof.of(folder(lesson.replace("answer: fenced", "answer: runs shop1"))).steps().getLast().text()).contains("-> node2:");
        assertThat(Proof.of(folder(lesson.replace("answer: fenced", "answer: runs shop"))).problems())
                .extracting(FileProblem::line, FileProblem::message)
                .contains(tuple(15, "The question refers to resource shop, which does not exist in the starting design."));
    }

    @Test
    void noGoalIsMetForTheWrongReason() throws IOException, UnusableFileException {
        assertThat(changed(Lessons.named("3").orElseThrow(), "token: 30000", "token: 10s").missed()).extracting(Goal::text)
                .contains("node1 crashes: web runs", "node1 crashes: the cluster is stable within 60 s");
        LessonFolder race = Lessons.named("5").orElseThrow();
        assertThat(new Judge(race.lesson(), race.start()).score(race.attempt("trap-wrong-device.yaml")).missed()).extracting(Goal::actual)
                .contains(Optional.of("another node has the head start; a delay protects the target of the fence device"));
    }

    @Test
    void aMistakeThatWasTouchedSaysWhyItIsStillOne() throws IOException, UnusableFileException {
        LessonFolder review = Lessons.named("13").orElseThrow();
        assertThat(Checklist.of(review.lesson(), changed(review, "consensus: 4000", "consensus: 6000")).get(1).instead())
                .contains("NET-08", "6000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Read a cluster        | 01
            failover step by step | 03
            """)
    void aTitleSelectsItsLesson(String title, String number) throws IOException, UnusableFileException {
        assertThat(Lessons.named(title).orElseThrow().name()).startsWith(number + "-");
    }

    @Test
    void aSolutionWithTheReleasedNamesStillCounts() throws IOException, UnusableFileException {
        LessonFolder lesson = Lessons.named("6").orElseThrow();
        String released = lesson.texts().get(LessonFolder.SOLUTION).replace("qnetd-1", "arbiter").replace("a quorum device", "an arbiter");
        Design design = new LessonFolder("mine", "mine", Map.of(LessonFolder.LESSON, lesson.texts().get(LessonFolder.LESSON),
                LessonFolder.SOLUTION, released)).solution();

        Score score = new Judge(lesson.lesson(), lesson.start()).score(design);

        assertThat(score.isSolved()).isTrue();
        assertThat(Origin.other(lesson.start(), design, score)).isEmpty();
    }

    @Test
    void aLockOfNothingIsSaid() throws UnusableFileException {
        assertThat(Proof.of(folder(TEMPLATE + "lock: [node1, nod2]\n")).problems()).singleElement()
                .satisfies(problem -> assertThat(problem.toString()).contains("Line 20, column 15", "nod2 is locked"));
    }

    @Test
    void aLessonWithoutATaskIsSaid() throws UnusableFileException {
        assertThat(Proof.of(folder(TEMPLATE.replace("- solve:", "- read:"))).problems()).extracting(FileProblem::message).singleElement()
                .asString().startsWith("The last step is not a task");
    }
}
