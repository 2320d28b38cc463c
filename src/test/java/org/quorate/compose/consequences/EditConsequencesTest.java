package org.quorate.compose.consequences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.app.action.Command;
import org.quorate.app.panel.status.DesignSteps;
import org.quorate.app.panel.status.Destination;
import org.quorate.compose.Verdict;
import org.quorate.compose.addresses.Numbering;
import org.quorate.compose.cabling.CablePattern;
import org.quorate.compose.cabling.CableRow;
import org.quorate.compose.cabling.CablingResult;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.naming.Naming;
import org.quorate.designfile.DesignText;
import org.quorate.layout.Cable;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Limits;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

class EditConsequencesTest {

    private static final String PLAN = """
            quorate: 6
            topology:
              networks: [{name: ring0, purpose: cluster}, {name: ring1, purpose: cluster}]
              switches: [{name: sw-1, networks: [ring0]}, {name: sw-2, networks: [ring1]}]
              hosts:
                - name: a
                  controller: {address: 10.0.0.21, sharedPort: 1}
                  ports: [{network: ring0, through: sw-1}, {network: ring1, through: sw-2}]
                - {name: b, controller: {sharedPort: 1}, ports: [{network: ring0, through: sw-1}]}
                - {name: gw1, ports: [{network: ring0, through: sw-1}]}
                - {name: gw2, ports: [{network: ring1, through: sw-2}]}
            cluster:
              name: c
              corosync: {links: [{number: 0, network: ring0}]}
              nodes: [{node: a, addresses: [10.0.0.11]}, {node: b, addresses: [10.0.0.12]}]
              resources:
                - {primitive: gw1, agent: "ocf:pacemaker:remote", machine: gw1}
                - {primitive: gw2, agent: "ocf:pacemaker:remote", machine: gw2}
                - {primitive: fence-a, agent: "stonith:fence_ipmilan", parameters: {ip: 10.0.0.21, pcmk_host_list: a}}
                - {primitive: fence-b, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: b}}
            """;
    private static final String IMPORTED = PLAN + "  importedCib: true\n";

    private static Design read(String text) throws Exception {
        return DesignText.parse("design.yaml", text).design();
    }

    private static Design commit(Design design, Edit edit) {
        return Consequences.added(edit, design, _ -> false, UnaryOperator.identity()).apply(design);
    }

    private static Host host(Design design, String name) {
        return design.topology().named(Host.class, name).orElseThrow();
    }

    private static Design withSecondRing(Design design) {
        return commit(design, Edit.put("Connect", host(design, "b").withPorts(host(design, "a").ports())));
    }

    private static Design numbered(Design design) {
        Numbering numbering = new Numbering(design, Facts.of(design.topology()));
        return commit(design, numbering.sparingEdit(numbering.rows().stream().map(Numbering.Row::first).toList()));
    }

    private static Optional<String> parameter(Design design, String resource, String name) {
        return design.topology().named(Primitive.class, resource).orElseThrow().parameter(name);
    }

    @Test
    void aRingThatReachesAllNodesBecomesALinkWithAddresses() throws Exception {
        Design design = withSecondRing(read(PLAN));

        assertThat(design.topology().cluster().corosync().links()).hasSize(2);
        assertThat(design.topology().all(ClusterNode.class).map(node -> node.addresses().getLast()))
                .containsExactly("10.0.1.11", "10.0.1.12");
    }

    @Test
    void anImportedClusterIsOnlyOfferedTheLink() throws Exception {
        Design design = withSecondRing(read(IMPORTED));
        Facts facts = Facts.of(design.topology());
        CablingSetup dialog = new CablingSetup(design, facts, List.of());

        assertThat(design.topology().cluster().corosync().links()).hasSize(1);
        assertThat(DesignSteps.of(design, facts).cables().destination()).isEqualTo(new Destination.Run(Command.CABLE));
        assertThat(dialog.result(dialog.proposal()).design().topology().cluster().corosync().links()).hasSize(2);
    }

    @Test
    void addressesAreProposedForEachNetworkAndReachTheFenceDevices() throws Exception {
        Design design = numbered(withSecondRing(read(PLAN)));

        assertThat(parameter(design, "gw1", "server")).contains("10.0.0.61");
        assertThat(parameter(design, "gw2", "server")).contains("10.0.1.61");
        assertThat(parameter(design, "fence-b", "ip")).isPresent().isEqualTo(host(design, "b").controller().orElseThrow().address());
    }

    @Test
    void anAddressOutsideTheNetworkOfItsHostIsReplaced() throws Exception {
        Design wrong = read(PLAN.replace("{name: ring1, purpose: cluster}", "{name: ring1, purpose: cluster, subnet: 10.40.9.0/24}")
                .replace("machine: gw2}", "machine: gw2, parameters: {server: 10.0.0.62}}"));

        assertThat(parameter(numbered(wrong), "gw2", "server")).contains("10.40.9.61");
    }

    @Test
    void theBmcAddressesOfAnImportedClusterAreAskedFor() throws Exception {
        Design design = numbered(read(IMPORTED));

        assertThat(new Numbering(design, Facts.of(design.topology())).lacking()).containsExactly(host(design, "b"));
        assertThat(FencingSetup.proposed(design, Facts.of(design.topology())).result().changesDesign()).isFalse();
    }

