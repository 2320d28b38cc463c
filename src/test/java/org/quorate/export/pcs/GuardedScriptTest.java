package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.finding.LeftOut;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Info;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;
import org.quorate.model.Unmodelled;

/// The guarded script as text, and what the real bash makes of it without pcs.
class GuardedScriptTest {
    static final String EVIL = "$(touch hacked)`touch hacked`'\"\\;\n# rm -rf ~\u001b]0;x\u0007\u202e";

    @TempDir
    Path folder;

    static Designs small() {
        return Designs.cluster().named("small").nodes(2).links(1).property("stonith-timeout", "60s").fenceEach()
                .remote("remote1").guest("vm1", "guest1").resource("web").location("web", "guest1", "INFINITY");
    }

    static Design hostile() {
        Design design = Designs.cluster().named("-x' $(touch hacked)").nodes(2)
                .change(ClusterNode.class, "node1", node -> Components.with(node, "name", "--force"))
                .change(ClusterNode.class, "node2", node -> Components.with(node, "name", "n'2")).links(1)
                .resource("web").param("web", "fake", EVIL).meta("web", "target-role", "- -x")
                .location("web", "n", "5").change(LocationConstraint.class, "loc-web-n", each -> each
                        .withPlace(new LocationConstraint.OnNode("n'2;touch hacked", new Score("5"))))
                .with(new Unmodelled(Designs.id("x"), "x", "tags", "<tag id=\"x'$(touch hacked)\"/>")).attribute("n'2", "a b", EVIL).design();
        return design.withInfo(new Info(EVIL, "", EVIL, "", List.of(), Optional.empty(), Optional.empty()));
    }

    private static ExportResult export(Design design, String... findings) {
        return new PcsExporter().export(design, ExportOptions.DEFAULT.withFindings(List.of(findings)));
    }

    private ScriptRun script(Design design) {
        return new ScriptRun(folder, export(design).text());
    }

    @Test
    void saysTheDesignInTheExpectedWords() throws IOException {
        String text = export(small().design(), "FEN-01: node1 has no fence device.").text();
        Golden.assertEqual("small.bash", text.substring(0, text.indexOf("\n# ---")).replaceAll("(last|-n) \\d+", "$1 N").replace(Runner.checksum(), "SUM"));
    }

    @Test
    void whatNeedsNoReviewIsKnownByTheChecksumInTheHead() {
        List<String> sums = Stream.of(small().design(), small().named("other").resource("more").design(), hostile(), Design.EMPTY).map(design -> {
            String text = export(design).text();
            Matcher head = Pattern.compile("(tail -n \\d+) THIS-FILE \\| sha256sum\n# +(\\w{64})").matcher(text);
            assertThat(head.find()).isTrue();
            new ScriptRun(folder, text);
            assertThat(RealTool.require("bash").run(folder, "-c", head.group(1) + " script.bash").output()).startsWith("# -----");
            assertThat(RealTool.require("bash").run(folder, "-c", head.group(1) + " script.bash | sha256sum").output()).startsWith(head.group(2));
            return head.group(2);
        }).toList();

        assertThat(sums).containsOnly(Runner.checksum());
    }

    @Test
    void aHostStaysOnOneLineWithItsAddress() {
        assertThat(export(Designs.cluster().named("c").nodes(16).links(1).design()).text()).doesNotContainPattern("node\\d+ \\\\\n");
    }

    @Test
    void isTheSameEachTime() {
        assertThat(export(small().design())).isEqualTo(export(small().design()));
    }

    @Test
    void leadsFromLinesToElementsAndBack() {
        ExportResult result = export(small().design());
        List<String> lines = result.text().lines().toList();

        List<String> web = result.origins().stream().filter(origin -> origin.elements().contains(Designs.id("web")))
                .flatMap(origin -> lines.subList(origin.firstLine() - 1, origin.lastLine()).stream()).toList();

        assertThat(web).containsExactly("    new resource create --no-default-ops web ocf:heartbeat:Dummy", "    new resource op remove web monitor");
        assertThat(result.origins()).allSatisfy(origin -> assertThat(origin.firstLine()).isLessThanOrEqualTo(origin.lastLine()));
    }

    @Test
    void passesShellcheck() throws IOException {
        RealTool shellcheck = RealTool.require("shellcheck");
        for (Design design : List.of(small().design(), hostile(), Design.EMPTY)) {
            Files.writeString(folder.resolve("script.bash"), export(design).text());
            assertThat(shellcheck.run(folder, "script.bash").said()).isEmpty();
        }
    }

