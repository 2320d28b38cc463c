package org.quorate.compose.cabling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.drop.Room.id;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.app.panel.status.DesignSteps;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.Room;
import org.quorate.designfile.DesignText;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.edit.Edit;

class SecondRoomTest {

    private static Design room(String... replacements) throws Exception {
        String text = Files.readString(Path.of("src/test/resources/cabling/second-room.yaml"));
        for (int i = 0; i < replacements.length; i += 2) {
            assertThat(text).contains(replacements[i]);
            text = text.replace(replacements[i], replacements[i + 1]);
        }
        return DesignText.parse("design.yaml", text).design();
    }

    private static Design powered() throws Exception {
        return room("  networks:\n", "  feeds: [{name: mains, site: east}]\n  networks:\n", "[lan]}",
                "[lan], supplies: [{source: mains}]}");
    }

    private static Design moved(Design design) {
        return Edit.put("", get(design, Rack.class, "r2").withSite(Optional.of(id("west")))).apply(design);
    }

    private static Offer offer(Design design) {
        return Replugging.after(design.topology(), moved(design).topology()).orElseThrow();
    }

    private static CablingResult cabled(Design design, UnaryOperator<CableRow> answer) {
        CablingSetup setup = new CablingSetup(design, Room.facts(design), List.of());
        return setup.result(setup.proposal().stream().map(answer).toList());
    }

    private static String status(Design design) {
        return DesignSteps.of(design, Room.facts(design)).cables().words();
    }

    @Test
    void theOfferNamesWhatItAdds() throws Exception {
        assertThat(offer(powered()).edit().label()).isEqualTo("Reconnect in west");
        assertThat(offer(powered()).effect())
                .isEqualTo("ctl2 in west is still connected to sw1 of east. Reconnecting adds 1 switch, 1 power feed and 1 site link");
    }

    @Test
    void theDialogEquipsASiteAsTheOfferDoes() throws Exception {
        Design moved = moved(powered());
        CablingResult result = cabled(moved, row -> row);

        assertThat(result.summary()).isEqualTo("Adds 1 switch and 1 site link.");
        assertThat(result.notes()).contains("Moves the cables of ctl2 from east to west.");
        assertThat(result.design().topology().all(Switch.class))
                .containsExactlyElementsOf(offer(powered()).edit().apply(moved).topology().all(Switch.class).toList());
        assertThat(SecondRoomLawTest.crossings(result.design().topology())).isEmpty();
        assertThat(cabled(moved, row -> row.withWanted(false)).design()).isEqualTo(moved);
    }

    @Test
    void theSwitchesOfAPatternArePoweredAndLinkedToo() throws Exception {
        Design moved = moved(powered());
        Design bare = Edit.put("", get(moved, Host.class, "ctl2").withPorts(List.of())).apply(moved);
        for (Design start : List.of(moved, bare)) {
            Design cabled = cabled(start, row -> row.withPattern(CablePattern.TWO_SWITCHES)).design();

            assertThat(get(cabled, Host.class, "ctl2").ports()).hasSize(2)
                    .map(port -> cabled.topology().find(port.through(), Switch.class).orElseThrow())
                    .allMatch(device -> device.supplies().size() == 1 && SwitchPairs.peer(cabled.topology(), device).isPresent());
            assertThat(cabled.topology().all(SiteLink.class)).hasSize(1);
            assertThat(cabled.topology().all(PowerFeed.class)).hasSize(2);
            assertThat(SecondRoomLawTest.crossings(cabled.topology())).isEmpty();
        }
    }

    @Test
    void cablesAreCompleteOnlyWithASwitchAndALink() throws Exception {
        Design moved = moved(room());
        Design connected = offer(room()).edit().apply(moved);
        Design unlinked = Edit.remove("", List.of(get(connected, SiteLink.class, "east-west").id())).apply(connected);

        assertThat(status(moved)).isEqualTo("no switch in west");
        assertThat(status(connected)).isEqualTo("complete");
        assertThat(status(unlinked)).isEqualTo("no link between east and west");
        assertThat(cabled(unlinked, row -> row).siteLinks()).isZero();
    }

    @Test
    void aCableThatFollowedFromTheOnlySwitchMovesToo() throws Exception {
        Design design = room("through: sw1, ", "");

        assertThat(get(offer(design).edit().apply(moved(design)), Host.class, "ctl2").ports()).map(Port::through)
                .containsExactly(Optional.of(id("sw2")));
    }

    @Test
    void anExistingLinkOrCableIsUsed() throws Exception {
        Design linked = room("  networks:\n", """
                  siteLinks: [{name: fibre, from: west, to: east, networks: [other]}]
                  networks:
                    - {name: other, purpose: service}
                """);
        Design cabled = room("  hosts:", "    - {name: sw9, place: west, networks: [lan], uplinks: [sw1]}\n  hosts:");

        assertThat(offer(linked).edit().apply(moved(linked)).topology().all(SiteLink.class)).singleElement()
                .matches(link -> link.carries(id("lan")));
        assertThat(offer(cabled).effect()).endsWith("Suggested connections: sw9");
    }

    @Test
    void aHostWithoutPdusInItsNewSiteLosesTheirFencingLevel() {
        Design design = FixedDesigns.named("stretched-two-site");
        Design moved = Installation.move(design, get(design, Host.class, "node2"), id("east"));

        assertThat(get(moved, Host.class, "node2").supplies()).allMatch(supply -> moved.topology().find(supply.source(), PowerFeed.class)
                .filter(feed -> feed.site().equals(Optional.of(id("east")))).isPresent());
        assertThat(Room.facts(moved).fencing().levels("node2")).flatMap(FencingLevel::devices).isNotEmpty()
                .noneMatch(device -> device.contains("pdu"));
    }

    @Test
    void aNewDeviceIsConnectedLikeItsModel() {
        Design design = FixedDesigns.named("stretched-two-site");
        Host model = get(design, Host.class, "node2");
        Design withHost = Installation.add(design, Host.named(id("umpire"), "umpire").withPlace(Optional.of(id("east"))), model);
        SharedStorage array = new SharedStorage(id("nas"), "nas", Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());
        Design withBoth = Installation.add(withHost, array.withPlace(Optional.of(id("rack-s1"))), model);

        assertThat(get(withBoth, Host.class, "umpire").ports()).map(Port::through).hasSameSizeAs(model.ports()).doesNotHaveDuplicates();
        assertThat(get(withBoth, SharedStorage.class, "nas").supplies()).map(supply -> supply.source().orElseThrow())
                .containsExactly(id("pdu-s11"), id("pdu-s12"));
        assertThat(SecondRoomLawTest.crossings(withBoth.topology())).isEqualTo(SecondRoomLawTest.crossings(design.topology()));
    }
}
