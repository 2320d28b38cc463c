package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;

/// A change script says at its end what is down, what was fenced and what is unfinished.
class ChangeVerificationTest {

    private static final String PUSH = "set -e; started; bash change.bash build >/dev/null; bash change.bash push";
    private static final String BUILD_AND_PUSH = "bash change.bash build; bash change.bash push";
    private static final String UNFENCEABLE = "export PENDING=yes CONFIRM_PENDING=yes; ";
    private static final String VERIFY = "bash change.bash verify";

    @TempDir
    private Path folder;

    private static Designs cluster() {
        return Designs.cluster().named("lab").nodes(2).fence("f1", "fence_xvm").resource("web", "ocf:pacemaker:Dummy").resource("mail",
                "ocf:pacemaker:Dummy");
    }

    private ClusterOnAFile changing(Designs after) throws IOException {
        return changing(cluster(), after);
    }

    private ClusterOnAFile changing(Designs before, Designs after) throws IOException {
        return ClusterOnAFile.of(folder, before.design(),
                ChangeScript.of(before.design(), after.design(), List.of(), ExportOptions.DEFAULT).text());
    }

    private static Designs withRemote(String address) {
        return cluster().remote("far").param("far", "server", address).location("far", "node1", "100");
    }

    private static Designs withGuest(String address) {
        return cluster().guest("vm", "inner").meta("vm", "remote-addr", address);
    }

    /// The nodes are not real, so no address is tested.
    private static Outcome run(ClusterOnAFile cluster, int exit, String commands) throws IOException {
        Outcome outcome = cluster.run("set -e; export SKIP_REMOTE_CHECK=yes; " + commands);
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(exit);
        return outcome;
    }

    @ParameterizedTest
    @CsvSource({"resource unmanage far, resource manage far", "node maintenance node1, node unmaintenance node1"})
    void verifyFailsUntilAConnectionHasLeftItsOldAddress(String postponing, String resuming) throws IOException {
        ClusterOnAFile cluster = changing(withRemote("127.0.0.2"), withRemote("127.0.0.3"));

        Outcome pushed = run(cluster, 0, "started; settle; live %s; %s".formatted(postponing, BUILD_AND_PUSH));

        assertThat(pushed.output()).contains("127.0.0.2, port 3121, until the resource far has restarted");
        assertThat(run(cluster, 1, VERIFY).error()).contains("far must still answer at 127.0.0.2");
        assertThat(run(cluster, 0, "live %s; %s".formatted(resuming, VERIFY)).said()).doesNotContain("postponed");
    }

    @Test
    void verifyFailsUntilTheVmOfAReaddressedGuestHasRestarted() throws IOException {
        ClusterOnAFile cluster = changing(withGuest("127.0.0.2"), withGuest("127.0.0.3"));
        run(cluster, 0, "started; settle; " + BUILD_AND_PUSH);

        assertThat(run(cluster, 1, VERIFY).error()).contains("inner must still answer at 127.0.0.2", "pcs resource restart vm");
        run(cluster, 0, "live resource disable vm; settle; live resource enable vm; settle; " + VERIFY);
    }

    @Test
    void verifyFailsUntilANodeWithANewPortIsEnabledAgain() throws IOException {
        ClusterOnAFile cluster = changing(withRemote("127.0.0.2"), withRemote("127.0.0.2").param("far", "port", "3122"));
        run(cluster, 0, "started; settle; live resource disable far; settle; " + BUILD_AND_PUSH);

        assertThat(run(cluster, 1, VERIFY).error()).contains("pcs resource enable 'far'");
        run(cluster, 0, "live resource enable far; settle; " + VERIFY);
    }

    @Test
    void otherPostponedActionsAreOnlyListed() throws IOException {
        ClusterOnAFile cluster = changing(cluster().param("web", "state", "/run/web"));
        run(cluster, 0, "started; live resource unmanage web; " + BUILD_AND_PUSH);

        assertThat(run(cluster, 0, VERIFY).output()).containsPattern("= postponed .*: Restart web");
    }

