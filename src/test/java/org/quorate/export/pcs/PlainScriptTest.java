package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.designfile.DesignFile;
import org.quorate.export.ExportOptions;
import org.quorate.export.ansible.AnsibleExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Components;
import org.quorate.model.Design;

/// The plain script: short enough to be read, and pcs builds what the CIB export says.
class PlainScriptTest {
    @TempDir
    Path folder;

    private static String export(Design design) {
        return new PcsExporter().export(design, ExportOptions.DEFAULT.withStyle("plain")).text();
    }

    @Test
    void theWayBackIsSaidBeforeThePushAndOutlivesTheNextBuild() {
        String script = new PcsExporter().export(GuardedScriptTest.small().design(), ExportOptions.DEFAULT.withStyle("plain")).text();
        new ScriptRun(folder, script);

        String said = RealTool.require("bash").run(folder, "-c", """
                echo '[ "$2" != cib ] || echo "at the push" >"$3"' >pcs; chmod +x pcs; export PATH=$PWD:$PATH SECRET_BMC=x
                echo '<node />earlier' >earlier.xml; echo '<node />later' >later.xml
                bash script.bash build earlier.xml; bash script.bash push; bash script.bash build later.xml
                cat before.xml former-*.xml""").output();

        assertThat(said).contains("pcs cluster cib-push former-").endsWith("later\nat the push\n");
    }

    @ParameterizedTest
    @CsvSource({"true, pushed", "false, Not pushed: SBD is not running"})
    void aWatchdogTimeoutIsPushedOnlyWhereSbdRuns(boolean runs, String answer) {
        RealTool.require("pcs");
        new ScriptRun(folder, export(Designs.cluster().nodes(3).property("stonith-watchdog-timeout", "10s").design()));

        String said = RealTool.require("bash").run(folder, "-c", """
                cibadmin --empty >live.xml; CIB_file=live.xml crm_attribute -n have-watchdog -v %s
                pcs() { [[ $2 != cib-push ]] || echo pushed; }; export -f pcs
                bash script.bash build live.xml >/dev/null 2>&1; bash script.bash push 2>&1""".formatted(runs)).output();

        assertThat(said.lines().filter(line -> line.contains("pushed"))).singleElement().asString().startsWith(answer);
    }

    @Test
    void hasPcsCommandsOnly() throws IOException {
        Golden.assertEqual("small-plain.bash", export(GuardedScriptTest.small().design()));
    }

    @ParameterizedTest
    @CsvSource({"two-node-qdevice, 82", "three-node-remotes-guests, 130"})
    void isShort(String sample, int lines) throws IOException, UnusableFileException {
        assertThat(export(DesignFile.read(Path.of("src/test/resources/fixed-designs", sample + ".yaml")).design()).lines()
                .takeWhile(line -> !line.startsWith("# require_")).count()).as("lines before the shared checks").isLessThanOrEqualTo(lines);
    }

    @Test
    void everyHeadWithoutACheckSaysWhereSbdIsSetUpByHand() throws IOException, UnusableFileException {
        Design design = DesignFile.read(Path.of("src/test/resources/fixed-designs/three-node-remotes-guests.yaml")).design();

        assertThat(List.of(export(design), new AnsibleExporter().export(design, ExportOptions.DEFAULT).text()))
                .allMatch(text -> text.contains("watchdog fencing of remote1 and remote2") && text.contains("Enable sbd_remote"));
    }

    @Test
    void passesShellcheck() throws IOException {
        RealTool shellcheck = RealTool.require("shellcheck");
        for (Design design : List.of(GuardedScriptTest.small().design(), GuardedScriptTest.hostile(), Design.EMPTY)) {
            Files.writeString(folder.resolve("script.bash"), export(design));
            assertThat(shellcheck.run(folder, "script.bash").said()).isEmpty();
        }
    }

