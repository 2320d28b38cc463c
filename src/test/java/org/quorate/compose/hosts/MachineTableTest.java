package org.quorate.compose.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.drop.RoleChange;
import org.quorate.compose.table.CellRange;
import org.quorate.compose.table.DesignTable;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.Table.State;
import org.quorate.compose.table.TableEdit;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;

class MachineTableTest {

    private static final Design THREE = sample("three-node-remotes-guests");

    private DesignTable table = hosts(THREE);

    private static Design sample(String name) {
        try {
            return DesignText.parse(name, Files.readString(Path.of("src/test/resources/fixed-designs", name + ".yaml"))).design();
        } catch (IOException | UnusableFileException unusable) {
            throw new AssertionError(unusable);
        }
    }

    private static DesignTable hosts(Design design) {
        return MachineTable.hosts(design, Facts.of(design.topology()));
    }

    private Position at(int row, String column) {
        return new Position(row, table.columns().stream().map(Table.Column::id).toList().indexOf(column));
    }

    private String text(int row, String column) {
        return table.cell(at(row, column)).text();
    }

    private List<Position> paste(int row, String column, String text) {
        TableEdit<DesignTable> edit = TableEdit.paste(table, CellRange.of(at(row, column)), text);
        table = edit.table();
        return edit.rejected().stream().map(TableEdit.Rejection::at).toList();
    }

    private void enter(int row, String column, String text) {
        TableEdit<DesignTable> edit = TableEdit.enter(table, at(row, column), text);
        assertThat(edit.rejected()).isEmpty();
        table = edit.table();
    }

    private <E extends Element> E named(Class<E> type, String name) {
        return table.design().topology().named(type, name).orElseThrow();
    }

    private Facts facts() {
        return Facts.of(table.design().topology());
    }

    @Test
    void aPasteIsRefusedAtTheFirstRowPastTheLimit() {
        int first = table.rowCount();

        assertThat(paste(first, "name", "a[1-1000]\nb[1-1000]\nc[1-1000]\nd[1-1000]\ne[1-1000]\nf[1-1000]\ng[1-1000]"))
                .containsExactly(at(first + 5, "name"));
        assertThat(table.rowCount()).isEqualTo(first);
    }

    @Test
    void aRangeInANewRowAddsOneHostEach() {
        int first = table.rowCount();

        assertThat(paste(first, "name", "oss[09-10]\tRemote node\tR[1-2]\nbad[2-1]")).containsExactly(at(first + 1, "name"));

        assertThat(table.rowCount()).isEqualTo(first + 2);
        assertThat(List.of(text(first, "name"), text(first, "rack"), text(first + 1, "name"), text(first + 1, "rack")))
                .containsExactly("oss09", "R1", "oss10", "R2");
    }

    @Test
    void fencingIsGreenOnlyIfTheWiringConfirmsIt() {
        assertThat(table.cell(at(0, "fencing")).state()).isEqualTo(Table.State.GOOD);

        table = hosts(Design.EMPTY);
        paste(0, "name", "a\tCluster node\nb\tCluster node\n");
        paste(0, "bmc-address", "10.0.9.1\tadmin\n10.0.9.2\tadmin\n");
        assertThat(table.cell(at(0, "fencing")).state()).isEqualTo(Table.State.UNKNOWN);
    }

    @Test
    void onlyMemberNeedsNoFencing() {
        table = hosts(Design.EMPTY);
        paste(0, "name", "a\tCluster node\nb\tRemote node\n");

        assertThat(table.cell(at(0, "fencing")).state()).isEqualTo(Table.State.INACTIVE);
        assertThat(table.cell(at(1, "fencing")).state()).isEqualTo(Table.State.ERROR);
    }

    @Test
    void showsHardwareNodeAndFenceDeviceInOneRow() {
        assertThat(IntStream.range(0, table.columns().size()).filter(column -> !table.columns().get(column).optional())
                .mapToObj(column -> table.cell(new Position(3, column)).text())).containsExactly("remote1", "Remote node", "rack-a", "16",
                        "64", "10.0.0.61", "", "10.0.9.61", "fencing", "/dev/watchdog", "pdu-a1", "2", "pdu-a2", "2", "3 levels");
        assertThat(table.cell(at(3, "address-1")).editable()).isFalse();
        assertThat(table.objects(3)).extracting(ElementId::value).containsExactly("remote1", "resource.remote1", "resource.fence-remote1");
    }

    @Test
    void pastingTheWholeTableOverItselfChangesNothing() {
        CellRange all = new CellRange(new Position(0, 0), new Position(table.rowCount() - 1, table.columns().size() - 1));

        assertThat(paste(0, "name", TableEdit.copy(table, all))).isEmpty();
        assertThat(table.design()).isSameAs(THREE);
    }

