package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.model.AgentName;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Design;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;

class SharedServiceTest {

    private final Design room = Room.design();

    @Test
    void aFileSystemFailsOverBetweenTheSelectedNodesOnly() {
        List<Offer> offers = offers("Filesystem");
        Design after = offers.getFirst().edit().apply(room);

        assertThat(offers).hasSize(2);
        assertThat(after.topology().all(Clone.class)).isEmpty();
        assertThat(allowed(after, "filesystem")).containsExactlyInAnyOrder("node1", "remote1");
    }

    @Test
    void aWebServerIsClonedOnThem() {
        Design after = offers("nginx").getFirst().edit().apply(room);

        assertThat(Room.get(after, Clone.class, "nginx-clone").meta("clone-max")).contains("2");
        assertThat(allowed(after, "nginx-clone")).containsExactlyInAnyOrder("node1", "remote1");
    }

    @Test
    void anAddressFollowsThePromotedDatabase() {
        Design cloned = offers("pgsql").getFirst().edit().apply(room);
        Design after = Room.best(cloned,
                PaletteDrop.of(draft(cloned, "IPaddr2"), PaletteItem.SERVICE, Optional.of(Room.id(cloned, Primitive.class, "pgsql"))));

        assertThat(Room.get(after, Clone.class, "pgsql-clone").isPromotable()).isTrue();
        assertThat(Room.get(after, Primitive.class, "pgsql").operations()).anyMatch(each -> "Promoted".equals(each.options().get("role")));
        assertThat(after.topology().all(ColocationConstraint.class)).singleElement().returns(Optional.of("Promoted"),
                ColocationConstraint::withRole);
        assertThat(after.topology().all(OrderConstraint.class)).singleElement().returns(Optional.of("promote"),
                OrderConstraint::firstAction);
    }

    @Test
    void newStorageGetsAVolumeForEachSelectedFileSystem() {
        Design design = Room.designs().resource("data", "ocf:heartbeat:Filesystem").param("data", "device", "/dev/mapper/data").design();
        Draft draft = new Draft(design, Room.facts(design));
        Design after = PaletteDrop.storageFor(draft, List.of(Room.id(design, Primitive.class, "data"))).orElseThrow().edit().apply(design);

        assertThat(Room.get(after, SharedStorage.class, "san-1").luns()).extracting(SharedStorage.Lun::device)
                .containsExactly(Optional.of("/dev/mapper/data"));
        assertThat(PaletteDrop.storageFor(draft, List.of(Room.id("rack-a")))).isEmpty();
    }

    @Test
    void needsSeveralNodes() {
        assertThat(SharedService.on(draft(room, "nginx"), List.of(Room.id("node1"), Room.id("spare")))).isEmpty();
    }

    private List<Offer> offers(String agent) {
        return SharedService.on(draft(room, agent), List.of(Room.id("node1"), Room.id("remote1")));
    }

    private static Draft draft(Design design, String agent) {
        return new Draft(design, Room.facts(design), Design.EMPTY, Optional.of(AgentName.ocf("heartbeat", agent)));
    }

    private static List<String> allowed(Design design, String resource) {
        Facts facts = Room.facts(design);
        return facts.nodes().all().stream().filter(node -> facts.locations().allows(facts.resources().find(resource).orElseThrow(), node))
                .map(Node::name).toList();
    }
}
