package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;

/// A change script says at its end what is down and what was fenced.
class ChangeVerificationTest {

    private static final String PUSH = "set -e; started; bash change.bash build >/dev/null; bash change.bash push";

    @TempDir
    private Path folder;

    private static Designs cluster() {
        return Designs.cluster().named("lab").nodes(2).fence("f1", "fence_xvm").resource("web", "ocf:pacemaker:Dummy").resource("mail",
                "ocf:pacemaker:Dummy");
    }

    private ClusterOnAFile changing(Designs after) throws IOException {
        return ClusterOnAFile.of(folder, cluster().design(),
                ChangeScript.of(cluster().design(), after.design(), List.of(), ExportOptions.DEFAULT).text());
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
    void pushKeepsItsExitStatusIfANewServiceDoesNotStart() throws IOException {
        ClusterOnAFile cluster = changing(cluster().resource("cache", "ocf:pacemaker:Dummy").location("cache", "node1", "-INFINITY")
                .location("cache", "node2", "-INFINITY"));

        Outcome pushed = cluster.run(PUSH);

        assertThat(pushed.exit()).as(pushed.said()).isZero();
        assertThat(pushed.output()).contains("! resource cache is not running");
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
