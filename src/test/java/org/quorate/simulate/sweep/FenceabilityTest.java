package org.quorate.simulate.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.compose.fencing.Coverage;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.fencing.Setups;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.drawing.state.Shield;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

class FenceabilityTest {

    private static Fenceability of(Designs designs) {
        return Fenceability.of(designs.facts());
    }

    @Test
    void ipmiAloneFencesUnlessTheBmcFailsToo() {
        Fenceability answer = of(Designs.cluster().hosts(5).fenceEach());

        assertThat(answer.text()).isEqualTo("5 of 5 can be fenced, unless the BMC fails too");
        assertThat(answer.assurance()).as("the power sources are unknown").contains(Assurance.HAS_DEVICE);
        assertThat(answer.needsSetup()).isFalse();
        assertThat(answer.details()).anyMatch(sentence -> sentence.startsWith("The design does not specify the power source"));
    }

    @Test
    void missingHardwareDataDoesNotHideTheDevice() {
        Fenceability answer = of(Designs.cluster().hosts(3).fenceEach());

        assertThat(answer.nodes()).extracting(NodeFenceability::assurance).containsOnly(Assurance.HAS_DEVICE);
        assertThat(answer.nodes()).extracting(NodeFenceability::brief).containsOnly("can be fenced, unless the BMC fails too");
        assertThat(answer.missingFact().orElseThrow()).contains("power source", "Fencing works only if");
        assertThat(of(Designs.cluster().nodes(3).fenceAt("pdu", "fence_apc_snmp")).nodes()).extracting(NodeFenceability::assurance)
                .containsOnly(Assurance.UNKNOWN);
    }

    @Test
    void aGuestNodeWithTheAddressOfAnotherVmHasOneVerdict() throws UnusableFileException {
        Facts facts = Facts.of(DesignText.parse("guests.yaml", """
                quorate: 9
                topology:
                  networks: [{name: lan, purpose: cluster}]
                  hosts: [{name: n1..n2, controller: {address: "10.9.0.{n}"}}]
                  virtualMachines: [{name: guest1..guest2, ports: [{network: lan, address: "10.1.0.{n}"}]}]
                cluster:
                  name: pair
                  nodes: [{node: n1..n2}]
                  resources:
                    - {primitive: vm, agent: "ocf:heartbeat:VirtualDomain", meta: {remote-node: guest1, remote-addr: 10.1.0.2}}
                  fencing: {by: [controller], secret: bmc}
                """).design().topology());
        NodeFenceability guest = Fenceability.of(facts).guestNodes().getFirst();

        assertThat(guest.verdict().has(Verdict.Cause.OTHER_MACHINE)).isTrue();
        assertThat(guest.row().verdict()).isEqualTo(guest.verdict());
        assertThat(FencingMatrix.of(facts).row("guest1").orElseThrow().verdict()).isEqualTo(guest.verdict());
    }

    @Test
    void disabledFencingHasNoCondition() {
        assertThat(of(Designs.cluster().hosts(3).fenceEach().property("stonith-enabled", "false")).missingFact()).isEmpty();
    }

    @Test
    void aNodeWithoutADeviceIsNamedAndDecides() {
        Fenceability answer = of(Designs.cluster().nodes(3).fenceEach().remote("r1"));

        assertThat(answer.text()).isEqualTo("3 of 4 can be fenced, not r1");
        assertThat(answer.assurance()).contains(Assurance.IMPOSSIBLE);
        assertThat(answer.needsSetup()).isTrue();
    }

    @Test
    void aRackThatPreventsFencingIsACondition() {
        Fenceability answer = Fenceability.of(Facts.of(Setups.fenced().topology()));

        assertThat(answer.text()).isEqualTo("3 of 3 can be fenced, unless the network or rack fails too");
        assertThat(answer.assurance()).contains(Assurance.CONDITIONAL);
    }

    @Test
    void aSiteThatPreventsFencingIsACondition() {
        Designs sites = Designs.cluster().hosts(3).fenceEach().site("east").site("west").place("host1", "east").place("host2", "west")
                .place("host3", "west");

        assertThat(of(sites).text()).isEqualTo("3 of 3 can be fenced, unless the BMC or site fails too");
    }

