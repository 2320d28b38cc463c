package org.quorate.compose.cabling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Offer;
import org.quorate.compose.copying.Contents;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.drop.Relocation;
import org.quorate.compose.drop.Room;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.fencing.FencingTable;
import org.quorate.compose.fencing.MissingFencingValues;
import org.quorate.compose.fencing.Setups;
import org.quorate.compose.table.Table;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.edit.Edit;

class RepluggingTest {

    private final Design design = FixedDesigns.named("three-node-remotes-guests");

    private static Design moved(Design design, String host, String place) {
        return Room.best(design, Relocation.of(design, Room.facts(design), List.of(Room.id(host)), Optional.of(Room.id(place))));
    }

    @Test
    void aMovedHostLeavesItsOldOutletsAndIsFencedOnceTheNewOnesAreEntered() {
        Design moved = moved(design, "node1", "rack-b");
        Offer offer = Replugging.after(design.topology(), moved.topology()).orElseThrow();
        assertThat(offer.effect()).isEqualTo("node1 still draws power from pdu-a1 and pdu-a2");
        assertThat(offer.edit().label()).isEqualTo("Connect to pdu-b1 and pdu-b2");
        Design plugged = offer.edit().apply(moved);
        assertThat(Room.get(plugged, Host.class, "node1").supplies()).containsExactly(
                new PowerSupply(Optional.of(Room.id("pdu-b1")), Optional.empty()),
                new PowerSupply(Optional.of(Room.id("pdu-b2")), Optional.empty()));
        assertThat(Room.get(plugged, Primitive.class, "fence-pdu-a1").parameter("pcmk_host_map")).contains("remote1:2");
        assertThat(MissingFencingValues.after(design.topology(), plugged.topology()))
                .contains("Fencing needs the outlet numbers of node1.");
        assertThat(Room.get(withOutlets(plugged, "node1", "3"), Primitive.class, "fence-pdu-b2").parameter("pcmk_host_map"))
                .contains("node2:1;remote2:2;node1:3");
        assertThat(Room.get(plugged, FencingLevel.class, "fl-node1-2").devices()).containsExactly("fence-pdu-b1", "fence-pdu-b2");
        assertThat(Replugging.after(design.topology(), plugged.topology())).isEmpty();
    }

    private static Design twoRacks(String ports) throws UnusableFileException {
        return DesignText.parse("racks.yaml", """
                quorate: 6
                topology:
                  racks: [{name: a}, {name: b}]
                  pdus: [{name: pdu-a, rack: a}, {name: pdu-b1, rack: b}, {name: pdu-b2, rack: b}]
                  networks: [{name: lan, purpose: service}]
                  switches: [{name: sw-a, place: a}, {name: sw-b, place: b}]
                  storage: [{name: san, place: a, supplies: [{source: pdu-a}], ports: [%s]}]
                """.formatted(ports)).design();
    }

    private static SharedStorage arrayInOtherRack(Design before) {
        Design moved = moved(before, "san", "b");
        return Room.get(Replugging.after(before.topology(), moved.topology()).orElseThrow().edit().apply(moved), SharedStorage.class,
                "san");
    }

    @Test
    void aMovedArrayUsesThePduAndTheSwitchOfItsNewRack() throws UnusableFileException {
        SharedStorage array = arrayInOtherRack(twoRacks("{network: lan, through: sw-a}"));
        assertThat(array.supplies()).containsExactly(new PowerSupply(Optional.of(Room.id("pdu-b1")), Optional.empty()));
        assertThat(array.ports()).extracting(port -> port.through().orElseThrow().value()).containsExactly("sw-b");
    }

    @Test
    void aBondAcrossBothRacksKeepsItsTwoSwitches() throws UnusableFileException {
        SharedStorage array = arrayInOtherRack(twoRacks("{network: lan, through: sw-a}, {network: lan, through: sw-b}"));
        assertThat(array.ports()).extracting(port -> port.through().orElseThrow().value()).containsExactly("sw-a", "sw-b");
    }

