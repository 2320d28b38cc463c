package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.designfile.DesignText;
import org.quorate.export.change.Differences;
import org.quorate.model.Design;

/// Checks that the interfaces and host names of an import reach findings and predictions.
class ImportedInterfacesTest {

    private static final String CASES = "src/test/resources/cases/reports/";
    private static final String THREE_NODES = """
            quorate: 6
            topology:
              hosts:
                - {name: a, interfaces: {lo: 127.0.0.1/8, eno1: 192.0.2.1/24, eno2: 10.20.0.1/24}}
                - {name: b, interfaces: {lo: 127.0.0.1/8, eno1: 192.0.2.2/24}}
                - {name: c, interfaces: {lo: 127.0.0.1/8, eno1: 192.0.2.3/24, eno2: 10.20.0.3/24}}
            cluster:
              nodes: [{node: a}, {node: b}, {node: c}]
              properties: {stonith-enabled: false}
              resources: [{primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {%s}}%s]
              constraints: [{location: first, resource: vip, node: a, score: 20}, {location: second, resource: vip, node: b, score: 10}%s]
            """;

    @Test
    void aMissingInterfaceIsAnError() {
        CheckAnswer.Reported finding = CheckAnswer.to(CASES + "interface-missing").only("NET-16").states("shop-ip", "birch", "eno2");

        assertThat(finding.severity()).isEqualTo("error");
    }

    @Test
    void anAddressOutsideAllSubnetsIsAnError() {
        CheckAnswer answer = CheckAnswer.to(CASES + "address-without-network");

        assertThat(answer.only("NET-16").states("shop-ip", "alder", "birch", "203.0.113.0/24").severity()).isEqualTo("error");
    }

