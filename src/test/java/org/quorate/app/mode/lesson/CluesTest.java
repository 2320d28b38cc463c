package org.quorate.app.mode.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Lessons;
import org.quorate.lesson.Step;

/// The setting that decides a question is listed beside it.
class CluesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1  | 0 | score INFINITY, discovery exclusive
            2  | 0 | node1, node2, node3 and node4: 1 vote per node
            3  | 0 | Token timeout: 30 s
            4  | 0 | node3: no fencing
            5  | 0 | two_node=1
            6  | 0 | located on node1: 1 vote
            7  | 0 | node2: fence-node2
            7  | 1 | node2: only feed-b
            8  | 1 | node4 and node5: 1 vote per node
            9  | 0 | Before the failure: on wiki
            10 | 0 | node1, node2 and node3: 1 vote per node
            11 | 1 | remote1: no fencing
            12 | 0 | Cluster nodes: 18
            13 | 0 | shop4: no fencing
            14 | 0 | data is stored on array
            14 | 1 | sw-san1 and sw-san2: only feed-a
            """)
    void theDecidingSettingIsListed(String lesson, int question, String setting) throws Exception {
        LessonFolder folder = Lessons.named(lesson).orElseThrow();
        Step.Ask ask = folder.lesson().questions().get(question);
        List<Clues.Topic> topics = Clues.of(ask.answer(), folder.lesson().played(ask, folder.start()));
        assertThat(topics.stream().flatMap(topic -> topic.lines().stream())).anyMatch(line -> line.contains(setting));
    }
}