    @Test
    void aBmcFailsWithThePortThatItSharesButNotWithItsHost() throws Exception {
        Design design = withSecondRing(read(PLAN));
        Facts facts = Facts.of(design.topology());
        ElementId host = host(design, "a").id();

        assertThat(canFence(facts, Part.of(host))).isTrue();
        assertThat(canFence(facts, Part.of(host), Part.port(host, 2))).isTrue();
        assertThat(canFence(facts, Part.of(host), Part.port(host, 1))).isFalse();
    }

    private static boolean canFence(Facts facts, Part... failed) {
        return FenceAvailability.of(facts).canFence(facts.nodes().find("a").orElseThrow(), List.of(facts.nodes().find("b").orElseThrow()),
                FaultTree.of(facts).outage(List.of(failed)));
    }

    @Test
    void aBmcKeepsItsSharedPortWhenPortsAreMovedOrRemoved() throws Exception {
        Design design = read(PLAN);
        Host host = host(design, "a");

        assertThat(host(commit(design, Edit.put("", host.withPorts(host.ports().reversed()))), "a").portSharedWithBmc()).contains(2);
        assertThat(host(commit(design, Edit.put("", host.withPorts(host.ports().subList(1, 2)))), "a").portSharedWithBmc()).isEmpty();
    }

    @Test
    void theLibvirtPathFollowsOnlyForANewGuestOfAnImportedCluster() throws Exception {
        Design imported = read(IMPORTED);
        Verdict drop =
                PaletteDrop.of(imported, Facts.of(imported.topology()), PaletteItem.GUEST_NODE, Optional.of(host(imported, "a").id()));
        Design design = commit(imported, ((Verdict.Offers) drop).best().edit());
        ElementId vm = design.topology().all(VirtualMachine.class).findFirst().orElseThrow().id();
        Edit renaming = ((Verdict.Offers) Naming.of(design, vm, "stock")).best().edit();
        Edit ofNewGuest = Consequences.added(renaming, design, _ -> true, UnaryOperator.identity());

        assertThat(parameter(ofNewGuest.apply(design), "vm-stock", "config")).contains("/etc/libvirt/qemu/stock.xml");
        assertThat(ofNewGuest.assumed()).extracting(Assumed::value).containsExactly("vm-stock now uses /etc/libvirt/qemu/stock.xml");
        assertThat(parameter(commit(design, renaming), "vm-stock", "config")).contains("/etc/libvirt/qemu/guest1.xml");
    }

    @Test
    void bmcsWithoutACableCanUseTheSwitchesOfOtherNetworks() throws Exception {
        Design design = read(PLAN.replace("{sharedPort: 1}", "{}").replace("address: 10.0.0.21, sharedPort: 1", "address: 10.0.9.21"));
        CablingSetup dialog = new CablingSetup(design, Facts.of(design.topology()), List.of(host(design, "b").id()));
        CableRow management = dialog.proposal().getLast();
        CablingResult result = dialog.result(List.of(management.withPattern(CablePattern.EXISTING_SWITCH).withSubnet(Optional.empty())));

        assertThat(management.isWanted()).isTrue();
        assertThat(result.switches()).isEmpty();
        assertThat(host(result.design(), "b").bmcPort().flatMap(Port::through)).as("not the host's own").contains(ElementId.of("sw-2"));
    }

    @ParameterizedTest
    @CsvSource({"san, san, 1", "san, nas, 0", "san, '', 0"})
    void aNewGuestGetsTheStorageThatAllItsPeersUse(String first, String second, int count) throws Exception {
        Design design = read(PLAN.replace("  hosts:", """
                  storage: [{name: san}, {name: nas}]
                  virtualMachines: [{name: v1, storage: [%s]}, {name: v2, storage: [%s]}]
                  hosts:\
                """.formatted(first, second)) + """
                    - {primitive: vm-1, agent: "ocf:heartbeat:VirtualDomain", machine: v1}
                    - {primitive: vm-2, agent: "ocf:heartbeat:VirtualDomain", machine: v2}
                """);
        Verdict drop = PaletteDrop.of(design, Facts.of(design.topology()), PaletteItem.GUEST_NODE, Optional.empty());
        Edit edit = Consequences.added(drop.choices().getFirst().edit(), design, _ -> false, UnaryOperator.identity());

        assertThat(edit.apply(design).topology().named(VirtualMachine.class, "guest1").orElseThrow().storage()).hasSize(count);
        assertThat(edit.assumed()).extracting(Assumed::value).containsExactlyElementsOf(Collections.nCopies(count, "guest1 on san"));
    }

    @Test
    void aSharedPortNamesItsBmcInThePicture() throws Exception {
        assertThat(Cable.ofPorts(read(PLAN).topology())).extracting(Cable::label).startsWith("ring0 + BMC", "ring1");
    }

    @Test
    void aSharedPortThatDoesNotExistIsRefusedAndNoRemovalLeavesOne() throws Exception {
        assertThatThrownBy(() -> read(PLAN.replace("{sharedPort: 1}", "{sharedPort: 2}")))
                .hasMessageContaining("The BMC of b shares port 2, but the host has 1 port.");

        Design design = read(PLAN.replace("10.0.0.21, sharedPort: 1", "10.0.0.21, sharedPort: 2"));
        Design removed = Edit.remove("", List.of(host(design, "b").ports().getFirst().network())).apply(design);
        Design copied = Copying.paste(Design.EMPTY, Copying.clip(design, List.of(host(design, "a").id()))).orElseThrow().edit()
                .apply(Design.EMPTY);

        assertThat(host(removed, "a").portSharedWithBmc()).contains(1);
        assertThat(Limits.exceededBy(removed.topology())).isEmpty();
        assertThat(Limits.exceededBy(copied.topology())).isEmpty();
    }
}