    @Test
    void aCopyAsksForItsBmcAddressAndOutlets() {
        Design copied = Copying.duplicate(design, List.of(Room.id("node3")), Design.EMPTY).orElseThrow().edit().apply(design);
        assertThat(Replugging.after(design.topology(), copied.topology())).isEmpty();
        assertThat(MissingFencingValues.after(design.topology(), copied.topology()))
                .contains("Fencing needs the BMC address of node4. Fencing needs the outlet numbers of node4.");
        assertThat(Setups.levels(withOutlets(copied, "node4", "2"), "node4"))
                .containsExactly("1 fence-node4", "2 fence-pdu-c1,fence-pdu-c2", "3 watchdog");
    }

    /// Enters the outlet of both power supplies in the fencing dialog.
    private static Design withOutlets(Design design, String node, String outlet) {
        FencingSetup setup = FencingSetup.of(design, Room.facts(design));
        int row = setup.nodes().stream().map(Node::name).toList().indexOf(node);
        return FencingTable.of(setup).with(new Table.Position(row, 3), outlet).with(new Table.Position(row, 5), outlet).setup().result()
                .design();
    }

    @Test
    void aPduThatComesAfterItsHostsIsOfferedToThem() {
        Design before = Room.design();
        Design after = Room.best(before, Room.drop(before, PaletteItem.PDU, Optional.of(Room.id("rack-b"))));
        Offer offer = Replugging.after(before.topology(), after.topology()).orElseThrow();
        assertThat(offer.effect()).startsWith("remote1 and spare are not connected to pdu-");
        assertThat(Room.get(offer.edit().apply(after), Host.class, "spare").supplies()).hasSize(1);
    }

    @Test
    void whatWasSoBeforeIsNotAskedAboutAgain() {
        Design moved = moved(design, "node1", "rack-b");
        assertThat(Replugging.after(moved.topology(), moved(moved, "node3", "hall-1").topology())).isEmpty();
    }

    @Test
    void hostsOfSeveralRacksAreSpokenOfTogether() {
        Offer offer =
                Replugging.after(design.topology(), moved(moved(design, "node1", "rack-b"), "node3", "rack-a").topology()).orElseThrow();
        assertThat(offer.effect()).isEqualTo("node1 and node3 are not connected to the PDUs of their racks");
    }

    @Test
    void aHostWhoseOldPdusAreGoneIsFencedLikeItsNeighbours() {
        Design moved = moved(design, "remote2", "rack-c");
        Design alone = Edit.remove("", List.copyOf(Contents.with(moved, List.of(Room.id("rack-b"))))).apply(moved);
        assertThat(Room.facts(alone).fencing().levels("remote2")).extracting(FencingLevel::index).containsExactly("1", "3");
        Design plugged =
                withOutlets(Replugging.after(design.topology(), alone.topology()).orElseThrow().edit().apply(alone), "remote2", "2");
        assertThat(Room.get(plugged, Host.class, "remote2").supplies()).extracting(supply -> supply.outlet().orElse(""))
                .containsExactly("2", "2");
        assertThat(Room.get(plugged, Primitive.class, "fence-pdu-c1").parameter("pcmk_host_map")).contains("node3:1;remote2:2");
        assertThat(Room.get(plugged, FencingLevel.class, "fl-remote2-2").devices()).containsExactly("fence-pdu-c1", "fence-pdu-c2");
    }

    @Test
    void aRacksOnlyPduStandsOnceInTheLevel() {
        Design moved = moved(Edit.remove("", List.of(Room.id("pdu-c1"))).apply(design), "remote2", "rack-c");
        Design plugged = Replugging.after(design.topology(), moved.topology()).orElseThrow().edit().apply(moved);
        assertThat(Room.facts(plugged).fencing().levels("remote2").get(1).devices()).containsExactly("fence-pdu-c2");
    }

    @Test
    void aLevelThatHasLostOnePduSwitchesBothNewOnes() {
        Design moved = moved(Edit.remove("", List.of(Room.id("pdu-a1"))).apply(design), "remote1", "rack-c");
        Design reconnected = Replugging.after(design.topology(), moved.topology()).orElseThrow().edit().apply(moved);
        Design plugged = withOutlets(Edit.remove("", List.of(Room.id("node1"), Room.id("node.node1"))).apply(reconnected), "remote1", "2");
        assertThat(Room.facts(plugged).fencing().levels("remote1").get(1).devices()).containsExactlyInAnyOrder("fence-pdu-c1",
                "fence-pdu-c2");
        assertThat(Room.get(plugged, Primitive.class, "fence-pdu-c1").parameter("pcmk_host_map")).contains("node3:1;remote1:2");
    }
}
