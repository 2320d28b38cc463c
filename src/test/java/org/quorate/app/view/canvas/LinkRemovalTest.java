package org.quorate.app.view.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.drawing.scene.Link;
import org.quorate.model.Host;
import org.quorate.model.Rack;

/// Deleting with a link selected removes the link, never what stands at its ends.
@ExtendWith(WindowExtension.class)
class LinkRemovalTest {

    private static void select(TestWindow window, String caption) {
        CanvasView canvas = window.lookup("#canvas").queryAs(CanvasView.class);
        Frames.pass();
        Link link = canvas.model().links().drawn().stream().filter(drawn -> drawn.caption().equals(caption)).findFirst().orElseThrow();
        Frames.after(() -> canvas.model().links().select(link));
    }

    @Test
    void aSupplyIsUnpluggedAndItsMachineStays(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.select(window.design().topology().named(Host.class, "node1").orElseThrow().id());
        select(window, "power supply 1 of node1");
        window.run(Command.DELETE);
        Host host = window.design().topology().named(Host.class, "node1").orElseThrow();
        assertThat(host.supplies().getFirst().source()).isEmpty();
        assertThat(host.supplies().get(1).source()).isPresent();
    }

    @Test
    void aLinkThatFollowsFromOthersDeletesNothing(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Rack rack = window.design().topology().named(Rack.class, "rack-b").orElseThrow();
        window.select(rack.id());
        window.run(Command.FOLD);
        window.run(Command.OVERLAY_FENCING);
        select(window, "4 fencing connections to the nodes inside");
        int before = window.design().topology().elements().size();
        window.run(Command.DELETE);
        assertThat(window.design().topology().elements()).hasSize(before).contains(rack);
    }
}
