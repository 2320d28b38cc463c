package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.PreloadedPcs;
import org.quorate.RealTool;
import org.quorate.export.pcs.OperatorSettings;
import org.quorate.model.Design;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Changes a cluster in which operators have left maintenance mode, a standby node, a disabled service and a ban.
class OperatorSettingsTest {

    private static final Path CASES = Path.of("src/test/resources/cases/changes").toAbsolutePath();
    private static final String CLUSTER = CASES.resolve("operator.xml").toString();
    private static final String DESIGN = CASES.resolve("library.yaml").toString();
    private static final String[] SETTINGS =
            {"name=\"maintenance-mode\"", "name=\"standby\"", "value=\"Stopped\"", "cli-ban-catalog-on-ash"};
    private static final String WIKI = "    - primitive: wiki\n";

    @TempDir
    private Path folder;

    @Test
    void theScriptKeepsThemAndAppliesTheChange() throws IOException {
        String built = built(CLUSTER, script(CLUSTER, changedDesign()));

        assertThat(built).contains(SETTINGS).contains("10.61.0.81");
    }

    @Test
    void theSummaryDoesNotCountThemAsChanges() throws IOException {
        Answer answer = Answer.to("diff", CLUSTER, DESIGN);

        assertThat(answer.code()).isOne();
        assertThat(answer.out()).contains("0 to add, 0 to change, 0 to remove, 4 settings of operators to keep.");
        assertThat(Answer.to("diff", CLUSTER, changedDesign()).out()).contains("0 to add, 1 to change, 0 to remove");
    }

    @Test
    void theCommandsInTheHeaderEndThem() throws IOException {
        StringBuilder commands = new StringBuilder("set -e\ncp \"$2\" new.xml\n");
        for (String line : script(CLUSTER, changedDesign()).lines().filter(each -> each.contains("To end it: ")).toList()) {
            commands.append(line.replaceFirst(".*To end it: pcs", "pcs -f new.xml")).append('\n');
        }

        assertThat(built(CLUSTER, commands.toString())).contains("catalog-on-dune").doesNotContain(SETTINGS);
    }

    @Test
    void aRenamedNodeKeepsItsStandbyAndItsHost() {
        String renamed = folder.resolve("renamed.yaml").toString();
        Answer.to("rename", DESIGN, "dune", "heath", "-o", renamed);

        assertThat(Answer.to("diff", CASES.resolve("remote-in-standby.xml").toString(), renamed).out())
                .containsSubsequence("- node dune", "standby: on", "node heath: standby=on").doesNotContain("Remove host", "authkey");
    }

    @Test
    void anImportNamesTheSettingsThatItCopies() throws IOException {
        Path copy = Files.copy(Path.of(DESIGN), folder.resolve("copy.yaml"));

        assertThat(Answer.to("import", CLUSTER, "-o", copy.toString()).err()).containsSubsequence("setting of operators", "standby=on");
    }

    @Test
    void anOptionClearsThemAndTheHeaderSaysSo() throws IOException {
        String script = script(CLUSTER, DESIGN, "--clear-operator-settings");

        assertThat(script).containsSubsequence("ends these settings", "maintenance-mode=true", "birch: standby=on", "set -euo");
        assertThat(built(CLUSTER, script)).contains("catalog-on-dune").doesNotContain(SETTINGS);
    }

    @Test
    void diffListsThemButPredictsNoAction() throws IOException {
        Answer answer = Answer.to("diff", CLUSTER, DESIGN, "--format", "json");
        JsonNode json = new ObjectMapper().readTree(answer.out());

        assertThat(answer.code()).isEqualTo(1);
        assertThat(json.get("changes")).hasSize(4);
        assertThat(json.get("kept")).hasSize(4);
        assertThat(json.get("resources")).isEmpty();
        assertThat(json.get("consequences")).isEmpty();
        assertThat(Answer.to("diff", CLUSTER, DESIGN).out()).containsSubsequence("leaves alone", "- cluster properties",
                "maintenance-mode: true", "node birch: standby=on. To end it: pcs node unstandby birch").doesNotContain("Changes");
    }

    @Test
    void noScriptIsCreatedIfOnlySettingsDiffer() {
        Answer answer = Answer.to("diff", CLUSTER, DESIGN, "--format", "pcs");

        assertThat(answer.out()).isEmpty();
        assertThat(answer.err()).contains("--clear-operator-settings");
    }

    @Test
    void aValueInTheDesignWins() throws IOException {
        String script = script(CLUSTER, edited(DESIGN, WIKI, WIKI + "      meta: {target-role: Started}\n"));

        assertThat(script).contains("target-role=Started", "unstandby birch").doesNotContain("resource enable wiki");
    }

    @Test
    void betweenTwoDesignsTheHeaderNamesARemovedSetting() throws IOException {
        String script = script(edited(DESIGN, WIKI, WIKI + "      meta: {target-role: Stopped}\n"), DESIGN);

        assertThat(script).containsSubsequence("ends these settings", "resource wiki: target-role=Stopped", "wiki meta target-role=");
    }

    @Test
    void aRemoteNodeStaysInStandbyUnlessItIsRemoved() throws IOException {
        String cluster = CASES.resolve("remote-in-standby.xml").toString();

        assertThat(built(cluster, script(cluster, changedDesign()))).contains("name=\"standby\"", "10.61.0.81");
        assertThat(script(cluster, CASES.resolve("no-remote.yaml").toString()))
                .containsSubsequence("ends these settings", "node dune: standby=on").doesNotContain("operators are kept");
    }

