package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.quorate.compose.drop.Room.facts;
import static org.quorate.compose.drop.Room.id;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.FixedDesigns;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.compose.Offer;
import org.quorate.compose.RemotePlatforms;
import org.quorate.compose.Verdict;
import org.quorate.compose.impact.Impact;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Machine;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.References;

class RoleChangeTest {

    private static final Path WITH_SERVICE_NETWORK = Path.of("samples/three-node-remotes-guests.yaml");

    @Test
    void itKeepsItsNameAddressAttributesAndFenceDevice() throws Exception {
        Design before = Room.designs()
                .change(ClusterNode.class, "node1", node -> Components.with(node, "attributes", List.of(NvSet.of(Nv.of("room", "7")))))
                .design();
        Design changed = changed(before, id("node1"), MachineRole.REMOTE);
        Design after = DesignText.parse("changed", DesignText.print(changed, Comments.NONE)).design();
        assertThat(facts(after).nodes().role(id("node1"))).isEqualTo(MachineRole.REMOTE);
        assertThat(facts(after).nodes().attribute("node1", "room")).contains("7");
        assertThat(facts(after).fencing().covering("node1")).hasSize(1);
        assertThat(after.topology().named(Primitive.class, "node1").orElseThrow().parameter("server")).contains("10.0.0.11");
        assertThat(change(after, id("node2"), MachineRole.REMOTE).sentence()).startsWith("node2 is the only cluster node");

        Design back = changed(RemotePlatforms.set("node1", Optional.of("RHEL 9")).apply(after), id("node1"), MachineRole.MEMBER);
        ClusterNode node = back.topology().named(ClusterNode.class, "node1").orElseThrow();
        assertThat(node.platform()).contains("RHEL 9");
        assertThat(node.addresses()).startsWith("10.0.0.11");
        assertThat(NvSet.text(node.attributes(), "room")).contains("7");
        assertThat(back.topology().all(RemoteNodeEntry.class)).isEmpty();
        assertThat(facts(back).fencing().covering("node1")).hasSize(1);
    }

    @Test
    void aRemoteNodeJoinsTheCorosyncLinksLikeTheOtherClusterNodes() throws Exception {
        Design design = DesignFile.read(WITH_SERVICE_NETWORK).design();
        Host before = Room.get(design, Host.class, "remote1");

        Design after = changed(design, before.id(), MachineRole.MEMBER);

        List<Port> ports = Room.get(after, Host.class, "remote1").ports();
        List<Port> added = ports.subList(before.ports().size(), ports.size());
        assertThat(added).extracting(Port::network, Port::through).containsExactlyElementsOf(Room.get(design, Host.class, "node3").ports()
                .stream().limit(2).map(port -> tuple(port.network(), port.through())).toList());
        assertThat(Room.get(after, ClusterNode.class, "remote1").addresses()).containsExactly("10.0.0.14", "10.0.1.14")
                .isEqualTo(added.stream().map(port -> port.address().orElseThrow()).toList());
    }

    @Test
    void aNewClusterNodeGetsTheHypervisorOfItsPeersAndSaysSo() throws Exception {
        Design design = DesignFile.read(WITH_SERVICE_NETWORK).design();
        Host remote = Room.get(design, Host.class, "remote1");
        assertThat(remote.hypervisor()).isEmpty();

        Offer offer = change(design, remote.id(), MachineRole.MEMBER).choices().getFirst();

        assertThat(Room.get(offer.edit().apply(design), Host.class, "remote1").hypervisor()).contains("KVM");
        assertThat(offer.edit().assumed()).contains(new Assumed("hypervisor", "KVM on remote1"));
    }

