package org.quorate.compose.cabling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.drop.Room.id;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.compose.Offer;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.drop.Relocation;
import org.quorate.compose.drop.Room;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;

class SiteCablesTest {

    private final Design design = FixedDesigns.named("stretched-two-site");

    private static Design moved(Design design, ElementId what, String place) {
        return Room.best(design, Relocation.of(design, Room.facts(design), List.of(what), Optional.of(id(place))));
    }

    private Design plugged(Design after) {
        Design plugged = Replugging.after(design.topology(), after.topology()).orElseThrow().edit().apply(after);
        assertThat(Replugging.after(design.topology(), plugged.topology())).isEmpty();
        return plugged;
    }

    @Test
    void aRackTakesTheFeedsAndSwitchesOfItsNewSite() {
        Design moved = moved(design, id("rack-n2"), "south");
        assertThat(Replugging.after(design.topology(), moved.topology()).orElseThrow().effect())
                .startsWith("pdu-n21, pdu-n22 and node2 in south are still connected to feed-a-n").contains("of north", "feed-b-s");
        Design plugged = plugged(moved);
        assertThat(get(plugged, Pdu.class, "pdu-n22").feed()).contains(id("feed-b-s"));
        assertThat(get(plugged, Pdu.class, "pdu-n22").port().orElseThrow().through()).contains(id("sw-m2-s"));
        Host host = get(plugged, Host.class, "node2");
        assertThat(host.ports()).map(port -> port.through().orElseThrow()).containsExactly(id("sw-1-s"), id("sw-2-s"));
        assertThat(host.controller().orElseThrow().port().orElseThrow().through()).contains(id("sw-m1-s"));
    }

    @Test
    void aHostTakesBothThePdusAndTheSwitches() {
        Host host = get(plugged(moved(design, id("node2"), "rack-s1")), Host.class, "node2");
        assertThat(host.supplies().getFirst().source()).contains(id("pdu-s11"));
        assertThat(host.ports().getFirst().through()).contains(id("sw-1-s"));
    }

    @Test
    void aSiteWithoutFeedsGetsThem() {
        Design plugged = plugged(moved(design, id("rack-n2"), "east"));
        assertThat(List.of("pdu-n21", "pdu-n22"))
                .map(pdu -> plugged.topology().find(get(plugged, Pdu.class, pdu).feed(), PowerFeed.class).orElseThrow())
                .doesNotHaveDuplicates().allMatch(feed -> feed.site().equals(Optional.of(id("east"))));
    }

    @Test
    void soDoesARackOfAnotherDesignAndTheGuessIsSaid() {
        Design clip = Copying.clip(FixedDesigns.named("three-node-remotes-guests"), List.of(id("rack-c")));
        assertThat(Copying.guessedFeeds(design, clip)).containsExactly("feed-a-n for feed-a", "feed-b-n for feed-b");
        Offer paste = Copying.paste(design, clip).orElseThrow();
        Design plugged = plugged(moved(paste.edit().apply(design), paste.shows().getFirst(), "south"));
        assertThat(get(plugged, Pdu.class, "pdu-c1").feed()).contains(id("feed-a-s"));
        assertThat(get(plugged, Pdu.class, "pdu-c2").feed()).contains(id("feed-b-s"));
    }

    @Test
    void aMoveWithinASiteLeavesItsCables() {
        assertThat(SiteCables.after(design.topology(), moved(design, id("node2"), "rack-n1").topology())).isEmpty();
    }
}
