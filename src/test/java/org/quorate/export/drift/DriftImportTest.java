package org.quorate.export.drift;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.PreloadedPcs;
import org.quorate.RealTool;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignFile;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.OfflineBuild;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// Checks which lines of a design an import changes. `unchanged.xml` comes from a running cluster that was built from `library.yaml`.
class DriftImportTest {

    private static final Path LIBRARY = Path.of("src/test/resources/cases/changes/library.yaml");
    private static final Path RUNNING = LIBRARY.resolveSibling("unchanged.xml");

    @TempDir
    private static Path builtByPcs;
    @TempDir
    private Path folder;

    @Test
    void aRunningClusterWithoutDriftChangesNothing() throws IOException {
        assertThat(changedLines(Files.readString(LIBRARY), RUNNING)).isEmpty();
    }

    @Test
    void neitherDoesAFolderWithCorosyncConf() throws IOException {
        Path cluster = Path.of("src/test/resources/diff/fresh-cluster");

        assertThat(changedLines(Files.readString(cluster.resolveSibling("fresh-cluster.yaml")), cluster)).isEmpty();
    }

    /// The expected lines are separated by semicolons. Of a new resource, only the first lines are given.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resource config wiki                            | 0  | ''
            resource update catalog-ip ip=10.61.0.81        | 2  | -parameters: {ip: 10.61.0.80, cidr_netmask: 24};\
            +parameters: {ip: 10.61.0.81, cidr_netmask: 24}
            resource update wiki op monitor interval=10s timeout=45s | 4 | +operations:;+- {name: start, timeout: 20s};\
            +- {name: stop, timeout: 20s};+- {name: monitor, interval: 10s, timeout: 45s}
            resource meta wiki priority=5                   | 1  | +meta: {priority: 5}
            resource create shelf ocf:heartbeat:Dummy --no-default-ops | 3 | +- primitive: shelf;+agent: ocf:heartbeat:Dummy
            resource delete catalog-app                     | 4  | -- primitive: catalog-app;-agent: ocf:heartbeat:Dummy;\
            -- {group: catalog, members: [catalog-ip, catalog-app]};+- {group: catalog, members: [catalog-ip]}
            constraint location add near wiki ash 5         | 1  | +- {location: near, resource: wiki, node: ash, score: 5}
            property set no-quorum-policy=freeze            | 1  | +properties: {no-quorum-policy: freeze}
            stonith update fence-birch pcmk_delay_max=5     | 10 | +- primitive: fence-birch;+password: {secret: bmc-password};\
            +pcmk_delay_max: 5
            node attribute birch rack=2                     | 2  | -- {node: birch, nodeId: 2, platform: Debian 12};\
            +- {node: birch, nodeId: 2, attributes: {rack: 2}, platform: Debian 12}
            """)
    void aPcsCommandChangesOnlyTheLinesOfItsObject(String command, int count, String lines) throws Exception {
        Path cib = Files.copy(builtCib(), folder.resolve("cib.xml"));
        List<String> arguments = new ArrayList<>(List.of("PATH=" + PreloadedPcs.searchPath(), "pcs", "-f", cib.toString()));
        arguments.addAll(List.of(command.split(" ")));
        RealTool.Outcome outcome = RealTool.require("env").run(folder, arguments);
        assertThat(outcome.exit()).as(outcome.said()).isZero();

        List<String> changed = changedLines(Files.readString(LIBRARY), cib);

        assertThat(changed).hasSize(count).containsAll(count == 0 ? List.of() : List.of(lines.split(";")));
    }

    @Test
    void aCorosyncOptionComesAlone() throws IOException {
        String conf = Answer.to("export", LIBRARY.toString(), "--format", "corosync").out();
        Path cluster = Files.createDirectory(folder.resolve("cluster"));
        Files.copy(RUNNING, cluster.resolve("cib.xml"));
        Files.writeString(cluster.resolve("corosync.conf"), conf.replace("totem {\n", "totem {\n    token: 7000\n"));

        assertThat(changedLines(Files.readString(LIBRARY), cluster)).containsExactly("+corosync:", "+totem: {token: 7000}");
    }

    @Test
    void newValuesLeaveTheirIdsBehind() throws IOException {
        assertThat(changedLines(Files.readString(LIBRARY), LIBRARY.resolveSibling("operator.xml")))
                .contains("+properties: {maintenance-mode: \"true\"}", "+meta: {target-role: Stopped}");
    }

    @Test
    void secretsAndPasswordsStayAsTheDesignHasThem() throws IOException {
        String design = Files.readString(LIBRARY).replace("{ip: 10.61.0.80,", "{ip: {secret: address},");
        assertThat(changedLines(design, RUNNING)).isEmpty();

        assertThat(changedLines(Answer.to("import", RUNNING.toString(), "--keep-secrets", "-o", "-").out(), RUNNING)).isEmpty();
    }

    @Test
    void aNodeThatLosesALevelListsOnlyItsOwnLevels() throws IOException {
        Path design = Path.of("src/test/resources/fixed-designs/three-nodes-by-hand.yaml");
        String cib = Answer.to("export", design.toString(), "--format", "cib").out();

        assertThat(changedLines(Files.readString(design), file(cib.replaceFirst("<fencing-level [^>]*fl-node2-3[^>]*>", ""))))
                .hasSize(3).startsWith("+fencingLevels:");
    }

    @Test
    void aDeletedDeviceWritesOutOnlyItsMethodWithAWarning() throws IOException {
        Path design = Path.of("src/test/resources/fixed-designs/three-nodes-by-hand.yaml");
        Path cib = file(Answer.to("export", design.toString(), "--format", "cib").out()
                .replaceFirst("(?s)<primitive [^>]*id=\"fence-node2\".*?</primitive>", "")
                .replaceFirst("<fencing-level [^>]*fl-node2-1[^>]*>", ""));

        List<String> changed = changedLines(Files.readString(design), cib);

        assertThat(changed).contains("+fencing: {by: [pdus, watchdog], secret: bmc-password}");
        assertThat(changed).filteredOn(line -> line.contains("primitive:"))
                .containsExactly("+- primitive: fence-node1", "+- primitive: fence-node3", "+- primitive: fence-backup");
        assertThat(Answer.to("import", cib.toString(), "-o", Files.copy(design, folder.resolve("again.yaml")).toString()).err())
                .contains("no longer generates the devices for controller,");
    }

    @Test
    void thePlatformOfARemoteNodeStaysAsLongAsTheNode() throws IOException {
        String design = Files.readString(LIBRARY).replace("quorate: 4", "quorate: 6")
                .replace("  resourceDefaults:", "    - {entry: dune, platform: Debian 12}\n  resourceDefaults:");
        String without = Answer.to("export", LIBRARY.resolveSibling("no-remote.yaml").toString(), "--format", "cib").out();

        assertThat(changedLines(design, RUNNING)).isEmpty();
        assertThat(changedLines(design, file(without))).contains("-- {entry: dune, platform: Debian 12}");
    }

    @Test
    void anImportedDesignKeepsItsEpochAndFollowsAnUpgrade() throws IOException {
        String design = Answer.to("import", RUNNING.toString(), "-o", "-").out();
        String later = Files.readString(RUNNING).replace("epoch=\"23\"", "epoch=\"24\"");

        assertThat(changedLines(design, file(later))).isEmpty();
        assertThat(changedLines(design, file(later.replace("2.1.5-a3f44794f94", "2.1.7").replace("3.16.1", "3.19.0"))))
                .hasSize(4).contains("+dc-version: 2.1.7", "+crm_feature_set: 3.19.0");
    }

    @Test
    void theFirstImportOfACibIsComplete() throws IOException {
        String conf = Answer.to("export", LIBRARY.toString(), "--format", "corosync").out();

        assertThat(changedLines(Answer.to("import", file(conf).toString(), "-o", "-").out(), RUNNING))
                .contains("+validateWith: pacemaker-3.9", "+dc-version: 2.1.5-a3f44794f94");
    }

    @Test
    void anIdIsTakenOverIfSomethingRefersToIt() throws IOException {
        String cib = Files.readString(RUNNING).replace("\"wiki-on-elm\"", "\"renamed\"");
        String design = Files.readString(LIBRARY);
        String tag = "<tags><tag id=\"marked\"><obj_ref id=\"renamed\"/></tag></tags></configuration>";

        assertThat(changedLines(design, file(cib))).isEmpty();
        assertThat(changedLines(design, file(cib.replace("</configuration>", tag)))).anyMatch(line -> line.contains("location: renamed"));
    }

    private static Path builtCib() throws IOException, UnusableFileException {
        Path cib = builtByPcs.resolve("cib.xml");
        if (!Files.exists(cib)) {
            Design design = DesignFile.read(LIBRARY).design();
            OfflineBuild.assertBuilds(design, new PcsExporter().export(design, ExportOptions.DEFAULT).text(), builtByPcs);
        }
        return cib;
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("input"), text);
    }

    /// Imports a cluster, and returns the removed and the added lines without their indentation. No difference may be left.
    private List<String> changedLines(String text, Path cluster) throws IOException {
        String before = text.replaceFirst("(?m)^quorate: [2-8]$", "quorate: 9");
        Path design = Files.writeString(folder.resolve("design.yaml"), before);
        Answer answer = Answer.to("import", cluster.toString(), "-o", design.toString());
        assertThat(answer.code()).as(answer.err()).isZero();
        assertThat(Answer.to("diff", design.toString(), cluster.toString()).code()).isZero();
        assertThat(Answer.to("diff", cluster.toString(), design.toString()).code()).isZero();

        String after = Files.readString(design);
        List<String> changed = new ArrayList<>(missing(before, after, "-"));
        changed.addAll(missing(after, before, "+"));
        assertThat(changed.isEmpty()).as(after).isEqualTo(after.equals(before));
        return changed;
    }

    private static List<String> missing(String text, String other, String sign) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        other.lines().forEach(lines::remove);
        return lines.stream().map(line -> sign + line.strip()).toList();
    }
}
