package org.quorate.compose.cabling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.drop.Room.id;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.NewMachine;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.drop.Room;
import org.quorate.designfile.DesignText;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.Host;
import org.quorate.model.Limits;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;

class DirectPatternTest {

    private static final List<String> DIRECT = List.of("ring1", "storage");

    private static Design cluster(int nodes) throws Exception {
        return DesignText.parse("design.yaml", """
                quorate: 7
                topology:
                  sites: [{name: east}, {name: west}]
                  hosts: [{name: n1..n%d, place: east, controller: {}}]
                cluster: {name: pair, nodes: [{node: n1..n%1$d}]}
                """.formatted(nodes)).design();
    }

    private static CablingSetup setup(Design design, String... selection) {
        return new CablingSetup(design, Room.facts(design), List.of(selection).stream().map(Room::id).toList());
    }

    private static Design cabled() throws Exception {
        CablingSetup setup = setup(cluster(2));
        return setup.result(setup.proposal().stream().map(row -> switch (row.network().name()) {
            case "ring1", "storage" -> row.withWanted(true).withPattern(CablePattern.DIRECT);
            case "management" -> row.withPattern(CablePattern.HOST_PORT);
            default -> row;
        }).toList()).design();
    }

    private static List<String> offered(CablingSetup setup) {
        return setup.proposal().stream().filter(row -> setup.patterns(row).contains(CablePattern.DIRECT)).map(row -> row.network().name())
                .toList();
    }

    private static void assertLeftAlone(Design design) {
        assertThat(Limits.exceededBy(design.topology())).isEmpty();
        assertThat(DirectCable.all(design.topology())).map(cable -> cable.network().toString()).isEqualTo(DIRECT);
        for (String network : DIRECT) {
            assertThat(design.topology().all(Switch.class)).noneMatch(device -> device.carries(id(network)));
            assertThat(design.topology().elements()).flatMap(each -> Ports.on(each, id(network))).hasSize(2);
        }
    }

    @Test
    void itIsOfferedForTwoHostsThatNeedNoThird() throws Exception {
        assertThat(offered(setup(cluster(2)))).containsExactly("ring0", "ring1", "storage");
        assertThat(offered(setup(cluster(3)))).isEmpty();
        assertThat(offered(setup(cluster(3), "n1", "n2"))).containsExactly("storage");
        assertThat(offered(setup(cabled()))).isEqualTo(DIRECT);
    }

    @Test
    void itGivesAddressesAndACorosyncLink() throws Exception {
        Design design = cabled();

        assertLeftAlone(design);
        assertThat(Links.of(Room.facts(design)).network(1)).contains(id("ring1"));
        assertThat(DirectCable.all(design.topology())).flatMap(DirectCable::ends).map(end -> end.port().address().orElseThrow())
                .containsExactly("10.0.1.11", "10.0.1.12", "10.0.3.11", "10.0.3.12");
        assertThat(get(design, ClusterNode.class, "n2").addresses()).endsWith("10.0.1.12");
    }

    @Test
    void thePreviewWarnsIfItIsTheOnlyLink() throws Exception {
        Design design = DesignText.parse("design.yaml", """
                quorate: 7
                topology: {hosts: [{name: n1..n2}]}
                cluster:
                  name: pair
                  nodes: [{node: n1, votes: 2}, {node: n2, votes: 2}]
                  corosync: {quorum: {two_node: 0}}
                """).design();
        CableRow ring = setup(design).proposal().getFirst().withPattern(CablePattern.DIRECT);

        assertThat(SwitchFailures.of(Room.facts(setup(design).result(List.of(ring)).design())).harmful()).singleElement()
                .extracting(SwitchFailures.Impact::text).asString().startsWith("If the direct cable of ring0 fails, ");
    }

    @Test
    void otherEditsLeaveItAlone() throws Exception {
        Design design = cabled();
        SharedStorage array = new SharedStorage(id("nas"), "nas", Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());
        CablingSetup withArray = setup(Edit.put("", array).apply(design));

        assertThat(setup(design).result(setup(design).proposal()).design()).isEqualTo(design);
        assertLeftAlone(setup(design).describe(CablePattern.TWO_SWITCHES).design());
        assertLeftAlone(withArray.result(withArray.proposal()).design());
        assertLeftAlone(Installation.move(design, get(design, Host.class, "n2"), id("west")));
        assertLeftAlone(NewMachine.beside(new Draft(design, Room.facts(design)), get(design, Host.class, "n1"), "spare").edit().apply(
                design));
        assertThat(Room.drop(design, PaletteItem.SWITCH, Optional.empty()).choices()).map(Offer::effect)
                .noneMatch(effect -> effect.endsWith("of ring1"));
    }
}
