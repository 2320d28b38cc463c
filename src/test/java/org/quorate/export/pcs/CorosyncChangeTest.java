package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.designfile.DesignText;
import org.quorate.diff.Hazard;
import org.quorate.diff.Hazards;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.CorosyncValues;
import org.quorate.export.change.Differences;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.export.pcs.CorosyncCommands.Command;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Cluster;
import org.quorate.model.Design;

/// What a change script says and does about the quorum device, the tie breaker, and options that need a restart.
class CorosyncChangeTest {

    @TempDir
    private Path folder;

    /// @param traits the number of nodes, followed by any of the words below
    static Design design(String traits) throws UnusableFileException {
        List<String> words = List.of(traits.split(" ", -1));
        StringBuilder text = new StringBuilder("quorate: 6\ncluster:\n  name: oak\n  nodes:\n");
        for (int node = 1; node <= Integer.parseInt(words.getFirst()); node++) {
            String second = words.contains("second-link") ? ", 203.0.113." + node : "";
            text.append("    - {node: oak%d, addresses: [198.51.100.%d%s]}\n".formatted(node, node, second));
        }
        text.append("  resources: [{primitive: app, agent: 'ocf:pacemaker:Dummy'}]\n");
        for (String word : words.subList(1, words.size())) {
            text.append(switch (word) {
                case "watchdog" -> "  sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}\n  properties: {stonith-watchdog-timeout: 10s}\n";
                case "disk" -> "  sbd: {disks: [/dev/disk/by-id/sbd]}\n";
                case "device" -> "  quorumDevices: [{name: qd, net: {host: 127.0.0.1, algorithm: ffsplit}}]\n";
                case "other-device" -> "  quorumDevices: [{name: qd, net: {host: 127.0.0.2, algorithm: ffsplit}}]\n";
                case "tls-device" -> "  quorumDevices: [{name: qd, net: {host: 127.0.0.1, algorithm: ffsplit, tls: required}}]\n";
                case "tie" -> "  corosync: {quorum: {auto_tie_breaker: 1}}\n";
                case "no-tie" -> "  corosync: {quorum: {auto_tie_breaker: 0}}\n";
                case "last" -> "  corosync: {quorum: {last_man_standing: 1}}\n";
                case "active" -> "  corosync: {totem: {link_mode: active}}\n";
                case "tie-and-active" -> "  corosync: {totem: {link_mode: active}, quorum: {auto_tie_breaker: 1}}\n";
                case "sideways" -> "  corosync: {totem: {link_mode: sideways}}\n";
                case "encrypted" -> "  corosync: {totem: {crypto_cipher: aes256, crypto_hash: sha256}}\n";
                case "plain" -> "  corosync: {totem: {crypto_cipher: none, crypto_hash: none}}\n";
                case "second-link" -> "";
                default -> throw new IllegalArgumentException(word);
            });
        }
        return DesignText.parse("design.yaml", text.toString()).design();
    }

    static String conf(Design design) {
        return new CorosyncExporter().export(design, ExportOptions.DEFAULT).text();
    }

    private static String script(String before, String after) throws UnusableFileException {
        return ChangeScriptTest.ownPart(design(before), design(after));
    }

    private static List<String> stops(String before, String after) throws UnusableFileException {
        return Hazards.of(design(before), design(after)).stream().filter(Hazard::isStop).map(Hazard::what).toList();
    }

    private static List<String> steps(String before, String after) throws UnusableFileException {
        Design old = design(before);
        Design now = design(after);
        return ChangeScript.steps(old, now, Differences.between(old, now), Optional.empty()).manual().stream().map(ManualStep::timedText)
                .toList();
    }

    private static CorosyncChange change(String before, String after) throws UnusableFileException {
        return CorosyncChange.of(design(before), design(after));
    }

    @Test
    void anotherQnetdHostGetsItsCertificates() throws UnusableFileException {
        assertThat(script("2 device", "2 other-device")).containsSubsequence("quorum device remove", "quorum device add", "127.0.0.2")
                .doesNotContain("quorum device update");
    }

