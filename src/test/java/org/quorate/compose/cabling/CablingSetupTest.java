package org.quorate.compose.cabling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;

class CablingSetupTest {

    private static final String TWO_HOSTS = "  hosts: [{name: node1..node2}]\n";

    private static Design eightHosts() throws Exception {
        return DesignFile.read(Path.of("src/test/resources/trials/eight-hosts.yaml")).design();
    }

    private static Design design(String topology, String nodes) throws Exception {
        return DesignText.parse("design.yaml", "quorate: 4\ntopology:\n" + topology + "cluster:\n  name: c\n  nodes: " + nodes + "\n")
                .design();
    }

    private static CablingSetup setup(Design design, String... selection) {
        return new CablingSetup(design, Facts.of(design.topology()), Stream.of(selection).map(ElementId::of).toList());
    }

    private static CablingResult cabled(Design design, UnaryOperator<CableRow> choice, String... selection) {
        CablingSetup setup = setup(design, selection);
        return setup.result(setup.proposal().stream().map(choice).toList());
    }

    private static List<String> ports(CablingResult result, String name) {
        Element device = result.design().topology().named(PhysicalElement.class, name).orElseThrow();
        return Ports.all(device).stream().map(port -> port.network() + " " + port.through().map(ElementId::value).orElse("?")
                + port.address().map(address -> " " + address).orElse("")).toList();
    }

    private static SwitchFailures failures(CablingResult result) {
        return SwitchFailures.of(Facts.of(result.design().topology()));
    }

    @Test
    void proposesTwoRingsABondAndBmcPorts() throws Exception {
        CablingResult result = cabled(eightHosts(), row -> row);

        assertThat(result.switches()).containsExactly("sw-1", "sw-2", "sw-m1");
        assertThat(result.cableCount()).isEqualTo(40);
        assertThat(result.notes()).contains("The nodes are assumed to reach the BMCs through a router.");
        assertThat(ports(result, "node2")).containsExactly("ring0 sw-1 10.0.0.12", "ring1 sw-2 10.0.1.12", "clients sw-1 192.168.7.12",
                "clients sw-2", "management sw-m1");
        Topology topology = result.design().topology();
        assertThat(topology.named(ClusterNode.class, "node2").orElseThrow().addresses()).containsExactly("10.0.0.12", "10.0.1.12");
        assertThat(topology.cluster().corosync().links()).extracting(link -> link.network().orElseThrow().value())
                .containsExactly("ring0", "ring1");
        assertThat(topology.all(Network.class).filter(Network::bonded)).extracting(Network::name).containsExactly("clients");
        assertThat(failures(result)).isEqualTo(new SwitchFailures(List.of(), List.of(), true));
    }

    @Test
    void linksTheTwoSwitchesOfABondButNotThoseOfTwoRings() throws Exception {
        CablingResult bonded = cabled(eightHosts(), row -> row);
        Topology topology = bonded.design().topology();

        assertThat(SwitchPairs.peer(topology, topology.named(Switch.class, "sw-1").orElseThrow())).contains(ElementId.of("sw-2"));
        assertThat(bonded.summary()).isEqualTo("Adds 3 switches, 40 cables and 1 uplink.");
        assertThat(cabled(eightHosts(), row -> row.withWanted(row.link().isPresent())).uplinks()).isZero();
    }

    @Test
    void namesTheSwitchThatWouldStopAService() throws Exception {
        CablingResult result = cabled(eightHosts(), row -> row.withPattern(CablePattern.ONE_SWITCH));

        assertThat(failures(result).harmful()).containsExactly(new SwitchFailures.Impact(List.of("sw-1"), true, List.of(), List.of("vip")));
    }

    @Test
    void namesTheSwitchOfASingleRing() throws Exception {
        CablingResult result = cabled(eightHosts(), row -> row.withWanted(row.link().equals(OptionalInt.of(1))));

        assertThat(Links.of(Facts.of(result.design().topology())).network(0)).contains(ElementId.of("ring1"));
        assertThat(failures(result).harmful()).singleElement().matches(impact -> !impact.keepsQuorum());
    }

