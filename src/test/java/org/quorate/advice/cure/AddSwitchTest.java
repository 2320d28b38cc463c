package org.quorate.advice.cure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advise;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.NetworkPath;
import org.quorate.analysis.paths.PathAssumption;
import org.quorate.analysis.paths.Routes;
import org.quorate.analysis.preparation.HardwareKind;
import org.quorate.cli.GoalCases;
import org.quorate.compose.cabling.CablePattern;
import org.quorate.compose.cabling.CableRow;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.export.pcs.HardwareSteps;
import org.quorate.export.pcs.ManualStep;
import org.quorate.finding.Finding;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.whatif.event.Event;

class AddSwitchTest {

    private static final String PAIR = "pair-on-one-switch";
    private static final String ALL = "all-on-one-switch";

    /// @param replacements pairs of old and new text
    private static Design draft(String name, String... replacements) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/drafts", name + ".yaml"));
        for (int i = 0; i < replacements.length; i += 2) {
            assertThat(text).contains(replacements[i]);
            text = text.replace(replacements[i], replacements[i + 1]);
        }
        return GoalCases.parsed(text);
    }

    /// Applies the plan, which must meet all goals.
    private static Topology planned(Design design) {
        Design changed = Advise.goals(design).edit().orElseThrow().apply(design);
        assertThat(DesignCheck.of(Advise.CHECKER, changed).goals().misses()).isEmpty();
        assertThat(Advise.CHECKER.check(changed).findings()).extracting(Finding::rule).noneMatch(rule -> rule.startsWith("NET-"));
        return changed.topology();
    }

    private static List<Candidate> against(Cure cure, Design design, String name) {
        Part failed = Part.of(named(design.topology(), Element.class, name).id());
        return cure.against(Advise.trouble(design, List.of(new Event.Fail(failed))));
    }

    private static Topology first(Cure cure, Design design, String failed) {
        return against(cure, design, failed).getFirst().edit().apply(design).topology();
    }

    private static <E extends Element> E named(Topology topology, Class<E> type, String name) {
        return topology.all(type).filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    }

    /// Returns phrases such as `ring0 sw-1`, with the port of the BMC last.
    private static List<String> cables(Topology topology, String device) {
        return Ports.all(named(topology, PhysicalElement.class, device)).stream().map(port -> topology.find(port.network()).orElseThrow()
                .name()
                + " " + port.through().flatMap(topology::find).map(Element::name).orElse("?")).toList();
    }

    private static List<String> bonded(Topology topology) {
        return topology.all(Network.class).filter(Network::bonded).map(Network::name).toList();
    }

    @Test
    void theOnlyNetworkIsBondedAcrossTwoLinkedSwitches() throws IOException {
        Topology after = planned(draft(PAIR));

        assertThat(cables(after, "n2")).containsExactly("office core", "office core2", "office core");
        assertThat(bonded(after)).containsExactly("office");
        assertThat(SwitchPairs.peer(after, named(after, Switch.class, "core"))).contains(named(after, Switch.class, "core2").id());
        assertThat(HardwareKind.UPLINK.count(after)).isEqualTo(1);
    }

    @Test
    void aRingOfItsOwnGetsASecondLinkAndTheOtherNetworksGetBonds() throws IOException {
        Topology after = planned(draft(ALL));

        assertThat(cables(after, "hv3")).containsExactly("ring0 sw-1", "clients sw-1", "iscsi sw-1", "clients sw-2", "iscsi sw-2",
                "ring1 sw-2", "bmc sw-1");
        assertThat(cables(after, "edge2")).containsExactly("clients sw-1", "iscsi sw-1", "clients sw-2", "iscsi sw-2", "bmc sw-1");
        assertThat(cables(after, "san")).containsExactly("iscsi sw-1", "iscsi sw-2");
        assertThat(cables(after, "pdu-1")).containsExactly("bmc sw-2");
        assertThat(bonded(after)).containsExactly("clients", "iscsi");
        assertThat(named(after, ClusterNode.class, "hv3").addresses()).containsExactly("10.0.0.13", "10.0.1.13");
        Switch second = named(after, Switch.class, "sw-2");
        assertThat(second.place()).contains(named(after, Rack.class, "rack-1").id());
        assertThat(second.supplies()).extracting(supply -> supply.source().orElseThrow())
                .containsExactly(named(after, Pdu.class, "pdu-2").id());
    }

    @Test
    void theNewSubnetIsAssumedAndBondingIsManualWork() throws IOException {
        Design design = draft(ALL);
        Candidate candidate = against(new AddSwitch(), design, "sw-1").getFirst();

        assertThat(candidate.edit().assumed()).extracting(Assumed::value).containsExactly("10.0.1.0/24");
        assertThat(HardwareSteps.between(Facts.of(design.topology()), Facts.of(candidate.edit().apply(design).topology())))
                .map(ManualStep::text).anyMatch(work -> work.startsWith("Bond the ports of") && work.contains(
                        "multipath instead on iscsi"));
    }

    @Test
    void dlmGetsABondInsteadOfASecondLink() throws IOException {
        Design design = draft(ALL, "  resources:\n",
                "  resources:\n    - {primitive: dlm, agent: \"ocf:pacemaker:controld\"}\n    - {clone: dlm-clone, of: dlm}\n");

        Topology after = first(new AddSwitch(), design, "sw-1");

        assertThat(after.cluster().corosync().links()).hasSize(1);
        assertThat(bonded(after)).contains("ring0");
    }

    @Test
    void aBondOnOneSwitchNeedsNoNewPort() throws IOException {
        Design design = draft(PAIR, "\"192.0.2.{n}\"}]", "\"192.0.2.{n}\"}, {network: office, through: core}]");

        assertThat(cables(planned(design), "n1")).containsExactly("office core", "office core2", "office core");
    }

    @Test
    void theSecondOfTwoRingsMovesToTheNewSwitch() throws IOException {
        Design design = draft(PAIR, "24}]", "24}, {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}]", "[office]", "[office, ring1]",
                "\"192.0.2.{n}\"}]", "\"192.0.2.{n}\"}, {network: ring1, through: core, address: \"10.0.1.{n}\"}]", "[\"192.0.2.{n}\"]",
                "[\"192.0.2.{n}\", \"10.0.1.{n}\"]");

        Topology after = first(new AddSwitch(), design, "core");

        assertThat(cables(after, "n1")).containsExactly("office core", "ring1 core2", "office core");
        assertThat(HardwareKind.UPLINK.count(after)).isZero();
    }

    @Test
    void fibreChannelFabricsStayApart() throws IOException {
        Design design = draft(ALL, "iSCSI", "FC", "iscsi, through: sw-1", "iscsi, through: fc-1", "[ring0, clients, iscsi, bmc]",
                "[ring0, clients, bmc]", "  switches:\n", "  switches:\n    - {name: fc-1, networks: [iscsi]}\n");

        Topology after = first(new AddSwitch(), design, "fc-1");

        assertThat(cables(after, "san")).containsExactly("iscsi fc-1", "iscsi fc-2");
        assertThat(bonded(after)).isEmpty();
        assertThat(HardwareKind.UPLINK.count(after)).isZero();
    }

    @Test
    void aSwitchOfAnotherRingAlsoTakesTheBonds() throws IOException {
        Design design = draft(PAIR, "24}]", "24}, {name: ring1, purpose: cluster}]", "[office]}]",
                "[office]}, {name: spare, networks: [ring1]}]");

        Topology after = planned(design);

        assertThat(after.all(Switch.class)).hasSize(2);
        assertThat(cables(after, "n1")).containsExactly("office core", "office spare", "office core");
        assertThat(HardwareKind.UPLINK.count(after)).isEqualTo(1);
    }

    @Test
    void aSecondLinkOnANewNetworkGetsASwitchWithPowerAndAddresses() throws IOException {
        Design design = draft(ALL);

        Topology after = against(new AddLink(), design, "ring0").getLast().edit().apply(design).topology();

        assertThat(cables(after, "hv1")).contains("ring1 sw-2");
        assertThat(named(after, Switch.class, "sw-2").supplies()).hasSize(1);
        assertThat(named(after, ClusterNode.class, "hv1").addresses()).containsExactly("10.0.0.11", "10.0.1.11");
    }

    @Test
    void theCablingDialogFindsNothingToAddAfterThePlan() throws IOException {
        Design design = draft(ALL);
        Design changed = design.withTopology(first(new AddSwitch(), design, "sw-1"));
        CablingSetup setup = new CablingSetup(changed, Facts.of(changed.topology()), List.of());

        assertThat(setup.proposal()).extracting(CableRow::pattern).doesNotContain(CablePattern.TOP_OF_RACK);
        assertThat(setup.result(setup.proposal()).switches()).isEmpty();
        assertThat(setup.result(setup.proposal()).uplinks()).isZero();
    }

    @Test
    void clientsReachBothSwitchesOfAPairWithoutAnAssumption() throws IOException {
        Design design = draft(ALL);
        Facts facts = Facts.of(first(new AddSwitch(), design, "sw-1"));
        Primitive vm = named(facts.topology(), Primitive.class, "vm-guest");

        List<NetworkPath> paths = Flows.of(facts).of(vm, facts.nodes().clusterNodes().getFirst()).stream()
                .flatMap(flow -> Routes.of(facts).of(flow, Map.of("vm-guest", "hv1")).paths().stream()).toList();

        assertThat(paths).isNotEmpty().flatExtracting(NetworkPath::assumptions).extracting(PathAssumption::kind)
                .doesNotContain(PathAssumption.Kind.NO_UPLINK);
    }
}
