package org.quorate.compose.cabling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.compose.Draft;
import org.quorate.compose.Verdict;
import org.quorate.compose.addresses.NodeAddresses;
import org.quorate.compose.addresses.Numbering;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.designfile.DesignText;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The connection addresses of remote and guest nodes agree with their ports, whichever way they are set.
class ConnectionAddressesTest {

    private static final String DRAWN = """
            quorate: 4
            topology:
              hosts: [{name: node1..node3}, {name: relay1}, {name: relay2}]
              virtualMachines: [{name: imap}]
            cluster:
              name: mail
              nodes: [{node: node1..node3}]
              resources:
                - {primitive: relay1, agent: "ocf:pacemaker:remote", machine: relay1}
                - {primitive: relay2, agent: "ocf:pacemaker:remote", machine: relay2}
                - {primitive: vm-imap, agent: "ocf:heartbeat:VirtualDomain", machine: imap, meta: {remote-node: imap}}
                - {primitive: postfix, agent: "systemd:postfix"}
            """;

    @Test
    void cablingSetsThem() throws Exception {
        CablingResult result = cable(drawn());

        assertThat(connections(result.design())).containsExactly("10.0.2.14", "10.0.2.15", "10.0.2.16");
        assertThat(machine(result.design(), "imap").ports()).containsExactly(port("clients", "10.0.2.16"));
        assertThat(result.notes()).contains("Sets the connection addresses of relay1, relay2 and imap.");
        assertThat(numbering(result.design()).lacking()).isEmpty();
        assertThat(findings(result.design())).isEmpty();
        assertThat(cable(result.design()).design()).isEqualTo(result.design());
    }

    @Test
    void cablingLeavesOtherHostsAndImportedClustersAlone() throws Exception {
        Design imported = Changes.cluster(drawn(),
                cluster -> cluster.withImportedCib(true));

        assertThat(connections(cable(imported).design())).isEmpty();
        assertThat(connections(cable(drawn(), ElementId.of("relay2")).design())).hasSize(1);
    }

    @Test
    void thePreviewSimulatesServicesBeforeFencingIsSetUp() throws Exception {
        SwitchFailures failures = SwitchFailures.of(Facts.of(cable(drawn()).design().topology()));

        assertThat(failures.harmful()).isEmpty();
        assertThat(failures.limits()).singleElement().asString().startsWith("Fencing is not set up yet.");
    }

    @Test
    void numberingUsesThePortsAndTheirNetwork() throws Exception {
        Design design = cabledWithoutConnections();
        Numbering numbering = numbering(design);
        List<String> proposed = numbering.rows().stream().map(Numbering.Row::first).toList();

        assertThat(proposed).endsWith("10.0.2.14", "10.0.2.101", "10.0.9.11");
        assertThat(connections(numbering.sparingEdit(proposed).apply(design))).containsExactly("10.0.2.14", "10.0.2.15", "10.0.2.101");
    }

    @Test
    void portsFollowRenumbering() throws Exception {
        Design design = cabledWithoutConnections();
        Design after = numbering(design).sparingEdit(List.of("", "", "10.0.2.15", "10.0.2.101")).apply(design);

        assertThat(connections(after)).containsExactly("10.0.2.15", "10.0.2.16", "10.0.2.101");
        assertThat(machine(after, "relay2").ports()).map(Port::address).containsExactly(Optional.of("10.0.2.16"), Optional.empty());
        assertThat(findings(after)).isEmpty();
    }

    @Test
    void aPortAndItsConnectionFollowEachOther() throws Exception {
        Design design = cable(drawn()).design();
        Design byPort = Edit.put("", machine(design, "imap").withPorts(List.of(port("clients", "10.0.2.50")))).apply(design);
        Design byConnection = connected(design, "vm-imap", "10.0.2.50");

        assertThat(NodeAddresses.followPorts(design, byPort)).isEqualTo(NodeAddresses.followPorts(design, byConnection));
    }

    @Test
    void anAddressThatNoPortCanHaveIsAFinding() throws Exception {
        Design design = cable(drawn()).design();
        Machine unaddressed =
                machine(design, "imap").withPorts(List.of(new Port(ElementId.of("clients"), Optional.empty(), Optional.empty())));
        Design open = Edit.put("", unaddressed).apply(design);

        assertThat(findings(connected(design, "relay1", "10.0.2.61")))
                .containsExactly("Remote node relay1 is configured with address 10.0.2.61, but its host has 10.0.2.14.");
        assertThat(findings(connected(design, "relay1", "10.0.0.61"))).hasSize(1);
        assertThat(findings(open)).isEmpty();
        assertThat(findings(connected(open, "vm-imap", "10.0.0.101")))
                .containsExactly("Guest node imap is configured with address 10.0.0.101, but its host has ports only in clients.");
    }

    @Test
    void aFurtherRemoteNodeHasAPortWithItsAddress() throws Exception {
        Design design = cable(drawn()).design();
        Verdict verdict = PaletteDrop.of(new Draft(design, Facts.of(design.topology())), PaletteItem.REMOTE_NODE, Optional.empty());
        Design after = verdict.choices().getFirst().edit().apply(design);

        assertThat(machine(after, "relay3").ports()).containsExactly(
                new Port(ElementId.of("clients"), Optional.of(ElementId.of("sw-1")), Optional.of("10.0.2.17")),
                new Port(ElementId.of("clients"), Optional.of(ElementId.of("sw-2")), Optional.empty()));
        assertThat(findings(after)).isEmpty();
    }

    private static Design drawn() throws Exception {
        return DesignText.parse("design.yaml", DRAWN).design();
    }

    private static CablingResult cable(Design design, ElementId... selection) {
        CablingSetup setup = new CablingSetup(design, Facts.of(design.topology()), List.of(selection));
        return setup.result(setup.proposal());
    }

    private static Design cabledWithoutConnections() throws Exception {
        Design drawn = drawn();
        return Edit.put("", drawn.topology().all(Primitive.class).toList()).then(Edit.put("", machine(drawn, "imap")))
                .apply(cable(drawn).design());
    }

    private static Design connected(Design design, String resource, String address) {
        return Edit.put("", ConnectionPorts.withAddress(design.topology(),
                design.topology().named(Primitive.class, resource).orElseThrow(), address))
                .apply(design);
    }

    private static Numbering numbering(Design design) {
        return new Numbering(design, Facts.of(design.topology()));
    }

    private static Machine machine(Design design, String name) {
        return design.topology().named(Machine.class, name).orElseThrow();
    }

    private static Port port(String network, String address) {
        return new Port(ElementId.of(network), Optional.empty(), Optional.of(address));
    }

    private static List<String> connections(Design design) {
        return Facts.of(design.topology()).remotes().stream().flatMap(remote -> remote.writtenAddress().stream()).toList();
    }

    private static List<String> findings(Design design) {
        return new Checker(RuleCatalogue.standard()).check(design).findings().stream().filter(finding -> finding.rule().equals("REM-25"))
                .map(Finding::message).toList();
    }
}