    @Test
    void addressesReachNodesPortsAndFenceDevices() {
        enter(0, "address-1", "10.0.1.99");
        enter(3, "address-0", "10.0.0.99");
        enter(0, "bmc-address", "10.0.9.99");
        enter(0, "bmc-user", "operator");
        enter(0, "pdu-a-address", "10.0.9.250");

        assertThat(named(ClusterNode.class, "node1").addresses()).containsExactly("10.0.0.11", "10.0.1.99");
        assertThat(named(Host.class, "node1").ports()).extracting(port -> port.address().orElseThrow()).containsExactly("10.0.0.11",
                "10.0.1.99");
        assertThat(named(Primitive.class, "remote1").parameter("server")).contains("10.0.0.99");
        assertThat(named(Host.class, "remote1").ports().getFirst().address()).contains("10.0.0.99");
        assertThat(named(Primitive.class, "fence-node1").parameter("ip")).contains("10.0.9.99");
        assertThat(named(Primitive.class, "fence-node1").parameter("username")).contains("operator");
        assertThat(named(Primitive.class, "fence-pdu-a1").parameter("ip")).contains("10.0.9.250");
    }

    @Test
    void hostMapsAndLevelsFollowTheOutlets() {
        enter(0, "outlet-b", "7");
        enter(0, "pdu-a", "pdu-c1");
        assertThat(table.cell(at(0, "outlet-a")).state()).isEqualTo(State.MISSING);
        enter(0, "outlet-a", "9");

        assertThat(List.of("a1", "a2", "c1"))
                .extracting(pdu -> named(Primitive.class, "fence-pdu-" + pdu).parameter("pcmk_host_map").orElseThrow())
                .containsExactly("remote1:2", "node1:7;remote1:2", "node3:1;node1:9");
        assertThat(facts().fencing().levels("node1").get(1).devices()).containsExactlyInAnyOrder("fence-pdu-a2", "fence-pdu-c1");
    }

    @Test
    void aConflictIsKeptAndFlagged() {
        enter(1, "bmc-address", "10.0.9.11");
        enter(3, "outlet-a", "1");

        assertThat(List.of(at(1, "bmc-address"), at(1, "fencing"), at(3, "outlet-a"), at(0, "fencing")))
                .extracting(cell -> table.cell(cell).state()).containsExactly(State.ERROR, State.ERROR, State.ERROR, State.GOOD);
        assertThat(table.note(at(1, "bmc-address"))).get().asString().contains("node1");
    }

    @Test
    void invalidValuesAreRejectedAndTheOthersTaken() {
        assertThat(paste(0, "cpus", "many\t1,5\t10.0.0.999\n8\t1,024\t10.0.0.50\n4\t65536")).containsExactly(at(0, "cpus"),
                at(0, "address-0"), at(1, "memory"), at(2, "memory"));
        assertThat(named(Host.class, "node1").memory()).contains(1536);
        assertThat(named(Host.class, "node2").cores()).contains(8);
        assertThat(TableEdit.enter(table, at(0, "bmc-address"), "").rejected()).hasSize(1);
        assertThat(TableEdit.enter(table, at(0, "outlet-a"), "25").rejected()).hasSize(1);
    }

    @Test
    void aRowWithARejectedNameIsNotWrittenToAnotherHost() {
        assertThat(paste(0, "name", "node2\tCluster node\track-b")).containsExactly(at(0, "name"));
        assertThat(table.design()).isSameAs(THREE);
    }

    @Test
    void aNewNameReachesTheNodeAndItsFencing() {
        assertThat(paste(0, "name", "node2\nnode3\nnode4")).isEmpty();

        assertThat(named(ClusterNode.class, "node4").addresses()).startsWith("10.0.0.13");
        assertThat(facts().fencing().askedController("node2")).contains("10.0.9.11");
    }

    @Test
    void aNodeKeepsItsFencingAndAddressInTheOtherRole() {
        enter(2, "role", "remote");
        enter(3, "role", "c");

        assertThat(facts().nodes().clusterNodes()).extracting(Node::name).containsExactly("node1", "node2", "remote1");
        assertThat(named(Primitive.class, "node3").parameter("server")).contains("10.0.0.13");
        assertThat(named(ClusterNode.class, "remote1").addresses()).containsExactly("10.0.0.61", "10.0.1.14");
        assertThat(List.of(text(2, "fencing"), text(3, "fencing"))).containsOnly("3 levels");
    }

    @Test
    void aConversionSaysWhatItAssumes() {
        assertThat(TableEdit.enter(table, at(3, "role"), "Cluster node").assumed()).extracting(Assumed::what).contains("hypervisor");
    }

    @Test
    void aConversionIsTheSameAsInTheInspector() {
        Host remote = named(Host.class, "remote1");
        Design inInspector = RoleChange.of(THREE, facts(), List.of(remote), MachineRole.MEMBER).choices().getFirst().edit()
                .apply(THREE);

        enter(3, "role", "Cluster node");

        assertThat(table.design().topology()).isEqualTo(inInspector.topology());
    }

    @Test
    void aHostWithoutARoleLosesItsFencingAndCanBeTheQuorumDevice() {
        enter(4, "role", "None");
        assertThat(table.design().topology().named(Primitive.class, "fence-remote2")).isEmpty();
        enter(4, "role", "Quorum device");

        assertThat(named(QuorumDevice.class, "remote2").host()).contains("10.0.0.62");
        assertThat(TableEdit.enter(table, at(3, "role"), "Quorum device").rejected()).hasSize(1);
    }

