package org.quorate.app.goals;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.FixedDesigns;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;

@ExtendWith(WindowExtension.class)
class MissingTimeTest {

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
