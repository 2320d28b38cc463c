package org.quorate.analysis.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Primitive;

class RoutesTest {

    private static final String SAN = "{name: sw-san, networks: [iscsi]}";

    @Test
    void theOnlySwitchCutsStorage() {
        Facts facts = facts("san-one-switch");
        assertThat(storage(facts).state(outage(facts)).status()).isEqualTo(Route.Status.WORKS);
        assertThat(names(facts, storage(facts).state(outage(facts, "sw-san")).cutBy())).containsExactly("sw-san");
        assertThat(names(facts, storage(facts).singlePoints())).containsExactlyInAnyOrder("iscsi", "sw-san", "array", "n1/port3");
    }

    @Test
    void missingCablingIsAssumed() {
        Facts facts = facts("san-one-switch", ", ports: [{network: iscsi, through: sw-san}]", "");
        assertThat(storage(facts).state(outage(facts, "sw-san", "sw0", "sw1")).status()).isEqualTo(Route.Status.ASSUMED);
    }

    @Test
    void uplinksAreAlternatives() {
        Facts facts = facts("san-one-switch", "[{network: iscsi, through: sw-san}]", "[{network: iscsi, through: edge}]", SAN, String.join(
                "\n    - ", "{name: sw-san, uplinks: [c1, c2]}", "{name: edge, uplinks: [c1, c2]}", "{name: c1}", "{name: c2}"));
        assertThat(storage(facts).isOpen(outage(facts, "c1"))).isTrue();
        assertThat(names(facts, storage(facts).state(outage(facts, "c1", "c2", "sw0")).cutBy())).containsExactly("c1", "c2");
    }

    @Test
    void anyMirrorServes() {
        Facts facts = facts("mirrored-arrays", "{name: lun,", "{name: lun, mirrors: [array-b],");
        assertThat(storage(facts).isOpen(outage(facts, "array-a"))).isTrue();
        assertThat(storage(facts).isOpen(outage(facts, "array-b"))).isTrue();
        assertThat(storage(facts).isOpen(outage(facts, "array-a", "array-b"))).isFalse();
    }

    @Test
    void aChainOfSiteLinksNeedsEachLink() {
        Facts facts = facts("qnetd-behind-room");
        Route route = Routes.of(facts).of(Flows.of(facts).quorumDevice(node(facts, "n2")).orElseThrow());
        assertThat(names(facts, route.singlePoints())).containsExactlyInAnyOrder("a-b", "room-a", "a-c", "room-c", "qnetd");
    }

    @Test
    void anOutOfBandLinkCarriesOnlyItsNetworks() {
        Facts facts =
                facts("fence-over-cut-link", "  siteLinks:", "  siteLinks:\n    - {name: oob, from: main, to: annex, networks: [mgmt]}");
        Flow fencing = Flows.of(facts).fencing(node(facts, "n1"), facts.fencing().device("fence-n3").orElseThrow(), node(facts, "n3"))
                .orElseThrow();
        assertThat(Routes.of(facts).of(fencing).isOpen(outage(facts, "fibre"))).isTrue();
        assertThat(Links.of(facts).partitions(outage(facts, "fibre"), facts.votes())).hasSize(2);
    }

    @Test
    void anUnmanagedVmIsDownWithoutAPathToItsDisks() {
        Facts facts = facts("san-one-switch", "  hosts:", "  virtualMachines: [{name: vm, host: n1, storage: [array]}]\n  hosts:");
        assertThat(outage(facts, "sw-san").cause(part(facts, "vm"))).contains(part(facts, "sw-san"));
        assertThat(outage(facts, "sw0").works(part(facts, "vm"))).isTrue();
    }

    private static Facts facts(String name, String... edits) {
        return Facts.of(CabledDesigns.design(name, edits).topology());
    }

    private static Node node(Facts facts, String name) {
        return facts.nodes().find(name).orElseThrow();
    }

    private static Route storage(Facts facts) {
        List<Flow> flows = Flows.of(facts).of(facts.topology().named(Primitive.class, "data").orElseThrow(), node(facts, "n1"));
        assertThat(flows).hasSize(1);
        return Routes.of(facts).of(flows.getFirst());
    }

    private static Part part(Facts facts, String name) {
        return Part.of(facts.topology().named(PhysicalElement.class, name).orElseThrow().id());
    }

    private static Outage outage(Facts facts, String... failed) {
        return FaultTree.of(facts).outage(Stream.of(failed).map(name -> part(facts, name)).toList());
    }

    private static List<String> names(Facts facts, List<Part> parts) {
        return parts.stream().map(part -> facts.topology().find(part.element()).orElseThrow().name() + part.suffix()).toList();
    }
}
