package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks what the commands say about two hosts with a direct cable.
class DirectCableCommandsTest {

    private static final String RESOURCES = "  resources:\n";
    private static final String THIRD_HOST = "  hosts:\n    - {name: three, ports: [{network: lan, through: sw, address: 10.0.1.3}]}\n";
    private static final String[] ON_SWITCH = {"through: two", "through: sw", "through: one", "through: sw", "[lan]", "[lan, direct]"};

    @TempDir
    private Path folder;

    /// @param edits pairs of old and new text
    private String design(String... edits) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/lab/direct-cable.yaml"));
        for (int i = 0; i < edits.length; i += 2) {
            assertThat(text).contains(edits[i]);
            text = text.replace(edits[i], edits[i + 1]);
        }
        return Files.writeString(Files.createTempFile(folder, "design", ".yaml"), text).toString();
    }

    /// Returns the design with Corosync on the switch, and further resources that may use the cable.
    private String replicating(String resources) throws IOException {
        return design("purpose: cluster", "purpose: storage", "0, network: direct", "0, network: lan", "[10.0.0.", "[10.0.1.", RESOURCES,
                RESOURCES + resources.indent(4));
    }

    @Test
    void theCableIsOneSingleFailure() throws IOException {
        String sweep = Answer.to("sweep", design(), "--format", "json").out();

        assertThat(sweep).contains("cable:one/two").doesNotContainPattern("\"host:(one|two)/port1\"");
        assertThat(Answer.to("simulate", design(), "--fail", "cable:two/one").out())
                .startsWith("If the cable between one and two fails, address is down").contains("two is fenced").doesNotContain("switch");
    }

    @Test
    void anAddressInNoNetworkOfTheDesignIsAnAssumption() throws IOException {
        assertThat(Answer.to("simulate", design("10.0.1.100", "192.0.2.50"), "--fail", "two").out())
                .contains("The design shows no interface in the subnet of 192.0.2.50 for one");
    }

    @Test
    void aGoalMustSurviveTheCable() throws IOException {
        String check = Answer.to("check", design("topology:", "goals: [{survive: [network], within: 20}]\ntopology:")).out();

        assertThat(check).contains("--fail cable:one/two");
    }

    @Test
    void aSecondCableIsABondAndHasItsOwnName() throws IOException {
        String bonded = design("address: 10.0.1.1}", "address: 10.0.1.1}\n        - {network: direct, through: two}", "address: 10.0.1.2}",
                "address: 10.0.1.2}\n        - {network: direct, through: one}");

        assertThat(Answer.to("check", bonded).out()).doesNotContain("NET-");
        assertThat(Answer.to("simulate", bonded, "--fail", "cable:one/two/direct/3").out()).contains("no service is interrupted");
        assertThat(Answer.to("simulate", bonded, "--fail", "one/port1,two/port3").out()).contains("two is fenced");
        assertThat(Answer.to("simulate", bonded, "--fail", "cable:one/two").out()).contains("between one and two (port 1 of one) fails");
        assertThat(Answer.to("diff", design(), bonded).out()).containsOnlyOnce("Connect a second").contains(
                "Bond the ports of one and two");
    }

    @Test
    void aMeshIsNoBondAndAThirdNodeNeedsItsOwnCables() throws IOException {
        String[] chain = {"  hosts:\n", "  hosts:\n    - {name: three, ports: [{network: direct, through: one}]}\n", "address: 10.0.1.1}",
                "address: 10.0.1.1}\n        - {network: direct, through: three}", "  nodes:\n",
                "  nodes:\n    - {node: three, nodeId: 3, machine: three, addresses: [10.0.0.3]}\n"};
        Answer check = Answer.to("check", design(chain), "--format", "json");

        assertThat(check.findings("NET-22").toString()).contains("three cannot reach two");
        assertThat(Answer.to("check", design(chain)).out()).contains("that link is not bonded\n  One failed cable splits the cluster.");
        assertThat(Answer.to("export", design(chain), "--format", "hosts").out()).contains("each host of the mesh direct");
    }

    @Test
    void clientsBmcsAndQnetdCannotUseTheCable() throws IOException {
        String design = design("ip: 10.0.1.100", "ip: 10.0.0.100", "10.0.1.11, port: {network: lan, through: sw}", "10.0.0.11", "10.0.1.11",
                "10.0.0.11", "  nodes:", "  quorumDevices: [{name: qnetd, net: {host: 10.0.0.9}}]\n  nodes:");

        assertThat(Answer.to("check", design, "--format", "json").findings("NET-22").toString())
                .contains("clients cannot reach", "cannot reach one/bmc", "one cannot reach qnetd");
    }

    @Test
    void aRemoteNodeCannotUseTheCable() throws IOException {
        String design = design("  hosts:\n", THIRD_HOST, RESOURCES,
                RESOURCES + "    - {primitive: three, agent: \"ocf:pacemaker:remote\", machine: three, parameters: {server: 10.0.0.3}}\n");

        assertThat(Answer.to("check", design, "--format", "json").findings("NET-22").toString()).contains("cannot reach three");
    }

    @Test
    void hostsThatListOnlyTheCableHaveAnUnknownPort() throws IOException {
        String design = design("        - {network: lan, through: sw, address: 10.0.1.1}\n", "",
                "        - {network: lan, through: sw, address: 10.0.1.2}\n", "");

        assertThat(Answer.to("check", design).out()).startsWith("Check passed").doesNotContain("NET-22");
        assertThat(Answer.to("simulate", design, "--fail", "cable:one/two").out()).contains("two is fenced");
    }

    @Test
    void drbdReplicatesOverTheCableOfAStorageNetwork() throws IOException {
        String design = replicating("""
                - {primitive: drbd, agent: "ocf:linbit:drbd", parameters: {drbd_resource: r0}}
                - {clone: drbds, of: drbd, meta: {promotable: "true", notify: "true"}}
                """);

        assertThat(Answer.to("simulate", design, "--fail", "cable:one/two").out()).contains("drbd is unprotected");
    }

    @Test
    void anAddressForReplicationHasNoClients() throws IOException {
        String design = replicating("""
                - {primitive: db, agent: "ocf:heartbeat:pgsql", parameters: {rep_mode: sync, master_ip: 10.0.0.50, node_list: one two}}
                - {clone: dbs, of: db, meta: {promotable: "true", notify: "true"}}
                - {primitive: source, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.0.50}}
                """);

        assertThat(Answer.to("check", design).out()).doesNotContain("NET-22");
        assertThat(Answer.to("simulate", design, "--fail", "cable:one/two").out()).contains("db is unprotected");
    }

    @Test
    void theInterfaceOfTheCableCanBeMonitored() throws IOException {
        String design = design("    - name: two\n", "    - name: two\n      interfaces: {eno1: 10.0.0.2/24}\n", RESOURCES,
                RESOURCES + "    - {primitive: watch, agent: \"ocf:heartbeat:ethmonitor\", parameters: {interface: eno1}}\n");

        assertThat(Answer.to("check", design).out()).doesNotContain("NET-22");
    }

    @Test
    void oneStepMovesBothEnds() throws IOException {
        assertThat(Answer.to("diff", design(ON_SWITCH), design()).out()).containsOnlyOnce("Move one direct cable")
                .contains("of one from sw to two. At the same time, move that of two from sw to one.");
    }

    @Test
    void aCableBetweenSitesNeedsNoSiteLink() throws IOException {
        String design = design("topology:", "topology:\n  sites: [{name: east}, {name: west}]", "- name: one",
                "- name: one\n      place: east",
                "- name: two", "- name: two\n      place: west");

        assertThat(Answer.to("export", design, "--format", "firewall").out().lines()).filteredOn(row -> row.startsWith("Membership"))
                .singleElement().asString().doesNotContain("Site link");
    }

    @Test
    void theReportListsTheCable() throws IOException {
        assertThat(Answer.to("export", design(), "--format", "report").out()).contains("Direct cables: between one and two for direct.");
    }

    @Test
    void aTableNamesNoHostAsASwitchAndKeepsTheCable() throws IOException {
        String design = design();
        String before = Files.readString(Path.of(design));
        Answer export = Answer.to("export", design, "--format", "csv");
        Path table = Files.writeString(folder.resolve("hosts.csv"), export.out());

        assertThat(export.err()).contains("no column for direct cables: cable:one/two");
        assertThat(export.out().lines().findFirst()).isEqualTo(Answer.to("export", design(ON_SWITCH), "--format", "csv").out().lines()
                .findFirst());
        assertThat(Answer.to("import", table.toString(), "-o", design).code()).isZero();
        assertThat(Path.of(design)).hasContent(before);
    }

    @Test
    void aSwitchInATableUnplugsBothEnds() throws IOException {
        String design = design();
        Answer.to("import", Files.writeString(folder.resolve("hosts.csv"), "Name,Ring0 switch\none,sw\n").toString(), "-o", design);

        assertThat(Files.readString(Path.of(design))).doesNotContain("through: one", "through: two");
    }

    @Test
    void scenariosAndAcceptedRisksFollowARenamedHost() throws IOException {
        String design = design("topology:",
                "settings: {waivers: [{rule: GOAL-01, failure: \"cable:one/two/direct\", reason: r}]}\ntopology:");
        Answer.to("rename", design, "two", "right");

        assertThat(Files.readString(Path.of(design))).contains("cable:one/right/direct", "[[\"cable:one/right\"]]");
    }
}
