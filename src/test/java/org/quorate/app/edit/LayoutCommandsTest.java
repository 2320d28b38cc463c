package org.quorate.app.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.Design;

/// Layouts that the user asks for.
@ExtendWith(WindowExtension.class)
class LayoutCommandsTest {

    @Test
    void eachIsOneStep(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        window.run(Command.LAYOUT_LAYERED);
        window.settle();
        assertThat(window.session().steps()).containsExactly("Apply layered layout");
        assertThat(window.design().diagram().spots()).isNotEmpty();
        assertThat(window.design().topology()).isSameAs(before.topology());
        window.run(Command.LAYOUT_PACKED);
        assertThat(window.session().steps()).containsExactly("Apply layered layout", "Apply packed layout");
        assertThat(window.design().diagram().spots()).isEmpty();
    }

    @Test
    void aLayoutIsNotAppliedToTheNextDesign(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        try (AutoCloseable _ = window.pauseBackground()) {
            window.run(Command.LAYOUT_LAYERED);
            Frames.after(() -> window.store().begin(Designs.cluster().hosts(2).design()));
        }
        window.settle();
        assertThat(window.session().steps()).isEmpty();
    }
}
