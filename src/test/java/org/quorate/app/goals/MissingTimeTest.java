package org.quorate.app.goals;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.FixedDesigns;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.simulate.goal.WeakDesigns;

@ExtendWith(WindowExtension.class)
class MissingTimeTest {

    @Test
    void aMetGoalIsExplainedBeforeItsOnlyMissingTime(TestWindow window) throws Exception {
        window.open(WeakDesigns.read("two-buildings", "place: site1", "place: qnetd-site", " +memory: 65536\n", ""));
        window.run(Command.VIEW_GOALS);
        window.settle();
        window.clickOn("#goal-0-site");
        window.settle();

        assertThat(window.labels("#goal-title")).singleElement().asString().contains("lis-db recovers in about");
        assertThat(window.lookup(".goal-answer .text-field").queryAll()).hasSize(1);
        assertThat(window.lookup("#goal-why").query().getLayoutY()).isLessThan(window.lookup(".goal-answer").query().getLayoutY());

        window.fire("#goals-add-data");
        window.settle();
        assertThat(window.lookup("#answer-memory").tryQuery()).isPresent();
    }

    @Test
    void anUnknownTimeLeadsToItsField(TestWindow window) throws Exception {
        window.open(FixedDesigns.named("two-node-qdevice"));
        window.run(Command.VIEW_GOALS);
        window.settle();
        window.clickOn("#goal-0-host");
        window.settle();
        window.fire("#answer-inspector");

        Frames.until(() -> window.lookup("#inspector #field-times").tryQuery().filter(field -> field.isFocusWithin()).isPresent());
        assertThat(window.selection().ids()).hasSize(1);
    }
}
