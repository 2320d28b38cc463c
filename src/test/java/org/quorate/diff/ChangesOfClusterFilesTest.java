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

    /// Either the id or the address identifies the guest node.
    @ParameterizedTest
    @CsvSource({"'id: resource.vm-hut', ''", "10.1.0.51, 10.1.0.52"})
    void aRenamedGuestStaysOnItsMachineAndIsNotWorse(String evidence, String replacement) throws IOException {
        String design = Files.readString(Path.of(CASES + "rename/new.yaml")).replace(evidence, replacement);

        Answer answer = Answer.to("diff", CASES + "rename/files", Files.writeString(folder.resolve("new.yaml"), design).toString());

        assertThat(answer.out()).contains("Nothing gets worse").doesNotContain("virtual machine");
    }
}
