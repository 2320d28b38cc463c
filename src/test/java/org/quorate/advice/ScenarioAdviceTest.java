package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Switch;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// Each remedy on a design in which it helps, and on one in which it must not be offered.
class ScenarioAdviceTest {

    private static Designs racks(String... racks) {
        Designs designs = Designs.cluster();
        for (String rack : Stream.of(racks).distinct().toList()) {
            designs.rack(rack);
        }
        designs.hosts(racks.length);
        for (int i = 0; i < racks.length; i++) {
            designs.place("host" + (i + 1), racks[i]);
        }
        return designs.fenceEach();
    }

    /// the sites X, with the rack R, and Y, with the rack S
    private static Designs spread(String... places) {
        Designs designs = Designs.cluster().site("X").site("Y").rack("R", "X").rack("S", "Y").feed("F").hosts(places.length);
        for (int i = 0; i < places.length; i++) {
            designs.place("host" + (i + 1), places[i]);
        }
        return designs.fenceEach();
    }

    private static Designs web(int nodes) {
        return Designs.cluster().hosts(nodes).fenceEach().resource("web").location("web", "node1", "100");
    }

    /// node1 cannot be fenced
    private static Designs five() {
        Designs designs = Designs.cluster().hosts(5);
        List.of("node2", "node3", "node4", "node5").forEach(node -> designs.fenceAt("fence-" + node, "fence_ipmilan", node));
        return designs.resource("web").location("web", "node2", "100");
    }

    private static Designs watched(Designs designs) {
        return designs.sbd().property("stonith-watchdog-timeout", "10s");
    }

    private static Designs powered() {
        return web(3).feed("A").feed("B").pdu("pdu1", "A").pdu("pdu2", "B").supplies("host1", "pdu1").supplies("host2", "pdu1", "pdu2").supplies("host3", "pdu1", "pdu2")
                .network("m", Network.Purpose.MANAGEMENT).switches("sw-m", "m").controller("host1", "10.8.0.1", "m", "sw-m");
    }

    private static Designs net() {
        return web(3).network("ring0", Network.Purpose.CLUSTER).switches("sw", "ring0").link(0, "ring0").port("host1", "ring0", "sw").port("host2", "ring0", "sw")
                .port("host3", "ring0", "sw");
    }

    /// both networks of three hosts, the second one on a switch of that name
    private static Designs twoNets(String second) {
        Designs designs = net().network("m", Network.Purpose.MANAGEMENT);
        if (second.equals("sw")) {
            designs.change(Switch.class, "sw", each -> each.withNetworks(List.of(Designs.id("ring0"), Designs.id("m"))));
        } else {
            designs.switches(second, "m");
        }
        List.of("host1", "host2", "host3").forEach(host -> designs.port(host, "m", second));
        return designs;
    }

    private static Designs sites() {
        return Designs.cluster().site("X").site("Y").siteLink("X", "Y", 1).hosts(3).place("host1", "X").place("host2", "X").place("host3", "Y").fenceEach();
    }

    /// whose device fails; another one could be
    private static Designs controlled() {
        return Designs.cluster().hosts(3).network("m", Network.Purpose.MANAGEMENT).switches("sw-m", "m").controller("host1", "10.8.0.1", "m", "sw-m")
                .fenceAt("apc", "fence_vmware_soap", "node1").fenceAt("fence-node2", "fence_ipmilan", "node2").fenceAt("fence-node3", "fence_ipmilan", "node3");
    }

    private static Designs outlets() {
        return web(3).feed("A").pdu("pdu1", "A").pdu("pdu2", "A").change(Pdu.class, "pdu1", each -> Components.with(each, "address", Optional.of("10.7.0.1")))
                .change(Pdu.class, "pdu2", each -> Components.with(each, "address", Optional.of("10.7.0.2")))
                .change(Host.class, "host1", each -> each.withSupplies(List.of(new PowerSupply(Optional.of(Designs.id("pdu1")),
                        Optional.of("3")),
                        new PowerSupply(Optional.of(Designs.id("pdu2")), Optional.of("4")))));
    }

