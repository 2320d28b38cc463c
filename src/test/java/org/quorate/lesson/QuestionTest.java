package org.quorate.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.model.Design;

/// The answers that people can choose from.
class QuestionTest {

    private static List<LessonFolder> lessons() {
        return Lessons.all();
    }

    private static Question question(String lesson, int number) throws Exception {
        LessonFolder folder = Lessons.named(lesson).orElseThrow();
        Design start = folder.start();
        Step.Ask ask = folder.lesson().questions().get(number);
        return Question.of(ask.answer(), folder.lesson().played(ask, start));
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void theRightAnswerIsAmongThem(LessonFolder folder) throws Exception {
        for (int i = 0; i < folder.lesson().questions().size(); i++) {
            Question question = question(folder.name(), i);
            assertThat(question.choices()).doesNotHaveDuplicates().hasSizeGreaterThan(1).containsAll(question.right());
            List<String> answer = List.of();
            for (String choice : question.right()) {
                assertThat(question.isComplete(answer) && question.isRight(answer)).isFalse();
                answer = question.chosen(answer, choice);
            }
            assertThat(question.isComplete(answer)).isTrue();
            assertThat(question.isRight(answer)).isTrue();
        }
    }

    @Test
    void aQuestionAboutFenceDevicesOffersNoGuestNode() throws Exception {
        Question question = question("15", 1);
        assertThat(question.choices()).containsExactly("node1", "node2", "node3", "None of them");
        assertThat(question.right()).containsExactly("node1");
    }

    @Test
    void nowhereIsAnAnswerOfItsOwn() throws Exception {
        Question question = question("1", 0);
        assertThat(question.choices()).containsExactly("node1", "node2", "node3", "Nowhere");
        assertThat(question.right()).containsExactly("Nowhere");
        assertThat(question.choice("Nowhere")).isEmpty();
        assertThat(question.choice("node2")).contains("node2");
        assertThat(question.isRight(question.chosen(List.of("node2"), "Nowhere"))).isTrue();
    }

    @Test
    void severalNodesAreChosenOneByOne() throws Exception {
        Question question = question("5", 0);
        assertThat(question.isRight(List.of("node1"))).isFalse();
        assertThat(question.isRight(question.chosen(List.of("node2"), "node1"))).isTrue();
        assertThat(question.chosen(List.of("node1", "node2"), "node1")).containsExactly("node2");
        assertThat(question.chosen(List.of("node1", "node2"), "None of them")).containsExactly("None of them");
        assertThat(question.chosen(List.of("None of them"), "node1")).containsExactly("node1");
    }

    @Test
    void eventsArePutInOrder() throws Exception {
        Question question = question("3", 1);
        assertThat(question.choices()).isSorted().isNotEqualTo(question.right());
        assertThat(question.isComplete(question.right().subList(0, 2))).isFalse();
        assertThat(question.isRight(question.choices())).isFalse();
        assertThat(question.chosen(question.right(), question.right().get(1))).containsExactly(question.right().getFirst());
    }

    @Test
    void anOpaqueMachineIsAChoiceForThoseWhoTakeItForANode() throws Exception {
        assertThat(question("9", 0).choices()).contains("shop", "mail", "node1");
    }

    @Test
    void noKeyChoosesAnotherNumberThanItSays() {
        assertThat(new Question(Question.Form.ONE, List.of("2", "3", "4", "5"), List.of("3"), false).keys()).containsExactly("2", "3", "4",
                "5");
        assertThat(new Question(Question.Form.ONE, List.of("2", "4", "8", "15"), List.of("8"), false).keys()).containsExactly("2", "4", "8",
                "1");
        assertThat(new Question(Question.Form.ONE, List.of("node1", "node2", "Nowhere"), List.of("node1"), true).keys())
                .containsExactly("1", "2", "3");
    }
}
