package org.quorate.app.panel.inspector.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeoutException;
import javafx.scene.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.edit.Edit;

@ExtendWith(WindowExtension.class)
class NodeSectionsTest {

    private static Designs design() {
        return Designs.cluster().nodes(3).fenceEach().remote("r1").location("r1", "node2", "100");
    }

    private static void show(TestWindow window, Designs designs, String selected) throws TimeoutException {
        window.commit(Edit.of("Change", _ -> designs.design()));
        window.select(Designs.id(selected));
        window.settle();
    }

    @Test
    void aRemoteNodeLeadsToItsHolderWhoseFailureCanBeSimulated(TestWindow window) throws TimeoutException {
        show(window, design(), "r1");
        window.fire("#node-connections .hyperlink");
        window.settle();

        assertThat(window.selection().ids()).containsExactly(Designs.id("node2"));
        assertThat(window.labels("#node-connections .label")).containsExactly("10.9.0.10:3121");
        assertThat(window.labels("#node-levels .label")).contains("IPMI");
        assertThat(window.labels("#node-failure .label").getFirst()).contains("2 of 3");

        window.fire("#node-simulate");
        window.settle();
        assertThat(window.actions().get(Command.WHAT_IF_END).enabledProperty().get()).isTrue();
    }

    @Test
    void aLessonCanHideTheFailure(TestWindow window) throws TimeoutException {
        show(window, design(), "node1");
        Node section = window.lookup("#node-failure").query().getParent().getParent();
        assertThat(section.isVisible()).isTrue();

        window.interact(() -> window.actions().allow(this, command -> command != Command.FAIL_SELECTION));

        assertThat(section.isVisible()).isFalse();

        window.interact(() -> window.actions().allow(this, _ -> true));
        assertThat(section.isVisible()).isTrue();
    }
}
