package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.PingDesigns.withBan;
import static org.quorate.PingDesigns.withPing;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

/// Both scripts add, change and remove a ping clone and its ban on a real cluster. The service's operation history proves that it never
/// stops: any stop, restart or move gives it a new call id.
@Tag("realcluster")
@Tag("full")
class StagesOnAClusterTest {
    private static final String SPECIFICATION = """
            {"cluster_name": "stages", "networks": [{"cidr": "10.86.0.0/24", "gateway": "10.86.0.1", "nic": "eth0"}],
             "nodes": [{"name": "elm1", "addrs": ["10.86.0.11"]}, {"name": "elm2", "addrs": ["10.86.0.12"]}]}
            """;
    private static final String REACHABLE = "10.86.0.11 10.86.0.12";
    private static final String UNREACHABLE = "10.86.0.99";

    @TempDir
    private Path folder;

    private RealCluster cluster;
    private String history = "";

    private static Designs plain() {
        return Designs.cluster().named("stages").node("elm1").node("elm2").property("stonith-enabled", "false")
                .resourceDefault("resource-stickiness", "100").resource("web", "ocf:pacemaker:Dummy");
    }

    private static Design pinging(String resource, String hosts, String attribute) {
        return withBan(withPing(plain(), resource, hosts).param(resource, "name", attribute), "web", attribute).design();
    }

    private Outcome run(String command) {
        return cluster.run("elm1", Map.of(), "sh", "-ec", "cd /root; " + command);
    }

    private String done(String command) {
        Outcome outcome = run(command);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.said();
    }

    private static String found(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as(text).isTrue();
        return matcher.group(1);
    }

    private String history() {
        return done("crm_resource --wait; cibadmin --query --xpath \"//lrm_resource[@id='web']\" | grep -o ' call-id=\"[0-9]*\"'");
    }

    /// Returns the configuration.
    private String assertUndisturbed() {
        assertThat(history()).isEqualTo(history);
        return done("cibadmin --query -o configuration");
    }

    private Outcome approve(String options) {
        String plan = run("bash guarded.bash --plan " + options).said();
        assertThat(plan).doesNotContainPattern("> \\w+ +web");
        return run("bash guarded.bash " + options + " --yes=" + found("Code of this plan: (\\w+)", plan));
    }

    private Outcome deploy(Design design) {
        cluster.write("elm1", "/root/guarded.bash", new PcsExporter().export(design, ExportOptions.DEFAULT.withBuild("cib")).text());
        return approve("");
    }

    private Outcome change(Design before, Design after, String variables) {
        cluster.write("elm1", "/root/change.bash",
                ChangeScript.of(before, after, Differences.between(before, after), ExportOptions.DEFAULT).text());
        assertThat(done("bash change.bash build")).doesNotContainPattern("> \\w+ +web");
        return run(variables + " bash change.bash push");
    }

    private void assertApplied(Outcome outcome, String attribute) {
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(assertUndisturbed()).contains("attribute=\"" + attribute + "\"").doesNotContain("held");
    }

    private void assertRemoved(Outcome outcome) {
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(assertUndisturbed()).doesNotContain("ping", "web-needs", "held");
    }

    private void assertRefused(Outcome outcome, String reason) {
        assertThat(outcome.exit()).as(outcome.said()).isOne();
        assertThat(outcome.error()).contains("Not applied: web-needs", reason);
        assertThat(assertUndisturbed()).contains("ping-clone").doesNotContain("web-needs");
    }

    private void guardedScript() {
        Outcome refused = deploy(pinging("ping", UNREACHABLE, "pingd"));
        assertRefused(refused, "Stop web");
        assertRemoved(approve(found("(--back \\S+)", refused.said())));

        Outcome added = deploy(pinging("ping", REACHABLE, "pingd"));
        assertApplied(added, "pingd");
        assertApplied(deploy(pinging("ping", REACHABLE, "gateway")), "gateway");
        assertRemoved(approve(found("(--back \\S+)", added.said())));
    }

    private void changeScript() {
        Design plain = plain().design();
        Design pinging = pinging("ping", REACHABLE, "pingd");
        Design unstartable =
                withBan(withPing(plain(), "ping", REACHABLE).param("ping", "failure_score", "5000"), "web", "pingd").design();
        Outcome refused = change(plain, unstartable, "ATTRIBUTE_TIMEOUT=3");
        assertRefused(refused, "pingd is not set");
        assertRemoved(run("bash change.bash " + found("(back '\\S+)", refused.said())));
        done("crm_resource --wait; crm_resource --cleanup");

        assertApplied(change(plain, pinging, ""), "pingd");
        Design replaced = pinging("ping2", "10.86.0.11", "pingd");
        assertApplied(change(pinging, replaced, ""), "pingd");
        Outcome removed = change(replaced, plain, "");
        assertRemoved(removed);
        assertApplied(run("bash change.bash " + found("(back '\\S+)", removed.said())), "pingd");
    }

    @Test
    void noStageInterruptsTheService() {
        try (RealCluster running = RealCluster.up(folder, SPECIFICATION)) {
            cluster = running;
            cluster.write("elm1", "/root/guarded.bash", new PcsExporter().export(plain().design(), ExportOptions.DEFAULT).text());
            done("bash guarded.bash --replace");
            history = history();

            guardedScript();
            changeScript();

            assertThat(cluster.status()).containsPattern("<resource id=\"web\"[^>]* active=\"true\"");
        }
    }
}
