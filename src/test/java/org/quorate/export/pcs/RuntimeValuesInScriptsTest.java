package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.RuntimeCases.DRBD_CONSTRAINT;
import static org.quorate.RuntimeCases.path;
import static org.quorate.RuntimeCases.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.RuntimeCases;
import org.quorate.cli.Answer;

/// Scripts keep what agents have written, and do not restore what agents have removed. Real pcs works on the file `live.xml`.
class RuntimeValuesInScriptsTest {

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private String live() throws IOException {
        return Files.readString(folder.resolve("live.xml"));
    }

    private String guarded(String design, String build, String... options) throws IOException {
        String script = Answer.to("export", design, "--format", "pcs", "--build", build, "--target", "pcs-0.11").out();
        Map<String, String> secrets = new HashMap<>();
        Pattern.compile("SECRET_\\w+").matcher(script).results().forEach(found -> secrets.put(found.group(), "x"));
        Outcome outcome = new ScriptRun(folder, script).withPcsLoaded(secrets,
                Stream.concat(Stream.of("--offline", "live.xml"), Stream.of(options)).toArray(String[]::new));
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.output();
    }

    @BeforeAll
    static void requireTools() {
        RealTool.require("pcs");
    }

    @ParameterizedTest
    @CsvSource({"paf.yaml, paf-running.xml, pcs", "paf-copied.yaml, paf-running.xml, cib", "drbd.yaml, drbd-fenced.xml, cib"})
    void aRedeploymentHasNothingToDo(String design, String cib, String build) throws IOException {
        file("live.xml", text(cib).replace("\"1001\"", "\"-1000\""));

        assertThat(guarded(path(design), build, "--plan")).contains("Nothing to do");
    }

    @Test
    void neitherACopyNorABackupRestoresARemovedConstraint() throws IOException {
        file("live.xml", RuntimeCases.withoutLocations(text("drbd-fenced.xml")).replace("10.0.0.106", "10.0.0.107"));
        guarded(path("drbd-copied.yaml"), "cib", "--replace");
        assertThat(live()).contains("10.0.0.106").doesNotContain(DRBD_CONSTRAINT);

        guarded(path("drbd.yaml"), "cib", "--replace", "--back", file("saved.xml", text("drbd-fenced.xml").replace(".106", ".108")));
        assertThat(live()).contains("10.0.0.108").doesNotContain(DRBD_CONSTRAINT);
    }

    @Test
    void aRollbackKeepsThePresentScores() throws IOException {
        file("live.xml", text("paf-running.xml").replace("\"1001\"", "\"-1000\"").replace("10.0.0.100", "10.0.0.101"));

        guarded(path("paf.yaml"), "cib", "--replace", "--back", file("saved.xml", text("paf-running.xml")));

        assertThat(live()).contains("10.0.0.100", "\"-1000\"").doesNotContain("\"1001\"");
    }

    @Test
    void aRenameWarnsAndLeavesTheStateForARollback() throws IOException {
        String cib = file("live.xml", text("paf-running.xml"));
        String renamed = file("renamed.yaml", text("paf.yaml").replace("pgsqld", "database"));
        assertThat(Answer.to("diff", cib, renamed).out()).contains("database starts without its").doesNotContain("master-pgsqld");
        file("change.bash", Answer.to("diff", cib, renamed, "--format", "pcs", "--allow-unsafe").out());
        assertThat(folder.resolve("change.bash")).content().contains("database").doesNotContain("master-pgsqld");

        assertThat(guarded(renamed, "cib", "--replace")).contains("! database starts without its");
        assertThat(live()).contains("master-pgsqld", "\"1001\"");

        file("live.xml", live().replaceAll("<nvpair[^>]*\"1001\"[^>]*>", ""));
        guarded(renamed, "cib", "--replace", "--back", file("saved.xml", text("paf-running.xml")));
        assertThat(live()).containsOnlyOnce("\"1001\"").containsOnlyOnce("\"990\"");
    }

    @Test
    void scriptsExplainWhatHappensToABan() throws IOException {
        String ban = "<rsc_location id='cli-ban-pg-ip-on-pg2' rsc='pg-ip' node='pg2' score='-INFINITY'/>";
        String cib = file("live.xml", text("paf-running.xml").replace("</constraints>", ban + "</constraints>"));
        assertThat(guarded(path("paf.yaml"), "cib", "--plan")).contains("pcs resource clear pg-ip pg2");

        file("change.bash", Answer.to("diff", cib, path("paf.yaml"), "--format", "pcs", "--clear-operator-settings").out());
        assertThat(change("build")).containsSubsequence("- constraint cli-ban-pg-ip-on-pg2", "! it was created by");
    }