    @Test
    void explainsItselfAndRunsNothing() {
        Outcome outcome = new ScriptRun(folder, export(GuardedScriptTest.hostile())).run(Map.of());

        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.output()).contains("setup   creates the cluster", "build   builds new.xml", "push    applies new.xml");
        assertThat(folder.resolve("hacked")).doesNotExist();
    }

    @Test
    void buildsFromAnEmptyCibOnAComputerWithoutTheAgents() throws IOException {
        RealTool.require("pcs");
        Design design = Designs.cluster().nodes(2).resource("timetable", "systemd:only-in-a-guest").operation("timetable", "monitor", "60s")
                .resource("shop", "ocf:acme:absent").param("shop", "port", "80").clone("shop-clone", "shop")
                .meta("shop-clone", "promotable", "true").attribute("node1", "room", "a").design();
        Files.writeString(folder.resolve("empty.xml"), Comparison.withNodes(0));

        Outcome outcome = new ScriptRun(folder, export(design)).run(Map.of(), "build", "empty.xml");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.error()).contains("Not installed here, so pcs cannot check it: ocf:acme:absent");
        assertThat(Comparison.built(Files.readString(folder.resolve("new.xml")))).isEqualTo(Comparison.exported(design, Map.of()));
    }

    @Test
    void warnsOfAnotherPcsAndOfTheRemoteNodesThatAFileLacks() throws IOException {
        RealTool.require("pcs");
        Design design = Designs.cluster().nodes(2).links(1).remote("far").design();
        Design forOldPcs = design.withInfo(Components.with(design.info(), "pcs", Optional.of("0.10")));
        Files.writeString(folder.resolve("cib.xml"), Comparison.withNodes(2));

        Outcome outcome = new ScriptRun(folder, export(forOldPcs)).run(Map.of(), "build", "cib.xml");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.error()).contains("Warning: this script is for pcs 0.10.", "new.xml will lack the remote nodes");
    }

    @Test
    void doesNotForceAnInstalledAgent() throws IOException {
        RealTool.require("pcs");
        Design design = Designs.cluster().nodes(2).resource("address", "ocf:heartbeat:IPaddr2").design();
        Files.writeString(folder.resolve("cib.xml"), Comparison.withNodes(2));

        Outcome outcome = new ScriptRun(folder, export(design)).run(Map.of(), "build", "cib.xml");

        assertThat(outcome.exit()).isOne();
        assertThat(outcome.error()).contains("Error: required resource option 'ip' is missing");
        assertThat(folder.resolve("built")).doesNotExist();
    }

    /// Parameters, secrets within longer texts, a resource without a monitor, and XML with a secret where pcs has no words.
    @Test
    void buildsWhatTheCibExportSays() throws IOException {
        RealTool.require("pcs");
        Design design = Designs.cluster().named("lab").nodes(2).property("stonith-enabled", "false").resource("web")
                .param("web", "fake", "$(touch hacked)")
                .resource("db", "ocf:pacemaker:Dummy").operation("db", "start", "0s", "timeout", "90s").operation("db", "monitor", "10s")
                .param("db", "fake", "user=a,password=QUORATE-SECRET(bmc);").group("both", "web", "db").location("both", "node1", "-5")
                .resource("op").param("op", "fake", "QUORATE-SECRET(bmc)").design();
        Files.writeString(folder.resolve("cib.xml"), Comparison.withNodes(2));

        Outcome outcome = new ScriptRun(folder, export(design)).run(Map.of("SECRET_BMC", "s3cret&<\"' `$(x)"), "build", "cib.xml");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(Comparison.built(Files.readString(folder.resolve("new.xml"))))
                .isEqualTo(Comparison.exported(design, Map.of("bmc", "s3cret&<\"' `$(x)")));
        assertThat(folder.resolve("hacked")).doesNotExist();
    }

    @Test
    void resourcesWhoseKindsAlternateShareAHeadingAndKeepTheirOrder() {
        String script = export(Designs.cluster().nodes(2).resource("first").guest("vm1", "guest1").resource("last").design());

        assertThat(script).containsOnlyOnce("# Resources").doesNotContain("# Guest node VMs")
                .containsSubsequence(" first ocf:", " vm1 ocf:", " last ocf:");
        assertThat(export(Designs.cluster().nodes(2).guest("vm1", "guest1").resource("last").design())).contains("# Guest node VMs");
    }
}
