package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.best;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.drop.Room.id;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.compose.Draft;
import org.quorate.compose.Verdict;
import org.quorate.compose.cabling.Patching;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;

class RelinkingTest {

    private final Design design = FixedDesigns.named("three-node-remotes-guests");

    private <E extends Element> ElementId of(Class<E> type, String name) {
        return id(design, type, name);
    }

    private Verdict level(String level, ElementId from, ElementId to) {
        return Relinking.end(design, Room.facts(design), of(FencingLevel.class, level), from, to);
    }

    @Test
    void a_fencing_level_takes_another_device_and_keeps_its_number() {
        ElementId old = of(Primitive.class, "fence-node1");
        FencingLevel before = get(design, FencingLevel.class, "fl-node1-1");
        FencingLevel after =
                get(best(design, level("fl-node1-1", old, of(Primitive.class, "fence-node2"))), FencingLevel.class, "fl-node1-1");
        assertThat(after.devices()).containsExactly("fence-node2");
        assertThat(after.index()).isEqualTo(before.index());
        assertThat(level("fl-node1-1", old, of(Host.class, "node2")).sentence()).isEqualTo("node2 is a host, not a fence device");
    }

    @Test
    void a_fencing_level_takes_another_node_with_the_next_free_number() {
        FencingLevel after =
                get(best(design, level("fl-node1-1", of(Host.class, "node1"), of(Host.class, "node2"))), FencingLevel.class, "fl-node1-1");
        assertThat(after.target()).isEqualTo(new FencingLevel.NodeTarget("node2"));
        assertThat(after.index()).isEqualTo("4");
    }

    @Test
    void a_constraint_takes_another_resource_and_keeps_what_it_says() {
        Design room = Room.designs().resource("db", "ocf:heartbeat:pgsql").resource("mail", "ocf:heartbeat:postfix").design();
        Design ordered = best(room, Linking.of(room, Room.facts(room), id("db"), id("web")));
        ElementId order = id(ordered, OrderConstraint.class, "order-db-web-mandatory");
        OrderConstraint moved =
                get(best(ordered, Relinking.end(ordered, Room.facts(ordered), order, id("web"), id("mail"))), OrderConstraint.class,
                        "order-db-web-mandatory");
        assertThat(moved.first()).isEqualTo("db");
        assertThat(moved.then()).isEqualTo("mail");
        assertThat(Relinking.end(ordered, Room.facts(ordered), order, id("web"), id("rack-a")).sentence())
                .isEqualTo("rack-a is a rack, but the constraint needs a resource");
    }

    @Test
    void a_supply_is_plugged_in_elsewhere_or_nowhere() {
        ElementId host = of(Host.class, "node1");
        ElementId pdu = of(Pdu.class, "pdu-b1");
        Host moved = get(best(design, Relinking.supply(design, host, 1, pdu)), Host.class, "node1");
        assertThat(moved.supplies().get(1).source()).contains(pdu);
        assertThat(moved.supplies().get(1).outlet()).as("an outlet of the other unit").isEmpty();
        assertThat(moved.supplies().getFirst()).isEqualTo(get(design, Host.class, "node1").supplies().getFirst());
        assertThat(get(Relinking.unplugged(host, 1).apply(design), Host.class, "node1").supplies().get(1).source()).isEmpty();
    }

    @Test
    void a_controller_changes_its_network_and_keeps_its_address() {
        ElementId host = of(Host.class, "node1");
        ElementId network = of(Network.class, "ring0");
        Patching bmc = new Patching(new Draft(design, Facts.of(design.topology())), Part.controller(host), List.of());
        Host moved = get(best(design, bmc.to(network)), Host.class, "node1");
        assertThat(moved.controller().orElseThrow().port().orElseThrow().network()).isEqualTo(network);
        assertThat(moved.controller().orElseThrow().address())
                .isEqualTo(get(design, Host.class, "node1").controller().orElseThrow().address());
    }
}
