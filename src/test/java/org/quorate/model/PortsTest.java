package org.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.quorate.Designs.id;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;

class PortsTest {

    private static final Port SPARE = new Port(id("spare"), Optional.empty(), Optional.empty());

    private final Topology topology = Designs.cluster().network("ring", Network.Purpose.CLUSTER).network("bmc", Network.Purpose.MANAGEMENT)
            .switches("sw1", "ring", "bmc").hosts(1).port("host1", "ring", "sw1").controller("host1", "192.0.2.1", "bmc", "sw1")
            .feed("A").pdu("pdu1", "A").fence("fence1", "fence_apc_snmp", "node1").design().topology();

    @Test
    void theBmcHasNoPositionAmongThePortsOfItsHost() {
        assertThat(Ports.of(object("host1"))).extracting(Port::network).containsExactly(id("ring"));
        assertThat(Ports.on(object("host1"), id("ring"))).hasSize(1);
        assertThat(Ports.on(object("host1"), id("bmc"))).isEmpty();
        assertThat(Ports.all(object("host1"))).extracting(Port::network).containsExactly(id("ring"), id("bmc"));
    }

    @Test
    void aChangeOfAllPortsReachesBmcsAndFenceDevices() {
        Port onRing = Ports.of(object("host1")).getFirst();
        Primitive.Wiring wiring = new Primitive.Wiring(Optional.empty(), Optional.empty(), Optional.of(onRing));
        Primitive device = topology.fenceDevices().findFirst().orElseThrow().withWiring(Optional.of(wiring));

        assertThat(Ports.all(Ports.changeAll(object("host1"), _ -> SPARE))).containsExactly(SPARE, SPARE);
        assertThat(Ports.all(Ports.changeAll(device, _ -> SPARE))).containsExactly(SPARE);
        assertThat(Ports.changeAll(object("A"), _ -> SPARE)).isEqualTo(object("A"));
    }

    @Test
    void aPduHasOnePortAndAFeedHasNone() {
        assertThat(Ports.of(Ports.with(object("pdu1"), List.of(SPARE, SPARE)))).containsExactly(SPARE);
        assertThatIllegalArgumentException().isThrownBy(() -> Ports.with(object("A"), List.of(SPARE)));
    }

    private Element object(String name) {
        return topology.find(id(name)).orElseThrow();
    }
}