    @Test
    void anUnmanagedResourceKeepsItsPausedMonitors() throws IOException {
        built(CLUSTER, "cp \"$2\" new.xml; pcs -f new.xml resource unmanage catalog-app --monitor");
        String cluster = Files.move(folder.resolve("new.xml"), folder.resolve("unmanaged.xml")).toString();

        assertThat(built(cluster, script(cluster, changedDesign()))).contains("name=\"is-managed\"", "enabled=\"false\"", "10.61.0.81");
    }

    @Test
    void theMembersOfADissolvedGroupStayDisabled() throws IOException {
        String design = """
                quorate: 6
                cluster:
                  name: oak
                  nodes: [{node: oak1..oak2}]
                  resources:
                    - {primitive: a, agent: 'ocf:pacemaker:Dummy'}
                    - {primitive: b, agent: 'ocf:pacemaker:Dummy'}
                    - {primitive: c, agent: 'ocf:pacemaker:Dummy'}
                """;
        String loose = Files.writeString(folder.resolve("loose.yaml"), design).toString();
        String grouped = Files.writeString(folder.resolve("grouped.yaml"), design + "    - {group: g, members: [a, b, c]}").toString();
        Files.writeString(folder.resolve("grouped.xml"), Answer.to("export", grouped, "--format", "cib").out());
        built("grouped.xml", "cp \"$2\" new.xml; pcs -f new.xml resource disable g; pcs -f new.xml resource meta c target-role=Started");
        String cluster = Files.move(folder.resolve("new.xml"), folder.resolve("disabled.xml")).toString();

        for (String before : List.of(grouped, cluster)) {
            assertThat(built(cluster, script(before, loose))).doesNotContain("<group").containsSubsequence("id=\"a\"", "value=\"Stopped\"",
                    "id=\"b\"", "value=\"Stopped\"", "id=\"c\"").containsOnlyOnce("value=\"Started\"")
                    .doesNotContainPattern("(?s)id=\"c\".*value=\"Stopped\"");
        }
        assertThat(Answer.to("diff", cluster, loose).out()).contains("pcs resource enable a", "pcs resource enable b")
                .doesNotContain("pcs resource enable c").doesNotContainPattern("(?mi)^start +[ab] ");
    }

    @Test
    void onlyTheSameUnreadableIntervalIsPaused() {
        Design cluster = Designs.cluster().nodes(1).resource("web").meta("web", "is-managed", "false")
                .operation("web", "monitor", "often", "enabled", "false").operation("web", "monitor", "rarely").design();
        Design design = Designs.cluster().nodes(1).resource("web").operation("web", "monitor", "often")
                .operation("web", "monitor", "rarely").design();

        Design kept = OperatorSettings.keep(OperatorSettings.missingIn(design, cluster), design);

        assertThat(kept.topology().named(Primitive.class, "web").orElseThrow().operations())
                .filteredOn(operation -> operation.options().containsKey("enabled")).extracting(Operation::interval)
                .containsExactly("often");
    }

    @Test
    void aSettingWithARuleIsKeptUntilItsCommandEndsIt() throws IOException {
        String rule = "<rule id='night' score='INFINITY'><date_expression id='from' operation='gt' start='2099-01-01'/></rule>";
        String cluster = Files.writeString(folder.resolve("ruled.xml"), Files.readString(Path.of(CLUSTER)).replaceFirst(
                "<primitive [^>]*id=\"catalog-app\"[^>]*>", "$0<meta_attributes id='nightly'>" + rule
                        + "<nvpair id='pause' name='is-managed' value='false'/></meta_attributes>")).toString();

        String script = script(cluster, changedDesign());
        String ending = script.lines().filter(line -> line.contains("with a rule")).findFirst().orElseThrow().replaceFirst(".*To end it: ",
                "");

        assertThat(built(cluster, script)).containsSubsequence("id=\"night\"", "name=\"is-managed\"").contains("10.61.0.81");
        assertThat(built(cluster, "cp \"$2\" new.xml; CIB_file=new.xml " + ending)).contains(SETTINGS).doesNotContain("is-managed");
    }

    @Test
    void theReportPredictsTheSameScript() {
        String report = Answer.to("export", DESIGN, "--format", "report", "--since", CLUSTER).out();

        assertThat(report).contains("pcs node unstandby birch", "does not stop or move any service");
    }

    private String changedDesign() throws IOException {
        return edited(DESIGN, "ip: 10.61.0.80", "ip: 10.61.0.81");
    }

    private String edited(String file, String from, String to) throws IOException {
        return Files.writeString(folder.resolve("edited.yaml"), Files.readString(Path.of(file)).replace(from, to)).toString();
    }

    private static String script(String before, String after) {
        return script(before, after, "--quiet");
    }

    private static String script(String before, String after, String option) {
        Answer answer = Answer.to("diff", before, after, "--format", "pcs", "--allow-unsafe", option);
        assertThat(answer.out()).as(answer.err()).startsWith("#!");
        return answer.out();
    }

    /// Runs a script's `build` with real pcs, and returns the new CIB.
    private String built(String cib, String script) throws IOException {
        RealTool.require("pcs");
        Files.writeString(folder.resolve("change.sh"), script);
        RealTool.Outcome outcome = RealTool.require("env").run(folder, "HOME=" + folder, "PATH=" + PreloadedPcs.searchPath(), "bash",
                "change.sh", "build", cib);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return Files.readString(folder.resolve("new.xml"));
    }
}
