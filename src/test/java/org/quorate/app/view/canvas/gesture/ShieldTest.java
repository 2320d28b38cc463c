package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.layout.Placed;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Primitive;

/// A shield leads to the fence devices behind it.
class ShieldTest {

    private final Bench bench = Bench.ofThreeNodes();
    private final ElementId device = bench.id(Primitive.class, "fence-node1");

    private Pointer onShield() {
        Placed host = bench.model.shown().show(bench.id(Host.class, "node1")).orElseThrow();
        return Bench.pointer(host.bounds().right() - host.box().cabling().width() - 20, host.bounds().y() + 14);
    }

    @Test
    void aClickSelectsAndShowsItsDevices() {
        bench.click(onShield());

        assertThat(bench.model.selection().elements()).extracting(Element::name)
                .containsExactlyInAnyOrder("fence-node1", "fence-pdu-a1", "fence-pdu-a2", "watchdog");
        assertThat(bench.model.seen().show(device)).isPresent();
        assertThat(bench.model.shows(bench.bounds(device))).isTrue();
    }

    @Test
    void itsHintNamesTheDevicesOfEachLevel() {
        assertThat(bench.model.shieldAt(onShield().x(), onShield().y()).orElseThrow().hint(bench.model.seen()).name())
                .contains("Level 1: fence-node1", "Level 2: fence-pdu-a1, fence-pdu-a2");
    }

    @Test
    void aHiddenDeviceCannotBeHit() {
        Pointer there = bench.on(device);
        assertThat(bench.model.hit(there.x(), there.y())).isEmpty();

        bench.model.selection().set(device);

        assertThat(bench.model.hit(there.x(), there.y())).isNotEmpty();
    }
}
