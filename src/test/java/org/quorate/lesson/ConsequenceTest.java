package org.quorate.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Resource;
import org.quorate.model.Scenario;
import org.quorate.model.edit.Edit;

/// A refused solution says what would go wrong, and an accepted one has a failure to play again.
class ConsequenceTest {

    private static final String FENCING = "stonith-enabled: \"true\"";

    /// The largest lesson takes too long for this many designs.
    private static Stream<LessonFolder> lessons() {
        return Lessons.all().stream().filter(folder -> !folder.name().startsWith("12-"));
    }

    private static Design changed(LessonFolder folder, String file, String text, String other) throws UnusableFileException {
        Map<String, String> texts = new HashMap<>(folder.texts());
        assertThat(texts.get(file)).contains(text);
        texts.put("trap-changed.yaml", texts.get(file).replace(text, other));
        return new LessonFolder("mine", "mine", texts).attempt("trap-changed.yaml");
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void everyWrongSolutionHasOne(LessonFolder folder) throws UnusableFileException {
        Lesson lesson = folder.lesson();
        Judge judge = new Judge(lesson, folder.start());
        Design solution = folder.solution();
        String service = lesson.scenarios().getFirst().expected().runs().keySet().iterator().next();
        Design deleted = Edit.remove("", List.of(solution.topology().named(Resource.class, service).orElseThrow().id())).apply(solution);
        List<Design> foreseen = new ArrayList<>(List.of(folder.start()));
        for (String file : folder.attempts().stream().filter(name -> name.startsWith("trap-")).toList()) {
            foreseen.add(folder.attempt(file));
        }

        for (Design design : foreseen) {
            Score score = judge.score(design);
            assertThat(score.consequence().orElseThrow()).doesNotContain(score.missed().stream().map(Goal::text).toList());
            assertThat(Checklist.of(lesson, score)).filteredOn(item -> !item.isMet()).extracting(Checklist.Item::heading)
                    .allMatch(heading -> heading.startsWith("Required: "));
        }
        assertThat(judge.score(changed(folder, LessonFolder.SOLUTION, FENCING, "stonith-enabled: \"false\"")).consequence().orElseThrow())
                .matches("without fencing, .+ can run twice");
        assertThat(judge.score(deleted).consequence().orElseThrow()).startsWith(service + " would never run");
        assertThat(judge.score(solution).consequence()).isEmpty();
        Scenario replayed = judge.replay(solution).orElseThrow().scenario();
        assertThat(judge.score(folder.start()).missed()).as("the start fails in the replayed scenario")
                .anyMatch(goal -> goal.scenario().filter(replayed::equals).isPresent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11 | stonith-enabled: "true" | stonith-enabled: "false" | without fencing, render can run twice
            2  | stonith-enabled: "true" | no-quorum-policy: ignore | data can be corrupted. Nodes keep running resources after
            2  | name: shop              | name: store              | the cluster has no quorum and web is blocked
            4  | name: shop              | name: store              | web stays stopped. node3 cannot be fenced
            13 | shop04                  | shop4                    | apache would not run, even without a failure
            3  | token: 30000            | token: 25000             | The limit is 60 s
            3  | token: 30000            | token: 1000              | a busy network can get a healthy node fenced
            5  | name: shop              | name: store              | the nodes fence each other
            """)
    void itFollowsFromFindingsAndPredictions(String number, String text, String other, String expected) throws Exception {
        LessonFolder folder = Lessons.named(number).orElseThrow();
        Score score = new Judge(folder.lesson(), folder.start()).score(changed(folder, "start.yaml", text, other));
        assertThat(score.consequence().orElseThrow()).contains(expected);
    }

    @Test
    void aFaultThatHasMovedIsNamedWhereItIsNow() throws Exception {
        LessonFolder folder = Lessons.named("7").orElseThrow();
        Design moved = changed(folder, "start.yaml", "supplies: [{source: feed-b}]", "supplies: [{source: feed-a}]");
        Score score = new Judge(folder.lesson(), folder.start()).score(moved);
        assertThat(score.consequence().orElseThrow()).startsWith("if feed-a fails, web stays stopped");
        assertThat(Checklist.of(folder.lesson(), score).toString()).contains("feed-a fails").doesNotContain("feed-b fails");
    }

    @Test
    void itOmitsACauseThatTheLearnerIsToFind() throws Exception {
        LessonFolder folder = Lessons.named("14").orElseThrow();
        assertThat(new Judge(folder.lesson(), folder.start()).score(folder.start()).consequence())
                .contains("if feed-a fails, shop stays stopped");
    }
}
