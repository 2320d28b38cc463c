package org.quorate.app.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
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
        assertThat(window.labels(CARD)).isEmpty();
        assertThat(window.session().undoLabel()).contains("Connect to pdu-b1 and pdu-b2");
    }
}
