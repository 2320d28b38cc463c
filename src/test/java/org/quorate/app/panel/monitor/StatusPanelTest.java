package org.quorate.app.panel.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.ListCell;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.VirtualMachine;

/// The predicted output of crm_mon.
@ExtendWith(WindowExtension.class)
class StatusPanelTest {

    private static List<String> lines(TestWindow window) {
        return window.lookup("#status-lines").<StatusRow>queryListView().getItems().stream().map(StatusRow::text).toList();
    }

    private static ListCell<?> cell(TestWindow window, String begin) {
        return window.lookup(".status-line").queryAllAs(ListCell.class).stream()
                .filter(cell -> cell.getText() != null && cell.getText().strip().startsWith(begin)).findFirst().orElseThrow();
    }

    @Test
    void manyAlikeLinesAreOneUntilTheyAreUnfolded(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.PANEL_STATUS);
        window.settle();
        assertThat(window.labels("#status-heading"))
                .containsExactly("Predicted crm_mon output when this design is running with no failures.");
        assertThat(lines(window)).contains("  * GuestOnline: [ guest1 guest2 guest3 guest4 ]", "12 fence devices, each Started")
                .noneMatch(line -> line.contains("* fence-node1"));
        Frames.after(() -> window.lookup("#status-lines").queryListView().scrollTo(9));
        window.clickOn(cell(window, "12 fence devices"));
        assertThat(lines(window)).anyMatch(line -> line.contains("* fence-node1"));
        window.fire("#copy-status");
        Frames.after(() -> assertThat(Clipboard.getSystemClipboard().getString()).startsWith("Cluster Summary:\n  * Stack: corosync\n")
                .contains("  * web-1\t(ocf:heartbeat:apache):\t Started guest1\n"));
    }

    @Test
    void whatIsSelectedIsMarkedAndAClickSelects(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.PANEL_STATUS);
        window.settle();
        window.select(window.design().topology().named(VirtualMachine.class, "guest1").orElseThrow().id());
        Frames.after(() -> window.lookup("#status-lines").queryListView().scrollTo(7));
        PseudoClass marked = PseudoClass.getPseudoClass("marked");
        assertThat(cell(window, "* GuestOnline").getPseudoClassStates()).contains(marked);
        assertThat(cell(window, "* RemoteOnline").getPseudoClassStates()).doesNotContain(marked);
        window.clickOn(cell(window, "* RemoteOnline"));
        assertThat(window.selection().elements()).extracting(element -> element.name()).containsExactlyInAnyOrder("remote1", "remote2");
    }

    @Test
    void inWhatIfItIsThatOfTheMoment(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.fail("host:node2");
        window.fire("#timeline-first");
        window.fire("#tab-status");
        window.settle();
        assertThat(lines(window)).as("nobody has noticed").contains("  * Online: [ node1 node2 node3 ]");
        window.run(Command.WHAT_IF_STEP);
        window.settle();
        assertThat(lines(window)).contains("  * Node node2: UNCLEAN (offline)", "  * Online: [ node1 node3 ]")
                .anyMatch(line -> line.matches(".*vm-guest3\t.* FAILED node2 \\(UNCLEAN\\)"));
        window.run(Command.WHAT_IF_END);
        window.settle();
        assertThat(lines(window)).contains("  * OFFLINE: [ node2 ]", "  * GuestOnline: [ guest1 guest2 guest3 guest4 ]")
                .anyMatch(line -> line.matches(".*vm-guest3\t.* Started node[13]"));
    }
}
