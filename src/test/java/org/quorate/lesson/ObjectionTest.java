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
            1  | 0 | node1        | node1 would have to be online afterwards
            1  | 0 | node2        | web would have to be allowed on node2
            2  | 0 | 2            | Two partitions with 2 votes each could then both have quorum
            2  | 0 | 4            | A partition with 3 of the 4 votes would then lose quorum
            2  | 0 | 5            | never have quorum: it has only 4 votes
            3  | 0 | 34           | before their timeouts expire
            3  | 0 | 134          | after their timeouts have expired
            4  | 0 | node1        | while node3 is still running, it would run twice
            5  | 0 | node1        | A healthy node would then stop
            6  | 0 | 2            | would then cost 1 vote
            7  | 0 | node1        | node1 would then be powered off
            7  | 0 | None of them | A failed node would then not be fenced
            7  | 1 | node3        | No node has a reason to fence node3
            7  | 1 | None of them | have a working fence device
            8  | 0 | No           | Healthy nodes would then stop
            9  | 0 | shop         | It starts resources only on nodes
            9  | 0 | node1        | node1 would have to be the best node for web
            9  | 0 | Nowhere      | web would then stay stopped
            11 | 0 | 4            | more votes than the cluster had
            """)
    void saysWhatWouldFollow(String lesson, int question, String answer, String told) throws Exception {
        assertThat(objection(lesson, question).to(List.of(answer))).contains(told);
    }

    @Test
    void namesTheStepThatComesTooEarly() throws Exception {
        assertThat(objection("3", 1).to(
                List.of("the failure is detected", "votes are counted", "the DC plans the recovery", "services start",
                        "the failed node is fenced")))
                .startsWith("In your order, services start before the failed node is fenced.").contains("run twice");
    }
}
