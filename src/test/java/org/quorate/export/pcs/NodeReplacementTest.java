package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.diff.Hazard;
import org.quorate.diff.Hazards;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.CorosyncValues;
import org.quorate.export.change.Differences;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// The order in which cluster nodes join and leave, and the ids and options that pcs sets on the way.
class NodeReplacementTest {
    private static final Path REMOVAL = Path.of("src/test/resources/export/pcs/removal-on-a-file.bash").toAbsolutePath();
    private static final String OLD = """
            quorate: 6
            cluster:
              name: oak
              nodes:
                - {node: oak1, nodeId: 1, addresses: [198.51.100.1], attributes: {room: east}, utilization: {cpu: 8}}
                - {node: oak2, nodeId: 2, addresses: [198.51.100.2]}
              resourceDefaults: {resource-stickiness: 100}
              resources:
                - {primitive: bmc-oak1, agent: "stonith:fence_ipmilan", parameters: {ip: 192.0.2.1, pcmk_host_list: oak1}}
                - {primitive: bmc-oak2, agent: "stonith:fence_ipmilan", parameters: {ip: 192.0.2.2, pcmk_host_list: oak2}}
                - {primitive: pdu, agent: "stonith:fence_apc_snmp", parameters: {ip: 192.0.2.9, pcmk_host_map: "oak1:1;oak2:2"}}
                - {primitive: db, agent: "ocf:pacemaker:Dummy"}
                - {primitive: web, agent: "ocf:pacemaker:Dummy"}
              constraints:
                - {colocation: apart, resource: web, with: db, score: -INFINITY}
            """;
    private static final String NEW = OLD.replace("oak2:2", "oak4:4").replace("oak2", "oak4").replace("nodeId: 2", "nodeId: 4")
            .replace("100.2", "100.4").replace("192.0.2.2", "192.0.2.4");
    private static final String WATCHDOG = "  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}\n";

    @TempDir
    private Path folder;

    private static Design design(String text) throws UnusableFileException {
        return DesignText.parse("design.yaml", text).design();
    }

    private static String script(String before, String after) throws UnusableFileException {
        return ChangeScriptTest.ownPart(design(before), design(after));
    }

    private static List<String> risks(String before, String after) throws UnusableFileException {
        return Hazards.of(design(before), design(after)).stream().map(Hazard::told).toList();
    }

    private static List<String> steps(String before, String after) throws UnusableFileException {
        return ChangeScript.steps(design(before), design(after), Differences.between(design(before), design(after)), Optional.empty())
                .texts();
    }

    private Answer diff(String before, String after) throws IOException {
        return Answer.to("diff", Files.writeString(folder.resolve("old.yaml"), before).toString(),
                Files.writeString(folder.resolve("new.yaml"), after).toString(), "--verbose");
    }

    private ClusterOnAFile cluster(String before, String after) throws IOException, UnusableFileException {
        String script = ChangeScript.of(design(before), design(after), List.of(), ExportOptions.DEFAULT).text()
                .replace("=/etc/corosync/corosync.conf", "=" + folder + "/live.conf").replace("/var/lib/pcsd/", folder + "/");
        Files.writeString(folder.resolve("live.conf"), CorosyncChangeTest.conf(design(before)));
        return ClusterOnAFile.of(folder, design(before), script);
    }

    private static String nodes(int count, String more) {
        return "quorate: 6\ncluster:\n  name: oak\n  nodes: [{node: oak1..oak%d, addresses: [\"198.51.100.{n}\"]}]\n".formatted(count)
                + more;
    }

    @Test
    void theOldNodeLeavesLastAndCanBeFencedUntilThen() throws UnusableFileException {
        assertThat(risks(OLD, NEW)).isEmpty();
        assertThat(script(OLD, NEW)).containsSubsequence("FUNCTIONS=(join build push corosync verify",
                "after_removal() {", "stonith remove bmc-oak2", "pcmk_host_map='oak1:1;oak4:4'",
                "for_joining() {", "pcmk_host_map='oak1:1;oak4:4;oak2:2'", "configuration() {", "oak2 standby=on")
                .containsOnlyOnce("stonith remove");
    }

    @Test
    void aServiceMovesStraightToTheNewNode() throws IOException {
        String before = OLD.replace("- {colocation: apart, resource: web, with: db, score: -INFINITY}",
                "- {location: home, resource: web, node: oak2, score: 50}");
        String after = NEW.replace("- {colocation: apart, resource: web, with: db, score: -INFINITY}",
                "- {location: home, resource: web, node: oak4, score: 50}");

        assertThat(diff(before, after).out()).containsPattern("Move +web +oak2 -> oak4");
    }

