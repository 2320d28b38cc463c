package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Answer;

/// What `diff` predicts if the old version is a cluster's files.
class ChangesOfClusterFilesTest {

    private static final String CASES = "src/test/resources/cases/changes/";

    @TempDir
    private Path folder;

    @Test
    void aRepairNamesTheFencingThatItAllows() {
        String[] sentences = {"r1 is unclean", "the push lets Pacemaker fence r1", "recover batch"};

        Answer text = Answer.to("diff", CASES + "pending", CASES + "pending/repaired.yaml");
        Answer script = Answer.to("diff", CASES + "pending", CASES + "pending/repaired.yaml", "--format", "pcs");

        assertThat(text.out().replace('\n', ' ')).contains(sentences).contains("Skip this step if it has the new address already");
        assertThat(script.out()).contains(sentences);
    }

    private String copyOfFiles(String from, String to) throws IOException {
        Path files = Files.createTempDirectory(folder, "files");
        Files.copy(Path.of(CASES + "rename/files/corosync.conf"), files.resolve("corosync.conf"));
        Files.writeString(files.resolve("cib.xml"), Files.readString(Path.of(CASES + "rename/files/cib.xml")).replaceFirst(from, to));
        return files.toString();
    }

    @Test
    void aSettingThatTheDesignBringsBackIsNamedWithTheServiceThatItStops() throws IOException {
        String banned = copyOfFiles("</constraints>",
                "<rsc_location id=\"cli-ban-ledger-on-hut\" rsc=\"ledger\" node=\"hut\" score=\"-INFINITY\"/></constraints>");
        String design = folder.resolve("imported.yaml").toString();
        Answer.to("import", banned, "-o", design);

        assertThat(Answer.to("diff", CASES + "rename/files", design, "--format", "pcs").out())
                .contains("WARNING: After the change, no node can run ledger").containsPattern("the script applies it: .*ledger");
    }

    @ParameterizedTest
    @CsvSource({"oak, true", "fir, false"})
    void anUnmanagedResourceIsAStepOnlyIfItsNodeLeaves(String leaving, boolean isStep) throws IOException {
        String files = copyOfFiles("<primitive id=\"ledger\"[^>]*>",
                "$0<meta_attributes id=\"a\"><nvpair id=\"b\" name=\"is-managed\" value=\"false\"/></meta_attributes>");
        Path design = folder.resolve("imported.yaml");
        Answer.to("import", files, "-o", design.toString());
        Files.writeString(design, Files.readString(design).replaceAll(".*\\bnode: " + leaving + ".*\n", ""));

        assertThat(Answer.to("diff", files, design.toString()).out().contains("Let Pacemaker manage ledger")).isEqualTo(isStep);
    }

    @Test
    void aSettingThatAStepEndsIsNotKept() throws IOException {
        String files = copyOfFiles("<primitive id=\"vm-hut\"[^>]*>",
                "$0<meta_attributes id=\"a\"><nvpair id=\"b\" name=\"maintenance\" value=\"true\"/></meta_attributes>");
        Path design = folder.resolve("imported.yaml");
        Answer.to("import", CASES + "rename/files", "-o", design.toString());
        Files.writeString(design, Files.readString(design).replaceAll(".*\\bnode: oak.*\n", ""));

        assertThat(Answer.to("diff", files, design.toString()).out()).contains("Let Pacemaker manage vm-hut")
                .containsPattern("Move +vm-hut +oak -> ").doesNotContain("no node can run", "To end it");
        assertThat(Answer.to("diff", files, design.toString(), "--format", "pcs", "--allow-unsafe").out())
                .contains("Let Pacemaker manage vm-hut").doesNotContain("settings of operators are kept");
    }

    /// Either the id or the address identifies the guest node.
    @ParameterizedTest
    @CsvSource({"'id: resource.vm-hut', ''", "10.1.0.51, 10.1.0.52"})
    void aRenamedGuestStaysOnItsMachineAndIsNotWorse(String evidence, String replacement) throws IOException {
        String design = Files.readString(Path.of(CASES + "rename/new.yaml")).replace(evidence, replacement);

        Answer answer = Answer.to("diff", CASES + "rename/files", Files.writeString(folder.resolve("new.yaml"), design).toString());

        assertThat(answer.out()).contains("Nothing gets worse").doesNotContain("virtual machine");
    }

    @ParameterizedTest
    @CsvSource({"n1", "r1"})
    void aRenameThatBreaksTiesDifferentlyIsNotWorse(String node) {
        String design = folder.resolve("imported.yaml").toString();
        Answer.to("import", CASES + "pending", "-o", design);
        Answer.to("rename", design, node, "z" + node);

        assertThat(Answer.to("diff", CASES + "pending", design).out()).contains("Nothing gets worse", "r1 is unclean");
    }

    @Test
    void aRenamedNodeStaysOnItsHost() throws IOException {
        String design = Files.copy(Path.of("samples/three-nodes-by-hand.yaml"), folder.resolve("design.yaml")).toString();
        Path files = Files.createDirectory(folder.resolve("files"));
        Answer.to("export", design, "--format", "cib", "-o", files.resolve("cib.xml").toString());
        Answer.to("export", design, "--format", "corosync", "-o", files.resolve("corosync.conf").toString());
        Answer.to("rename", design, "node1", "lion");

        assertThat(Answer.to("diff", files.toString(), design).out()).contains("Nothing gets worse").doesNotContain("- host",
                "improvement");
    }
}
