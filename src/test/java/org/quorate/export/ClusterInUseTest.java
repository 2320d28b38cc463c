package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.PreloadedPcs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;

/// Applies the exports that show no plan with the real tools. The cluster has a working password, `web` is disabled, and `fs` is unmanaged.
class ClusterInUseTest {
    private static final Path CASES = Path.of("src/test/resources/cases/in-use");
    private static final String PLACEHOLDER = "QUORATE-SECRET(bmc-password)";
    private static final String FILE = "THIS-FILE";
    private static final String ALL_SETTINGS = """
            crm_attribute --name maintenance-mode --update true
            crm_attribute --node node2 --name standby --update on
            crm_resource --resource shop --meta --set-parameter maintenance --parameter-value true
            crm_resource --resource shop --move --node node3
            """;

    @TempDir
    private Path folder;
    private String design = "";

    @BeforeEach
    void startCluster() throws IOException {
        RealTool.require("cibadmin");
        Files.copy(CASES.resolve("running.xml"), folder.resolve("live.xml"));
        Files.writeString(folder.resolve("crm.conf"), "[core]\nforce = yes\n");
        design = Files.readString(CASES.resolve("shop.yaml"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib --select fence-node1", "cib --section resources", "cib", "crmsh --select fence-node1", "crmsh"})
    void theCommandRefusesAPlaceholder(String options) throws IOException {
        assertRefuses(lastLine(export(options)), "Replace each QUORATE-SECRET placeholder");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib --select fence-node1", "crmsh --select fence-node1"})
    void theCommandAppliesAPasswordBesideSettingsOfOtherObjects(String options) throws IOException {
        assertSucceeds(ALL_SETTINGS);
        List<String> settings = settings();

        assertSucceeds(lastLine(exportWithPassword(options)));

        assertThat(live()).contains("\"changed\"");
        assertThat(settings()).isEqualTo(settings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib --select a--b", "crmsh --select a--b,on-node1"})
    void oneCommandAddsAnObject(String options) throws IOException {
        change("  fencing:", """
                    - {primitive: a--b, agent: "ocf:pacemaker:Dummy", meta: {target-role: Stopped}}
                  constraints: [{location: on-node1, resource: a--b, node: node1, score: 1}, {order: later, first: web, then: a--b}]
                  fencing:\
                """);
        assertSucceeds(lastLine(export(options)));

        assertThat(live()).contains("id=\"a--b\"", "web-meta_attributes-target-role");
    }

    @Test
    void crmshAloneLoadsNothing() throws IOException {
        export("crmsh --select web");

        assertRefuses("crm configure load update " + FILE, "load.py");
    }

    @ParameterizedTest
    @CsvSource({"crmsh --select web, web-meta_attributes-target-role", "crmsh, fs-meta_attributes-is-managed", "crmsh, load.py",
            "cib, change script"})
    void aCommandThatReplacesObjectsStopsAtTheirSettings(String options, String reason) throws IOException {
        assertRefuses(lastLine(exportWithPassword(options)), reason);
    }

    @Test
    void crmshReplacesAValueThatSwitchesNothingUnlessItOverrulesAnother() throws IOException {
        Files.writeString(folder.resolve("live.xml"), live().replace("\"Stopped\"", "\"Started\"").replace("\"false\"", "\"true\""));
        String command = lastLine(export("crmsh --select web"));
        assertSucceeds("pcs -f live.xml resource defaults update target-role=Stopped");
        assertRefuses(command, "web-meta_attributes-target-role");

        assertSucceeds("pcs -f live.xml resource defaults update target-role=");
        assertSucceeds(command);
    }

    @Test
    void theWholeCibIsOnlyForAClusterWithoutResourcesAndSettings() throws IOException {
        String command = lastLine(exportWithPassword("cib"));
        assertSucceeds("cibadmin --replace --scope resources --xml-text '<resources/>'; crm_attribute -N node2 -n standby -v on");
        assertRefuses(command, "standby");

        assertSucceeds("crm_attribute -N node2 -n standby -v off");
        assertSucceeds(command);
        assertThat(live()).contains("\"changed\"", "id=\"shop\"");
    }

    @ParameterizedTest
    @CsvSource({"cib --select web, web-meta_attributes-target-role", "cib --select ip, shop-meta_attributes-maintenance",
            "cib --section crm_config, maintenance-mode", "cib --section nodes, standby", "cib --section constraints, cli-prefer-shop",
            "crmsh --section crm_config, maintenance-mode", "crmsh --section nodes, standby",
            "crmsh --section constraints, cli-prefer-shop", "pcs --section crm_config, maintenance-mode", "pcs --section nodes, standby"})
    void aValueOfTheDesignDoesNotOverwriteThatOfAnOperator(String options, String setting) throws IOException {
        stateOtherSettings();
        assertSucceeds(ALL_SETTINGS);
        String text = export(options);

        assertRefuses(options.startsWith("pcs") ? "set -e\n" + withCopyAndPush(text) : lastLine(text), setting);
    }

    @Test
    void thePlainScriptDoesNotOverwriteASetting() throws IOException {
        stateOtherSettings();
        assertSucceeds("cibadmin --replace --scope resources --xml-text '<resources/>'; crm_attribute -n maintenance-mode -v true");
        export("pcs --style plain");

        assertRefuses("export SECRET_BMC_PASSWORD=x; bash THIS-FILE build; bash THIS-FILE push", "setting of an operator");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", PLACEHOLDER})
    void aPcsSelectionPushesNoPlaceholder(String password) throws IOException {
        change("  fencing:", "    - {primitive: db, agent: 'ocf:pacemaker:Dummy', parameters: {passwd: {secret: db}}}\n  fencing:");

        assertRefuses("SECRET_DB='" + password + "'\n" + withCopyAndPush(export("pcs --select db")), "Set the secret", "Not applied");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLoaderReplacesObjectsAndKeepsAllSettings(boolean designHasOthers) throws IOException {
        if (designHasOthers) {
            stateOtherSettings();
        }
        change("192.0.2.80", "192.0.2.81");
        assertSucceeds(ALL_SETTINGS);
        List<String> settings = settings();
        String load = loader() + " bmc-password=PASSWORD";
        assertRefuses(loader(), "bmc-password has no variable");
        assertRefuses("PASSWORD='" + PLACEHOLDER + "' " + load, "PASSWORD has no value");

        assertSucceeds("PASSWORD=changed " + load);

        assertThat(live()).contains("192.0.2.81", "\"changed\"").doesNotContain("example", "QUORATE");
        assertThat(settings()).isEqualTo(settings);
    }

    @Test
    void theLoaderGivesAMemberThatLeavesItsGroupTheSettingsOfTheGroup() throws IOException {
        assertSucceeds(ALL_SETTINGS);
        change("[fs, ip, web]", "[fs, web]");

        assertSucceeds("PASSWORD=changed " + loader() + " bmc-password=PASSWORD");

        assertThat(run("crm_resource --resource ip --meta --get-parameter maintenance").output()).isEqualToIgnoringWhitespace("true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib", "crmsh", "crmsh --select shop", "cib --select shop"})
    void anImportIgnoresTheGuards(String options) throws IOException {
        String text = export(options);
        Answer guarded = Answer.to("import", folder.resolve(FILE).toString(), "-o", "-");
        Files.writeString(folder.resolve(FILE), text.replaceAll("(?m)^(#|<!--|do-not-load).*", ""));

        assertThat(guarded.code()).as(guarded.err()).isZero();
        assertThat(guarded.out()).contains("group: shop").isEqualTo(Answer.to("import", folder.resolve(FILE).toString(), "-o", "-").out());
    }

    private void stateOtherSettings() {
        change("apache\"}", "apache\", meta: {target-role: Started}}");
        change("24}}", "24}, meta: {maintenance: false}}");
        change("[{node: node1..node3}]", "[{node: node1}, {node: node2, attributes: {standby: 'off'}}, {node: node3}]");
        change("  fencing:", """
                  properties: {maintenance-mode: false}
                  constraints: [{location: cli-prefer-shop, resource: shop, node: node1, score: INFINITY}]
                  fencing:\
                """);
    }

    private void change(String old, String replacement) {
        assertThat(design).contains(old);
        design = design.replace(old, replacement);
    }

    private String loader() throws IOException {
        Files.writeString(folder.resolve("load.py"), export("loader"));
        export("crmsh");
        return "python3 load.py " + FILE;
    }

    private String export(String options) throws IOException {
        if (options.startsWith("crmsh")) {
            RealTool.requireAsRoot("crm");
        }
        List<String> arguments = new ArrayList<>(List.of("export", Files.writeString(folder.resolve("shop.yaml"), design).toString()));
        arguments.addAll(List.of(("--format " + options).split(" ", -1)));
        Answer answer = Answer.to(arguments.toArray(String[]::new));
        assertThat(answer.code()).as(answer.err()).isZero();
        Files.writeString(folder.resolve(FILE), answer.out());
        return answer.out();
    }

    private String exportWithPassword(String options) throws IOException {
        String text = export(options).replace(PLACEHOLDER, "changed");
        Files.writeString(folder.resolve(FILE), text);
        return text;
    }

    private static String lastLine(String text) {
        return text.lines().toList().getLast().replaceAll("^<!-- | -->$|^# ", "");
    }

    private static String withCopyAndPush(String excerpt) {
        return excerpt.replaceAll("(?m)^# {4}(?=.*before\\.xml)", "");
    }

    private String live() throws IOException {
        return Files.readString(folder.resolve("live.xml"));
    }

    /// Returns each without its id, except for bans and moves.
    private List<String> settings() throws IOException {
        return live().lines().filter(line -> line.matches(".*(name=\"(target-role|is-managed|maintenance|standby)|id=\"cli-).*"))
                .map(line -> line.strip().replaceFirst(" id=\"(?!cli-)[^\"]*\"", "")).sorted().toList();
    }

    private void assertRefuses(String command, String... reasons) throws IOException {
        String before = live();
        Outcome outcome = run(command);
        assertThat(outcome.exit()).as(outcome.said()).isNotZero();
        assertThat(outcome.said()).contains(reasons).doesNotContain("example");
        assertThat(live()).isEqualTo(before);
    }

    private void assertSucceeds(String command) {
        Outcome outcome = run("set -e\n" + command);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
    }

    private Outcome run(String command) {
        return RealTool.require("env").run(folder, "PATH=" + PreloadedPcs.searchPath(), "HOME=" + folder, "LC_ALL=C.UTF-8",
                "CRM_CONFIG_FILE=crm.conf", "CIB_file=" + folder.resolve("live.xml"), "bash", "-c", command);
    }
}
