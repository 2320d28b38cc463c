package org.quorate.app.panel.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javafx.scene.control.TableView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.edit.Edit;

@ExtendWith(WindowExtension.class)
class SizingBarTest {

    private static List<String> values(TestWindow window) throws TimeoutException {
        window.settle();
        return Stream.of("members", "votes", "connections", "probes")
                .flatMap(id -> window.labels("#sizing-" + id + " .sizing-value").stream()).toList();
    }

    @Test
    void theFiguresFollowWhatIfAndHaveABreakdown(TestWindow window) throws TimeoutException {
        Designs designs = Designs.cluster().nodes(4).fenceEach().remote("r1").remote("r2").location("r1", "node1", "100")
                .location("r1", "node2", "50").location("r2", "node2", "100");
        window.commit(Edit.of("Begin", _ -> designs.design()));
        window.run(Command.VIEW_CLUSTER);
        assertThat(values(window)).containsExactly("4", "4", "1", "2", "24");

        window.fail("node1");
        window.run(Command.WHAT_IF_END);
        assertThat(values(window)).containsExactly("3", "3", "2", "24");
        assertThat(window.labels("#sizing-members .sizing-note")).containsExactly("of 4 up; 32 supported");
        assertThat(window.labels("#sizing-votes .sizing-note")).containsExactly("of 4, 3 required");

        window.fire("#sizing-details");
        TableView<List<String>> table = window.lookup("#sizing-breakdown").query();
        assertThat(table.getItems()).hasSize(6).contains(List.of("node2", "1", "2", "0", "6"));
    }
}
