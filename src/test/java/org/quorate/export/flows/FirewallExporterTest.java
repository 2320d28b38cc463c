package org.quorate.export.flows;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;
import org.quorate.finding.UnusableFileException;
import org.quorate.spreadsheet.CsvText;
import org.quorate.spreadsheet.Spreadsheet;

class FirewallExporterTest {

    private static final String DESIGN = """
            quorate: 4
            topology:
              sites: [{name: east}, {name: west}]
              siteLinks:
                - {name: fibre, from: east, to: west, networks: [ring0, ring1]}
                - {name: radio, from: east, to: west, networks: [ring1]}
              networks: [{name: ring0, purpose: cluster}, {name: ring1, purpose: cluster}, {name: admin, purpose: management}]
              storage:
                - {name: san1, place: east, protocol: FC, luns: [{name: disks, mirrors: [san2]}]}
                - {name: san2, place: west, protocol: FC}
              hosts:
                - {name: n1, place: east, ports: [{network: ring0}, {network: ring1}, {network: admin}]}
                - name: n2
                  place: west
                  ports: [{network: ring0}, {network: ring1}, {network: admin, address: 10.0.9.2}]
                  controller: {address: 10.0.9.12, port: {network: admin}}
              virtualMachines: [{name: guest, storage: [san1]}]
            cluster:
              corosync: {links: [{number: 0, network: ring0}, {number: 1, network: ring1}]}
              nodes:
                - {node: n1, machine: n1, addresses: [10.0.0.1, 10.0.1.1]}
                - {node: n2, machine: n2, addresses: [10.0.0.2, 10.0.1.2]}
              resources:
            """;
    private static final String GUEST = "{primitive: vm, agent: 'ocf:heartbeat:VirtualDomain', machine: guest, "
            + "meta: {remote-node: guest, remote-addr: 10.0.0.101}}";
    private static final String VIP = "{primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.0.0.80}}";
    private static final String PROMOTABLE = "{clone: db-clone, of: db, meta: {promotable: true}}";
    private static final String RING0 = "n1, n2|10.0.0.1, 10.0.0.2|n1, n2|10.0.0.1, 10.0.0.2|";
    private static final String RING1 = "n1, n2|10.0.1.1, 10.0.1.2|n1, n2|10.0.1.1, 10.0.1.2|";

    @Test
    void peersShareARuleThatNamesItsSiteLinks() {
        assertThat(rows("Membership", VIP)).containsExactly(RING0 + "udp|5405|ring0|fibre|link 0|",
                RING1 + "udp|5406|ring1|fibre, radio|link 1|");
    }

    @Test
    void aGuestIsReachedFromItsOwnNetworkInEitherSite() {
        assertThat(rows("Remote connection", GUEST)).containsExactly(
                "n1, n2|10.0.0.1, 10.0.0.2|guest|10.0.0.101|tcp|3121|ring0|fibre|guest|Subnet of ring0 (assumed: /24, or /64 for IPv6).");
    }

    @Test
    void missingDataIsInTheRowInTheListAndInTheWarnings() {
        String device = "{primitive: ipmi, agent: 'stonith:fence_ipmilan', parameters: {ip: 10.0.9.12, pcmk_host_list: n2}}";
        String address = "Address of n1 on network admin.";

        assertThat(rows("Fencing", device)).containsExactly("n1, n2|10.0.9.2, unknown|n2/bmc|10.0.9.12|udp|623|admin|unknown|ipmi|"
                + address + " Site link for east/west on network admin.");
        assertThat(export(device).out()).contains("Missing,,,,,,,,,," + address);
        assertThat(export(device).err()).contains("warning: Missing data: " + address);
    }

    @Test
    void aRoutedFlowLeavesFromAnyAddressOfItsIpVersion() {
        String ping = "{primitive: ping, agent: 'ocf:pacemaker:ping', parameters: {host_list: 'X'}}";

        assertThat(rows("Connectivity test", ping.replace("X", "192.0.2.1"))).singleElement().asString()
                .contains("|10.0.0.1, 10.0.1.1, 10.0.0.2, 10.0.1.2, 10.0.9.2, unknown|", "Route to 192.0.2.1");
        assertThat(rows("Connectivity test", ping.replace("X", "2001:db8::1"))).singleElement().asString().startsWith("n1, n2|unknown|");
    }

    @Test
    void clientsUseTheFloatingAddressAndTheUsualPorts() {
        assertThat(rows("Clients", VIP, "{primitive: web, agent: 'ocf:heartbeat:apache'}", "{group: shop, members: [vip, web]}"))
                .singleElement().asString().contains("|n1, n2|10.0.0.80|tcp|80, 443|ring0|", "Configured ports of web");
    }

