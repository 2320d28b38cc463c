package org.quorate.app.panel.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.compose.plan.Infrastructure;
import org.quorate.compose.plan.Plan;
import org.quorate.compose.plan.PlannedCluster;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// The matrix of who is fenced by what.
@ExtendWith(WindowExtension.class)
class FencingPanelTest {

    @Test
    void eachNodeHasARowThatLeadsToItsMachine(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.openPanel("fencing");
        window.settle();
        assertThat(window.lookup(".matrix-target").queryAllAs(Button.class)).extracting(Button::getText)
                .containsExactlyInAnyOrder("node1", "node2", "node3", "remote1", "remote2");
        assertThat(window.labels(".matrix .label")).contains("Target", "Level 1", "Result", "guest1 to guest4");
        Button target = window.lookup(".matrix-target").queryAllAs(Button.class).stream().filter(each -> each.getText().equals("node2"))
                .findFirst().orElseThrow();
        Frames.after(target::fire);
        assertThat(window.selection().elements()).singleElement().extracting(Element::name).isEqualTo("node2");
    }

    @Test
    void nothingIsCutInTheMiddleOfAWord(TestWindow window) throws Exception {
        window.open(Path.of("samples/review-me/cib.xml"));
        Frames.until(() -> !window.design().topology().elements().ids().isEmpty());
        window.openPanel("fencing");
        window.settle();
        Frames.pass();
        assertThat(window.lookup(".matrix .text").queryAll()).filteredOn(Text.class::isInstance).extracting(text -> ((Text) text).getText())
                .anyMatch(text -> text.equals("has a fence device"))
                .anyMatch(text -> text.startsWith("cannot fence: "))
                .noneMatch(text -> text.endsWith("...") || text.endsWith("…"));
    }

    @Test
    void missingHardwareDataIsStatedOnce(TestWindow window) throws Exception {
        Plan.Machines none = new Plan.Machines(0, "");
        window.open(
                PlannedCluster.of(new Plan("c", 0, 1, 2, new Plan.Machines(3, "10.0.0.11"), Optional.empty(), none, none, Optional.empty(),
                        Optional.empty(), Optional.of("10.0.9.11"), "admin", true, Optional.empty(), Infrastructure.NONE)));
        window.openPanel("fencing");
        window.settle();
        assertThat(window.labels(".matrix-legend")).singleElement().asString().contains("network path", "Fencing works only if");
    }

    @Test
    void aColumnOfUnknownResultsBecomesOneLine(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(3).fenceAt("pdu", "fence_apc_snmp").design());
        window.openPanel("fencing");
        window.settle();
        assertThat(window.labels(".matrix .column-title")).containsExactly("Target", "Fence devices");
        assertThat(window.lookup(".matrix .warning-icon").queryAll()).isEmpty();
        assertThat(window.labels(".matrix-legend")).filteredOn(line -> line.startsWith("Fencing is unknown for 3 nodes.")).hasSize(1);
    }

    @Test
    void devicesWithoutLevelsTakeNoLevelColumns(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).fenceEach().fenceAt("pdu", "fence_apc_snmp", "node1", "node2").level("node1", 1, "pdu")
                .design());
        window.openPanel("fencing");
        window.settle();
        assertThat(window.labels(".matrix .column-title")).containsExactly("Target", "Level 1", "Result");
        assertThat(window.labels(".matrix .label")).containsOnlyOnce("No levels: tried in any order").contains("fence-node2");
    }

    @Test
    void aTryIsExplainedByPointerAndKeyboard(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.openPanel("fencing");
        // The third level must not be scrolled out of view.
        window.run(Command.SIDE_PANELS);
        window.settle();
        Frames.pass();
        Node cell = window.lookup(".matrix-cell.warning").queryAll().iterator().next();
        window.clickOn(cell);
        Frames.pass();
        assertThat(window.labels(".explanation .label"))
                .containsExactly("Fencing level 3 for node remote1", "watchdog only if",
                        "remote1 is down or hangs, not just unreachable", "sbd and a watchdog run on remote1");
        window.type(KeyCode.ESCAPE);
        Frames.until(() -> window.lookup(".explanation").queryAll().isEmpty());
        Frames.after(cell::requestFocus);
        window.type(KeyCode.ENTER);
        Frames.pass();
        assertThat(window.labels(".explanation .label")).startsWith("Fencing level 3 for node remote1");
        window.commit(Edit.rename(ElementId.of("remote1"), "far"));
        Frames.until(() -> window.lookup(".explanation").queryAll().isEmpty());
    }

    @Test
    void aResultNamesTheLevelForEachFailureWithTheMarkOfThatLevel(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.openPanel("fencing");
        window.settle();
        Node result = window.lookup(".matrix-verdict").nth(3).query();
        Frames.after(result::requestFocus);
        window.type(KeyCode.ENTER);
        Frames.until(() -> window.lookup("#coverage-card").tryQuery().isPresent());
        assertThat(window.labels("#coverage-card .label")).contains("If remote1 hangs: level 1", "If remote1 and its BMC fail: level 2",
                "If the rack of remote1 loses power: level 3");
        assertThat(window.lookup("#coverage-card .ok-icon").queryAll()).hasSize(2);
        assertThat(window.lookup("#coverage-card .warning-icon").queryAll()).hasSize(2);
        window.type(KeyCode.ESCAPE);
        Frames.until(() -> window.lookup(".explanation").queryAll().isEmpty());
    }
}
