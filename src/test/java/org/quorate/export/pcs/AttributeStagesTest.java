package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.PingDesigns.withBan;
import static org.quorate.PingDesigns.withPing;
import static org.quorate.PingDesigns.withRule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.agents.AttributeWriterTable;
import org.quorate.diff.ResourceMove;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.formats.Exporters;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The scripts' stages, judged by crm_simulate, and Quorate's prediction of them. `StagesOnAClusterTest` runs them on a cluster.
class AttributeStagesTest {

    private static final String HOSTS = "10.0.0.1 10.0.0.2";

    @TempDir
    private Path folder;

    /// @param present the attribute that the nodes have before the change, or nothing
    /// @param awaited the attribute that the script waits for, or nothing
    record Change(String name, Designs before, Designs after, String present, String awaited, boolean interrupts) {

        @Override
        public String toString() {
            return name;
        }
    }

    private static Designs plain() {
        return Designs.cluster().nodes(2).property("stonith-enabled", "false").resourceDefault("resource-stickiness", "100")
                .resource("web", "ocf:pacemaker:Dummy");
    }

    private static Designs pinging() {
        return withBan(withPing(plain(), "ping", HOSTS), "web", "pingd");
    }

    private static Designs writing(String agent, String attribute) {
        Designs designs = plain().resource("probe", agent).clone("probe-clone", "probe");
        return withRule(designs, "web", CibRule.of("-INFINITY", NodeExpression.of(attribute, "not_defined")));
    }

    private static Change added(String name, Designs after, String awaited) {
        return new Change(name, plain(), after, "", awaited, false);
    }

    static Stream<Change> changes() {
        Designs otherRule = withRule(plain(), "web", CibRule.of("-INFINITY", NodeExpression.of("#uname", "eq", "node1")));
        return Stream.of(added("ping", pinging(), "pingd"),
                added("ethmonitor", writing("ocf:heartbeat:ethmonitor", "ethmonitor-eth0").param("probe", "interface", "eth0"),
                        "ethmonitor-eth0"),
                added("ifspeed", writing("ocf:pacemaker:ifspeed", "fast").param("probe", "name", "fast"), "fast"),
                added("attribute", writing("ocf:pacemaker:attribute", "opa-probe"), "opa-probe"),
                added("health", writing("ocf:pacemaker:HealthCPU", "#health-cpu"), "#health-cpu"),
                added("unpredictable value", writing("ocf:pacemaker:SysInfo", "ram_free"), "ram_free"),
                added("reader of a new resource", withBan(withPing(plain(), "ping", HOSTS).resource("other"), "other", "pingd"), ""),
                new Change("changed constraint", otherRule, pinging(), "", "pingd", false),
                new Change("standby node", plain().attribute("node2", "standby", "on"), pinging().attribute("node2", "standby", "on"), "",
                        "pingd", false),
                new Change("enabled writer", withPing(plain(), "ping", HOSTS).meta("ping-clone", "target-role", "Stopped"), pinging(), "",
                        "pingd", false),
                new Change("running writer", withPing(plain(), "ping", HOSTS), pinging(), "pingd", "", false),
                new Change("other hosts", pinging(), pinging().param("ping", "host_list", "10.0.0.3"), "pingd", "pingd", false),
                new Change("renamed attribute", pinging(),
                        withBan(withPing(plain(), "ping", HOSTS).param("ping", "name", "up"), "web", "up"),
                        "pingd", "up", false),
                new Change("renamed writer", pinging(), withBan(withPing(plain(), "ping2", HOSTS), "web", "pingd"), "pingd", "pingd",
                        false),
                new Change("removal", pinging(), plain(), "pingd", "", false),
                new Change("removal of the writer alone", pinging(), withBan(plain(), "web", "pingd"), "pingd", "", true),
                new Change("disabled writer", pinging(), pinging().meta("ping-clone", "target-role", "Stopped"), "pingd", "", true),
                new Change("rule keeps the old name", pinging(), pinging().param("ping", "name", "up"), "pingd", "", true),
                new Change("writer avoids the service's node", plain(), pinging().location("ping-clone", "node1", "-INFINITY"), "", "pingd",
                        true));
    }

    private static org.quorate.diff.Comparison compare(Design before, Design after) {
        return org.quorate.diff.Comparison.of(before, after, Optional.empty(), new Checker(RuleCatalogue.standard()));
    }

    private static String withAttribute(String cib, String name, String value) {
        return name.isEmpty() ? cib
                : cib.replaceAll("(<node_state id=\"(\\w+)\"[^>]*?)(/?)>",
                        "$1><transient_attributes id='$2'><instance_attributes id='status-$2'><nvpair id='status-$2-a' name='" + name
                                + "' value='" + value + "'/></instance_attributes></transient_attributes>$3@")
                        .replace("/@", "</node_state>")
                        .replace("</transient_attributes>@", "</transient_attributes>");
    }

    /// Writes old.xml and new.xml, both with the status of the running cluster.
    private void start(Design before, Design after, String attribute) throws IOException {
        RunnerFiles.copyPythonTo(folder);
        String online = OnlineCib.of(new CibExporter().export(before, ExportOptions.DEFAULT).text());
        Files.writeString(folder.resolve("online.xml"), withAttribute(online, attribute, "2"));
        RealTool.require("crm_simulate").run(folder, "-S", "-x", "online.xml", "-O", "old.xml");
        String running = Files.readString(folder.resolve("old.xml"));
        String wanted = OnlineCib.of(new CibExporter().export(after, ExportOptions.DEFAULT).text());
        Files.writeString(folder.resolve("new.xml"),
                wanted.substring(0, wanted.indexOf("<status")) + running.substring(running.indexOf("<status")));
    }