    @Test
    void anInitialValueIsSetOnce() throws IOException {
        String design = file("design.xml", RuntimeCases.azure("-5"));
        guarded(design, "cib");
        assertThat(live()).doesNotContain("\"-5\"", "azName").contains("name=\"#health-azure\" value=\"0\"");

        file("live.xml", RuntimeCases.azure("-1000000"));
        assertThat(guarded(design, "cib", "--plan")).contains("#health-azure=-1000000", "Nothing to do");
    }

    @Test
    void thePlainScriptRefusesToBuildOnTheRunningCluster() throws IOException {
        RealTool.require("pcs");
        String script = Answer.to("export", path("paf.yaml"), "--format", "pcs", "--style", "plain").out();

        Outcome outcome =
                new ScriptRun(folder, script).run(Map.of("SECRET_BMC_PASSWORD", "x"), "build", file("live.xml", text("paf-running.xml")));

        assertThat(outcome.said()).contains("already exists");
        assertThat(folder.resolve("built")).doesNotExist();
    }

    @Test
    void aRemoteNodeKeepsItsScoreWhenItLosesItsLastAttribute() throws IOException {
        String site = "<nvpair id='site' name='site' value='a'/>";
        String cib = text("paf-running.xml")
                .replace("<resources>", "<resources><primitive id='far' class='ocf' provider='pacemaker' type='remote'/>")
                .replace("</nodes>", """
                        <node id='far' uname='far' type='remote'><instance_attributes id='of-far'>%s
                        <nvpair id='score' name='master-pgsqld' value='970'/></instance_attributes></node></nodes>""".formatted(site));
        file("change.bash", Answer.to("diff", file("live.xml", cib), file("next.xml", cib.replace(site, "")), "--format", "pcs").out());

        change("build");

        assertThat(folder.resolve("new.xml")).content().contains("\"970\"").doesNotContain("\"site\"");
    }

    private String change(String command) throws IOException {
        Outcome outcome = new ClusterOnAFile(folder).run("bash change.bash " + command);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.output();
    }

    private void writeChange(String design, String next) throws IOException {
        file("change.bash", Answer.to("diff", path(design), file("next.yaml", next), "--format", "pcs").out());
    }

    @Test
    void theConstraintFollowsARenamedClone() throws IOException {
        file("live.xml", text("drbd-fenced.xml"));
        // With parameters, the clone is written as XML, so pcs does not need the agent.
        writeChange("drbd.yaml",
                text("drbd.yaml").replace("drbd-clone", "mirror").replace("of: drbd", "of: drbd\n      parameters: {wfc_timeout: 5}"));

        change("build");

        assertThat(folder.resolve("new.xml")).content().contains("id=\"drbd-fence-by-handler-nfs-mirror\"").doesNotContain(DRBD_CONSTRAINT);
        assertThat(Answer.to("diff", path("drbd-fenced.xml"), folder.resolve("next.yaml").toString()).out())
                .contains("+ constraint drbd-fence-by-handler-nfs-mirror");
        assertThat(RealTool.require("shellcheck").run(folder, "change.bash").said()).isEmpty();
    }

    @Test
    void aChangeFromTheClusterKeepsTheConstraint() throws IOException {
        file("live.xml", text("drbd-fenced.xml"));
        writeChange("drbd-fenced.xml", text("drbd.yaml").replace("10.0.0.106", "10.0.0.107"));

        change("build");
        change("push");

        assertThat(live()).contains("10.0.0.107", DRBD_CONSTRAINT);
    }

    @Test
    void agentsMayWriteBetweenBuildPushAndRollback() throws IOException {
        file("live.xml", text("paf-running.xml"));
        writeChange("paf-copied.yaml", text("paf-copied.yaml").replace("10.0.0.100", "10.0.0.101"));

        change("build");
        file("live.xml", live().replace("\"990\"", "\"980\""));
        change("push");
        assertThat(live()).contains("10.0.0.101", "\"980\"");

        file("live.xml", live().replace("\"980\"", "\"-1000\""));
        change("back former-*.xml");
        assertThat(live()).contains("10.0.0.100", "\"-1000\"").doesNotContain("\"980\"");
    }
}