    @Test
    void aDryRunPrintsAndRunsNothing() {
        Outcome outcome = script(small().design()).run(Map.of("PATH", "/nowhere"), "--dry-run");

        assertThat(outcome.error()).isEmpty();
        assertThat(outcome.exit()).isZero();
        assertThat(outcome.output()).contains("pcs host auth -u hacluster node1", "# Fence devices",
                "pcs cluster setup small node1 addr=10.0.0.1 node2 addr=10.0.0.2 transport knet",
                "pcs -f new.xml cluster node add-remote --no-default-ops remote1 10.9.0.10", "pcs cluster cib-push").doesNotContain("two_node");
    }

    @Test
    void explainsItself() {
        Outcome outcome = script(small().design()).run(Map.of(), "--help");

        assertThat(outcome.exit()).isZero();
        assertThat(outcome.output()).contains("--plan", "--yes=CODE", "--replace", "--offline", "--keys-in-place", "--phase", "--check", "--dry-run", "SECRET_BMC",
                "auth setup keys configure verify");
    }

    @Test
    void refusesAWrongCommandLine() {
        ScriptRun script = script(Designs.cluster().nodes(1).design());

        assertThat(script.run(Map.of(), "--phase").exit()).isEqualTo(2);
        assertThat(script.run(Map.of(), "--nonsense").error()).contains("Unknown argument: --nonsense");
        assertThat(script.run(Map.of(), "--phase", "sleep").error()).contains("This script has no phase sleep");
        assertThat(script.run(Map.of(), "--phase", "setup").error()).contains("This script has no phase setup");
        assertThat(script.run(Map.of(), "--check", "--dry-run").exit()).isEqualTo(2);
        assertThat(script.run(Map.of(), "--offline", "x", "--phase", "verify").error()).contains("only the configure phase");
    }

