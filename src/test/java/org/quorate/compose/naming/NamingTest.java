package org.quorate.compose.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.best;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.drop.Room.id;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.Gathering;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.drop.Relocation;
import org.quorate.compose.drop.Room;
import org.quorate.model.ClusterNode;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.LocationConstraint.OnNode;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.rules.ResourceRemedy;

class NamingTest {

    private final Design room = Room.designs().location("web", "node1", "100").location("web", "guest1", "50").design();

    @Test
    void aRenameIsComputedOnceForItsDesign() {
        Design design = Designs.cluster().nodes(2).design();
        Edit renaming = Naming.of(design, Designs.id("node1"), "lion").choices().getFirst().edit();

        assertThat(renaming.apply(design)).isSameAs(renaming.apply(design));
    }

    @Test
    void a_host_and_the_node_on_it_that_have_one_name_get_the_new_one_together() {
        Design renamed = best(room, Naming.of(room, id("node1"), "alpha"));
        assertThat(renamed.topology().named(Host.class, "alpha")).isPresent();
        assertThat(renamed.topology().named(ClusterNode.class, "alpha")).isPresent();
        assertThat(get(renamed, Primitive.class, "fence-alpha").parameter("pcmk_host_list")).contains("alpha");
    }

    @Test
    void a_vm_takes_its_guest_node_along() {
        Design renamed = best(room, Naming.of(room, id("vm-guest1-machine"), "shop1"));
        assertThat(renamed.topology().named(VirtualMachine.class, "shop1")).isPresent();
        assertThat(get(renamed, Primitive.class, "vm-shop1").guestNode()).contains("shop1");
        assertThat(renamed.topology().all(LocationConstraint.class)).anySatisfy(location ->
                assertThat(location.place()).isInstanceOfSatisfying(OnNode.class, on -> assertThat(on.node()).isEqualTo("shop1")));
    }

    @Test
    void a_vm_that_is_no_node_and_its_resource_are_renamed_together() {
        Design design = org.quorate.Designs.cluster().nodes(2).opaque("vm1").with(VirtualMachine.named(id("machine"), "vm1")).machine("vm1", "machine").design();
        for (String renamed : java.util.List.of("machine", "vm1")) {
            Design after = best(design, Naming.of(design, id(renamed), "windows"));
            assertThat(get(after, Primitive.class, "windows").machine()).contains(get(after, VirtualMachine.class, "windows").id());
        }
    }

    @Test
    void a_name_that_is_taken_or_empty_is_refused() {
        assertThat(Naming.of(room, id("node1"), "node2")).isEqualTo(Verdict.refused("The name node2 is already in use"));
        assertThat(Naming.of(room, id("node1"), " ")).isEqualTo(Verdict.refused("A name is required"));
    }

    @Test
    void its_own_name_is_no_clash() {
        assertThat(best(room, Naming.of(room, id("node1"), "node1"))).isEqualTo(room);
    }

    @Test
    void aNodeGetsNoNameThatAHostListWouldTakeForTwo() {
        assertThat(Naming.of(Room.design(), Room.id("node1"), "node 1").sentence()).startsWith("A node name cannot contain a space");
        assertThat(Naming.of(Room.design(), Room.id("rack-a"), "rack 1").choices()).isNotEmpty();
    }

    @Test
    void onlyTheNodesOwnDevicesAreNamedAfterItAgainAndOnlyByFreeNames() {
        Design fenced = Room.designs().fence("node1-and-more", "fence_apc", "node1,node2").fence("node1-ilo", "fence_ilo", "node1")
                .resource("alpha-ilo").design();
        assertThat(best(fenced, Naming.of(fenced, id("node1"), "alpha")).topology().fenceDevices().map(Primitive::name))
                .containsExactly("fence-alpha", "node1-and-more", "node1-ilo");
    }

    @Test
    void aHostAloneLeavesItsNodeAndItsFencing() {
        Design renamed = best(room, Naming.alone(room, id("node1"), "old iron"));
        assertThat(renamed.topology().named(ClusterNode.class, "node1")).isPresent();
        assertThat(renamed.topology().named(Primitive.class, "fence-node1")).isPresent();
    }

    @Test
    void a_quorum_device_that_is_called_after_its_host_stays_so() {
        Design design = best(room, Room.drop(room, PaletteItem.QUORUM_DEVICE, Optional.empty()));
        ElementId device = design.topology().quorumDevice().orElseThrow().id();
        assertThat(best(design, Naming.alone(design, device, "judge")).topology().quorumDevice().orElseThrow().host()).contains("judge");
        Design described = best(design, Naming.alone(design, device, "the judge"));
        assertThat(best(described, Naming.alone(described, device, "judge")).topology().quorumDevice().orElseThrow().host()).contains("qnetd1");
    }

    @Test
    void the_names_that_remedies_and_selections_gave_follow() {
        Design design = Designs.cluster().nodes(2).resource("a").resource("b").resource("c").design();
        design = ResourceRemedy.colocate("", "a", "b", Score.INFINITY).then(ResourceRemedy.startAfterPromotion("a", "c")).apply(design);
        for (List<String> selected : List.of(List.of("a", "c"), List.of("a", "b", "c"))) {
            Gathering gathering = Gathering.of(design, Room.facts(design), selected.stream().map(Room::id).toList()).orElseThrow();
            design = gathering.colocated().edit().then(gathering.ordered().edit()).apply(design);
        }
        assertThat(best(design, Naming.of(design, id("a"), "z")).topology().all(Constraint.class)).extracting(Constraint::name)
                .containsExactly("colocation-z-b", "order-c-z", "colocation-c-z-INFINITY", "order-z-c-mandatory", "colocation-z-b-c-INFINITY",
                        "order-z-b-c-mandatory");
    }

    @Test
    void the_names_that_drops_gave_follow_and_others_stay() {
        Design plain = Edit.rename(room.topology().all(LocationConstraint.class).findFirst().orElseThrow().id(), "web-likes-node1").apply(room);
        assertThat(best(plain, Naming.of(plain, id("node1"), "alpha")).topology().named(LocationConstraint.class, "web-likes-node1")).isPresent();
        Design bare = Room.design();
        Design dropped = best(bare, Relocation.of(bare, Room.facts(bare), List.of(id("web")), Optional.of(id("node1"))));
        Design node = best(dropped, Naming.of(dropped, id("node1"), "alpha"));
        assertThat(best(node, Naming.of(node, id("web"), "shop")).topology().all(LocationConstraint.class))
                .extracting(LocationConstraint::name).containsExactly("location-shop-alpha-100", "location-shop");
    }
}