    /// three nodes with as much as three services need
    private static Designs full(String strategy) {
        Designs designs = Designs.cluster().hosts(3).fenceEach().property("placement-strategy", strategy);
        for (int i = 1; i <= 3; i++) {
            designs.capacity("node" + i, "memory", "2048").resource("db" + i).demand("db" + i, "memory", "1500").location("db" + i, "node" + i, "100");
        }
        return designs;
    }

    private static Designs confined() {
        return Designs.cluster().hosts(3).remote("r1").remote("r2").fenceEach().resource("backup").confine("backup", "r1");
    }

    private static Arguments row(String what, Designs designs, String steps, String expected) {
        return Arguments.of(what, designs, steps, expected);
    }

    static Stream<Arguments> remedies() {
        return Stream.of(
                row("a quorum device decides", racks("A", "A", "B", "B"), "B", "Add the rack rack-1. Add a quorum device (ffsplit) in rack-1"),
                row("in a place of its own", racks("A", "A", "B", "B").rack("C"), "A", "Add a quorum device (ffsplit) in C"),
                row("an SBD disk behind the levels of a remote node", watched(web(3)).remote("r1").fenceAt("fence-r1", "fence_ipmilan", "r1").level("r1", 1, "fence-r1")
                        .resource("backup").location("backup", "r1", "100"), "fence-r1 r1-host", "Fence all nodes through the SBD disk"),
                row("a watchdog where there is none", web(3), "fence-node1 host1",
                        "Enable watchdog fencing for all cluster nodes (diskless SBD)"),
                row("the device that no level uses", web(3).fenceAt("pdu", "fence_apc", "node1").level("node1", 1, "fence-node1"), "fence-node1 host1",
                        "Fence node1 through the PDU outlets (pdu) as the last level"),
                row("the cause is cured, not the wait for it", five(), "host1 host2", "Enable watchdog fencing"),
                row("power for the host", powered(), "A", "Connect a second power supply of host1 to pdu2"),
                row("power for one of two supplies", powered().supplies("host1", "pdu1", "pdu1"), "pdu1", "Move one power cord of host1 from pdu1 to pdu2"),
                row("power for a switch", net().feed("A").feed("B").change(Switch.class, "sw", each -> each.withSupplies(List.of(
                        new PowerSupply(Optional.of(Designs.id("A")),
                        Optional.empty())))), "A", "Connect a second power supply of sw to B"),
                row("another rack", watched(racks("A", "B", "B").rack("C")), "B", "Move host2 to C"),
                row("a rack that is not drawn", watched(racks("A", "B", "B")), "B", "Add the rack rack-1. Move host2 to rack-1"),
                row("a third site that is drawn", watched(spread("X", "Y", "Y").site("Z")), "Y", "Add a quorum device (lms) in Z"),
                row("who is shot at later survives", web(2), "split:node1/node2", "Set pcmk_delay_base=10s on fence-node1"),
                row("a link over another network", twoNets("sw-m"), "sw", "Add Corosync link 1 on network m"),
                row("a second switch", net(), "sw", "Connect a second ring0 port of host1 to host3 to sw"),
                row("one of two links on another switch", twoNets("sw").switches("sw-m", "m").link(1, "m"), "sw",
                        "Move one m cable of host1 to host3 from sw to sw-m"),
                row("a line between sites", sites().resource("web").confine("web", "node3"), "X-Y", "Add the site link X-Y-2 between X and Y"),
                row("the controller that no device uses", controlled(), "apc host1", "Fence node1 through the BMC"),
                row("the outlets that no device uses", outlets(), "fence-node1 host1",
                        "Fence node1 through the PDU outlets"),
                row("room for a service", full("utilization"), "host3", "Set utilization memory=3000 on node1 to node3"),
                row("another remote node", confined(), "r1-host", "Allow backup on r2"),
                row("without the ban", Designs.cluster().hosts(2).fenceEach().resource("web").location("web", "node2", "-INFINITY"), "host1",
                        "Remove the constraint loc-web-node2"));
    }