    @Test
    void stopsBeforeItsFirstStepWithoutASecret() {
        RealTool.require("pcs");
        Outcome outcome = script(small().design()).run(Map.of(), "--offline", "cib.xml");

        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.error()).contains("Nothing has been changed, because:", "  - SECRET_BMC is not set, and there is no terminal to ask.");
        assertThat(folder.resolve("cib.xml")).doesNotExist();
    }

    @Test
    void checksPreconditionsAndChangesNothing() {
        RealTool.require("pcs");
        Outcome good = script(small().design()).run(Map.of("SECRET_BMC", "x"), "--check", "--offline", "cib.xml");
        assertThat(good.exit()).as(good.said()).isZero();
        assertThat(good.output()).contains("All checks passed");
        assertThat(folder.resolve("cib.xml")).doesNotExist();

        Outcome bad = script(small().design()).run(Map.of("SECRET_BMC", "QUORATE-SECRET(x)"), "--check", "--offline", "cib.xml");
        assertThat(bad.exit()).isEqualTo(1);
        assertThat(bad.error()).contains("placeholder");
    }

    @Test
    void hostileNamesStayData() throws IOException {
        ScriptRun script = script(hostile());

        Outcome outcome = script.run(Map.of(), "--dry-run");
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(script.run(Map.of(), "--help").exit()).isZero();

        assertThat(folder.resolve("hacked")).doesNotExist();
        assertThat(Files.readString(script.script())).doesNotContain("\u001b", "\u202e");
    }

    @Test
    void twoSecretsNeverShareAVariable() {
        Design design = small().param("fence-node1", "a", "QUORATE-SECRET(a.b)").param("fence-node1", "b", "x=QUORATE-SECRET(a-b);y").design();

        assertThat(export(design).text()).contains("SECRETS=(SECRET_A_B SECRET_A_B_2 SECRET_BMC)", "a=\"$SECRET_A_B_2\"", "b=x=\"$SECRET_A_B\"';y'");
    }

    @Test
    void tellsWhatItCannotSay() {
        Design design = Designs.cluster().named("c").nodes(3).links(1).votes("node2", 2).totem("rrp_mode", "passive").quorum("two_node", "1")
                .property("dc-version", "2.1").resource("web").param("web", "text", "two\nlines").design();

        assertThat(export(design).leftOut()).extracting(LeftOut::message).contains(
                "The 2 votes of node2: pcs cannot set node votes.",
                "The option rrp_mode=passive in the Corosync section totem: pcs cannot set it.",
                "The option two_node=1 in the Corosync section quorum: pcs cannot set it.",
                "Line breaks and tabs in values of web: Pacemaker's tools do not keep them.",
                "The cluster property dc-version: the cluster sets it automatically.");
        assertThat(export(design).text()).contains("#   - The 2 votes of node2").doesNotContain("dc-version=", " quorum two_node")
                .contains("MANUAL_OPTIONS=('node node2 quorum_votes=2' 'totem rrp_mode=passive' 'quorum two_node=1')");
    }

    @Test
    void namesTheQuorumDeviceThatGoesWithTheSetup() {
        assertThat(export(Designs.cluster().named("c").nodes(2).qdevice("ffsplit").design()).leftOut()).extracting(LeftOut::message)
                .anyMatch(message -> message.startsWith("Quorum device"));
    }

    @Test
    void hasNoSetupWithoutAddresses() {
        ExportResult result = export(Designs.cluster().named("c").nodes(2).design());

        assertThat(result.text()).contains("PHASES=(configure verify)").doesNotContain("\nform() {");
        assertThat(result.leftOut()).extracting(LeftOut::message).anyMatch(message -> message.startsWith("Cluster setup. The script only configures") && message.contains("give node1"));
    }

    @Test
    void setsUpLinksQuorumDeviceAndSbd() {
        Design design = Designs.cluster().named("c").nodes(2).links(2).totem("token", "5000").totem("crypto_cipher", "aes256").quorum("wait_for_all", "1")
                .qdevice("ffsplit").property("stonith-watchdog-timeout", "20s").sbd("/dev/disk/by-id/a").cluster(cluster -> cluster.withSbd(cluster.sbd().map(sbd ->
                        sbd.withOptions(Map.of("SBD_WATCHDOG_TIMEOUT", "10"))))).design();

        assertThat(export(design).text()).contains("pcs host auth -u hacluster node1 addr=10.0.0.1 node2 addr=10.0.0.2 qnetd.example\n", """
                form() {
                    pcs cluster setup c \\
                        node1 addr=10.0.0.1 addr=10.1.0.1 \\
                        node2 addr=10.0.0.2 addr=10.1.0.2 \\
                        transport knet crypto cipher=aes256 totem token=5000 quorum wait_for_all=1
                    pcs quorum device add model net algorithm=ffsplit host=qnetd.example
                    sbd -d /dev/disk/by-id/a dump >/dev/null 2>&1 || pcs --force -- stonith sbd device setup device=/dev/disk/by-id/a
                    pcs stonith sbd enable device=/dev/disk/by-id/a SBD_WATCHDOG_TIMEOUT=10
                    pcs cluster enable --all
                    pcs cluster start --all --wait=180
                }
                """);
    }

    @Test
    void givesTheCommandsOfASectionOrOfElements() {
        PcsExporter exporter = new PcsExporter();

        assertThat(exporter.export(small().design(), ExportOptions.DEFAULT.withSection("constraints")).text())
                .contains("\n    pcs -f work.xml constraint location add loc-web-guest1 web guest1 INFINITY\nfi\n)\n").doesNotContain("create");
        assertThat(exporter.export(small().design(), ExportOptions.DEFAULT.withSelect(List.of(Designs.id("web")))).text())
                .contains("then\n    pcs -f work.xml resource create --no-default-ops web ocf:heartbeat:Dummy\n"
                        + "    pcs -f work.xml resource op remove web monitor\nfi\n)\n")
                .doesNotContain("vm1");
        assertThatIllegalArgumentException().isThrownBy(() -> exporter.export(small().design(), ExportOptions.DEFAULT.withSection("moon")))
                .withMessageContaining("the section moon. Use one of: crm_config, resources, constraints");
    }

    @Test
    void knowsItsTargetsAndStyles() {
        Design design = Designs.cluster().nodes(1).design();
        PcsExporter exporter = new PcsExporter();

        assertThat(exporter.export(design, ExportOptions.DEFAULT.withTarget("pcs-0.11")).text()).startsWith("#!/usr/bin/env bash\n");
        assertThatIllegalArgumentException().isThrownBy(() -> exporter.export(design, ExportOptions.DEFAULT.withTarget("pcs-9"))).withMessageContaining("pcs-0.11");
        assertThatIllegalArgumentException().isThrownBy(() -> exporter.export(design, ExportOptions.DEFAULT.withStyle("baroque")))
                .withMessage("The pcs script style baroque does not exist. Use guarded or plain");
    }
}
