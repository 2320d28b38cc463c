package org.quorate.analysis.hardware;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.Designs.id;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Switch;

class PortSwitchesTest {

    private static final Port OPEN = new Port(id("ring0"), Optional.empty(), Optional.empty());

    /// The port of host1 names no switch.
    private static Designs cluster() {
        return Designs.cluster().site("east").site("west").hosts(2).links(1).place("host1", "east").place("host2", "west")
                .network("ring0", Network.Purpose.CLUSTER).link(0, "ring0")
                .change(Host.class, "host1", host -> host.withPorts(List.of(OPEN)));
    }

    private static Designs withSwitch(Designs designs, String name, String site) {
        return designs.switches(name, "ring0").change(Switch.class, name, device -> device.withPlace(Optional.of(id(site))));
    }

    private static List<ElementId> candidates(Designs designs) {
        return designs.facts().portSwitches().candidates(id("host1"), OPEN);
    }

    private static Outage without(Facts facts, String... switches) {
        return FailureDomains.of(facts).outage(List.of(switches).stream().map(Designs::id).toList());
    }

    @Test
    void aPortIsOnTheOnlySwitchOfItsSite() {
        Designs designs = withSwitch(withSwitch(cluster(), "sw1", "east"), "sw2", "west").port("host2", "ring0", "sw2");
        Facts facts = designs.facts();

        assertThat(candidates(designs)).containsExactly(id("sw1"));
        assertThat(without(facts, "sw1").works(Part.port(id("host1"), 1))).isFalse();
        assertThat(Links.of(facts).partitions(without(facts, "sw1"), facts.votes())).hasSize(2);
        assertThat(facts.asWritten().find(id("host1"), Host.class).orElseThrow().ports()).containsExactly(OPEN);
    }

    @Test
    void aPortWithSeveralCandidatesNeedsOneOfThem() {
        Designs designs = withSwitch(withSwitch(cluster(), "sw1", "east"), "sw2", "west").switches("sw3", "ring0");
        Facts facts = designs.facts();

        assertThat(candidates(designs)).containsExactly(id("sw1"), id("sw3"));
        assertThat(without(facts, "sw1").works(Part.port(id("host1"), 1))).isTrue();
        assertThat(without(facts, "sw1", "sw3").works(Part.port(id("host1"), 1))).isFalse();
    }

    @Test
    void aSwitchWithoutNetworksCarriesThoseOfItsPorts() {
        assertThat(candidates(cluster().switches("core"))).isEmpty();
        assertThat(candidates(cluster().switches("core").port("host2", "ring0", "core"))).containsExactly(id("core"));
    }

    @Test
    void aSwitchWithoutNetworksIsAnotherPossibleAnswer() {
        assertThat(candidates(withSwitch(cluster(), "sw1", "east").switches("core"))).containsExactly(id("sw1"), id("core"));
    }

    @Test
    void aVirtualPortUsesTheCablesOfItsHost() {
        Facts facts = withSwitch(cluster(), "sw1", "east").vm("vm1", "host1").facts();
        assertThat(facts.portSwitches().candidates(id("vm1"), OPEN)).isEmpty();
    }
}
