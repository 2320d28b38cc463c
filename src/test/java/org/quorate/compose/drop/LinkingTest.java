package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.best;
import static org.quorate.compose.drop.Room.choice;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.drop.Room.id;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.fencing.Setups;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.model.SiteLink;
import org.quorate.template.Template;
import org.quorate.template.Templates;

class LinkingTest {

    @Test
    void aColocationThatWouldStopAServiceSaysSo() {
        Design design = Designs.cluster().nodes(2).resource("a").resource("b").location("a", "node1", "-INFINITY")
                .location("b", "node2", "-INFINITY").design();
        assertThat(Linking.of(design, Facts.of(design.topology()), Designs.id("a"), Designs.id("b")).choices()).extracting(Offer::effect)
                .contains("a runs where b runs (it would stop: no node is eligible for both)");
    }

    private final Design room = Room.designs().resource("db", "ocf:heartbeat:pgsql").design();

    private static Verdict link(Design design, String from, String to) {
        return Linking.of(design, Room.facts(design), id(from), id(to));
    }

    @Test
    void two_services_may_be_ordered_kept_together_or_kept_apart() {
        Verdict verdict = link(room, "db", "web");
        assertThat(verdict.choices()).extracting(Offer::effect)
                .containsExactly("web starts after db", "db starts after web", "db runs where web runs", "db never runs where web runs");
        assertThat(get(choice(room, verdict, 0), OrderConstraint.class, "order-db-web-mandatory")).satisfies(order -> {
            assertThat(order.first()).isEqualTo("db");
            assertThat(order.then()).isEqualTo("web");
        });
        assertThat(get(choice(room, verdict, 2), ColocationConstraint.class, "colocation-db-web-INFINITY").score()).contains(Score.INFINITY);
        assertThat(get(choice(room, verdict, 3), ColocationConstraint.class, "colocation-db-web--INFINITY").score()).contains(Score.MINUS_INFINITY);
    }

    @Test
    void a_service_and_a_node_may_be_linked_by_preference_confinement_or_ban() {
        assertThat(link(room, "web", "node1").choices()).extracting(Offer::effect).containsExactly(
                "web will prefer node1 (score 100) and stay on cluster nodes", "web will run only on node1",
                "web will prefer node1 (score 100)", "web will never run on node1");
    }

    @Test
    void a_ban_takes_the_place_of_a_preference() {
        Design prefers = Room.designs().location("web", "node1", "100").design();
        assertThat(choice(prefers, link(prefers, "web", "node1"), 2).topology().all(LocationConstraint.class).map(LocationConstraint::place))
                .containsExactly(new LocationConstraint.OnNode("node1", Score.MINUS_INFINITY));
    }

    @Test
    void a_bmc_or_an_unknown_outlet_takes_no_other_node() {
        assertThat(link(room, "fence-node1", "node2").choices()).isEmpty();
        assertThat(link(Room.designs().fence("fence-pdu", "fence_apc_snmp", "node2").design(), "fence-pdu", "node1").choices()).isEmpty();
    }

    @Test
    void a_second_device_makes_the_first_one_level_one() {
        Design two = Room.designs().fence("disk", "fence_sbd", "node2").design();
        Design levels = best(two, link(two, "disk", "node1"));
        assertThat(Setups.levels(levels, "node1")).containsExactly("1 fence-node1", "2 disk");
        assertThat(get(levels, Primitive.class, "disk").parameter("pcmk_host_list")).contains("node2,node1");
    }

    @Test
    void a_host_draws_power_from_a_pdu_with_a_supply_more() {
        Host host = get(best(room, link(room, "node1", "pdu-b")), Host.class, "node1");
        assertThat(host.supplies()).extracting(supply -> supply.source().orElseThrow()).containsExactly(id("pdu-a"), id("pdu-b"));
    }

    @Test
    void links_between_things_may_be_drawn_from_either_end() {
        assertThat(best(room, link(room, "pdu-b", "node1"))).isEqualTo(best(room, link(room, "node1", "pdu-b")));
    }