    @Test
    void verifyFailsForANodeThatWentOfflineUnannounced() throws IOException {
        ClusterOnAFile cluster = changing(withRemote("127.0.0.2"), withRemote("127.0.0.2").property("batch-limit", "5"));
        run(cluster, 0, "started; settle; " + BUILD_AND_PUSH);

        Outcome outcome = run(cluster, 1, """
                live resource disable far; settle --node-down=node2; settle
                live resource unmanage far; live resource enable far
                FROZEN=yes bash change.bash verify""");

        assertThat(outcome.error()).contains("! node node2 is not online\n", "! node far is not online\n");
    }

    @Test
    void verifyFailsWhileARemovedNodeIsListed() throws IOException {
        ClusterOnAFile cluster = changing(withRemote("127.0.0.2"), cluster());
        run(cluster, 0, "started; settle; %s; %s".formatted(BUILD_AND_PUSH, VERIFY));

        Outcome outcome = run(cluster, 1, """
                cibadmin --create -o nodes --xml-text '<node id="9" uname="far"/>'
                FROZEN=yes bash change.bash verify""");

        assertThat(outcome.error()).contains("still lists the removed node far");
    }

    @Test
    void fencingThatThePlanHasShownFailsOnlyThePushWhichOffersNoRollback() throws IOException {
        ClusterOnAFile cluster = changing(cluster().property("stonith-timeout", "90s"));
        run(cluster, 0, "started; crm_simulate -x live.xml --node-fail=node2 --save-input live.xml");

        Outcome pushed = run(cluster, 1, "export FENCED=node2; " + UNFENCEABLE + BUILD_AND_PUSH);

        assertThat(pushed.said()).contains("Fence (reboot) node2", "node2 was fenced, as the plan announced", "The change is applied")
                .doesNotContain("roll back", "left unchanged");
        run(cluster, 0, "FENCED=node2 " + VERIFY);
        assertThat(run(cluster, 1, "FENCED=node1 " + VERIFY).error()).contains("! node node1 was fenced");
    }

    @Test
    void verifyAcceptsTheReconnectIntervalAfterAPlannedFencingButNoFailedStart() throws IOException {
        Designs before = withRemote("127.0.0.2").param("far", "reconnect_interval", "300s");
        ClusterOnAFile cluster = changing(before, withRemote("127.0.0.2").param("far", "reconnect_interval", "300s").property("batch-limit",
                "5"));
        String inject = "crm_simulate -x live.xml --op-inject=%s@node1=1 --save-input live.xml; ";
        run(cluster, 1, "started; settle; " + inject.formatted("far_monitor_30000") + "export FENCED=far; " + UNFENCEABLE
                + BUILD_AND_PUSH);

        assertThat(run(cluster, 0, "FENCED=far " + VERIFY).output()).contains("= resource far waits for its reconnect_interval");
        assertThat(run(cluster, 1, "FROZEN=yes " + VERIFY).error()).contains("! resource far has failed");
        run(cluster, 1, inject.formatted("far_start_0") + "FROZEN=yes FENCED=far " + VERIFY);
    }

    @Test
    void pushRefusesWhileAnEarlierFunctionIsSkipped() throws IOException {
        ClusterOnAFile cluster = changing(Designs.cluster().named("lab").nodes(3).links(1).property("batch-limit", "5"),
                Designs.cluster().named("lab").nodes(2).links(1));

        assertThat(run(cluster, 1, PUSH).error()).contains("corosync has not finished");
        assertThat(cluster.cib()).contains("batch-limit");
    }

    @Test
    void aPlanAnnouncesOnlyOneFencingOfANode() throws IOException {
        RunnerFiles.copyPythonTo(folder);
        String event = "<fence_event target='far' action='reboot' status='%s' completed='%d'/>";
        String repaired = event.formatted("failed", 1) + event.formatted("success", 2);
        Files.writeString(folder.resolve("announced"), "fence far");
        Files.writeString(folder.resolve("before.xml"), "<crm_mon/>");
        Files.writeString(folder.resolve("once.xml"), "<crm_mon>%s</crm_mon>".formatted(repaired));
        Files.writeString(folder.resolve("twice.xml"), "<crm_mon>%s</crm_mon>".formatted(repaired + event.formatted("success", 3)));

        assertThat(fenced("once.xml")).doesNotContain("!");
        assertThat(fenced("twice.xml")).contains("! node far was fenced");
    }