    @Test
    void theTieBreakerIsSetAfterTheFourthNodeHasJoined() throws UnusableFileException {
        assertThat(script("3", "4 tie")).contains("FUNCTIONS=(join build push outage ");
    }

    @Test
    void aTieBreakerThatIsSetBeforeTheJoinSharesItsStop() throws UnusableFileException {
        assertThat(script("3", "4 tie-and-active")).containsOnlyOnce("pcs cluster stop --all").containsSubsequence("FUNCTIONS=(join build",
                "join_commands() {", "link_mode=active", "node add oak4", "--force");
        assertThat(script("3", "4 active")).contains("FUNCTIONS=(outage join build");
        assertThat(stops("3", "4 tie-and-active disk")).last().asString().contains("Corosync decides at its start");
    }

    @Test
    void aDraftWithoutAddressesGetsItsQuorumDeviceToo() throws UnusableFileException {
        String draft = "quorate: 6\ncluster:\n  name: oak\n  nodes: [{node: oak1..oak2}]\n";
        Design before = DesignText.parse("old.yaml", draft).design();
        Design after =
                DesignText.parse("new.yaml", draft + "  quorumDevices: [{name: qd, net: {host: 127.0.0.1, algorithm: ffsplit}}]\n")
                        .design();

        assertThat(Differences.between(before, after)).hasSize(1);
        assertThat(Hazards.of(before, after)).isEmpty();
        assertThat(ChangeScriptTest.ownPart(before, after)).contains("quorum device add model net").doesNotContain("two_node");
    }

    @Test
    void aCibAloneDoesNotShowThatTheQuorumDeviceIsMissing() throws UnusableFileException {
        Design withDevice = design("2 device");
        Design draft = DesignText.parse("old.yaml", "quorate: 6\ncluster:\n  name: oak\n  nodes: [{node: oak1..oak2}]\n").design();
        Cluster ofCib = draft.topology().cluster().withImportedCib(true);
        Design imported = draft.withTopology(draft.topology().withCluster(ofCib));

        assertThat(CorosyncChange.of(imported, withDevice).commands())
                .noneMatch(command -> command.calls("quorum", "device"));
        assertThat(CorosyncChange.of(withDevice, imported).commands())
                .noneMatch(command -> command.calls("quorum", "device"));
    }

