package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.facts;
import static org.quorate.compose.drop.Room.id;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.compose.Connected;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.copying.Copying;
import org.quorate.model.Design;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;

/// What an element's menu offers, and what several elements get or have in common.
class ContextActionsTest {

    private final Design room = Room.design();

    private List<String> deeds(String element) {
        return ContextActions.of(room, facts(room), id(element)).stream().map(ContextActions.Deed::words).toList();
    }

    @Test
    void a_menu_begins_with_what_is_usually_done() {
        assertThat(deeds("node2")).containsExactly("Add BMC fence device", "Add guest node", "Add managed VM", "Add service…");
        assertThat(deeds("node1")).as("is fenced").containsExactly("Add guest node", "Add managed VM", "Add service…");
        assertThat(deeds("remote1")).as("runs no guest nodes").containsExactly("Add BMC fence device", "Add managed VM", "Add service…");
        assertThat(deeds("spare")).containsExactly("Use as cluster node", "Use as remote node");
        assertThat(deeds("rack-a")).containsExactly("Add cluster node", "Add remote node", "Add PDU");
        assertThat(deeds("pdu-a")).containsExactly("Add PDU fence device");
        assertThat(deeds("ring0")).isEmpty();
    }

    @Test
    void the_second_pdu_of_a_rack_brings_a_second_feed() {
        Design two = Room.best(room, PaletteDrop.several(new Draft(room, facts(room)), PaletteItem.PDU, Optional.of(id("rack-b")), 2));
        assertThat(two.topology().all(Pdu.class).skip(2)
                .map(pdu -> two.topology().find(pdu.feed(), PowerFeed.class).orElseThrow().letter().orElseThrow()))
                .containsExactly("A", "B");
    }

    @Test
    void several_places_get_one_each_as_one_step() {
        Verdict verdict = PaletteDrop.each(new Draft(room, facts(room)), PaletteItem.CLUSTER_NODE,
                List.of(Optional.of(id("rack-a")), Optional.of(id("rack-b"))));
        Design after = Room.best(room, verdict);
        assertThat(verdict.choices().getFirst().shows()).hasSize(2)
                .extracting(host -> after.topology().find(host, org.quorate.model.Host.class).orElseThrow().place())
                .containsExactly(Optional.of(id("rack-a")), Optional.of(id("rack-b")));
    }

    @Test
    void how_many_copies_is_asked_and_they_are_one_step() {
        Offer three = Copying.repetitions(room, List.of(id("spare")), Design.EMPTY).getLast().verdict().apply(3).choices().getFirst();
        assertThat(three.effect()).isEqualTo("3 copies");
        Design after = three.edit().apply(room);
        assertThat(three.shows()).extracting(copy -> after.topology().find(copy).orElseThrow().name()).containsExactly("spare2", "spare3",
                "spare4");
    }

    @Test
    void what_is_connected_is_at_the_other_end_of_a_link() {
        assertThat(Connected.with(room, facts(room), List.of(id("pdu-a"))))
                .contains(id("pdu-a"), id("node1"), id("node2"), id("rack-a"), id("feed-a"))
                .doesNotContain(id("remote1"), id("spare"));
        assertThat(Connected.with(room, facts(room), List.of(id("fence-node1")))).containsExactlyInAnyOrder(id("fence-node1"), id("node1"));
    }
}
