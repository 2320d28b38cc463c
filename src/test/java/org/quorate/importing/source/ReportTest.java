package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Quorate;
import org.quorate.RealTool;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.importing.Importer;
import org.quorate.model.ClusterNode;
import org.quorate.model.Host;

class ReportTest {

    private static final Path ARCHIVES = Path.of("src/test/resources/forms/archives");
    private static final String CONF = "totem {\n    version: 2\n    config_version: %d\n}\n";

    private final Map<String, String> files = new LinkedHashMap<>();

    private static String cib(int epoch, String node) {
        return ("<cib admin_epoch=\"0\" epoch=\"%d\" num_updates=\"0\"><configuration><nodes><node id=\"1\" uname=\"%s\"/></nodes>"
                + "</configuration></cib>\n")
                .formatted(epoch, node);
    }

    /// @param files contents by path; `-> TARGET` is a link
    private static byte[] tar(Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                boolean link = file.getValue().startsWith("-> ");
                TarArchiveEntry entry =
                        link ? new TarArchiveEntry(file.getKey(), TarConstants.LF_SYMLINK) : new TarArchiveEntry(file.getKey());
                byte[] content = link ? new byte[0] : file.getValue().getBytes(StandardCharsets.ISO_8859_1);
                entry.setSize(content.length);
                if (link) {
                    entry.setLinkName(file.getValue().substring(3));
                }
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private Source read() throws IOException, UnusableFileException {
        return Source.read("report.tar", new ByteArrayInputStream(tar(files)));
    }

    private static List<String> nodes(Source source) throws UnusableFileException {
        return Importer.read(source.files(), false).design().topology().all(ClusterNode.class).map(ClusterNode::name).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup.tar.bz2", "crm_report.tar.bz2", "pcmk-report.tar.bz2", "scc_node1_260101_0000.txz",
            "sosreport-node1-2026-01-01-example.tar.xz"})
    void eachKindOfReportGivesCibAndCorosyncConf(String archive) throws Exception {
        Source source = Source.read(ARCHIVES.resolve(archive).toString());

        assertThat(source.files()).extracting(file -> Form.of(file.text())).startsWith(Form.CIB, Form.COROSYNC);
        assertThat(source.files().getFirst().text()).contains("epoch=\"26\"");
        assertThat(source.told()).extracting(FileProblem::message).anyMatch(said -> said.startsWith("Read: ") && said.contains("0.26."));
        assertThat(nodes(source)).containsExactly("node1", "node2", "node3");
    }

    @Test
    void theLatestCibCountsWhateverItsPlace() throws Exception {
        files.put("r/a/cib.xml", cib(9, "old"));
        files.put("r/b/cib.xml", cib(10, "new"));
        files.put("r/c/cib.xml", cib(8, "older"));
        files.put("r/c/cib-3.raw", cib(99, "copy"));

        assertThat(nodes(read())).containsExactly("new");
        assertThat(read().told()).extracting(FileProblem::message)
                .contains("3 other CIBs of the same cluster are not used: none is newer.");
    }

    @Test
    void aSplitClusterIsSaidAndTheDcCounts() throws Exception {
        files.put("r/a/cib.xml", cib(9, "of-a"));
        files.put("r/b/cib.xml", cib(9, "of-b"));
        files.put("r/b/DC", "");

        assertThat(nodes(read())).containsExactly("of-b");
        assertThat(read().told()).extracting(FileProblem::message)
                .anyMatch(said -> said.startsWith("The CIB of a has the same epoch but a different configuration"));
    }

    @Test
    void theCorosyncConfWithTheGreatestVersionCountsAndOthersAreNamed() throws Exception {
        files.put("r/a/corosync.conf", CONF.formatted(3));
        files.put("r/b/corosync.conf", CONF.formatted(12));

        assertThat(read().files().getFirst().text()).isEqualTo(CONF.formatted(12));
        assertThat(read().told()).extracting(FileProblem::message).contains("corosync.conf differs on a.");
    }

    @Test
    void aListingIsReadOnlyWithoutACib() throws Exception {
        files.put("r/sos_commands/pacemaker/pcs_config", "Cluster Name: x\nPacemaker Nodes:\n listed\n\nQuorum:\n  Options:\n");
        assertThat(nodes(read())).containsExactly("listed");

        files.put("r/a/cib.xml", cib(1, "of-cib"));
        assertThat(nodes(read())).containsExactly("of-cib");
    }