    @ParameterizedTest
    @CsvSource({"2, 2 device", "2 device, 2", "4 tie, 4 device", "4 last, 4 device", "4 device, 4 tie", "3, 3 active",
            "2 device, 2 other-device"})
    void pcsTurnsTheOldFileIntoTheNewOne(String before, String after) throws IOException, UnusableFileException {
        Path file = Files.writeString(folder.resolve("corosync.conf"), conf(design(before)));

        for (Command command : change(before, after).commands()) {
            List<String> words = new ArrayList<>(List.of("--corosync_conf", file.toString()));
            words.addAll(command.words());
            Outcome outcome = RealTool.require("pcs").run(folder, words);
            assertThat(outcome.exit()).as(outcome.said()).isZero();
        }

        assertThat(CorosyncValues.of(Files.readString(file))).isEqualTo(CorosyncValues.of(conf(design(after))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2                 | 2 device
            2 device          | 2
            3 disk            | 4 disk
            4 watchdog        | 3 watchdog
            4 watchdog        | 6 watchdog
            2 watchdog        | 3 watchdog
            5 watchdog        | 3 watchdog
            3 watchdog        | 4 watchdog device
            3 watchdog        | 2 watchdog device
            4 watchdog device | 3 watchdog
            """)
    void needsNoStop(String before, String after) throws UnusableFileException {
        assertThat(stops(before, after)).isEmpty();
        assertThat(script(before, after)).doesNotContain("cluster stop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3                        | 3 active          | link_mode=active                  | outage
            3 watchdog               | 4 watchdog        | oak4 joins. With watchdog-only    | join
            3 watchdog               | 4 watchdog tie    | oak4 joins. With watchdog-only    | join
            3 watchdog               | 5 watchdog        | oak4, oak5 join, one at a time    | join
            3 watchdog device        | 4 watchdog        | oak4 joins. With watchdog-only    | join
            3 watchdog               | 2 watchdog        | 2 nodes remain without oak3       | outage
            3 watchdog no-tie        | 2 watchdog        | 2 nodes remain without oak3       | outage
            3 watchdog               | 1 watchdog        | oak2, oak3 cannot leave together  | outage
            2 watchdog device        | 2 watchdog        | device is removed from 2 nodes    | outage
            2 watchdog               | 2 watchdog device | device replaces auto_tie_breaker  | outage
            4 last                   | 4 device          | device replaces last_man_standing | outage
            """)
    void needsOneStop(String before, String after, String reason, String function) throws UnusableFileException {
        assertThat(stops(before, after)).singleElement().asString().contains(reason);
        assertThat(script(before, after)).containsOnlyOnce("pcs cluster stop --all")
                .contains("pcs cluster stop --all\n    " + function + "_commands\n    pcs cluster start --all");
    }

    @Test
    void nodesLeaveWithoutPassingAnEvenNumber() throws UnusableFileException {
        assertThat(script("5 watchdog", "3 watchdog")).contains("pcs cluster node remove oak4 oak5");
        assertThat(script("3 watchdog", "2 watchdog device")).containsSubsequence("quorum device add", "cluster node remove oak3");
    }

    @Test
    void aNewLinkWaitsForTheNodeThatLeavesAStoppedCluster() throws UnusableFileException {
        assertThat(script("3 watchdog", "2 watchdog second-link")).containsSubsequence("outage_commands() {", "node remove oak3",
                "pcs cluster link add oak1=203.0.113.1 oak2=203.0.113.2 --force");
    }

    @Test
    void joinReadsMaintenanceModeBeforeItsFirstChange() throws UnusableFileException {
        assertThat(script("3 watchdog", "4 watchdog")).containsSubsequence("is_in_maintenance", "prepare_for_joining");
    }

    @Test
    void aTieBreakerThatIsNoLongerNeededIsRemovedOrNamed() throws UnusableFileException {
        assertThat(script("3 watchdog", "5 watchdog")).containsSubsequence("node add oak5", "    pcs quorum update auto_tie_breaker=\n");
        assertThat(script("4 watchdog", "3 watchdog")).contains("When the cluster is next stopped");
        assertThat(script("3 watchdog", "4 watchdog")).doesNotContain("quorum update");
    }

    @Test
    void watchdogOnlySbdIsEnabledInAStoppedClusterIfTheNumberOfNodesIsEven() throws UnusableFileException {
        assertThat(String.join("\n", steps("2", "2 watchdog"))).containsSubsequence("cluster stop --all", "sbd enable", "start --all");
        assertThat(String.join("\n", steps("3", "3 watchdog"))).containsSubsequence("sbd enable", "cluster stop --all");
    }

    @Test
    void theHeaderSaysHowToPrepareTheHosts() throws UnusableFileException {
        assertThat(script("2", "2 device")).containsSubsequence("On every cluster node, install corosync-qdevice",
                "On 127.0.0.1, install corosync-qnetd and pcs", "pcs qdevice setup", "HACLUSTER_PASSWORD", "set -euo");
        assertThat(script("2 disk", "3 disk")).containsSubsequence("On oak3, install pacemaker, corosync, pcs",
                "On oak3, set the password of hacluster", "HACLUSTER_PASSWORD", "Install sbd on oak3", "set -euo");
        assertThat(script("2 device", "2")).doesNotContain("install");
    }

    @Test
    void whatPcsCannotGiveTheDeviceIsAManualStep() throws UnusableFileException {
        assertThat(steps("2", "2 tls-device")).anyMatch(step -> step.contains("set quorum device net tls to required"));
    }

    @Test
    void aKeyIsNewOnlyWhereNothingWasEncrypted() throws UnusableFileException {
        assertThat(steps("3", "3 encrypted")).isEmpty();
        assertThat(steps("3 plain", "3")).singleElement().asString().contains("now needs a key");
    }
}
