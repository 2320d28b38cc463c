package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.Differences;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.model.Design;

/// A change script on a real cluster in which a VM migrates, operators work, and a service fails.
@Tag("realcluster")
@Tag("full")
class BusyClusterTest {
    private static final String SPECIFICATION = """
            {"cluster_name": "busy", "networks": [{"cidr": "10.91.0.0/24", "gateway": "10.91.0.1", "nic": "eth0"}],
             "nodes": [{"name": "elm1", "addrs": ["10.91.0.11"]}, {"name": "elm2", "addrs": ["10.91.0.12"]}],
             "guests": [{"name": "fir1", "addr": "10.91.0.51", "vm": "vm"}]}
            """;
    /// Lets a migration last until /root/gate gets a line.
    private static final String GATE = """
            mkfifo /root/gate
            sed -i 's|^  migrate_to)|& touch /root/migrating; read _ </root/gate|' /usr/lib/ocf/resource.d/topotest/NsVm""";

    @TempDir
    private Path folder;

    private RealCluster cluster;

    private static Designs designs(String stickiness) {
        return Designs.cluster().named("busy").node("elm1").node("elm2").property("stonith-enabled", "false")
                .resourceDefault("resource-stickiness", stickiness).resource("vm", "ocf:topotest:NsVm")
                .meta("vm", "remote-node", "fir1").meta("vm", "remote-addr", "10.91.0.51").meta("vm", "allow-migrate", "true")
                .operation("vm", "migrate_to", "0s", "timeout", "300s").location("vm", "elm1", "50")
                .resource("web", "ocf:pacemaker:Dummy").confine("web", "fir1").resource("batch", "ocf:pacemaker:Dummy");
    }

    private Outcome run(int exit, String commands) {
        Outcome outcome = cluster.run("elm1", Map.of(), "sh", "-ec", "cd /root; " + commands);
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(exit);
        return outcome;
    }

    private Outcome atTerminal(int exit, String answer, String commands) {
        Outcome outcome = cluster.atTerminal("elm1", List.of(answer), Map.of(), "sh", "-ec", "cd /root; " + commands);
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(exit);
        return outcome;
    }

    private void build(Design before, Design after) {
        cluster.write("elm1", "/root/change.bash",
                ChangeScript.of(before, after, Differences.between(before, after), ExportOptions.DEFAULT).text());
        run(0, "bash change.bash build");
    }

    private String defaults() {
        return run(0, "cibadmin --query -o rsc_defaults").output();
    }

    private void pushWaitsForTheMigration() {
        build(designs("100").design(), designs("200").design());
        run(0, GATE + "; crm_attribute --node elm1 --lifetime reboot --name standby --update on");
        cluster.until("the migration has begun", () -> run(0, "ls").output(), files -> files.contains("migrating"));

        assertThat(run(1, "SETTLE_TIMEOUT=3 bash change.bash push").error()).contains("Pending actions:", "vm_", "CONFIRM_PENDING");
        assertThat(defaults()).contains("\"100\"");

        assertThat(atTerminal(0, "Waiting up to=>!echo >/root/gate", "bash change.bash push").said()).contains("Everything runs.");
        assertThat(defaults()).contains("\"200\"");
        assertThat(cluster.events()).filteredOn(event -> event.contains("fir1") && event.contains("migrate")).hasSize(1);
        assertThat(cluster.status()).containsPattern("(?s)<resource id=\"vm\".{0,300}<node name=\"elm2\"").doesNotContain("<failure ");
    }

    private void backAsksAndKeepsTheSettingsOfOperators() {
        run(0, "pcs resource disable batch; pcs node standby elm1");

        atTerminal(1, "to continue: =>no", "bash change.bash back former-*.xml");
        assertThat(defaults()).contains("\"200\"");
        atTerminal(0, "to continue: =>yes", "bash change.bash back former-*.xml");

        assertThat(defaults()).contains("\"100\"");
        assertThat(cluster.status()).containsPattern("<resource id=\"batch\"[^>]* active=\"false\"");
        assertThat(run(0, "cibadmin --query -o nodes").output()).contains("name=\"standby\" value=\"on\"");
    }

    private void pushFailsForAServiceThatIsDown() {
        build(designs("100").design(), designs("100").param("web", "state", "/missing/web").design());

        assertThat(run(1, "bash change.bash push").error()).contains("! resource web is not running", "To roll back");
    }

    @Test
    void nothingHappensThatThePlanHasNotShown() {
        try (RealCluster running = RealCluster.up("busy", folder, SPECIFICATION)) {
            cluster = running;
            cluster.write("elm1", "/root/guarded.bash", new PcsExporter().export(designs("100").design(), ExportOptions.DEFAULT).text());
            run(0, "bash guarded.bash --replace --keys-in-place");

            pushWaitsForTheMigration();
            backAsksAndKeepsTheSettingsOfOperators();
            pushFailsForAServiceThatIsDown();
        }
    }
}