    @Test
    void anAddressDoesNotStartWhereItsInterfaceIsMissing() {
        SimulateAnswer answer = SimulateAnswer.to(CASES + "interface-missing", "--fail", "alder");

        assertThat(answer.node("shop-ip")).isEqualTo("-");
        assertThat(answer.doubts()).doesNotContain("NET-16");
        assertThat(SimulateAnswer.to(CASES + "address-without-network", "--fail", "birch").node("shop-ip")).isEqualTo("-");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            c | ip: 10.20.0.9
            - | ip: 10.20.0.9, nic: eno2
            """)
    void onlyAMissingNicKeepsAnAddressFromTheNextNode(String node, String parameters, @TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("three.yaml"), THREE_NODES.formatted(parameters, "", ""));

        assertThat(SimulateAnswer.to(file.toString(), "--do", "standby:a").node("vip")).isEqualTo(node);
    }

    @Test
    void aMonitorReportsAMissingInterfaceAsDown(@TempDir Path folder) throws Exception {
        String monitor = """
                , {primitive: link, agent: 'ocf:heartbeat:ethmonitor', parameters: {interface: eno2}}, {clone: links, of: link}""";
        String rule = ", {location: linked, resource: vip, rules: [{score: -INFINITY, expressions: [%s]}]}"
                .formatted("{attribute: ethmonitor-eno2, operation: eq, value: 0}");
        Path file = Files.writeString(folder.resolve("three.yaml"), THREE_NODES.formatted("ip: 192.0.2.9", monitor, rule));

        CheckAnswer.to(file.toString()).only("NET-16").states("link", "b", "eno2");
        assertThat(SimulateAnswer.to(file.toString(), "--do", "standby:a").node("vip")).isEqualTo("c");
    }

    @Test
    void aMissingInterfaceIsFoundWithoutCorosyncConf(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("crm.txt"), "node 1: alder\nnode 2: birch\nprimitive ip IPaddr2 params ip=192.0.2.9 nic=eno2\n");
        Files.copy(Path.of(CASES, "interface-missing/birch/ip_address"),
                Files.createDirectory(folder.resolve("birch")).resolve("ip_address"));

        CheckAnswer.to(folder.toString()).only("NET-16").states("birch", "eno2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"interface-missing", "address-without-network", "loopback-name"})
    void theGoalOfAnAddressThatCannotStartIsNotMet(String name, @TempDir Path folder) throws Exception {
        Path file = folder.resolve("shop.yaml");
        Answer.to("import", CASES + name, "-o", file.toString());
        Files.writeString(file, Files.readString(file) + "goals: [{survive: [host]}]\n");

        CheckAnswer.to(file.toString()).only("GOAL-01").states("shop-ip");
    }

    @Test
    void aPortThatOnlyOneNodeLacksIsAWarningAndACondition() {
        CheckAnswer answer = CheckAnswer.to("src/test/resources/cases/scheduler/address-without-port.yaml");

        assertThat(answer.only("NET-16").states("portal-ip", "k1", "front").severity()).isEqualTo("warning");
        assertThat(answer.json().findValuesAsString("fact")).contains("ports");
    }

    @Test
    void theInterfacesOfANodeThatWasNotImportedAreACondition(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("shop.yaml");
        Answer.to("import", CASES + "interface-missing", "-o", file.toString());
        Files.writeString(file, Files.readString(file).replaceFirst(" *interfaces: .*ens5.*\n", "") + "goals: [{survive: [host]}]\n");

        assertThat(CheckAnswer.to(file.toString()).json().findValuesAsString("fact")).contains("interfaces");
    }

    @Test
    void anAddressOnANamedInterfaceUsesItsPort() {
        String folder = CASES + "address-on-named-interface";
        SimulateAnswer answer = SimulateAnswer.to(folder, "--fail", "alder/port2");

        assertThat(CheckAnswer.to(folder).of("NET-16")).isEmpty();
        assertThat(answer.json().findValues("unavailable").toString()).contains("shop-ip");
        assertThat(SimulateAnswer.to(folder, "--fail", "alder").assumed().keySet()).noneMatch(option -> option.contains("eno2"));
    }

    @Test
    void aCorosyncNameOnLoopbackIsAnError() {
        assertThat(CheckAnswer.to(CASES + "loopback-name").errors()).contains("NET-21 node:alder", "NET-21 node:birch");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NET-21 | 0 | b: 192.0.2.2      | b: 192.0.2.2
            NET-21 | 1 | a: 192.0.2.1      | a: 192.0.2.7
            NET-21 | 1 | b: 192.0.2.7      | a: 192.0.2.1
            REM-25 | 0 | edge: 192.0.2.9   | edge: 192.0.2.9
            REM-25 | 1 | edge: 192.0.2.9   | edge: 192.0.2.8
            REM-25 | 1 | edge: 192.0.2.9   | a: 192.0.2.1
            REM-25 | 1 | edge: 127.0.0.1   | edge: 127.0.0.1
            """)
    void theNodesMustResolveANameToItsAddress(String rule, int findings, String onA, String onB, @TempDir Path folder) throws Exception {
        String design = """
                quorate: 6
                topology:
                  hosts:
                    - {name: a, resolves: {localhost: 127.0.0.1, %s}}
                    - {name: b, resolves: {localhost: 127.0.0.1, %s}, interfaces: {lo: 127.0.0.1/8, eno1: 192.0.2.2/24}}
                cluster:
                  nodes: [{node: a, addresses: [a]}, {node: b, addresses: [b]}]
                  resources: [{primitive: edge, agent: 'ocf:pacemaker:remote'}]
                """.formatted(onA, onB);
        Path file = Files.writeString(folder.resolve("names.yaml"), design);

        assertThat(CheckAnswer.to(file.toString()).of(rule)).hasSize(findings)
                .noneMatch(finding -> finding.severity().equals("info"));
    }

    @Test
    void aSavedImportKeepsItsFindingsAndIsNoChange(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("shop.yaml");
        Answer.to("import", CASES + "interface-missing", "-o", file.toString());
        String text = Files.readString(file);
        Design saved = DesignText.parse("shop.yaml", text).design();
        Design other = DesignText.parse("shop.yaml", text.replace("ens5", "eno2")).design();

        assertThat(text).contains("interfaces:");
        CheckAnswer.to(file.toString()).only("NET-16").states("birch", "eno2");
        assertThat(other).isNotEqualTo(saved);
        assertThat(Differences.between(saved, other)).isEmpty();
    }
}