    @Test
    void clientsOfAServerWithoutFloatingAddressUseItsNodes() {
        assertThat(rows("Clients", GUEST, "{primitive: db, agent: 'ocf:heartbeat:pgsql'}"))
                .anyMatch(row -> row.contains("10.0.0.101") && row.contains("|tcp|5432|ring0|") && row.contains("Network of the clients"));
    }

    @Test
    void drbdHasARuleForEachNetwork() {
        assertThat(rows("Replication", PROMOTABLE, "{primitive: db, agent: 'ocf:linbit:drbd'}"))
                .anyMatch(row -> row.startsWith(RING0 + "tcp|7788-7799|ring0|fibre|db|") && row.contains("Network between the nodes of db"))
                .anyMatch(row -> row.startsWith(RING1 + "tcp|7788-7799|ring1|"));
    }

    @Test
    void aNodeNameMeansItsFirstLink() {
        assertThat(rows("Replication", PROMOTABLE, "{primitive: db, agent: 'ocf:heartbeat:galera'}"))
                .anyMatch(row -> row.startsWith(RING0 + "tcp|4444, 4567, 4568|ring0|fibre|db|Address to which the name resolves"));
    }

    @Test
    void mirroredArraysReplicateButFibreChannelNeedsNoRule() {
        assertThat(rows("Replication", GUEST)).singleElement().asString().startsWith("san1, san2|unknown|san1, san2|")
                .contains("Ports of mirror disks.");
        assertThat(rows("Storage", GUEST)).isEmpty();
    }

    @Test
    void manyPeersKeepTheirAddresses() {
        Stream<String> remotes = IntStream.range(10, 50)
                .mapToObj(i -> "{primitive: r%d, agent: 'ocf:pacemaker:remote', parameters: {server: 10.0.0.%d}}".formatted(i, i));
        Stream<String> database = Stream.of(PROMOTABLE, "{primitive: db, agent: 'ocf:heartbeat:redis'}");

        assertThat(rows("Replication", Stream.concat(remotes, database).toArray(String[]::new)))
                .filteredOn(row -> row.contains("6379")).singleElement().asString().contains("10.0.0.49|n1, n2, r10");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stretched-two-site", "three-node-remotes-guests"})
    void theRulesAllowTheSameConnectionsAsTheFlows(String name) {
        String design = "src/test/resources/fixed-designs/" + name + ".yaml";
        List<String> flows = connections(Answer.to("export", design, "--format", "flows").out());

        List<String> rules = connections(Answer.to("export", design, "--format", "firewall").out());

        assertThat(Set.copyOf(rules)).isNotEmpty().isEqualTo(Set.copyOf(flows));
    }

    @Test
    void theSheetIsExportedAsAWorkbook(@TempDir Path folder) throws IOException, UnusableFileException {
        Path design = Files.writeString(folder.resolve("design.yaml"), DESIGN + "    - " + VIP);
        Path file = folder.resolve("rules.xlsx");

        Answer.to("export", design.toString(), "--format", "firewall", "-o", file.toString());

        assertThat(Spreadsheet.read(file, Set.of("source")).sheets().getFirst().rows().getFirst().cells()).contains("10.0.0.1, 10.0.0.2");
    }

    /// Omits what only the firewall sheet has.
    private static List<String> connections(String sheet) {
        List<String> connections = new ArrayList<>();
        for (List<String> row : CsvText.rows(sheet)) {
            if (Set.of("purpose", "Clients", "Replication", "Missing", "Not listed").contains(row.getFirst())) {
                continue;
            }
            for (String from : row.get(1).split(", ", -1)) {
                for (String to : row.get(3).split(", ", -1)) {
                    Stream.of(row.get(6).split(", ", -1)).filter(_ -> !from.equals(to))
                            .forEach(port -> connections.add(String.join(" ", row.getFirst(), from, to, row.get(5), port)));
                }
            }
        }
        return connections;
    }

    private static List<String> rows(String purpose, String... resources) {
        return CsvText.rows(export(resources).out()).stream().filter(row -> row.getFirst().equals(purpose))
                .map(row -> String.join("|", row.subList(1, row.size()))).toList();
    }

    private static Answer export(String... resources) {
        Answer answer = Answer.typing(DESIGN + "    - " + String.join("\n    - ", resources), "export", "-", "--format", "firewall");
        assertThat(answer.code()).as(answer.err()).isZero();
        return answer;
    }
}
