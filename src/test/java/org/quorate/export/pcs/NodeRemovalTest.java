package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;

/// A node leaves only when it is empty, and a new script finishes an interrupted removal. `RemovalOnAClusterTest` proves it on a cluster.
class NodeRemovalTest {
    private static final String UNFENCEABLE = "export PENDING=yes CONFIRM_PENDING=yes; "
            + "crm_simulate -x live.xml --node-fail=oak1 --save-input lost.xml; cp lost.xml live.xml";
    private static final Path STAND_INS = Path.of("src/test/resources/export/pcs/removal-on-a-file.bash").toAbsolutePath();
    private static final List<String> CLUSTER_STEPS = List.of("standby", "destroy", "corosync.conf", "reload", "crm_node", "cib-push");
    private static final List<String> REMOTE_STEPS = List.of("cib-push", "cib-push", "refresh", "crm_node");
    /// A line that ends with the name of a node is removed with that node.
    private static final String DESIGN = """
            quorate: 6
            cluster:
              name: yard
              nodes:
                - {node: oak1, nodeId: 1, addresses: [198.51.100.1]} # oak1
                - {node: oak2, nodeId: 2, addresses: [198.51.100.2]}
                - {node: oak3, nodeId: 3, addresses: [198.51.100.3]}
                - {node: oak4, nodeId: 4, addresses: [198.51.100.4]}
              resources:
                - {primitive: fence-oak1, agent: "stonith:fence_ipmilan", parameters: {ip: bmc1, pcmk_host_list: oak1}} # oak1
                - {primitive: fence-all, agent: "stonith:fence_ipmilan", parameters: {ip: bmc, pcmk_host_list: "oak2 oak3 oak4 far"}}
                - {primitive: vm, agent: "ocf:pacemaker:Dummy", meta: {remote-node: hut}}
                - {primitive: far, agent: "ocf:pacemaker:remote", parameters: {server: 198.51.100.31}} # far
                - {primitive: ledger, agent: "ocf:pacemaker:Dummy"}
                - {primitive: web, agent: "ocf:pacemaker:Dummy"}
                - {group: shop, members: [web]}
                - {primitive: mail, agent: "ocf:pacemaker:Dummy"}
              constraints:
                - {location: vm-home, resource: vm, node: oak1, score: 100} # oak1
                - {location: shop-home, resource: shop, node: oak1, score: 100} # oak1
                - {location: far-home, resource: far, node: oak1, score: 100} # oak1 far
                - {location: ledger-home, resource: ledger, node: hut, score: INFINITY}
                - {location: mail-home, resource: mail, node: far, score: 100} # far
            """;

    @TempDir
    private Path folder;

    private Outcome run(String commands) throws IOException {
        return new ClusterOnAFile(folder).run("source '%s'\n%s".formatted(STAND_INS, commands));
    }

