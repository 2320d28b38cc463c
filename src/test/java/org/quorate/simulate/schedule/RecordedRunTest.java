package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.model.Score;

class RecordedRunTest {

    private static final List<Question> QUESTIONS = IntStream.rangeClosed(1, 40).mapToObj(Question::random).flatMap(List::stream).toList();

    @Test
    void recordingChangesNoDecision() {
        for (Question question : QUESTIONS) {
            assertThat(RecordedRun.ofAll(question.state()).assignment()).as(question.name())
                    .isEqualTo(Scheduler.assign(question.state().problem(), question.state()));
        }
    }

    @Test
    void termsAddUpToTheTotal() {
        for (Question question : QUESTIONS) {
            RecordedRun run = RecordedRun.ofAll(question.state());
            List<NodeScore> scores = Stream.concat(run.promotion().stream(),
                    run.scores(List.copyOf(run.assignment().places().keySet())).stream().flatMap(each -> each.nodes().stream())).toList();

            assertThat(scores).isNotEmpty();
            assertThat(scores.stream().filter(score -> score.total().isPresent()
                    && score.total().getAsInt() != score.terms().stream().mapToInt(ScoreTerm::score).reduce(0, Score::add)))
                    .as(question.name()).isEmpty();
        }
    }
}