    @Test
    void aQuorumDeviceGetsAHostWithItsFirstHardwareValue() {
        table = hosts(sample("two-node-qdevice"));
        assertThat(List.of(text(2, "name"), text(2, "site"), text(2, "address-0"))).containsExactly("qnetd-1", "office", "10.0.5.5");
        enter(2, "cpus", "2");

        assertThat(table.rowCount()).isEqualTo(3);
        assertThat(named(Host.class, "qnetd-1").place()).contains(ElementId.of("office"));
        assertThat(named(QuorumDevice.class, "qnetd-1").place()).contains(named(Host.class, "qnetd-1").id());
    }

    @Test
    void aRackIsNotMovedByARowThatJoinsIt() {
        table = hosts(sample("stretched-two-site"));

        assertThat(paste(0, "rack", "rack-s1\tnorth")).containsExactly(at(0, "site"));
        assertThat(text(0, "site")).isEqualTo("south");
    }

    @Test
    void aSwitchOnOneLinkLeavesTheOtherLinkWorking() {
        table = hosts(Design.EMPTY);
        assertThat(paste(0, "name", "a\tCluster node\t\t\t\t\t10.0.0.1\tsw1\t10.0.1.1\nb\tCluster node\t\t\t\t\t10.0.0.2\t\t10.0.1.2"))
                .isEmpty();
        enter(1, "switch-1", "sw2");

        assertThat(List.of(0, 1)).extracting(link -> Links.of(facts()).network(link).orElseThrow().value()).containsExactly("ring0",
                "ring1");
        assertThat(table.design().topology().all(Host.class)).allSatisfy(
                host -> assertThat(host.ports()).extracting(port -> port.network().value()).containsExactlyInAnyOrder("ring0", "ring1"));
        assertThat(named(Switch.class, "sw2").networks()).containsExactly(ElementId.of("ring1"));
    }

    @Test
    void vmsGetTheirRolesAndHosts() {
        table = MachineTable.vms(THREE, Facts.of(THREE.topology()));
        assertThat(paste(4, "name", "guest5\tGuest node\t\t2\t8\t10.0.0.105\nlegacy\tOpaque VM\nbuild\tNone\tnode2\nx\tNone\tnowhere"))
                .containsExactly(at(7, "runs-on"));

        assertThat(List.of("guest5", "legacy", "build")).extracting(name -> facts().nodes().role(named(VirtualMachine.class, name).id()))
                .containsExactly(MachineRole.GUEST, MachineRole.OPAQUE, MachineRole.OUTSIDE);
        assertThat(named(Primitive.class, "vm-guest5").meta("remote-addr")).contains("10.0.0.105");
        assertThat(named(VirtualMachine.class, "build").host()).contains(ElementId.of("node2"));
    }

    @Test
    void aThousandRowsAreOneEdit() {
        String rows = IntStream.range(0, 1000).mapToObj(n -> String.join("\t", "r" + n, "Remote node", "rack" + n / 20, "hall-1", "8",
                "32G",
                "10.1.%d.%d".formatted(n / 250, n % 250), "sw-1", "", "", "10.9.%d.%d".formatted(n / 250, n % 250), "fence", "sw-m1",
                "/dev/watchdog", "a" + n / 20, "" + (n % 20 + 1), "feed-a", "", "b" + n / 20, "" + (n % 20 + 1), "feed-b"))
                .collect(Collectors.joining("\n"));

        assertThat(paste(5, "name", rows)).isEmpty();
        assertThat(facts().nodes().of(Node.Kind.REMOTE)).hasSize(1002);
        assertThat(named(Pdu.class, "b49").rack()).contains(ElementId.of("rack49"));
        assertThat(facts().fencing().askedController("r999")).contains("10.9.3.249");
    }

    @Test
    void randomEntriesAreShownAsEnteredAndCanBeSaved() throws UnusableFileException {
        Random random = new Random(33);
        for (int step = 0; step < 200; step++) {
            Position cell = new Position(random.nextInt(table.rowCount()), random.nextInt(table.columns().size() - 1));
            List<String> values = Stream.concat(table.choices(cell).stream(), Stream.of("", "x" + step, "" + (1 + step % 20))).toList();
            String text = values.get(random.nextInt(values.size()));
            TableEdit<DesignTable> edit = TableEdit.enter(table, cell, text);
            if (edit.rejected().isEmpty()) {
                assertThat(edit.table().cell(cell).text()).isEqualTo(text.isEmpty() && cell.column() == 1 ? "None" : text);
            } else {
                assertThat(edit.table().design()).isSameAs(table.design());
            }
            table = edit.table();
        }

        assertThat(DesignText.parse("saved", DesignText.print(table.design(), Comments.NONE)).design().topology().elements())
                .containsExactlyInAnyOrderElementsOf(table.design().topology().elements());
    }
}