    private Outcome shell(Map<String, String> environment, String commands) {
        return new ScriptRun(folder, commands).run(withPath(environment));
    }

    private static Map<String, String> withPath(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        all.put("PATH", System.getenv("PATH") + ":/usr/sbin");
        return all;
    }

    private String predict(Map<String, String> environment) {
        Outcome outcome = shell(environment, "python3 helper.py predict old.xml new.xml scratch.xml");
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.output();
    }

    @ParameterizedTest
    @MethodSource("changes")
    void theScriptAndThePredictionAgree(Change change) throws IOException {
        start(change.before().design(), change.after().design(), change.present());

        String plan = predict(Map.of());
        org.quorate.diff.Comparison comparison = compare(change.before().design(), change.after().design());
        String header = comparison.script().text().split("\n\n", 2)[0];

        assertThat(Pattern.compile("> \\w+ +web").matcher(plan).find()).as(plan).isEqualTo(change.interrupts());
        assertThat(comparison.moves().stream().map(ResourceMove::resource).anyMatch("web"::equals)).as("%s", comparison.moves())
                .isEqualTo(change.interrupts());
        assertThat(header.lines().toList().get(2).matches("# WARNING: .*web.*")).as(header).isEqualTo(change.interrupts());
        for (String text : List.of(plan, header)) {
            assertThat(text.contains(" has set " + change.awaited())).as(text).isEqualTo(!change.awaited().isEmpty());
        }
    }

    /// The file stands for the cluster after the early stage.
    private Outcome waitWith(String value) throws IOException {
        start(plain().design(), pinging().design(), "");
        shell(Map.of(), "python3 helper.py stages old.xml new.xml; crm_simulate -S -x stage-early.xml -O live.xml");
        String live = Files.readString(folder.resolve("live.xml"));
        assertThat(live).contains("ping-clone").doesNotContain("web-needs");
        Files.writeString(folder.resolve("live.xml"), withAttribute(live, value.isEmpty() ? "" : "pingd", value));
        // No test asks the attribute manager of this machine.
        return shell(Map.of("CIB_file", "live.xml", "ATTRIBUTE_TIMEOUT", "0"),
                "mkdir -p bin; cp /bin/false bin/attrd_updater; PATH=$PWD/bin:$PATH python3 helper.py attributes new.xml");
    }

    @Test
    void theLastStageNeedsAHarmlessValue() throws IOException {
        assertThat(waitWith("2").exit()).isZero();
        Outcome missing = waitWith("");
        Outcome harmful = waitWith("0");

        assertThat(List.of(missing.exit(), harmful.exit())).containsOnly(1);
        assertThat(missing.error()).contains("Not applied: web-needs", "has not set pingd on node1, node2");
        assertThat(harmful.error()).contains("Not applied: web-needs", "Stop web");
    }

    @Test
    void aSecondRunWaitsForTheWriterThatTheFirstHasLeft() throws IOException {
        start(withPing(plain(), "ping", HOSTS).design(), pinging().design(), "");

        assertThat(predict(Map.of())).contains("ping has set pingd").doesNotContain("Stop");
    }

    @Test
    void aProfileCanDescribeTheWriter() throws IOException {
        Design written = writing("ocf:pacemaker:Dummy", "link-a").param("probe", "fake", "a").design();
        Design after = written.withTopology(written.topology().withOwnAgents(Map.of("ocf:pacemaker:Dummy", "sets link-{fake} 1")));
        start(plain().design(), after, "");
        String table = String.join("\n", AttributeWriterTable.own(List.of(after.topology())));

        assertThat(predict(Map.of("OWN_WRITERS", table))).contains("probe has set link-a").doesNotContain("Stop");
        assertThat(new PcsExporter().export(after, ExportOptions.DEFAULT).text()).contains("OWN_WRITERS='" + table + "'");
    }

    @Test
    void offlineWritesTheWholeChangeWithoutWaiting() {
        RealTool.require("cibadmin");
        for (Designs designs : List.of(plain(), pinging())) {
            String script = new PcsExporter().export(designs.design(), ExportOptions.DEFAULT.withBuild("cib")).text();
            Outcome outcome = new ScriptRun(folder, script).run(withPath(Map.of()), "--offline", "cib.xml", "--replace");
            assertThat(outcome.exit()).as(outcome.said()).isZero();
            assertThat(outcome.said()).doesNotContain("Waiting");
        }
        assertThat(folder.resolve("cib.xml")).content().contains("ping-clone", "web-needs");
    }

    @Test
    void exportsWithOnePushStateTheRiskFirst() {
        Design design = pinging().design();
        for (String format : List.of("cib", "crmsh", "ansible")) {
            assertThat(Exporters.named(format).orElseThrow().export(design, ExportOptions.DEFAULT).text().lines().findFirst().orElseThrow())
                    .contains("services can stop", "ping");
        }
        assertThat(new PcsExporter().export(design, ExportOptions.DEFAULT.withSection("constraints")).text())
                .startsWith("# On a running cluster, services can stop");
    }

    @ParameterizedTest
    @CsvSource({"web, false", "web-needs, true", "ping-clone, true"})
    void aSelectionStatesTheRiskOnlyIfItReadsOrWritesTheAttribute(String name, boolean isStated) {
        Design design = pinging().design();
        ExportOptions selection = ExportOptions.DEFAULT.withSelect(List.of(Designs.id(name)));

        for (String format : List.of("cib", "pcs")) {
            String text = Exporters.named(format).orElseThrow().export(design, selection).text();

            assertThat(text.contains("services can stop")).as(text).isEqualTo(isStated);
        }
    }
}