    @Test
    void aNodeLeavesAfterThePushThatGivesItsServicesAnotherPlace() throws UnusableFileException {
        String alone = OLD.replace(";oak2:2", "").replaceAll(".*(oak2|constraints|apart).*\n", "");

        assertThat(script(OLD, alone)).contains("FUNCTIONS=(build push corosync verify");
        assertThat(script(OLD.replaceAll(".*(constraints|apart).*\n", ""), alone)).contains("FUNCTIONS=(corosync build push verify");
    }

    @Test
    void theNewNodeJoinsAClusterThatHasItsOtherSettings() throws UnusableFileException {
        assertThat(script(OLD, NEW + "  corosync: {totem: {token: 9000}}\n")).containsSubsequence("push corosync", "join_commands() {",
                "token=9000", "node add oak4");
    }

    @Test
    void withWatchdogOnlySbdTheNewNodeJoinsFirstDuringTheOnlyStop() throws UnusableFileException {
        String replaced = nodes(2, WATCHDOG).replace("}]\n", "}, {node: oak4, addresses: [198.51.100.4]}]\n");

        assertThat(script(nodes(3, WATCHDOG), replaced)).contains("FUNCTIONS=(join build push corosync", "When the cluster is next stopped")
                .containsOnlyOnce("pcs cluster stop --all").doesNotContain("    pcs quorum update");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100.4     | 100.2                                        | oak4 reuses the address of oak2
            nodeId: 4 | nodeId: 2                                    | give oak4 an unused nodeId
            192.0.2.4 | 192.0.2.2                                    | reuses the fence device bmc-oak2
            bmc-oak4  | bmc-oak2                                     | reuses the fence device bmc-oak2
            oak4:4    | oak4:2                                       | reuses the fence device pdu
            name: oak | 'name: oak\\n  sbd: {disks: [/dev/disk/sbd]}' | make two changes
            """)
    void saysWhatStaysDownIfTheOldNodeMustLeaveFirst(String from, String to, String reason) throws UnusableFileException {
        String after = NEW.replace(from, to.translateEscapes());
        String downtime = "web stays stopped from the script's corosync until its push. oak2 must leave first, so the cluster has only 1";

        assertThat(risks(OLD, after)).anyMatch(risk -> risk.startsWith(downtime) && risk.contains(reason));
        assertThat(String.join("\n", steps(OLD, after))).containsSubsequence(downtime, "script: corosync", "join");
    }

    @Test
    void saysHowToAvoidThatTheOldNodeLeavesFirstEvenIfNoServiceStops() throws UnusableFileException {
        String apart = ".*(constraints|apart).*\n";

        assertThat(steps(OLD.replaceAll(apart, ""), NEW.replaceAll(apart, "").replace("nodeId: 4", "nodeId: 2")))
                .anyMatch(step -> step.contains("only 1 node") && step.contains("give oak4 an unused nodeId"));
    }

    @Test
    void nothingChangesBeforeTheNewHostHasPassedItsChecks() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = cluster(OLD, NEW.replace("nodeId: 4", "nodeId: 2"));
        Outcome withoutLogin = cluster.run("started oak1 oak2; STRANGER=oak4 HACLUSTER_PASSWORD=wrong bash change.bash corosync");
        Outcome unanswered = cluster.run("python3 '%s' oak4 bash change.bash corosync".formatted(REMOVAL.resolveSibling(
                "pcsd-stand-in.py")));

        assertThat(withoutLogin.error()).contains("Cannot log in to oak4", "Nothing has been changed");
        assertThat(unanswered.error()).contains("oak4 cannot be checked", "Nothing has been changed");
        assertThat(cluster.calls()).doesNotContain("standby", "node remove");
    }

    @Test
    void aReplacementRefusesTheWrongOrderALeavingNodeAndALossOfQuorum() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = cluster(OLD, NEW);

        assertThat(cluster.run("started oak1 oak2; bash change.bash corosync").error()).contains("join has not finished");
        assertThat(cluster.run("stand_in crm_node <<<'echo oak2'; bash change.bash join").error()).contains("This node leaves");
        assertThat(cluster.run("settle --node-down=oak2; bash change.bash join").error()).contains("these nodes are offline: oak2");
        assertThat(cluster.calls()).doesNotContain("pcs ");
    }

    @Test
    void aNewNodeThatDoesNotJoinStopsEachFunction() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = cluster(OLD, NEW.replace("nodeId: 4", "nodeId: 3"));

        Outcome join = cluster.run("started oak1 oak2; stand_in sleep <<<:; UNREACHABLE=oak4 bash change.bash join");
        Outcome push = cluster.run("""
                echo join >"verify-$(cksum <change.bash | cut -d' ' -f1).done"
                bash change.bash build; UNREACHABLE=oak4 bash change.bash push""");

        assertThat(List.of(join, push)).allSatisfy(outcome -> assertThat(outcome.error()).contains("oak4 has not joined"));
        assertThat(cluster.cib()).doesNotContain("standby");
    }

    @Test
    void theOldMachineMustGiveUpTheAddressBeforeTheNewNodeJoins() throws IOException, UnusableFileException {
        String reusing = NEW.replace("100.4", "100.2");
        ClusterOnAFile cluster = cluster(OLD, reusing);

        assertThat(String.join("\n", steps(OLD, reusing))).containsSubsequence("script: corosync",
                "shut down oak2 and keep it off. Then give 198.51.100.2 to oak4", "script: join");
        assertThat(cluster.run("started oak1; bash change.bash join").error()).contains("The machine of oak2 still answers");
        assertThat(cluster.calls()).isEmpty();
    }

    @Test
    void theScriptEndsWithTheDesignAndCanRollBack() throws IOException, UnusableFileException {
        Outcome outcome = cluster(OLD, NEW).run("""
                started oak1 oak2
                mv bin/pcs bin/other-pcs
                stand_in pcs <<'END'
                node='node {\\nring0_addr: 198.51.100.4\\nname: oak4\\nnodeid: 3\\n}'
                [[ $3 != add ]] || sed -i "s/^nodelist {/&\\n$node/" "${CALLS%%/*}/live.conf"
                exec "${0%%/*}/other-pcs" "$@"
                END
                bash change.bash join
                cibadmin --create -o nodes --xml-text '<node id="4" uname="oak4"/>'
                started oak4
                source '%s'
                for name in build push corosync; do bash change.bash $name; done
                cp live.xml changed.xml
                bash change.bash back former-*.xml
                """.formatted(REMOVAL));

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(CorosyncValues.of(Files.readString(folder.resolve("live.conf"))))
                .isEqualTo(CorosyncValues.of(CorosyncChangeTest.conf(design(NEW))));
        assertThat(folder.resolve("changed.xml")).content().contains("oak1:1;oak4:4\"").doesNotContain("<primitive id=\"bmc-oak2\"");
        assertThat(folder.resolve("live.xml")).content().doesNotContain("uname=\"oak2\"");
    }

    @Test
    void aNewNodeGetsTheIdOfTheDesign() throws UnusableFileException {
        assertThat(script(OLD, NEW)).containsSubsequence("node add oak4 addr=198.51.100.4 --enable\n", "set_node_id oak4 4",
                "cluster reload corosync", "cluster start oak4");
        assertThat(script(OLD, NEW.replace("nodeId: 4", "nodeId: 3"))).doesNotContain("set_node_id");
        assertThat(script(OLD, NEW.replace("nodeId: 4", "nodeId: 2"))).doesNotContain("set_node_id");
        assertThat(steps(OLD, NEW.replace("nodeId: 1", "nodeId: 7").replace("nodeId: 4", "nodeId: 1")))
                .anyMatch(step -> step.contains("set node oak4 nodeid to 1 (now 3)"));
    }

    @Test
    void attributesStayWithTheirNodeWhenIdsAreSwapped() throws IOException, UnusableFileException {
        String swapped = OLD.replace("oak1, nodeId: 1", "oak1, nodeId: 2").replace("oak2, nodeId: 2", "oak2, nodeId: 1");
        List<String> steps = steps(OLD, swapped);
        String command = steps.get(steps.size() - 2).split("new ids: ", 2)[1].replace("/var/lib/pacemaker/cib/cib.xml", "live.xml");

        Outcome outcome = cluster(OLD, swapped).run(command + "\ncrm_attribute -N oak2 -n standby -v on; cibadmin -Q -A '//node[@id=2]'");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.output()).contains("uname=\"oak1\"", "east", "cpu").doesNotContain("standby");
        assertThat(diff(OLD, swapped).out()).doesNotContain("Move ");
    }

    @Test
    void theTieBreakerOfPcsIsAChangeAndHasItsStep() throws IOException {
        assertThat(diff(nodes(4, ""), nodes(4, WATCHDOG)).out()).contains("+ quorum auto_tie_breaker: 1",
                "pcs also turns on auto_tie_breaker")
                .doesNotContain("In the design");
        assertThat(diff(nodes(3, WATCHDOG), nodes(2, WATCHDOG)).out()).contains("+ quorum auto_tie_breaker: 1").doesNotContain(
                "two_node: 1");
        assertThat(diff(nodes(4, ""), nodes(4, WATCHDOG + "  corosync: {quorum: {auto_tie_breaker: 0}}\n")).out()).contains(
                "In the design");
    }

    @Test
    void aTieBreakerThatPcsLeavesBehindIsNoDifference() throws IOException {
        String running = "  properties: {have-watchdog: true}\n  corosync: {quorum: {auto_tie_breaker: 1}}\n";

        assertThat(diff(nodes(3, WATCHDOG + running), nodes(3, WATCHDOG)).code()).isZero();
    }
}