    @Test
    void rackSwitchesHaveUplinksToTwoCores() throws Exception {
        CablingResult result = cabled(eightHosts(), row -> row.withPattern(CablePattern.TOP_OF_RACK));

        assertThat(ports(result, "node5")).containsExactly("ring0 sw-rack2-1 10.0.0.15", "ring1 sw-rack2-2 10.0.1.15",
                "clients sw-rack2-1 192.168.7.15", "clients sw-rack2-2", "management sw-rack2-m1");
        assertThat(result.switches()).hasSize(8);
        assertThat(result.uplinks()).isEqualTo(12);
        assertThat(failures(result).harmful()).isEmpty();
        assertThat(setup(result.design()).proposal()).filteredOn(CableRow::isWanted).extracting(CableRow::pattern)
                .containsOnly(CablePattern.TOP_OF_RACK);
    }

    @Test
    void aNewRackGetsNoSecondCoreIfTheOthersHaveNone() throws Exception {
        Design design = DesignText.parse("racks.yaml", """
                quorate: 6
                topology:
                  racks: [{name: a}, {name: b}, {name: c}]
                  networks: [{name: lan, purpose: service}]
                  switches: [{name: sw-a, place: a}, {name: sw-b, place: b, uplinks: [sw-a]}]
                  hosts:
                    - {name: ash, place: a, ports: [{network: lan, through: sw-a}]}
                    - {name: birch, place: b, ports: [{network: lan, through: sw-b}]}
                    - {name: cedar, place: c, ports: [{network: lan}]}
                """).design();

        CablingResult result = cabled(design, row -> row.withWanted(row.network().name().equals("lan")));

        assertThat(result.switches()).hasSize(1);
        assertThat(result.uplinks()).isEqualTo(1);
    }

    @Test
    void cablesOnlyTheSelection() throws Exception {
        CablingResult result = cabled(eightHosts(), row -> row, "rack2", "node1");

        assertThat(result.design().topology().all(Host.class).filter(host -> !host.ports().isEmpty())).extracting(Host::name)
                .containsExactly("node1", "node5", "node6", "node7", "node8");
        assertThat(failures(result).limits()).hasSize(1);
    }

    @Test
    void usesExistingSwitchesAndAddresses() throws Exception {
        Design design = design("  switches: [{name: top}, {name: bottom}, {name: small}]\n" + TWO_HOSTS,
                "[{node: node1..node2, addresses: ['172.16.5.{n}']}]");
        CablingResult result = cabled(design, row -> row);

        assertThat(result.switches()).isEmpty();
        assertThat(ports(result, "node2")).startsWith("ring0 top 172.16.5.2", "ring1 bottom 10.0.1.2");
    }

    @Test
    void separatesBmcsFromPdusAndGivesArraysTwoPaths() throws Exception {
        Design design = design("""
                  racks: [{name: r}]
                  pdus: [{name: pdu, rack: r, address: 10.7.0.50}]
                  storage: [{name: san, protocol: FC}]
                  hosts: [{name: node1..node2, place: r, controller: {address: '10.7.0.{n}'}}]
                """, "[{node: node1..node2}]");
        CablingResult result = cabled(design, row -> row);

        assertThat(ports(result, "san")).containsExactly("storage sw-fc1", "storage sw-fc2");
        assertThat(ports(result, "node1")).endsWith("storage sw-fc1", "storage sw-fc2", "management sw-m1");
        assertThat(ports(result, "pdu")).containsExactly("management sw-m2");
        assertThat(result.design().topology().named(Network.class, "management").orElseThrow().subnet()).contains("10.7.0.0/24");
    }

    @ParameterizedTest
    @ValueSource(strings = {"172.16.5.0", "172.16.6.0/24", "10.0.0.0/8", "172.016.5.0/24"})
    void refusesASubnetThatDoesNotFit(String subnet) throws Exception {
        Design design = design(TWO_HOSTS, "[{node: node1..node2, addresses: ['172.16.5.{n}']}]");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cabled(design, row -> row.link().equals(OptionalInt.of(0)) ? row.withSubnet(Optional.of(subnet)) : row));
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-node-qdevice", "three-node-remotes-guests", "stretched-two-site", "scale-out-16-64-64",
            "three-nodes-by-hand"})
    void theSamplesAreCabledCompletely(String sample) throws Exception {
        Design design = DesignFile.read(Path.of("samples", sample + ".yaml")).design();

        assertThat(cabled(design, row -> row).design()).isEqualTo(design);
        assertThat(design.topology().elements().stream().flatMap(element -> Ports.all(element).stream()))
                .allMatch(port -> port.through().isPresent());
        assertThat(design.topology().all(SharedStorage.class))
                .allMatch(array -> array.ports().stream().map(Port::through).distinct().count() == 2);
    }
}
