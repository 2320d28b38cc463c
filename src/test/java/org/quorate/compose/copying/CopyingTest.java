package org.quorate.compose.copying;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.drop.Room.id;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.Relocation;
import org.quorate.compose.drop.Room;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.fencing.FenceTargets;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.AgentName;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.Group;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Network;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operations;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Template;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Removal;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class CopyingTest {

    @Test
    void aCopyLosesTheUniqueParametersOfTheAgentOfItsTemplate() {
        Template mounts = new Template(id("mounts"), "mounts", AgentName.ocf("heartbeat", "Filesystem"), Optional.empty(), List.of(),
                List.of(), List.of(), Operations.NONE, Foreign.NONE);
        Primitive mount = Primitive.of(id("fs1"), "fs1", AgentName.OF_TEMPLATE).withTemplate(Optional.of("mounts"))
                .withInstanceAttributes(List.of(NvSet.of(Nv.of("device", "/dev/sdb"), Nv.of("directory", "/srv"), Nv.of("fstype", "xfs"))));
        Design design = Designs.cluster().nodes(2).with(mounts).with(mount).design();
        Design withoutTemplate = Designs.cluster().nodes(2).with(mount.withAgent(mounts.agent()).withTemplate(Optional.empty())).design();
        Offer pasted = Copying.paste(withoutTemplate, Copying.clip(design, List.of(id("fs1")))).orElseThrow();

        for (Design after : List.of(duplicated(design, "fs1"), pasted.edit().apply(withoutTemplate))) {
            Primitive copy = get(after, Primitive.class, "fs2");
            assertThat(copy.parameter("device")).isEmpty();
            assertThat(copy.parameter("directory")).isEmpty();
            assertThat(copy.parameter("fstype")).contains("xfs");
        }
    }

    @Test
    void copiesOfEverythingAreOnTheNetworksOfTheCluster() {
        Design design = FixedDesigns.named("two-node-qdevice");
        Design twice = Copying.duplicate(design, design.topology().elements().ids(), Design.EMPTY).orElseThrow().edit().apply(design);
        assertThat(twice.topology().all(Network.class).toList()).isEqualTo(design.topology().all(Network.class).toList());
        assertThat(twice.topology().named(Host.class, "node3").orElseThrow().ports()).extracting(Port::network)
                .isEqualTo(design.topology().named(Host.class, "node1").orElseThrow().ports().stream().map(Port::network).toList());
    }

    @Test
    void cuttingAResourceCopiesItsTemplateAndKeepsItForTheOthers() {
        Design design = Designs.cluster().nodes(2).with(new Template(id("base"), "base", AgentName.ocf("heartbeat", "apache"),
                Optional.empty(), List.of(), List.of(), List.of(), Operations.NONE, Foreign.NONE))
                .with(Primitive.of(id("web1"), "web1", AgentName.OF_TEMPLATE).withTemplate(Optional.of("base")))
                .with(Primitive.of(id("web2"), "web2", AgentName.OF_TEMPLATE).withTemplate(Optional.of("base"))).design();
        List<ElementId> selected = List.of(id("web1"));

        assertThat(Copying.clip(design, selected).topology().elements().ids()).containsExactly(id("base"), id("web1"));
        assertThat(Removal.closure(design, Contents.with(design, selected))).containsExactly(id("web1"));
    }

    @Test
    void aCopyOfAVirtualMachineKeepsOnlyTheDisksThatNoOtherMachineHas() {
        Design design = Designs.cluster().nodes(2).opaque("vm1")
                .change(VirtualMachine.class, "vm1", vm -> vm.withDisks(List.of("/srv/vm1.raw"))).design();
        Design clip = Copying.clip(design, List.of(id("vm1-machine")));
        Design elsewhere = Copying.paste(Design.EMPTY, clip).orElseThrow().edit().apply(Design.EMPTY);

        assertThat(duplicated(design, "vm1-machine").topology().all(VirtualMachine.class)).extracting(VirtualMachine::disks)
                .containsExactly(List.of("/srv/vm1.raw"), List.of());
        assertThat(elsewhere.topology().all(VirtualMachine.class)).flatExtracting(VirtualMachine::disks).containsExactly("/srv/vm1.raw");
    }

    @Test
    void aCopyHasNeitherTheInterfacesNorTheHostNamesOfItsOriginal() {
        Design design = Designs.cluster().nodes(2).opaque("vm1").change(VirtualMachine.class, "vm1",
                vm -> vm.withNetworkNames(Map.of("eth0", "192.0.2.9/24"), Map.of("vm1", "127.0.1.1"))).design();

        assertThat(duplicated(design, "vm1-machine").topology().all(VirtualMachine.class))
                .extracting(vm -> vm.interfaces().size() + vm.resolves().size()).containsExactly(2, 0);
    }

    private static Design duplicated(Design design, String... ids) {
        return Copying.duplicate(design, Arrays.stream(ids).map(ElementId::of).toList(), Design.EMPTY).orElseThrow().edit().apply(design);
    }

    @Test
    void a_host_is_copied_with_its_node_and_its_own_fence_device_under_the_next_names() {
        Design room = Room.design();
        Design after = duplicated(room, "node1");
        Host host = get(after, Host.class, "node3");
        assertThat(host.place()).contains(id("rack-a"));
        assertThat(host.controller().orElseThrow().address()).isEmpty();
        assertThat(host.supplies()).singleElement().satisfies(supply -> {
            assertThat(supply.source()).contains(id("pdu-a"));
            assertThat(supply.outlet()).isEmpty();
        });
        assertThat(get(after, ClusterNode.class, "node3")).satisfies(node -> {
            assertThat(node.nodeId()).contains("3");
            assertThat(node.machine()).contains(host.id());
            assertThat(node.addresses()).containsExactly("10.0.0.13");
        });
        Primitive device = get(after, Primitive.class, "fence-node3");
        assertThat(device.parameter("pcmk_host_list")).contains("node3");
        assertThat(device.parameter("ip")).isEmpty();
        assertThat(after.topology().elements().size()).isEqualTo(room.topology().elements().size() + 3);
    }

    @Test
    void whatIsPastedElsewhereKeepsNoReferenceToWhatIsNotThere() throws Exception {
        Design source = FixedDesigns.named("two-node-qdevice");
        Host host = get(source, Host.class, "node1");
        Design clip = DesignText.parsePart("clip", DesignText.print(Copying.clip(source, List.of(host.id())), Comments.NONE)).design();

        Design after = Copying.paste(Design.EMPTY, clip).orElseThrow().edit().apply(Design.EMPTY);

        assertThat(after.topology().all(Host.class)).singleElement().satisfies(copy -> {
            assertThat(copy.place()).isEmpty();
            assertThat(copy.ports()).isEmpty();
            assertThat(copy.supplies()).allSatisfy(supply -> assertThat(supply.source()).isEmpty());
        });
        assertThat(DesignText.parse("after", DesignText.print(after, Comments.NONE)).design().topology().elements().size())
                .isEqualTo(after.topology().elements().size());
    }

    @Test
    void a_rack_is_copied_with_all_that_stands_in_it() {
        Design after = duplicated(Room.design(), "rack-a");
        Rack rack = get(after, Rack.class, "rack-a2");
        assertThat(after.topology().all(Host.class).filter(host -> host.place().equals(Optional.of(rack.id()))).map(Host::name))
                .containsExactly("node3", "node4");
        assertThat(get(after, Host.class, "node3").supplies().getFirst().source()).contains(Room.id(after, org.quorate.model.Pdu.class, "pdu-a2"));
    }

    @Test
    void a_guest_is_copied_with_its_resource_and_constraints() {
        Design room = Room.designs().location("vm-guest1", "node1", "100").design();
        Design after = duplicated(room, "vm-guest1-machine");
        Primitive resource = get(after, Primitive.class, "vm-guest3");
        assertThat(resource.guestNode()).contains("guest3");
        assertThat(resource.machine()).contains(Room.id(after, VirtualMachine.class, "guest3"));
        assertThat(get(after, LocationConstraint.class, "loc-vm-guest3-node1").subject()).isEqualTo(new LocationConstraint.Named("vm-guest3"));
    }

    @Test
    void constraints_among_copied_resources_are_copied_and_others_are_not() {
        Design room = Room.designs().resource("db", "ocf:heartbeat:pgsql").colocation("web", "db", "INFINITY").design();
        assertThat(duplicated(room, "web").topology().all(ColocationConstraint.class)).hasSize(1);
        Design both = duplicated(room, "web", "db");
        assertThat(both.topology().all(ColocationConstraint.class)).extracting(ColocationConstraint::resource, ColocationConstraint::with)
                .containsExactly(org.assertj.core.groups.Tuple.tuple("web", "db"), org.assertj.core.groups.Tuple.tuple("web2", "db2"));
    }

    @Test
    void a_group_is_copied_with_its_members() {
        Design room = Room.designs().group("shop", "web").design();
        assertThat(get(duplicated(room, "shop"), Group.class, "shop2").members()).containsExactly("web2");
    }

    @Test
    void ids_of_inner_objects_are_not_written_twice() {
        Design room = Room.designs().param("web", "port", "80").change(Primitive.class, "web", web -> web.withInstanceAttributes(
                web.instanceAttributes().stream().map(set -> set.withId(Optional.of("web-attributes"))).toList())).design();
        assertThat(get(duplicated(room, "web"), Primitive.class, "web2").instanceAttributes()).extracting(NvSet::id).containsOnly(Optional.empty());
    }

    @Test
    void a_copy_lies_beside_its_original() {
        Design placed = Room.design();
        Design at = placed.withDiagram(placed.diagram().with(Map.of(id("node1"), Spot.at(100, 60))));
        Design after = duplicated(at, "node1");
        assertThat(after.diagram().spot(Room.id(after, Host.class, "node3"))).contains(Spot.at(120, 80));
    }

    @Test
    void what_is_pasted_into_another_design_keeps_names_that_are_free_there() {
        Design clip = Copying.clip(Room.design(), List.of(id("web"), id("node1")));
        Design other = Designs.cluster().nodes(1).design();
        Design after = Copying.paste(other, clip).orElseThrow().edit().apply(other);
        assertThat(after.topology().named(Primitive.class, "web")).isPresent();
        assertThat(after.topology().all(ClusterNode.class).map(Element::name)).containsExactly("node1", "node2");
        assertThat(get(after, Primitive.class, "fence-node2").parameter("pcmk_host_list")).contains("node2");
    }

    private static Design threeRacks() {
        return FixedDesigns.named("three-node-remotes-guests");
    }

    @Test
    void addressesNodeIdsAndOutletsThatAreFreeStay() {
        Design source = threeRacks();
        Design clip = Copying.clip(source, List.of(get(source, Rack.class, "rack-b").id()));

        Design after = Copying.paste(Design.EMPTY, clip).orElseThrow().edit().apply(Design.EMPTY);

        assertThat(get(after, ClusterNode.class, "node2")).isEqualTo(get(source, ClusterNode.class, "node2"));
        assertThat(get(after, Host.class, "node2").supplies()).isEqualTo(get(source, Host.class, "node2").supplies());
        assertThat(get(after, Primitive.class, "fence-node2").parameter("ip")).contains("10.0.9.12");
    }

    @Test
    void aCopiedPduAndItsFenceDeviceHaveNoAddress() {
        Design source = threeRacks();
        Design after = duplicated(source, get(source, Rack.class, "rack-b").id().value());

        assertThat(after.topology().all(Pdu.class).map(Pdu::address)).hasSize(8).filteredOn(Optional::isEmpty).hasSize(2);
        assertThat(after.topology().all(Pdu.class))
                .allSatisfy(pdu -> assertThat(get(after, Primitive.class, "fence-" + pdu.name()).parameter("ip")).isEqualTo(pdu.address()));
    }

    @Test
    void aCopiedGuestHasADefinitionOfItsOwn() {
        Design source = threeRacks();
        Design after = duplicated(source, get(source, VirtualMachine.class, "guest1").id().value());

        assertThat(get(after, Primitive.class, "vm-guest5").parameter("config").orElseThrow()).endsWith("/guest5.xml");
    }

    @ParameterizedTest
    @CsvSource({"/vms/g1/domain.xml, /vms/g2/domain.xml", "/vms/prod-g1.cfg, /vms/prod-g2.cfg", "/vms/shop.xml, /vms/g2.xml"})
    void aCopiedGuestHasADefinitionWhateverTheOriginalIsCalled(String original, String copy) {
        Design design = Designs.cluster().hosts(2).guest("vm1", "g1").param("vm1", "config", original).design();

        assertThat(get(duplicated(design, "vm1-machine"), Primitive.class, "vm2").parameter("config")).contains(copy);
    }

    @Test
    void aGuestIsCopiedWithItsOwnServicesOnly() {
        Design design = Designs.cluster().hosts(2).guest("vm1", "g1").resource("web1").confine("web1", "g1")
                .resource("log1").colocation("log1", "web1", "INFINITY").resource("free1")
                .resource("both1").location("both1", "g1", "100").location("both1", "node1", "50").design();

        Design after = duplicated(design, "vm1-machine");

        assertThat(after.topology().all(Primitive.class)).extracting(Primitive::name).contains("web2", "log2").doesNotContain("free2", "both2");
        assertThat(Facts.of(after.topology()).locations().allowed(get(after, Primitive.class, "web2"))).singleElement()
                .matches(node -> node.name().equals("g2"));
    }

    @Test
    void a_cluster_has_one_quorum_device() {
        Design judged = Room.designs().qdevice("ffsplit").design();
        assertThat(Copying.duplicate(judged, List.of(get(judged, QuorumDevice.class, "qdevice").id()), Design.EMPTY)).isEmpty();
    }

    @Test
    void copies_are_shown_without_their_inner_parts() {
        Offer offer = Copying.duplicate(Room.design(), List.of(id("rack-a")), Design.EMPTY).orElseThrow();
        assertThat(offer.shows()).hasSize(1);
        assertThat(offer.edit().label()).containsPattern("^(Duplicate|Paste a copy of) ");
    }

    @Test
    void aCopyGetsTheNextAddressWhateverItsParameterIsCalledAndKeepsOtherFiles() {
        Design design = Designs.cluster().nodes(2).resource("shop", "ocf:heartbeat:anything").param("shop", "addr", "10.0.5.1")
                .param("shop", "config", "/etc/shop.xml").design();
        assertThat(duplicated(design, "shop").topology().all(Primitive.class).toList().getLast()).satisfies(copy -> {
            assertThat(copy.parameter("addr")).contains("10.0.5.2");
            assertThat(copy.parameter("config")).contains("/etc/shop.xml");
        });
    }

    @Test
    void aClusterKeepsItsOneDeviceForWatchdogs() {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        Design twice = Copying.duplicate(design, design.topology().elements().ids(), Design.EMPTY).orElseThrow().edit().apply(design);
        assertThat(twice.topology().fenceDevices()).filteredOn(device -> device.agent().type().equals("fence_watchdog")).hasSize(1);
    }

    @Test
    void nodesOfAnotherDesignAreListedForTheirWatchdogs() {
        Design from = FixedDesigns.named("three-node-remotes-guests");
        Design into = Designs.cluster().nodes(1).fence("watchdog", "fence_watchdog", "node1").design();
        Design after = Copying.paste(into, Copying.clip(from, List.of(id("rack-b")))).orElseThrow().edit().apply(into);
        assertThat(get(after, Primitive.class, "watchdog").parameter("pcmk_host_list")).contains("node1,node2,remote2");
    }

    @Test
    void aCopyOfAFaultlessRackIsFencedByItsWatchdogsToo() {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        Design after = Copying.duplicate(design, List.of(id("rack-a")), Design.EMPTY).orElseThrow().edit().apply(design);
        assertThat(Room.facts(after).fencing().levels("node4")).extracting(FencingLevel::index).containsExactly("1", "2", "3");
        assertThat(new Checker(RuleCatalogue.standard()).check(after).findings())
                .filteredOn(finding -> finding.severity() == Severity.ERROR)
                .extracting(Finding::rule).containsOnly("FEN-15", "FEN-66");
        assertThat(after.topology().all(PowerFeed.class)).hasSize(2);
    }

    @Test
    void aRackBringsItsFeedsIntoADesignThatHasNoneAndNoLevelWithoutItsDevice() {
        Design from = FixedDesigns.named("three-node-remotes-guests");
        Design clip = Copying.clip(from, List.of(id("rack-b")));
        Offer offer = Copying.paste(Design.EMPTY, clip).orElseThrow();
        Design once = offer.edit().apply(Design.EMPTY);
        assertThat(offer.shows()).containsExactly(id("rack-b"));
        assertThat(once.topology().all(FencingLevel.class).flatMap(level -> level.devices().stream())).doesNotContain("watchdog");
        Design twice = Copying.paste(once, clip).orElseThrow().edit().apply(once);
        assertThat(twice.topology().all(PowerFeed.class)).hasSize(2);
        assertThat(twice.topology().all(Pdu.class)).hasSize(4).allMatch(pdu -> twice.topology().find(pdu.feed(), PowerFeed.class).isPresent());
    }

    @Test
    void theDevicesOfPdusAreNotCopiedWithTheOnlyHostThatTheyFence() {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        Offer offer = Copying.duplicate(design, List.of(id("node3")), Design.EMPTY).orElseThrow();
        assertThat(offer.edit().label()).isEqualTo("Duplicate node3");
        assertThat(Room.facts(offer.edit().apply(design)).fencing().covering("node4").map(FenceDevice::name))
                .containsExactlyInAnyOrder("fence-node4", "watchdog");
    }

    @Test
    void aCopiedPduFencesTheCopiesThoughItsOriginalFeedsAnotherRackToo() {
        Design sample = FixedDesigns.named("three-node-remotes-guests");
        Design design = Room.best(sample, Relocation.of(sample, Room.facts(sample), List.of(id("remote1")), Optional.of(id("rack-b"))));
        Design after = Copying.duplicate(design, List.of(id("rack-a")), Design.EMPTY).orElseThrow().edit().apply(design);
        List<String> devices = Room.facts(after).fencing().levels("node4").get(1).devices();
        assertThat(devices).hasSize(2).allSatisfy(name -> assertThat(get(after, Primitive.class, name).parameter("pcmk_host_map")).contains("node4:1"));
    }

    @Test
    void aCopyMountsNothingThatItsOriginalMounts() {
        Design design = FixedDesigns.named("two-node-qdevice");
        Primitive db = get(design, Primitive.class, "db1");
        Design logged = Edit.put("", db.withInstanceAttributes(NvSet.with(db.instanceAttributes(), "logfile",
                Optional.of(Value.of("/srv/db1/log"))))).apply(design);
        Design after = duplicated(logged, design.topology().named(Group.class, "shop1").orElseThrow().id().value());
        assertThat(get(after, Primitive.class, "db2")).satisfies(other -> assertThat(other.parameter("pgdata")).isEmpty(),
                other -> assertThat(other.parameter("logfile")).isEmpty());
        Primitive copy = get(after, Primitive.class, "fs-db2");
        assertThat(copy.parameter("device")).isEmpty();
        assertThat(copy.parameter("directory")).isEmpty();
        assertThat(copy.parameter("fstype")).contains("xfs");
    }

    @Test
    void aCloneComesWithItsContent() {
        Design design = FixedDesigns.named("stretched-two-site");
        Design clip = Copying.clip(design, List.of(get(design, Primitive.class, "ping").id()));
        Design pasted = Copying.paste(Design.EMPTY, clip).orElseThrow().edit().apply(Design.EMPTY);
        assertThat(get(pasted, Clone.class, "ping-clone").child()).isEqualTo("ping");
    }

    @Test
    void theDevicesOfPdusComeAlongThoughTheyFenceNobodyYet() {
        Design source = threeRacks();
        List<Primitive> idle = source.topology().fenceDevices().filter(device -> device.name().startsWith("fence-pdu"))
                .map(device -> FenceTargets.of(device).without(Set.of("node1", "node2", "node3"))).toList();
        Design design = Edit.put("", idle).then(Edit.remove("", List.of(id("node2")))).apply(source);
        assertThat(Copying.clip(design, List.of(id("rack-b"))).topology().fenceDevices().filter(idle::contains)).hasSize(2);
        assertThat(Copying.duplicate(design, List.of(id("rack-b")), Design.EMPTY).orElseThrow().shows()).hasSize(1);
    }
}
