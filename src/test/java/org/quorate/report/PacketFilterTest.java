package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Corosync;
import org.quorate.report.AcceptanceTest.Deed;
import org.quorate.simulate.whatif.event.Event;

/// The commands that split a cluster. `SplitsOnCorosyncTest` runs them against corosync.
class PacketFilterTest {
    private static final Event.Split HALVES = new Event.Split(List.of(Set.of("node1", "node2"), Set.of("node3", "node4")));
    private static final Event.Split FIRST_ALONE = new Event.Split(List.of(Set.of("node1")));

    private static NetworkSteps steps(Designs cluster) {
        return new NetworkSteps(Facts.of(cluster.design().topology()));
    }

    private static Designs four() {
        return Designs.cluster().nodes(4).links(1);
    }

    private static List<String> commands(List<Deed> deeds) {
        return deeds.stream().filter(Deed::isCommand).map(deed -> deed.node().orElseThrow() + "# " + deed.text()).toList();
    }

    @Test
    void nodesOfOnePartitionKeepEachOther() {
        List<Deed> deeds = steps(four()).split(HALVES, List.of());
        assertThat(deeds.getFirst().text()).contains("within one second");
        assertThat(commands(deeds)).containsExactly("node1# iptables -I INPUT -s 10.0.0.3,10.0.0.4 -p udp --dport 5405:5412 -j DROP",
                "node1# iptables -I OUTPUT -d 10.0.0.3,10.0.0.4 -p udp --dport 5405:5412 -j DROP",
                "node2# iptables -I INPUT -s 10.0.0.3,10.0.0.4 -p udp --dport 5405:5412 -j DROP",
                "node2# iptables -I OUTPUT -d 10.0.0.3,10.0.0.4 -p udp --dport 5405:5412 -j DROP");
    }

    @Test
    void anIsolatedNodeStillReachesItself() {
        assertThat(commands(steps(four()).split(FIRST_ALONE, List.of()))).containsExactly(
                "node1# iptables -I INPUT ! -i lo -p udp --dport 5405:5412 -j DROP",
                "node1# iptables -I OUTPUT ! -o lo -p udp --dport 5405:5412 -j DROP");
    }

    @Test
    void unlistedNodesAreAPartitionOfTheirOwn() {
        Event.Split three = new Event.Split(List.of(Set.of("node1", "node2"), Set.of("node3")));
        assertThat(steps(four()).split(three, List.of())).flatMap(deed -> deed.node().stream().toList()).containsOnly("node3", "node4");
    }

    @Test
    void multicastIsDroppedWhereItArrives() {
        Designs multicast = four().corosync(corosync -> corosync.withTransport(Optional.of("udp")));
        assertThat(commands(steps(multicast).split(HALVES, List.of())))
                .contains("node3# iptables -I INPUT -s 10.0.0.1,10.0.0.2 -p udp --dport 5405:5412 -j DROP");
    }

    @Test
    void hostNamesMayBeOfEitherIpVersion() {
        List<Deed> deeds = steps(Designs.cluster().nodes(4)).split(HALVES, List.of());
        assertThat(deeds.getFirst().text()).startsWith("Replace each host name");
        assertThat(commands(deeds)).anyMatch(command -> command.contains("# iptables -I INPUT -s node3,node4"))
                .anyMatch(command -> command.contains("# ip6tables -I INPUT -s node3,node4"));
    }

    @Test
    void linksThatShareAPortAreCutOneAtATime() {
        Designs shared = Designs.cluster().nodes(2).addresses("node1", "10.0.0.1", "10.0.1.1").addresses("node2", "10.0.0.2", "10.0.1.2")
                .corosync(corosync -> corosync
                        .withLinks(List.of(new Corosync.Link(1, Optional.empty(), Map.of("mcastport", "5405", "knet_transport", "sctp")))));
        assertThat(commands(steps(shared).cutLink("node1", 1))).containsExactly(
                "node1# iptables -I INPUT -s 10.0.1.2 -p sctp --dport 5405 -j DROP",
                "node1# iptables -I OUTPUT -d 10.0.1.2 -p sctp --dport 5405 -j DROP");
    }

    @Test
    void aSplitLastsUntilItIsReplacedOrEnded() {
        NetworkSteps steps = steps(four());
        List<String> inserted = commands(steps.split(FIRST_ALONE, List.of()));
        List<String> deleted = inserted.stream().map(command -> command.replace(" -I ", " -D ")).toList();

        assertThat(commands(steps.afterRestart("node1", List.of(FIRST_ALONE)))).isEqualTo(inserted);
        assertThat(commands(steps.join(List.of(FIRST_ALONE)))).isEqualTo(deleted);
        assertThat(commands(steps.split(HALVES, List.of(FIRST_ALONE)))).hasSize(6).endsWith(deleted.toArray(String[]::new));
        assertThat(steps.afterRestart("node1", List.of(FIRST_ALONE, new Event.Join()))).isEmpty();
    }
}