    @Test
    void anAddressThatStaysOnALinkWithoutASubnetIsCalledAssumed() throws Exception {
        Design design = DesignText.parse("draft.yaml", """
                quorate: 6
                topology:
                  hosts: [{name: a}, {name: b}]
                cluster:
                  name: oak
                  nodes: [{node: a, machine: a, addresses: [10.0.0.1]}]
                  resources: [{primitive: b, agent: 'ocf:pacemaker:remote', machine: b, parameters: {server: 10.7.0.2}}]
                """).design();

        Offer offer = change(design, Room.id(design, Host.class, "b"), MachineRole.MEMBER).choices().getFirst();

        assertThat(offer.edit().assumed()).contains(new Assumed("address on link 0", "10.7.0.2 for b"));
    }

    @Test
    void aNewRemoteNodeIsCabledLikeTheLastOne() throws Exception {
        Design design = DesignFile.read(WITH_SERVICE_NETWORK).design();

        Design after = Room.best(design, Room.drop(design, PaletteItem.REMOTE_NODE, Optional.of(id("rack-c"))));

        List<Port> ports = Room.get(after, Host.class, "remote3").ports();
        assertThat(ports).extracting(Port::network, Port::through).containsExactlyElementsOf(
                Room.get(design, Host.class, "remote2").ports().stream().map(port -> tuple(port.network(), port.through())).toList());
        assertThat(ports.getFirst().address()).isPresent().isEqualTo(Room.get(after, Primitive.class, "remote3").parameter("server"));
    }

    @Test
    void aMachineThatLeavesTheClusterNamesWhatIsDeleted() {
        Design design = Room.design();
        Offer offer = change(design, id("node1"), MachineRole.OUTSIDE).choices().getFirst();

        assertThat(offer.effect()).isEqualTo("node1 is now outside the cluster");
        assertThat(Impact.of(design, facts(design), offer.edit(), offer.shows()).effects()).contains("Also deleted: fence-node1");
    }

    @Test
    void aGuestKeepsItsServicesOnlyWhileItIsANode() {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        ElementId guest = Room.id(design, VirtualMachine.class, "guest1");

        assertThat(nodesInConstraints(changed(design, guest, MachineRole.MEMBER))).contains("guest1");
        Design opaque = changed(design, guest, MachineRole.OPAQUE);
        assertThat(nodesInConstraints(opaque)).doesNotContain("guest1");
        assertThat(opaque.topology().named(Primitive.class, "vm-guest1").orElseThrow().meta("remote-addr")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"CLUSTER_NODE", "GUEST_NODE", "MANAGED_VM"})
    void eachRoleLeadsToEachOther(PaletteItem item) throws Exception {
        Offer drawn = Room.drop(Room.design(), item, Optional.empty()).choices().getFirst();
        Design design = drawn.edit().apply(Room.design());
        Machine machine = design.topology().find(drawn.shows().getFirst(), Machine.class).orElseThrow();
        for (MachineRole first : MachineRole.values()) {
            for (MachineRole second : MachineRole.values()) {
                Design changed = changed(changed(design, machine.id(), first), machine.id(), second);
                Design after = DesignText.parse("changed", DesignText.print(changed, Comments.NONE)).design();

                assertThat(facts(after).nodes().role(machine.id())).as("%s to %s", first, second).isEqualTo(second);
                assertThat(after.topology().elements().stream().filter(each -> References.machine(each).equals(Optional.of(machine.id()))))
                        .as("%s to %s", first, second).hasSize(second == MachineRole.OUTSIDE ? 0 : 1);
                facts(after).nodes().on(machine.id()).ifPresent(node -> assertThat(node.name()).isEqualTo(machine.name()));
            }
        }
    }

    private static List<String> nodesInConstraints(Design design) {
        return design.topology().all(LocationConstraint.class)
                .flatMap(each -> each.place() instanceof LocationConstraint.OnNode on ? Stream.of(on.node()) : Stream.empty()).toList();
    }

    private static Verdict change(Design design, ElementId machine, MachineRole role) {
        return RoleChange.of(design, facts(design), List.of(design.topology().find(machine, Machine.class).orElseThrow()), role);
    }

    private static Design changed(Design design, ElementId machine, MachineRole role) {
        return facts(design).nodes().role(machine) == role ? design : Room.best(design, change(design, machine, role));
    }
}