    @Test
    void verifyFailsOnlyForAServiceWhoseStopWasNotAnnounced() throws IOException {
        ClusterOnAFile cluster = changing(cluster().location("mail", "node1", "-INFINITY").location("mail", "node2", "-INFINITY"));
        Outcome pushed = cluster.run(PUSH);
        Outcome asPlanned = cluster.run("bash change.bash verify");
        Outcome failed = cluster.run("""
                crm_attribute --node node1 --name standby --update on; crm_attribute --node node2 --name standby --update on
                bash change.bash verify""");

        assertThat(pushed.output()).as(pushed.said()).containsPattern("bash .*change.bash.* verify");
        assertThat(asPlanned.exit()).as(asPlanned.said()).isZero();
        assertThat(asPlanned.output()).contains("= resource mail is not running, as the plan announced");
        assertThat(failed.exit()).as(failed.said()).isEqualTo(1);
        assertThat(failed.error()).contains("! resource web is not running").doesNotContain("! resource mail");
    }

    @Test
    void verifyFailsUntilEachFunctionHasFinished() throws IOException {
        Outcome outcome = changing(cluster().property("batch-limit", "5")).run("started; bash change.bash build; bash change.bash verify");

        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.error()).contains("push has not finished");
    }

    @Test
    void pushFailsIfANewServiceDoesNotStart() throws IOException {
        ClusterOnAFile cluster = changing(cluster().resource("cache", "ocf:pacemaker:Dummy").location("cache", "node1", "-INFINITY")
                .location("cache", "node2", "-INFINITY"));

        Outcome pushed = cluster.run(PUSH);

        assertThat(pushed.exit()).as(pushed.said()).isEqualTo(1);
        assertThat(pushed.error()).contains("! resource cache is not running", "To roll back");
        assertThat(cluster.run("bash change.bash verify").exit()).isEqualTo(1);
    }

    @Test
    void aRunThatStopsEarlyReportsFencingOrThatItIsUnknown() throws IOException {
        ClusterOnAFile cluster = changing(cluster().property("batch-limit", "5"));

        assertThat(cluster.run("export UNSTABLE=yes FENCED=node2; " + PUSH).error()).contains("node node2 was fenced during this run");

        Files.delete(folder.resolve("calls"));
        assertThat(changing(cluster().property("batch-limit", "5")).run("""
                echo '! grep -q cib-push "$CALLS" && exec crm_mon "$@"' | stand_in crm_mon
                """ + PUSH).error()).contains("status cannot be read", "pcs stonith history");
    }

    @Test
    void aGuestNodeCountsAsFencedOnlyIfItsVmHasRestarted() throws IOException {
        RunnerFiles.copyPythonTo(folder);
        String failure = "<failure op_key='inner_start_0' node='node1' exitstatus='error' last-rc-change='now'/>";
        Files.writeString(folder.resolve("before.xml"), status(7, ""));
        Files.writeString(folder.resolve("reconnected.xml"), status(7, failure));
        Files.writeString(folder.resolve("restarted.xml"), status(12, failure));

        assertThat(fenced("reconnected.xml")).isEmpty();
        assertThat(fenced("restarted.xml")).contains("node inner was fenced");
    }

    @Test
    void aGuestNodeCountsAsFencedIfItsVmRestartsAgainstThePlan() throws IOException {
        RunnerFiles.copyPythonTo(folder);
        Files.writeString(folder.resolve("before.xml"), status(7, ""));
        Files.writeString(folder.resolve("restarted.xml"), status(12, ""));

        Files.writeString(folder.resolve("effects"), "  > Migrate    vm  ( node2 -> node1 )\n");
        assertThat(fenced("restarted.xml")).contains("! node inner was fenced");
        Files.writeString(folder.resolve("effects"), "  > Move    vm  ( node2 -> node1 )\n");
        assertThat(fenced("restarted.xml")).isEmpty();
    }

    @Test
    void pendingActionsStopThePlanAndThePushUntilTheyAreConfirmed() throws IOException {
        ClusterOnAFile cluster = changing(cluster().property("batch-limit", "5"));

        assertThat(run(cluster, 1, "started; PENDING=yes bash change.bash build").error()).contains("Pending actions:", "CONFIRM_PENDING");
        assertThat(run(cluster, 1, "bash change.bash build; PENDING=yes bash change.bash push").error()).contains("Pending actions:");
        assertThat(cluster.cib()).doesNotContain("batch-limit");
        run(cluster, 0, UNFENCEABLE + "bash change.bash push");
    }

    @Test
    void backRevertsOnlyTheSettingsThatThePushHasChanged() throws IOException {
        Designs after = cluster().meta("web", "target-role", "Started").meta("mail", "target-role", "Stopped").property("batch-limit", "5");
        ClusterOnAFile cluster = changing(cluster().meta("web", "target-role", "Started"), after);
        run(cluster, 0, "started; live node standby node1; live resource ban mail node1; settle; " + BUILD_AND_PUSH);

        run(cluster, 0, """
                live resource disable web; live node unstandby node1; live resource clear mail; live node standby node2
                bash change.bash back former-*.xml""");

        assertThat(run(cluster, 0, "crm_mon -1r").output()).contains("Node node2: standby", "Online: [ node1 ]")
                .containsPattern("web.*Stopped \\(disabled\\)").containsPattern("mail.*Started node1");
        assertThat(cluster.cib()).doesNotContain("batch-limit", "cli-ban");
    }

    @Test
    void backWithoutItsListOfSettingsRestoresARemovedResourceAsDisabled() throws IOException {
        ClusterOnAFile cluster = changing(cluster().resource("batch", "ocf:pacemaker:Dummy"), cluster());
        run(cluster, 0, "started; live resource disable batch; live resource ban batch node1; settle; " + BUILD_AND_PUSH);

        run(cluster, 0, "rm former-*.settings; bash change.bash back former-*.xml");

        assertThat(run(cluster, 0, "crm_mon -1r").output()).containsPattern("batch.*Stopped \\(disabled\\)");
        assertThat(cluster.cib()).contains("cli-ban-batch-on-node1");
    }

    @Test
    void backKeepsAMonitorDisabledThatTheClusterStillHasDisabled() throws IOException {
        ClusterOnAFile cluster = changing(cluster().property("batch-limit", "5"));
        run(cluster, 0, "started; live resource op add web monitor interval=77s enabled=false; live resource unmanage web; "
                + BUILD_AND_PUSH);

        run(cluster, 0, "live resource manage web; bash change.bash back former-*.xml");

        assertThat(cluster.cib()).contains("enabled=\"false\"").doesNotContain("is-managed");
    }

    @Test
    void backAsksAtATerminal() throws IOException {
        ClusterOnAFile cluster = changing(cluster().property("batch-limit", "5"));
        run(cluster, 0, "started; " + BUILD_AND_PUSH);
        String back = "python3 %s 'to continue: =>%%s' -- bash change.bash back former-*.xml"
                .formatted(Path.of("src/test/realcluster/terminal").toAbsolutePath());

        assertThat(run(cluster, 1, back.formatted("no")).said()).contains("Apply this plan?");
        assertThat(cluster.cib()).contains("batch-limit");
        run(cluster, 0, back.formatted("remove"));
        assertThat(cluster.cib()).doesNotContain("batch-limit");
    }

    private static String status(int callOfStart, String failures) {
        return """
                <pacemaker-result><nodes><node name='inner' id_as_resource='vm'/></nodes>
                <resources><resource id='vm' active='true'/></resources>
                <node_history><node name='node1'><resource_history id='vm'>
                <operation_history call='%d' task='start' rc='0'/></resource_history></node></node_history>
                <failures>%s</failures></pacemaker-result>""".formatted(callOfStart, failures);
    }

    private String fenced(String status) {
        return RealTool.require("python3").run(folder, "helper.py", "fenced", status, "before.xml").said();
    }
}
