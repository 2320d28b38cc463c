package org.quorate.app.mode.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.app.action.Command;
import org.quorate.lesson.Lesson;

/// Each released value of a lesson's `hide` keeps its meaning.
class HiddenPartsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            problems | problems export | panel-problems next-problem previous-problem overlay-findings export report view-goals add-goal
            weak points | | view-goals add-goal sweep-pairs what-if-mode fail-selection
            fencing matrix | fencing | panel-fencing
            quorum | quorum | panel-quorum overlay-quorum
            """)
    void itHidesItsPanelsAndDisablesItsCommands(String word, String panels, String commands) {
        Lesson.Panel hidden = Stream.of(Lesson.Panel.values()).filter(panel -> panel.word().equals(word)).findFirst().orElseThrow();
        assertThat(Permission.concealed(List.of(hidden))).containsExactlyInAnyOrder(panels == null ? new String[0] : panels.split(" "));
        assertThat(Permission.telling(hidden)).extracting(Command::id).containsExactlyInAnyOrder(commands.split(" "));
    }
}
