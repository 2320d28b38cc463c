package org.quorate.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a wrong answer is told.
class ObjectionTest {

    private static Objection objection(String lesson, int number) throws Exception {
        LessonFolder folder = Lessons.named(lesson).orElseThrow();
        Step.Ask ask = folder.lesson().questions().get(number);
        return new Objection(ask.answer(), folder.lesson().played(ask, folder.start()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1  | 0 | node1        | node1 would have to be in the cluster afterwards
            1  | 0 | node2        | web would have to be allowed on node2
            2  | 0 | 2            | two groups with 2 votes each could both go on
            2  | 0 | 4            | a group with 3 of the 4 votes would stop
            2  | 0 | 5            | would never run: it has 4 votes
            3  | 0 | 34           | before their timeouts have run out
            3  | 0 | 134          | although their timeouts have run out
            4  | 0 | node1        | Should node3 be alive after all, it would run twice
            5  | 0 | node1        | a healthy node would stop
            6  | 0 | 2            | would cost 1 vote
            7  | 0 | node1        | node1 would be switched off
            7  | 0 | None of them | a lost node would be left as it is
            7  | 1 | node3        | Nobody has a reason to fence node3
            7  | 1 | None of them | Is there a way that works
            8  | 0 | No           | healthy nodes would stop
            9  | 0 | shop         | It starts services on its nodes only
            9  | 0 | node1        | node1 would have to be the best place for web
            9  | 0 | Nowhere      | web would stay down
            11 | 0 | 4            | would have gained a vote
            """)
    void saysWhatWouldFollow(String lesson, int question, String answer, String told) throws Exception {
        assertThat(objection(lesson, question).to(List.of(answer))).contains(told);
    }

    @Test
    void namesTheStepThatComesTooEarly() throws Exception {
        assertThat(objection("3", 1).to(
                List.of("the loss is noticed", "votes are counted", "the DC plans", "services start", "the lost node is fenced")))
                .startsWith("In your order, services start before the lost node is fenced.").contains("run twice");
    }
}