    @Test
    void a_host_is_plugged_into_a_switch() {
        Host host = get(best(room, link(room, "node1", "sw-1")), Host.class, "node1");
        assertThat(host.ports()).singleElement().satisfies(port -> {
            assertThat(port.network()).isEqualTo(id("ring0"));
            assertThat(port.through()).contains(id("sw-1"));
        });
    }

    @Test
    void a_port_without_a_switch_is_the_one_that_is_plugged_in() {
        Design ported = best(room, link(room, "node1", "ring0"));
        assertThat(get(best(ported, link(ported, "node1", "sw-1")), Host.class, "node1").ports()).hasSize(1);
    }

    @Test
    void sites_can_have_several_links() {
        Design two = Room.designs().site("annex").design();
        Design linked = best(two, link(two, "hall", "annex"));
        assertThat(linked.topology().all(SiteLink.class)).hasSize(1);
        assertThat(best(linked, link(linked, "hall", "annex")).topology().all(SiteLink.class).map(SiteLink::name).distinct()).hasSize(2);
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void refuses_with_the_reason(String from, String to, String reason) {
        assertThat(link(room, from, to)).isEqualTo(Verdict.refused(reason));
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                Arguments.of("vm-guest1-machine", "fence-node1", "A guest node cannot run a fence device. Only cluster nodes perform fencing"),
                Arguments.of("fence-node1", "vm-guest1-machine", "A guest node needs no fence device: Pacemaker fences it by recovering its VM"),
                Arguments.of("fence-node1", "rack-a", "A fence device can target only nodes; rack-a is a rack"),
                Arguments.of("rack-a", "web", "You cannot connect a rack to a service"),
                Arguments.of("sw-1", "ring0", "sw-1 already carries ring0"),
                Arguments.of("node1", "node1", "A line must connect two different objects"));
    }

    @Test
    void every_link_between_everything_is_refused_with_a_reason_or_changes_the_design() {
        for (Template template : Templates.all()) {
            Design design = template.create(Map.of());
            List<ElementId> ids = design.topology().elements().stream().map(Element::id).limit(60).toList();
            for (ElementId from : ids) {
                for (ElementId to : ids) {
                    check(design, Linking.of(design, Room.facts(design), from, to));
                }
            }
        }
    }

    private static void check(Design design, Verdict verdict) {
        assertThat(verdict.sentence()).isNotBlank().doesNotEndWith(".");
        for (Offer offer : verdict.choices()) {
            Design changed = offer.edit().apply(design);
            assertThat(changed.equals(design)).as("'%s' leaves the design unchanged", offer.effect()).isEqualTo(guardsABan(verdict, offer));
            assertThat(offer.shows()).allSatisfy(id -> assertThat(changed.topology().find(id)).isPresent());
        }
    }

    /// A link applies its first offer without a question. If a resource can already run on the node, that offer must not be the ban.
    private static boolean guardsABan(Verdict verdict, Offer offer) {
        boolean isFirst = offer.equals(verdict.choices().getFirst());
        boolean offersBan = verdict.choices().stream().anyMatch(each -> each.effect().contains(" will never run on "));
        return isFirst && offersBan && offer.edit().label().equals("Keep allowed nodes");
    }

    @Test
    void a_pdu_is_connected_only_once_to_its_feed_and_its_fence_device() {
        Design design = Templates.named("two-node-qdevice").orElseThrow().create(Map.of());
        ElementId pdu = ElementId.of("pdu-a1");
        ElementId device = design.topology().named(Primitive.class, "fence-pdu-a1").orElseThrow().id();

        assertThat(Linking.of(design, Room.facts(design), pdu, ElementId.of("feed-a")))
                .isEqualTo(Verdict.refused("pdu-a1 is already connected to feed-a"));
        assertThat(Linking.of(design, Room.facts(design), device, pdu))
                .isEqualTo(Verdict.refused("fence-pdu-a1 already controls the outlets of pdu-a1"));
    }

    @Test
    void a_link_to_nowhere_is_none() {
        assertThat(Linking.of(room, Room.facts(room), id("web"), ElementId.of("gone"))).isEqualTo(Verdict.refused("A line must connect two objects"));
    }
}
