package org.quorate.app.mode.whatif.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.Design;
import org.quorate.model.Scenario;

/// Failures that are kept in the design with what is expected of them.
@ExtendWith(WindowExtension.class)
class ScenariosPanelTest {

    @Test
    void whatWasPlayedIsSavedAndTakenBackByUndo(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        window.fail("host:node1");
        window.dialogs().willAnswer("lose a host");
        window.run(Command.SAVE_SCENARIO);
        assertThat(window.design().scenarios()).hasSize(before.scenarios().size() + 1);
        assertThat(window.design().scenarios().getLast().expected().runs().keySet()).isNotEmpty()
                .noneMatch(instance -> instance.startsWith("fence-"));
        window.run(Command.UNDO);
        assertThat(window.design().scenarios()).isEqualTo(before.scenarios());
    }

    @Test
    void oneSaysWhatWasNotMetAndIsChangedAndDeletedByEdits(TestWindow window) throws Exception {
        Scenario wrong = new Scenario("lose rack-b", "", List.of(List.of("fail:rack-b")),
                new Scenario.Expectation(Optional.of(false), Map.of(), List.of(), List.of(), List.of()));
        window.open(TestWindow.threeNodes().withScenarios(List.of(wrong)));
        window.run(Command.SCENARIOS);
        window.settle();
        assertThat(state(window)).isEqualTo("Scenarios passed: 0 of 1.");
        assertThat(window.labels("#scenarios .label")).contains("lose rack-b", "1. rack-b fails",
                "Expected: quorum is lost. Actual: it is kept.");
        window.fire(".scenario-play");
        window.settle();
        assertThat(window.lookup(".what-if-chip").queryAll()).hasSize(1);
        window.fire(".scenario-expect");
        window.settle();
        assertThat(state(window)).isEqualTo("Scenarios passed: 1 of 1.");
        assertThat(window.design().scenarios()).singleElement().extracting(each -> each.expected().quorate()).isEqualTo(Optional.of(true));
        window.fire(".scenario-delete");
        assertThat(window.design().scenarios()).isEmpty();
        window.run(Command.UNDO);
        window.run(Command.UNDO);
        assertThat(window.design().scenarios()).containsExactly(wrong);
    }

    private static String state(TestWindow window) {
        return window.lookup("#scenarios-state").queryAs(Label.class).getText();
    }
}