    static Stream<Arguments> nonsense() {
        return Stream.of(
                row("no watchdog beside the disks that a fence device names", web(3).fence("disk", "fence_sbd", "node2").param("disk", "devices", "/dev/sdb"),
                        "fence-node1 host1", "watchdog"),
                row("no device that is used", web(3).level("node1", 1, "fence-node1"), "fence-node1 host1", "Add a fencing level"),
                row("no rack that then has the majority", racks("A", "A", "B", "B"), "A", "Move node1"),
                row("no rack that only moves the harm", watched(racks("A", "B", "B")), "B", "Move node2 to A"),
                row("no site that only moves the harm", watched(spread("X", "Y", "Y")), "Y", "Move node2 to X"),
                row("no delay beside a quorum device", racks("A", "A").qdevice("ffsplit"), "qdevice split:node1/node2", "pcmk_delay"),
                row("no power for what burnt", powered().rack("R").place("host1", "R"), "R fence-node1", "ower"),
                row("no quorum device where there is one", racks("A", "A", "B", "B").qdevice("ffsplit"), "qdevice host1 host2", "Add a quorum device"),
                row("no link over what fails too", twoNets("sw"), "sw", "over m"),
                row("no link between what is dead", web(3), "host1 host2", "corosync link"),
                row("no link for an old transport", net().transport("udpu"), "sw", "corosync link"),
                row("no outlets of a dead PDU", outlets(), "fence-node1 pdu1 host1", "outlets"),
                row("no room that is not asked for", full("default").resource("x").confine("x", "node3"), "host3", "room for"),
                row("no other node where every node is allowed", Designs.cluster().hosts(2).fenceEach().resource("web"), "web", "Allow web"));
    }

    @ParameterizedTest(name = "{0}: {3}")
    @MethodSource("remedies")
    void isAdvisedWhereItHelps(String what, Designs designs, String steps, String expected) throws UnclearEventException {
        assertThat(Advise.scenario(designs.design(), steps).proposals().getFirst().text()).contains(expected);
    }

    @ParameterizedTest(name = "{0}: {3}")
    @MethodSource("nonsense")
    void isNotAdvisedWhereItDoesNot(String what, Designs designs, String steps, String unexpected) throws UnclearEventException {
        Plan plan = Advise.scenario(designs.design(), steps);

        assertThat(plan.proposals()).isNotEmpty();
        assertThat(plan.advice()).flatExtracting(Advice::changes).noneMatch(change -> change.contains(unexpected));
    }

    @Test
    void noAdviceLetsTwoResourcesManageOneUnit() throws UnclearEventException {
        Design design = FixedDesigns.named("three-node-remotes-guests");

        Facts after = Facts.of(Advise.scenario(design, "rack-a").edit().orElseThrow().apply(design).topology());

        assertThat(after.locations().allowed(after.resources().find("backup-1").orElseThrow())).extracting(Node::name)
                .containsExactly("remote1", "remote3");
    }

    @Test
    void aFailoverNeedsNoAdvice() throws UnclearEventException {
        assertThat(Advise.scenario(web(3).design(), "host1").proposals()).isEmpty();
    }

    @Test
    void withoutAdviceTheCauseIsNamed() throws UnclearEventException {
        assertThat(Advise.scenario(web(3).design(), "host1 host2 host3").proposals()).singleElement().isInstanceOf(NoAdvice.class)
                .extracting(Proposal::text).asString().contains("All cluster nodes are down", NoAdvice.HEADING);
    }

    @Test
    void aReplicatedDiskIsNotOfferedANodeWithoutAReplica() throws UnclearEventException {
        Design design = five().resource("disk", "ocf:linbit:drbd").param("disk", "drbd_resource", "r0").clone("disks", "disk")
                .meta("disks", "promotable", "true").meta("disks", "notify", "true").confine("disks", "node1").confine("disks", "node2").design();

        assertThat(Advise.scenario(design, "standby:node1 standby:node2").proposals()).singleElement().isInstanceOf(NoAdvice.class);
    }
}