    private String succeed(String commands) throws IOException {
        Outcome outcome = run(commands);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.output();
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private List<String> changes() throws IOException {
        return Files.readAllLines(folder.resolve("changes"));
    }

    /// Starts the cluster, and writes the script that removes a node.
    private void startWithout(String node) throws IOException {
        Files.writeString(folder.resolve("old.yaml"), DESIGN);
        Files.writeString(folder.resolve("new.yaml"), DESIGN.replaceAll(".*#.* " + node + "\\b.*\n", ""));
        Files.writeString(folder.resolve("live.xml"), Answer.to("export", path("old.yaml"), "--format", "cib").out());
        Files.writeString(folder.resolve("live.conf"), Answer.to("export", path("old.yaml"), "--format", "corosync").out());
        succeed("started oak1 oak2 oak3 oak4; settle; settle");
        assertThat(writeScript()).isTrue();
    }

    /// Returns whether anything differs.
    private boolean writeScript() throws IOException {
        succeed("settle; mkdir -p files; cp live.xml files/cib.xml; cp live.conf files/corosync.conf");
        Answer script = Answer.to("diff", path("files"), path("new.yaml"), "--format", "pcs", "--allow-unsafe");
        assertThat(script.code()).as(script.err()).isLessThan(2);
        Files.writeString(folder.resolve("change.bash"), script.out());
        return script.code() != 0;
    }

    private void assertRemoved(String node) throws IOException {
        assertThat(folder.resolve("live.xml")).content().doesNotContain("uname=\"" + node + "\"", "id=\"" + node + "\"");
        assertThat(folder.resolve("running.conf")).content().doesNotContain(node);
        assertThat(writeScript()).as("differences remain").isFalse();
        assertThat(succeed("restarted")).doesNotContain("Fence ");
        assertThat(succeed("crm_mon -1r")).doesNotContain("Stopped", "UNCLEAN", "OFFLINE");
    }

    private void interrupt(String node, List<String> steps) throws IOException {
        startWithout(node);
        assertThat(run("STOP_AFTER=%d change".formatted(steps.size())).exit()).isNotZero();
        assertThat(changes()).isEqualTo(steps);
    }

    private void finish(String node) throws IOException {
        if (writeScript()) {
            succeed("change");
        }
        assertRemoved(node);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void aNewScriptFinishesTheRemovalOfAClusterNode(int steps) throws IOException {
        interrupt("oak1", CLUSTER_STEPS.subList(0, steps));

        finish("oak1");

        if (!CLUSTER_STEPS.subList(0, steps).contains("crm_node")) {
            assertThat(changes()).containsSubsequence("crm_node", "cib-push");
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aNewScriptFinishesTheRemovalOfARemoteNode(int steps) throws IOException {
        interrupt("far", REMOTE_STEPS.subList(0, steps));

        finish("far");
    }

    @Test
    void aScriptFinishesWhatAFailedPcsHasLeft() throws IOException {
        Path ghost = Path.of("src/test/resources/cases/changes/ghost");
        Files.copy(ghost.resolve("cib.xml"), folder.resolve("live.xml"));
        Files.copy(ghost.resolve("corosync.conf"), folder.resolve("live.conf"));
        Files.copy(ghost.resolveSibling("ghost-new.yaml"), folder.resolve("new.yaml"));
        assertThat(Answer.to("diff", ghost.toString(), path("new.yaml")).out()).contains("- node oak").doesNotContain("oak ->");
        succeed("started oak elm fir; live node standby oak; settle; settle --node-down=oak");

        finish("oak");

        assertThat(changes()).containsExactly("crm_node", "cib-push");
    }

    @Test
    void theEntryIsDeletedIfNothingElseDiffers() throws IOException {
        interrupt("oak1", CLUSTER_STEPS.subList(0, 4));
        succeed("""
                live stonith remove fence-oak1; live constraint remove vm-home shop-home far-home
                cibadmin --create -o nodes --xml-text '<node id="old" uname="old" type="remote"/>'""");

        finish("oak1");

        assertThat(folder.resolve("live.xml")).content().doesNotContain("\"old\"");
    }

    @Test
    void anOutageDeletesTheEntryBeforeTheRestart() throws IOException {
        interrupt("oak1", CLUSTER_STEPS.subList(0, 4));
        succeed("echo '  corosync: {totem: {link_mode: active}}' >>new.yaml");
        writeScript();

        succeed("sed -i \"s|=/etc/corosync/corosync.conf|=$PWD/live.conf|\" change.bash; bash change.bash outage");

        assertThat(folder.resolve("live.xml")).content().doesNotContain("uname=\"oak1\"");
    }

    @ParameterizedTest
    @CsvSource({"oak1, 3", "far, 2"})
    void theGuardedScriptFinishesToo(String node, int steps) throws IOException {
        interrupt(node, (node.equals("far") ? REMOTE_STEPS : CLUSTER_STEPS).subList(0, steps));
        String script = Answer.to("export", path("new.yaml"), "--format", "pcs").out();
        Files.writeString(folder.resolve("guarded.bash"),
                script.replace("=/etc/corosync/corosync.conf", "=" + path("live.conf")).replace("$EUID == 0", "0 == 0"));

        assertThat(succeed("settle; bash guarded.bash --yes=all")).contains("- node " + node).doesNotContain("Nothing to do",
                "left unchanged");

        assertThat(succeed("bash guarded.bash --plan")).contains("Nothing to do");
        assertRemoved(node);
    }

    @Test
    void aNodeThatOnlyCorosyncConfLacksKeepsItsEntryAndFenceDevice() throws IOException {
        startWithout("oak1");
        succeed("sed -i 's/oak1/oak9/; s/nodeid: 1/nodeid: 9/' live.conf");

        assertThat(run("bash change.bash build").error()).contains("oak1 is not in corosync.conf, but is online");
        assertThat(run(UNFENCEABLE + "; bash change.bash build").error()).contains("pcs stonith confirm oak1");
    }

    @Test
    void corosyncNamesWhatMovesAndRetriesWhatPcsHasLeftUndone() throws IOException {
        startWithout("oak1");

        String output = succeed("BUSY=3 MISSED=yes bash change.bash corosync");

        assertThat(output).containsPattern("Restart +ledger").containsPattern("This interrupts .*ledger, vm, web\\.");
        assertThat(folder.resolve("destroyed.xml")).content().containsPattern("<node name=\"oak1\"[^>]* resources_running=\"0\"");
        assertThat(changes()).endsWith("reload", "crm_node", "crm_node");
    }

    @Test
    void aRemovalThatTheControllerHasMissedIsRepeated() throws IOException {
        startWithout("oak1");
        assertThat(run("bash change.bash build").error()).contains("corosync.conf still lists a node that this change removes");

        succeed("MISSED=yes change");

        assertThat(changes()).containsSubsequence("reload", "crm_node", "crm_node", "cib-push");
        assertThat(run("echo crm_node >changes; MISSED=yes bash change.bash verify").error()).contains("Pacemaker still knows oak1");
    }

    @Test
    void verifyAcceptsAStopThatCorosyncHasShown() throws IOException {
        startWithout("oak1");
        succeed("live constraint location shop avoids oak2 oak3 oak4 far hut; settle");

        assertThat(succeed("change")).contains("resource web is not running, as the plan announced");
    }

    @Test
    void aRemovalThatFailsSaysWhatItLeaves() throws IOException {
        startWithout("oak1");

        assertThat(run("FROZEN=yes bash change.bash corosync").error()).contains("vm is still active on oak1", "pcs node unstandby");
        assertThat(run("REFUSED=yes bash change.bash corosync").error()).contains("Still in corosync.conf: oak1");
        assertThat(changes()).containsOnly("standby");
        assertThat(run("BUSY=99 bash change.bash corosync").error()).contains("corosync.conf no longer lists oak1, but Corosync");
    }

    @Test
    void corosyncRefusesWhileResourcesWouldStayAndNamesTheCommandThatEndsThat() throws IOException {
        startWithout("oak1");
        succeed("cibadmin --create -o nodes --xml-text '<node id=\"hut\" uname=\"hut\" type=\"remote\"/>'; cp live.xml healthy.xml");
        String unmanage = "crm_resource --resource %s --meta --delete-parameter %s";

        assertRefused("node maintenance oak1", "pcs node unmaintenance oak1");
        assertRefused("node maintenance hut", "pcs node unmaintenance hut");
        assertRefused("property set maintenance-mode=true", "pcs property set maintenance-mode=");
        assertRefused("resource defaults update is-managed=false", "pcs resource defaults update is-managed=");
        assertRefused("resource meta shop maintenance=true", unmanage.formatted("shop", "maintenance"));
        assertRefused("resource unmanage ledger", unmanage.formatted("ledger", "is-managed"));
        assertRefused("resource unmanage far", unmanage.formatted("far", "is-managed"));
        succeed("cp healthy.xml live.xml; live resource unmanage mail; live node maintenance oak4; bash change.bash corosync");
    }

    private void assertRefused(String setting, String remedy) throws IOException {
        assertRefusedAfter("cp healthy.xml live.xml; live " + setting, "run: " + remedy + "\n");
    }

    private void assertRefusedAfter(String commands, String reason) throws IOException {
        Outcome outcome = run(commands + "\n: >changes; bash change.bash corosync");

        assertThat(outcome.exit()).as(outcome.said()).isOne();
        assertThat(outcome.error()).contains(reason, "Nothing has been changed");
        assertThat(changes()).isEmpty();
    }

    @Test
    void corosyncRefusesWhileTheStateOfTheNodeIsUnknown() throws IOException {
        startWithout("oak1");

        assertRefusedAfter("stand_in crm_mon <<<'exit 102'", "Cannot read what runs on oak1");
        assertRefusedAfter(UNFENCEABLE, "It is unknown what runs on oak1");
    }
}
