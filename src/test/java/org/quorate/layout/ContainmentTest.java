package org.quorate.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.layout.Box.Kind;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.simulate.Placement;

class ContainmentTest {

    private static BoxId box(String name) {
        return BoxId.of(Designs.id(name));
    }

    private static Arrangement arrange(Design design, Map<String, Optional<String>> placement) {
        Facts facts = Facts.of(design.topology());
        return Packing.arrange(Containment.of(design, facts, new Placement(placement)), design.diagram());
    }

    @Test
    void aManagedMachineStandsWhereItWouldRun() {
        Design design = Designs.cluster().hosts(2).guest("vm1", "g1").resource("web").design();
        Arrangement arrangement = arrange(design, Map.of("vm1", Optional.of("node2"), "web", Optional.of("g1")));
        assertThat(arrangement.find(box("vm1-machine")).orElseThrow().parent()).isEqualTo(box("host2"));
        assertThat(arrangement.find(box("web")).orElseThrow().parent()).isEqualTo(box("vm1-machine"));
        assertThat(arrangement.show(Designs.id("vm1")).map(Placed::id)).contains(box("vm1-machine"));
    }

    @Test
    void whatRunsNowhereStandsInTheTray() {
        Design design = Designs.cluster().hosts(1).resource("web").design();
        Placed web = arrange(design, Map.of("web", Optional.empty())).find(box("web")).orElseThrow();
        assertThat(web.parent().part()).isEqualTo("not placed");
    }

    @Test
    void guestsInACircleStandInTheTray() {
        Design design = Designs.cluster().hosts(1).guest("vm1", "g1").guest("vm2", "g2").design();
        Arrangement arrangement = arrange(design, Map.of("vm1", Optional.of("g2"), "vm2", Optional.of("g1")));
        assertThat(arrangement.find(box("vm1-machine")).orElseThrow().parent().part()).isEqualTo("not placed");
    }

    @Test
    void aNodeWithoutAMachineIsDrawnAsAHost() {
        Placed node = arrange(Designs.cluster().nodes(1).design(), Map.of()).find(box("node1")).orElseThrow();
        assertThat(node.kind()).isEqualTo(Kind.HOST);
    }

    @Test
    void aCloneHasABoxForEachInstance() {
        Design design = Designs.cluster().hosts(2).resource("ping").clone("ping-clone", "ping").design();
        Arrangement arrangement = arrange(design, Map.of("ping:0", Optional.of("node1"), "ping:1", Optional.of("node2")));
        assertThat(arrangement.find(BoxId.of(Designs.id("ping"), "ping:1")).orElseThrow().parent()).isEqualTo(box("host2"));
        assertThat(arrangement.show(Designs.id("ping-clone")).map(Placed::id)).contains(BoxId.of(Designs.id("ping"), "ping:0"));
    }

    @Test
    void membersStandInTheirGroup() {
        Design design = Designs.cluster().hosts(1).resource("ip").resource("web").group("shop", "ip", "web").design();
        Arrangement arrangement = arrange(design, Map.of("ip", Optional.of("node1"), "web", Optional.of("node1")));
        assertThat(arrangement.children(box("shop"))).extracting(Placed::id).containsExactly(box("ip"), box("web"));
        assertThat(arrangement.find(box("shop")).orElseThrow().parent()).isEqualTo(box("host1"));
    }

    @Test
    void fenceDevicesStandBelowTheRackOfTheirTargets() {
        Design design = Designs.cluster().site("hall").rack("rack-a", "hall").rack("rack-b", "hall").hosts(2).place("host1", "rack-a").place("host2", "rack-b")
                .fenceEach().design();
        Arrangement arrangement = arrange(design, Map.of());
        Rect device = arrangement.find(box("fence-node2")).orElseThrow().bounds();
        Rect rack = arrangement.find(box("rack-b")).orElseThrow().bounds();
        assertThat(device.x()).isBetween(rack.x(), rack.right() - device.width());
        assertThat(device.y()).isGreaterThanOrEqualTo(rack.bottom() + Sizes.CORRIDOR);
    }

    @Test
    void twoDevicesForOneManagementServerStandAtItsSite() {
        Primitive.Wiring server = new Primitive.Wiring(Optional.of(Designs.id("server")), Optional.empty(), Optional.empty());
        Design design = Designs.cluster().site("east").site("west").rack("rack-e", "east").rack("rack-w", "west")
                .hosts(1).place("host1", "rack-e").host("server").place("server", "rack-w")
                .fence("wired", "fence_vmware_rest", "node1").param("wired", "ip", "192.0.2.9")
                .fence("second", "fence_vmware_rest", "node1").param("second", "ip", "192.0.2.9")
                .change(Primitive.class, "wired", device -> device.withWiring(Optional.of(server))).design();
        Arrangement arrangement = arrange(design, Map.of());

        assertThat(show(arrangement, design, "second").parent()).isEqualTo(show(arrangement, design, "wired").parent());
    }

    @Test
    void devicesThatMustAllSucceedStandInOneFrame() {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        Arrangement arrangement = arrange(design, Map.of());
        BoxId frame = show(arrangement, design, "fence-pdu-a1").parent();
        assertThat(arrangement.children(frame)).containsExactly(show(arrangement, design, "fence-pdu-a1"), show(arrangement, design, "fence-pdu-a2"));
        assertThat(show(arrangement, design, "fence-node1").parent()).isEqualTo(arrangement.find(frame).orElseThrow().parent());
    }

    private static Placed show(Arrangement arrangement, Design design, String device) {
        return arrangement.show(design.topology().named(Primitive.class, device).orElseThrow().id()).orElseThrow();
    }
}
