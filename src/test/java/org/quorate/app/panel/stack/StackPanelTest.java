package org.quorate.app.panel.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.Host;
import org.quorate.model.VirtualMachine;

/// The stacks of the selected node and of those that it talks to.
@ExtendWith(WindowExtension.class)
class StackPanelTest {

    @Test
    void aGuestStandsBesideTheNodeThatRunsItAndItsPartsLeadToTheCanvas(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(window.design().topology().named(VirtualMachine.class, "guest1").orElseThrow().id());
        window.run(Command.PANEL_STACK);
        window.settle();
        assertThat(window.labels("#stack-role"))
                .containsExactly("Guest node on node3: runs resources, but has no vote, cannot be the DC and cannot fence other nodes.");
        assertThat(window.labels(".stack-name")).as("the test's window is narrow").containsExactly("node3", "guest1");
        assertThat(window.labels(".stack-badge")).containsOnly("1");
        assertThat(window.labels(".stack-resource")).contains("web-1", "vm-guest1");
        window.clickOn(window.lookup(".stack-resource").lookup("web-1").<Node>query());
        assertThat(window.selection().elements()).extracting(element -> element.name()).containsExactly("web-1");
    }

    @Test
    void aDaemonIsMarkedWhereverItRuns(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(window.design().topology().all(Host.class).findFirst().orElseThrow().id());
        window.run(Command.PANEL_STACK);
        window.settle();
        Frames.pass();
        List<Node> corosync = List.copyOf(window.lookup(".daemon").match(node -> node.getUserData() == Daemon.COROSYNC).queryAll());
        assertThat(corosync).hasSizeGreaterThan(1);
        window.moveTo(corosync.getFirst());
        assertThat(corosync).allSatisfy(node -> assertThat(node.getPseudoClassStates()).contains(PseudoClass.getPseudoClass("pointed")));
    }
}
