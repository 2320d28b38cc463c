package org.quorate.compose.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.compose.drop.Room.facts;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.drop.Room.id;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.compose.drop.Room;
import org.quorate.designfile.DesignFile;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

class NumberingTest {

    private final Design room = Edit.put("", get(Room.design(), Host.class, "node1")
            .withPorts(List.of(new Port(id("ring0"), Optional.empty(), Optional.of("10.0.0.11"))))).apply(Room.design());
    private final Numbering numbering = new Numbering(room, facts(room));

    @Test
    void each_row_begins_with_what_it_has_or_is_likely_to_get() {
        assertThat(numbering.rows()).extracting(Numbering.Row::title).containsExactly("Cluster nodes", "Remote nodes", "Guest nodes",
                "BMCs");
        assertThat(numbering.rows()).extracting(Numbering.Row::first).startsWith("10.0.0.11", "10.0.0.61");
    }

    @Test
    void all_nodes_get_the_next_address_of_their_row_and_ports_follow() {
        Design after = numbering.edit(List.of("10.1.0.1", "10.1.0.2", "10.1.0.9")).apply(room);
        assertThat(after.topology().all(ClusterNode.class).flatMap(node -> node.addresses().stream())).containsExactly("10.1.0.1",
                "10.1.0.2");
        assertThat(get(after, Primitive.class, "remote1").parameter("server")).as("10.1.0.2 is taken").contains("10.1.0.3");
        assertThat(after.topology().all(Primitive.class).flatMap(vm -> vm.meta("remote-addr").stream())).containsExactly("10.1.0.9",
                "10.1.0.10");
        assertThat(get(after, Host.class, "node1").ports()).extracting(Port::address).containsExactly(Optional.of("10.1.0.1"));
    }

    @Test
    void the_same_first_addresses_change_nothing_that_was_in_a_row() {
        Design once = numbering.edit(List.of("10.0.0.11", "10.0.0.61", "10.0.0.101")).apply(room);
        Numbering again = new Numbering(once, facts(once));
        assertThat(again.edit(again.rows().stream().map(Numbering.Row::first).toList()).apply(once)).isEqualTo(once);
    }

    @Test
    void a_row_that_is_left_as_it_is_or_emptied_keeps_what_was_typed_by_hand() {
        Design numbered = numbering.edit(List.of("10.0.0.11", "10.0.0.61", "10.0.0.101")).apply(room);
        Design typed = Edit.put("", get(numbered, ClusterNode.class, "node2").withAddresses(List.of("10.0.0.47"))).apply(numbered);
        Numbering again = new Numbering(typed, facts(typed));
        assertThat(again.sparingEdit(List.of("10.0.0.11", "", "10.0.0.101")).apply(typed)).isEqualTo(typed);
        assertThat(again.replaced(again.sparingEdit(List.of("10.0.0.11", "10.0.0.47", ""))))
                .containsExactly("remote1 10.0.0.61 with 10.0.0.48");
    }

    @Test
    void a_row_that_is_left_as_it_is_gets_what_it_lacks() {
        Design numbered = numbering.edit(List.of("10.0.0.11", "10.0.0.61", "10.0.0.101")).apply(room);
        Design lacking = Edit.put("", get(numbered, ClusterNode.class, "node2").withAddresses(List.of())).apply(numbered);
        Design after = new Numbering(lacking, facts(lacking)).sparingEdit(List.of("10.0.0.11", "", "")).apply(lacking);
        assertThat(get(after, ClusterNode.class, "node2").addresses()).containsExactly("10.0.0.12");
    }

    @Test
    void what_is_no_address_is_refused() {
        assertThatThrownBy(() -> numbering.edit(List.of("", "10.0.0.61", "10.0.0.101")))
                .hasMessage("Enter an address such as 10.0.0.11.");
    }

    @Test
    void aBondKeepsOneAddress() throws Exception {
        Design school = DesignFile.read(Path.of("src/test/resources/cases/meeting/full.yaml")).design();

        Design after = new Numbering(school, facts(school)).sparingEdit(List.of("172.20.5.31", "172.20.5.71")).apply(school);

        assertThat(Ports.on(get(after, Host.class, "node1"), id("ring0"))).extracting(Port::address)
                .containsExactly(Optional.of("172.20.5.31"), Optional.empty());
        assertThat(Ports.on(get(after, Host.class, "remote1"), id("ring0"))).extracting(Port::address)
                .containsExactly(Optional.of("172.20.5.71"), Optional.empty());
    }
}
