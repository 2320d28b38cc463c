package org.quorate.app.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.FencingUser;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.compose.fencing.Setups;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

@ExtendWith(WindowExtension.class)
class PowerCardTest {

    private static final String CARD = "#power-card > .label";

    private static Edit move(String host, String rack) {
        return Edit.of("Move",
                design -> Changes.element(design, ElementId.of(host), Host.class, each -> each.withPlace(Optional.of(ElementId.of(rack)))));
    }

    @Test
    void theKeyboardReachesItFromTheCanvas(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.commit(move("node3", "rack-b"));
        Node canvas = window.lookup("#canvas").query();
        Frames.after(canvas::requestFocus);
        window.tap(KeyCode.F6);
        window.tap(KeyCode.SPACE);
        assertThat(window.session().undoLabel()).contains("Connect to pdu-b1 and pdu-b2");
        assertThat(canvas.getScene().getFocusOwner()).isSameAs(canvas);
    }

    @Test
    void itGathersMovesUntilItIsAnswered(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        assertThat(window.labels(CARD)).isEmpty();
        window.commit(move("node3", "rack-b"));
        window.commit(move("remote1", "rack-b"));
        assertThat(window.labels(CARD)).singleElement().asString().startsWith("node3 and remote1 still draw power from");
        window.run(Command.UNDO);
        assertThat(window.labels(CARD)).containsExactly("node3 still draws power from pdu-c1 and pdu-c2.");
        window.fire("Connect to pdu-b1 and pdu-b2");
        assertThat(window.labels(CARD)).containsExactly("Fencing needs the outlet numbers of node3.");
        window.fire("Enter later");
        assertThat(window.labels(CARD)).isEmpty();
        assertThat(window.session().undoLabel()).contains("Connect to pdu-b1 and pdu-b2");
    }

    @Test
    void theOutletsOfAReconnectedHostAreEnteredInTheFencingDialog(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.commit(move("node3", "rack-b"));
        window.fire("Connect to pdu-b1 and pdu-b2");
        assertThat(hostMap(window, "fence-pdu-b1")).doesNotContain("node3");

        setUpFencing(window).enter("7", "8").apply();

        assertThat(hostMap(window, "fence-pdu-b1")).contains("node3:7");
        assertThat(hostMap(window, "fence-pdu-b2")).contains("node3:8");
        assertThat(Setups.levels(window.design(), "node3")).containsExactly("1 fence-node3", "2 fence-pdu-b1,fence-pdu-b2", "3 watchdog");
        assertThat(window.labels(CARD)).isEmpty();
    }

    @Test
    void theValuesOfANewNodeAreEnteredInTheFencingDialog(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(ElementId.of("rack-b"));
        window.run(Command.INSERT_CLUSTER_NODE);
        assertThat(window.labels(CARD)).singleElement().asString().contains("BMC address of node4", "outlet numbers of node4");

        setUpFencing(window).enter("7", "8").apply();

        assertThat(Setups.device(window.design(), "fence-node4").parameter("ip")).get().asString().startsWith("10.0.9.");
        assertThat(hostMap(window, "fence-pdu-b2")).contains("node4:8");
        assertThat(Setups.levels(window.design(), "node4")).startsWith("1 fence-node4", "2 fence-pdu-b1,fence-pdu-b2");
        assertThat(window.labels(CARD)).isEmpty();
    }

    private static FencingUser setUpFencing(TestWindow window) throws Exception {
        Frames.after(window.lookup("#power-card").lookup("Set up fencing…").queryButton()::fire);
        FencingUser user = new FencingUser(window);
        user.awaitForecast();
        return user;
    }

    private static String hostMap(TestWindow window, String device) {
        return Setups.device(window.design(), device).parameter("pcmk_host_map").orElseThrow();
    }
}
