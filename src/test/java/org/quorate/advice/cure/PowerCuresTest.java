package org.quorate.advice.cure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.advice.cure.DraftCase.cords;
import static org.quorate.advice.cure.DraftCase.finished;
import static org.quorate.advice.cure.DraftCase.levels;
import static org.quorate.advice.cure.DraftCase.read;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advise;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Switch;
import org.quorate.model.edit.Assumed;

class PowerCuresTest {

    private static Design withPduFencing(String methods) throws IOException {
        return read("one-feed", "feed: grid}", "feed: grid, address: 198.51.100.101}", "\"}, supplies: [{source: bar}]",
                "\"}, supplies: [{source: bar, outlet: \"{n+4}\"}]", "[controller]", methods);
    }

    private static List<String> ports(Design design, String device, String node) {
        return Facts.of(design.topology()).fencing().device(device).orElseThrow().ports(node);
    }

    private static List<Finding> onOneFeed(Design design) {
        return Advise.CHECKER.check(design).findings().stream().filter(finding -> finding.rule().equals("DOM-09")).toList();
    }

    @Test
    void aCordMovesWithItsFencingBeforeAnythingIsBought() throws IOException {
        Design draft = read("both-cords-one-pdu");
        Design after = finished(draft);

        assertThat(cords(after, "r1")).containsExactly("right-b:1", "right-a:1");
        assertThat(levels(after, "r1")).containsExactly(List.of("fence-r1"), List.of("fence-right-b", "fence-right-a"));
        assertThat(ports(after, "fence-right-b", "r1")).containsExactly("1");
        assertThat(ports(after, "fence-right-a", "r1")).containsExactly("1");
        assertThat(after.topology().elements().size()).isEqualTo(draft.topology().elements().size());
    }

    @Test
    void theFixOfTheFindingUsesAFreeOutletInTheSameRack() throws IOException {
        Design draft = read("both-cords-one-pdu", "right-a, outlet: 2", "right-a, outlet: 1");
        Design after = onOneFeed(draft).getFirst().fixes().getFirst().edit().apply(draft);

        assertThat(cords(after, "r1")).containsExactly("right-b:1", "right-a:5");
        assertThat(ports(after, "fence-right-a", "r1")).containsExactly("5");
    }

    @Test
    void aFullPduTakesNoCord() throws IOException {
        Design draft = read("both-cords-one-pdu", "right-a, outlet: 2", "right-a, outlet: 1", "100.103}", "100.103, outlets: 1}");

        assertThat(onOneFeed(draft)).singleElement().satisfies(finding -> assertThat(finding.fixes()).isEmpty());
    }

    @Test
    void aHostCanLeaveThePduThatFencedIt() throws IOException {
        Design after = finished(read("both-cords-one-pdu", "{source: right-b, outlet: 5}", "{source: left-b, outlet: 5}"));

        assertThat(cords(after, "r1")).containsExactly("right-b:1", "right-a:1");
        assertThat(levels(after, "r1").getLast()).containsExactly("fence-right-b", "fence-right-a");
        assertThat(ports(after, "fence-left-b", "r1")).isEmpty();
    }

    @Test
    void aSecondFeedHasALetterAPduAndSupplies() throws IOException {
        Design after = finished(read("one-feed"));
        PowerFeed feed = after.topology().named(PowerFeed.class, "feed-b").orElseThrow();

        assertThat(feed.letter()).contains("B");
        assertThat(after.topology().named(Pdu.class, "pdu-2").orElseThrow().feed()).contains(feed.id());
        assertThat(List.of("n1", "n2", "n3", "core")).allSatisfy(name -> assertThat(cords(after, name)).containsExactly("bar", "pdu-2"));
    }

    @Test
    void thePduLevelCutsBothCords() throws IOException {
        Design draft = withPduFencing("[controller, pdus]");
        Design after = finished(draft);

        assertThat(cords(after, "n2")).containsExactly("bar:6", "pdu-2:6");
        assertThat(levels(after, "n2")).containsExactly(List.of("fence-n2"), List.of("fence-bar", "fence-pdu-2"));
        assertThat(ports(after, "fence-pdu-2", "n2")).containsExactly("6");
        assertThat(Advise.first(draft).edit().assumed()).contains(new Assumed("PDU address", "198.51.100.102 for pdu-2", List.of("pdu-2")),
                new Assumed("outlets of pdu-2", "5 to 7 for n1 to n3"));
    }

    @Test
    void aNodeWithOneFenceDeviceGetsALevelForBothPdus() throws IOException {
        assertThat(levels(finished(withPduFencing("[pdus]")), "n1")).containsExactly(List.of("fence-bar", "fence-pdu-2"));
    }

    @Test
    void aSecondSwitchMakesASecondSupplyInTheFirstNeedless() throws IOException {
        Design after = finished(read("one-feed", "[power]", "[power, network]", "  switches:",
                "  networks: [{name: lan, purpose: cluster}]\n  switches:", "core, place: rack,", "core, place: rack, networks: [lan],",
                "n1..n3, place: rack,", "n1..n3, place: rack, ports: [{network: lan, through: core}],", "corosync: {",
                "corosync: {links: [{number: 0, network: lan}], "));

        assertThat(after.topology().all(Switch.class).map(device -> cords(after, device.name())))
                .containsExactly(List.of("bar"), List.of("pdu-2"));
    }

    @Test
    void eachSwitchOfAPairKeepsOneSupply() throws IOException {
        String switches = "networks: [{name: lan, purpose: cluster, bonded: true}]\n"
                + "  switches: [{name: spare, place: rack, networks: [lan], uplinks: [core], supplies: [{source: bar}]}, ";
        Design after = finished(read("one-feed", "switches: [", switches, "core, place: rack,",
                "core, place: rack, networks: [lan],", "n1..n3, place: rack,",
                "n1..n3, place: rack, ports: [{network: lan, through: core}, {network: lan, through: spare}],", "corosync: {",
                "corosync: {links: [{number: 0, network: lan}], "));

        assertThat(List.of(cords(after, "core"), cords(after, "spare"))).containsExactlyInAnyOrder(List.of("bar"), List.of("pdu-2"));
    }
}
