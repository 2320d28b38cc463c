package org.quorate.app.mode.whatif.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.model.ElementId;

/// The menu of what an administrator may do to the cluster in what-if.
@ExtendWith(WindowExtension.class)
class PlannedEventsMenuTest {

    @Test
    void itOffersWhatMakesSense(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.WHAT_IF_MODE);
        window.settle();
        MenuButton planned = window.lookup("#what-if-event").queryAs(MenuButton.class);
        Frames.after(planned::show);
        assertThat(planned.getItems()).extracting(MenuItem::getText).contains("Standby", "Split the cluster network…")
                .doesNotContain("End the network split");
        window.dialogs().willAnswer("Split");
        Frames.after(() -> planned.getItems().stream().filter(item -> item.getText().startsWith("Split")).forEach(MenuItem::fire));
        window.settle();
        assertThat(window.lookup(".what-if-chip").queryAllAs(Button.class)).singleElement().extracting(Button::getText)
                .isEqualTo("a network split separates node1 and node2 from node3?");
        Frames.after(planned::hide);
        Frames.after(planned::show);
        assertThat(planned.getItems()).extracting(MenuItem::getText).contains("End the network split");
    }

    @Test
    void aClickFailsOneCloneInstance(TestWindow window) throws Exception {
        window.open(TestWindow.read(Path.of("src/test/resources/simulate/ping.yaml")));
        window.run(Command.WHAT_IF_MODE);
        window.settle();
        CanvasView canvas = window.lookup(node -> node instanceof CanvasView).queryAs(CanvasView.class);
        ElementId ping = window.session().facts().resources().find("ping1").orElseThrow().id();
        Frames.after(
                () -> canvas.model().probe().orElseThrow().click(canvas.model().picture().arrangement().instances(ping).getLast(), false));
        window.settle();

        assertThat(canvas.model().probe().flatMap(Probe::step).orElseThrow().outcome().after().placement()).doesNotContainKey("ping1:1")
                .containsEntry("ping1:0", "node1").containsEntry("postfix1", "node1");
    }
}