    /// Root may read everything, and so gives this right away first.
    @ParameterizedTest
    @ValueSource(strings = {"report/n1/closed.txt", "closed.txt"})
    void whatOneMayNotReadIsSaidAndTheRestIsUsed(String closed, @TempDir Path home) throws Exception {
        Files.createDirectories(home.resolve("report/n1"));
        Files.writeString(home.resolve(closed).resolveSibling("cib.xml"), cib(1, "open"));
        Files.setPosixFilePermissions(Files.writeString(home.resolve(closed), "x"), Set.of());
        boolean isRoot = Files.isReadable(home.resolve(closed));
        List<String> command = new ArrayList<>(isRoot ? List.of("--bounding-set=-dac_override,-dac_read_search") : List.of());
        command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin/java").toString(), "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path"), Quorate.class.getName(), "import", home.toString(), "-o",
                home.resolve("design.yaml").toString()));

        RealTool.Outcome outcome = RealTool.require(isRoot ? "setpriv" : "env").run(home, command);

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(home.resolve("design.yaml")).content().contains("name: open");
        assertThat(outcome.said()).containsPattern("Skipped.*closed.txt.*permission denied|closed.txt: This file cannot be read");
    }

    @Test
    void linksAreNotFollowedAndKeysNotRead() throws Exception {
        files.put("r/a/cib.xml", "-> /etc/passwd");
        files.put("r/a/corosync.conf", "-> ../../../etc/hostname");
        files.put("r/pacemaker_authkey", cib(1, "secret"));

        assertThatThrownBy(this::read).hasMessageContaining("No CIB, corosync.conf");
    }

    @Test
    void linksOfAnUnpackedReportAreNotFollowed(@TempDir Path folder) throws Exception {
        Path outside = Files.writeString(folder.resolve("outside.xml"), cib(99, "outside"));
        Path node = Files.createDirectories(folder.resolve("report/a"));
        Files.createSymbolicLink(node.resolve("cib.xml.live"), outside);
        Files.writeString(node.resolve("cib.xml"), cib(1, "inside"));

        assertThat(nodes(Source.read(folder.resolve("report").toString()))).containsExactly("inside");
    }

    @Test
    void archivesOfSeveralNodesMayBeInOne() throws Exception {
        Map<String, String> inner = Map.of("sosreport-b-2026-01-01-x/sos_commands/pacemaker/crm_report/b/cib.xml", cib(5, "b"));
        files.put("sosreport-a-2026-01-01-x.tar", new String(tar(inner), StandardCharsets.ISO_8859_1));

        assertThat(nodes(read())).containsExactly("b");
    }

    @Test
    void aFileThatIsTooLargeIsLeftOutAndSaid() throws Exception {
        files.put("r/a/cib.xml", "<cib>" + " ".repeat(Source.MAX_BYTES) + "</cib>");
        files.put("r/b/cib.xml", cib(1, "b"));

        assertThat(nodes(read())).containsExactly("b");
        assertThat(read().told()).extracting(FileProblem::message)
                .contains("The file is larger than the limit of 67 million bytes.");
    }

    @Test
    void aDamagedFileIsLeftOutAndSaid() throws Exception {
        byte[] packed = Files.readAllBytes(ARCHIVES.resolve("cib.xml.xz"));
        files.put("n/pe-input-1.bz2", new String(packed, 0, packed.length / 2, StandardCharsets.ISO_8859_1));
        files.put("n/cib.xml", cib(1, "a"));

        Source source = read();

        assertThat(nodes(source)).containsExactly("a");
        assertThat(source.told()).contains(new FileProblem(Severity.ERROR, 0, 0,
                "The compressed file is damaged or incomplete: it ends too early.", "report.tar/n/pe-input-1.bz2"));
    }

    @Test
    void tooManyEntriesAreRefused() throws Exception {
        for (int i = 0; i < 11; i++) {
            files.put("r/" + i, "");
        }
        InputStream in = new ByteArrayInputStream(tar(files));

        assertThatThrownBy(() -> Archive.read("report.tar", in, 10)).hasMessageContaining("The archive has more than 10 entries");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node a\n", "[root@a ~]# pcs config\nPacemaker Nodes:\n a\n", "ha_cluster_node_options: [{node_name: a}]\n"})
    void whatIsPackedByHandHasAnyNameAndTheRestIsNamed(String listing) throws Exception {
        files.put("case/out.txt", listing);
        files.put("case/notes.txt", "Call me.\n");

        assertThat(nodes(read())).containsExactly("a");
        assertThat(read().told()).extracting(FileProblem::message).contains("Read: case/out.txt.", "Not used: case/notes.txt.");
    }

    @Test
    void theReportsOfSeveralNodesAreOneCluster(@TempDir Path folder) throws Exception {
        for (int i = 1; i <= 2; i++) {
            String top = "sosreport-n%d-2026-01-01-x".formatted(i);
            Files.write(folder.resolve(top + ".tar"), tar(Map.of(top + "/proc/meminfo", "MemTotal: %d kB\n".formatted(i << 20),
                    top + "/cib.xml", cib(i, "n1\"/><node id=\"2\" uname=\"n2"))));
        }
        Source source = Source.read(folder.toString());

        assertThat(source.files().getFirst().node()).isEqualTo("n2");
        assertThat(Importer.read(source.files(), false).design().topology().all(Host.class).flatMap(host -> host.memory().stream()))
                .containsExactly(1024, 2048);
    }

    /// The file with the host name comes last, as it may in an archive.
    @ParameterizedTest
    @CsvSource({"sosreport-db-1-before-2026-01-01-x, sos_commands/host/hostname, db-1.example.com",
            "sosreport-db-1-4711-2026-01-01-x, version.txt, 4.5", "sosreport-jdoe.4711-20180101120000, hostname, db-1",
            "scc_4711_db-1_260101_1200, summary.xml, x", "scc_before_db-1_260101_1200, basic-environment.txt, Linux db-1 5.14.21 #1 SMP"})
    void labelsAndCaseNumbersDoNotHideTheHost(String report, String file, String text) throws Exception {
        files.put(report + "/proc/meminfo", "MemTotal: 1048576 kB\n");
        files.put(report + "/cib.xml", cib(1, "db\"/><node id=\"2\" uname=\"db-1"));
        files.put(report + "/" + file, text + "\n");

        assertThat(Importer.read(read().files(), false).design().topology().all(Host.class).filter(host -> host.memory().isPresent()))
                .extracting(Host::name).containsExactly("db-1");
    }

    @Test
    void whatIsKeptHasALimit() {
        Report report = new Report("many");

        assertThatThrownBy(() -> {
            for (int i = 0; i < 100_000; i++) {
                report.file(i + "/RUNNING", InputStream.nullInputStream());
            }
        }).hasMessageContaining("more than 256 MiB");
    }
}