    @Test
    void aDeviceThatMayBeForOtherNodesIsNotPromised() {
        Fenceability answer = of(Designs.cluster().nodes(3).fenceAt("pdu", "fence_apc_snmp"));

        assertThat(answer.text()).isEqualTo("unknown for 3 nodes");
        assertThat(answer.assurance()).contains(Assurance.UNKNOWN);
    }

    @Test
    void kdumpAloneFencesNothingEvenOnTheShield() {
        Facts facts = Designs.cluster().hosts(3).fence("kdump", "fence_kdump", "node1", "node2", "node3").facts();

        assertThat(Fenceability.of(facts).text()).isEqualTo("0 of 3 can be fenced");
        assertThat(Shield.of(facts.nodes().all().getFirst(), facts).state()).isEqualTo(Shield.State.NONE);
    }

    @Test
    void aBrokenLevelIsStatedAndNeedsTheSetup() {
        Fenceability answer = of(Designs.cluster().nodes(3).fenceEach().level("node1", 1, "gone").level("node1", 2, "fence-node1"));

        assertThat(answer.text()).isEqualTo("3 of 3 can be fenced, but a level cannot work");
        assertThat(answer.needsSetup()).isTrue();
    }

    @Test
    void guestNodesAreNotCounted() throws Exception {
        Fenceability answer = Fenceability.of(Facts.of(sample("three-node-remotes-guests").topology()));

        assertThat(answer.headline()).isEqualTo("5 of 5 can be fenced");
        assertThat(answer.details()).anyMatch(sentence -> sentence.startsWith("4 guest nodes are fenced via"));
    }

    @Test
    void withoutNodesToFenceNothingIsPromised() {
        assertThat(of(Designs.cluster()).assurance()).isEmpty();
        assertThat(of(Designs.cluster().nodes(1)).text()).isEqualTo("not needed for one node");
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-node-qdevice", "three-node-remotes-guests", "three-nodes-by-hand", "stretched-two-site"})
    void theExceptionsAreTheFailingCellsOfTheDialog(String name) throws Exception {
        Design design = sample(name);
        Facts facts = Facts.of(design.topology());
        Coverage coverage = Coverage.of(FencingSetup.of(design, facts).result(), facts);

        assertThat(Fenceability.of(facts).nodes()).isNotEmpty().allSatisfy(node -> {
            List<String> failing = List.of(Coverage.Failure.values()).stream()
                    .filter(failure -> coverage.cell(node.node(), failure).orElseThrow().status() == Coverage.Status.NOT_FENCED)
                    .map(Enum::name).toList();
            assertThat(node.exceptions()).filteredOn(each -> each != FencingCase.SITE).map(Enum::name).isEqualTo(failing);
            assertThat(Shield.of(node.node(), facts).reason()).isEqualTo(node.brief());
        });
    }

    private static Design sample(String name) throws Exception {
        return DesignFile.read(Path.of("samples", name + ".yaml")).design();
    }

    @Test
    void aTickHasNoConditionBesideIt() throws Exception {
        Fenceability answer = Fenceability.of(Facts.of(DesignText.parse("design.yaml", """
                quorate: 4
                topology:
                  feeds: [{name: a}, {name: b}]
                  networks: [{name: management, purpose: management}]
                  switches: [{name: sw}]
                  hosts:
                    - {name: n1, controller: {address: 10.0.9.1, port: {network: management, through: sw}, power: b},
                       supplies: [{source: a}]}
                    - {name: n2, controller: {address: 10.0.9.2, port: {network: management, through: sw}, power: b},
                       supplies: [{source: a}]}
                cluster:
                  name: c
                  nodes: [{node: n1}, {node: n2}]
                  resources:
                    - {primitive: f1, agent: "stonith:fence_ipmilan", parameters: {ip: 10.0.9.1, pcmk_host_list: n1}}
                    - {primitive: f2, agent: "stonith:fence_ipmilan", parameters: {ip: 10.0.9.2, pcmk_host_list: n2}}
                """).design().topology()));

        assertThat(answer.assurance()).contains(Assurance.WORKS);
        assertThat(answer.text()).isEqualTo("2 of 2 can be fenced");
        assertThat(answer.details()).contains("If the BMC fails too, n1 and n2 cannot be fenced.");
    }
}
