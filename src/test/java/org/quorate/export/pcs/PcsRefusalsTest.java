package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.ansible.AnsibleExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// Undeclared names are forced, nothing else is, and the export predicts what the real pcs refuses.
class PcsRefusalsTest {
    private static final ExportOptions PLAIN = ExportOptions.DEFAULT.withStyle("plain");
    private static final String DUMMY = "ocf:pacemaker:Dummy";

    @TempDir
    private Path folder;

    private static Designs unfenced() {
        return Designs.cluster().nodes(1).property("stonith-enabled", "false");
    }

    private Outcome build(String script, Path cib) throws IOException {
        return new ScriptRun(folder, script).withPcsLoaded(Map.of(), "build", cib.toString());
    }

    private Path emptyCib() throws IOException {
        return Files.writeString(folder.resolve("empty.xml"), Comparison.withNodes(1));
    }

    @BeforeAll
    static void requireTools() {
        RealTool.require("pcs");
    }

    @Test
    void undeclaredNamesAreForcedAndListedInThePlan() throws IOException, UnusableFileException {
        Design design = DesignFile.read(Path.of("src/test/resources/export/pcs/pcs-refuses.yaml")).design();
        ExportResult result = new PcsExporter().export(design, ExportOptions.DEFAULT);
        List<String> reasons = List.of("app needs --force: ocf:pacemaker:Dummy does not declare the parameter allow-migrate.",
                "db needs --force: ocf:pacemaker:Stateful does not declare the operation reload.");

        Outcome outcome = new ScriptRun(folder, result.text()).withPcsLoaded(Map.of("SECRET_BMC_PASSWORD", "x"), "--offline", "cib.xml");

        assertThat(result.warnings()).isEmpty();
        assertThat(result.text()).contains("    # " + reasons.get(0) + "\n    new --force resource update app allow-migrate=1\n",
                "    # " + reasons.get(1) + "\n    new --force resource op add db reload timeout=20s\n");
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.output()).contains(reasons);
        assertThat(Comparison.built(Files.readString(folder.resolve("cib.xml"))))
                .isEqualTo(Comparison.exported(design, Map.of("bmc-password", "x")));
    }

    @Test
    void everyKindOfResourceTakesUndeclaredNames() throws IOException {
        Design design = unfenced().fence("fence", "fence_ipmilan", "node1").param("fence", "colour", "-red")
                .operation("fence", "monitor", "60s").operation("fence", "reload", "0s", "timeout", "5s").remote("remote1")
                .operation("remote1", "promote", "0s", "timeout", "5s").guest("vm1", "guest1").param("vm1", "colour", "red")
                .resource("web", DUMMY).param("web", "trace_ra", "1").operation("web", "status", "10s")
                .operation("web", "validate-all", "0s", "timeout", "5s").design();
        ExportResult result = new PcsExporter().export(design, PLAIN);

        Outcome outcome = build(result.text(), emptyCib());

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(result.text().lines().filter(line -> line.contains("pcs -f new.xml --force"))).hasSize(6)
                .noneMatch(line -> line.contains("trace_ra"));
        assertThat(Comparison.built(Files.readString(folder.resolve("new.xml")))).isEqualTo(Comparison.exported(design, Map.of()));
    }

    @Test
    void aChangeScriptForcesOnlyTheNewUndeclaredParameter() throws IOException {
        Design before = unfenced().resource("web", DUMMY).param("web", "old", "1").design();
        Design after =
                unfenced().resource("web", DUMMY).param("web", "old", "2").param("web", "fake", "x").param("web", "young", "3").design();
        assertThat(build(new PcsExporter().export(before, PLAIN).text(), emptyCib()).exit()).isZero();
        String script = ChangeScript.of(before, after, List.of(), ExportOptions.DEFAULT).text();

        Outcome outcome = build(script, Files.copy(folder.resolve("new.xml"), folder.resolve("first.xml")));

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(script).contains("new resource update web old=2 fake=x\n", "new --force resource update web young=3\n");
        assertThat(Comparison.built(Files.readString(folder.resolve("new.xml")))).isEqualTo(Comparison.exported(after, Map.of()));
    }

    @Test
    void aChangeScriptForcesOnlyTheUndeclaredOperations() throws IOException {
        Design before = unfenced().resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "ip", "192.0.2.1").operation("ip", "monitor", "10s")
                .operation("ip", "reload", "0s", "timeout", "20s").design();
        Design after = unfenced().resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "ip", "192.0.2.1").operation("ip", "monitor", "20s")
                .operation("ip", "reload", "0s", "timeout", "40s").operation("ip", "notify", "0s", "timeout", "5s").design();
        assertThat(build(new PcsExporter().export(before, PLAIN).text(), emptyCib()).exit()).isZero();
        String script = ChangeScript.of(before, after, List.of(), ExportOptions.DEFAULT).text();

        Outcome outcome = build(script, Files.copy(folder.resolve("new.xml"), folder.resolve("first.xml")));

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(script).contains("new resource update ip op monitor interval=20s\n",
                "new --force resource update ip op reload timeout=40s\n", "new --force resource update ip op notify timeout=5s\n");
        assertThat(Comparison.built(Files.readString(folder.resolve("new.xml")))).isEqualTo(Comparison.exported(after, Map.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.12 | knet_ping_interval: 199, knet_ping_timeout: 200  | ping_interval is 199; expected at least 200
            0.12 | knet_ping_interval: 1000, knet_ping_timeout: 100 | ping_timeout is 100; expected at least 200
            0.11 | knet_ping_interval: 100                          | set both ping_interval and ping_timeout
            0.11 | knet_transport: tcp                              | transport is tcp; expected one of sctp, udp
            0.11 | mcastport: 0, knet_link_priority: 255            | mcastport is 0; expected a port
            0.11 | ttl: 2                                           | ttl does not apply to the transport knet
            """)
    void aRefusedLinkOptionIsPredicted(String pcs, String options, String problem) throws UnusableFileException {
        String text = """
                quorate: 7
                design: {pcs: "%s"}
                cluster:
                  name: ash
                  corosync: {links: [{number: 0, options: {%s}}]}
                  nodes: [{node: ash1..ash2, addresses: ["192.0.2.{n}"]}]
                """;
        Design design = DesignText.parse("ash.yaml", text.formatted(pcs, options)).design();
        Design before = DesignText.parse("ash.yaml", text.formatted(pcs, "")).design();
        String warning = "pcs will refuse Corosync link 0: " + problem;

        assertThat(new PcsExporter().export(design, PLAIN).warnings()).singleElement().asString().startsWith(warning);
        assertThat(new AnsibleExporter().export(design, ExportOptions.DEFAULT).warnings()).singleElement().asString().startsWith(warning);
        assertThat(ChangeScript.of(before, design, List.of(), ExportOptions.DEFAULT).text()).contains(warning);
        assertThat(ChangeScript.of(design, design, List.of(), ExportOptions.DEFAULT).text()).doesNotContain(warning);
    }

    static Stream<Arguments> refused() {
        return Stream.of(
                arguments("ip: ocf:heartbeat:IPaddr2 requires the parameter ip.", "required resource option 'ip' is missing",
                        unfenced().resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "address", "192.0.2.1")),
                arguments("fence: stonith:fence_virsh requires the parameter username.", "'username'",
                        unfenced().fence("fence", "fence_virsh").param("fence", "ip", "192.0.2.1").param("fence", "user", "root")),
                arguments("fence: the parameter action is deprecated", "'action'",
                        unfenced().fence("fence", "fence_ipmilan").param("fence", "action", "off").param("fence", "colour", "red")),
                arguments("b: the parameter state must be unique, and a has the same value.", "not unique",
                        unfenced().resource("a", DUMMY).param("a", "state", "/run/x").resource("b", DUMMY).param("b", "state", "/run/x")
                                .param("b", "colour", "red")),
                arguments("web: on-fail of the operation monitor is panic", "'panic' is not a valid on-fail value",
                        unfenced().resource("web", DUMMY).operation("web", "monitor", "10s", "on-fail", "panic")),
                arguments("web: on-fail of the operation promote is panic", "Unable to update cib",
                        unfenced().resource("web", DUMMY).operation("web", "promote", "0s", "on-fail", "panic")),
                arguments("all: ocf:pacemaker:Dummy does not support promotable=true.", "'promotable'",
                        unfenced().resource("web", DUMMY).operation("web", "monitor", "10s").clone("all", "web")
                                .meta("all", "promotable", "true")),
                arguments("vm1: remote-port is 70000", "'70000' is not a valid remote-port value",
                        unfenced().guest("vm1", "guest1").meta("vm1", "remote-port", "70000")),
                arguments("vm1: the guest node vm1 has the name of a resource", "'vm1' already exists", unfenced().guest("vm1", "vm1")),
                arguments("vm1: the guest node web has the name of a resource", "'web' already exists",
                        unfenced().guest("vm1", "web").resource("web", DUMMY).operation("web", "monitor", "10s")),
                arguments("the cluster properties: stonith-timeout is 500ms", "'500ms' is not a valid stonith-timeout value",
                        unfenced().property("stonith-timeout", "500ms")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refused")
    void anythingElseIsPredictedAndNotForced(String warning, String errorOfPcs, Designs designs) throws IOException {
        ExportResult result = new PcsExporter().export(designs.design(), PLAIN);

        Outcome outcome = build(result.text(), emptyCib());

        assertThat(result.warnings()).singleElement().asString().startsWith("pcs will refuse " + warning);
        assertThat(result.text()).contains("#   - pcs will refuse " + warning);
        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.said()).contains(errorOfPcs);
    }

    @Test
    void nothingIsClaimedOfAnAgentOutsideTheCatalogue() {
        Design design =
                unfenced().resource("odd", "ocf:nowhere:Odd").param("odd", "colour", "red").operation("odd", "dance", "0s").design();
        ExportResult result = new PcsExporter().export(design, PLAIN);

        assertThat(result.warnings()).isEmpty();
        assertThat(result.text().replace(ScriptSnippet.read("pcs/missing-agents.bash"), "")).doesNotContain("--force");
    }
}
