package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.Answer;
import org.quorate.cli.JsonAnswers;
import tools.jackson.databind.JsonNode;

/// From a cluster's files to what is handed over, with a remedy that renames the resource of a guest.
class ReviewTest {

    private static final String FOLDER = Path.of("samples/review-me").toAbsolutePath().toString();
    private static final String CIB = FOLDER + "/cib.xml";

    private String design = "";

    @BeforeEach
    void fix(@TempDir Path folder) {
        design = folder.resolve("shop.yaml").toString();
        Answer.to("fix", FOLDER, "REM-01", "NET-08", "-o", design);
    }

    @Test
    @Tag("wording")
    void bothFilesAreComparedAndAMissingOneIsNamed() {
        assertThat(Answer.to("export", design, "--format", "report", "--since", CIB, FOLDER + "/corosync.conf").out())
                .contains("11 errors and 2 warnings", "totem consensus").doesNotContain("was not compared");
        Answer half = Answer.to("export", design, "--format", "report", "--since", CIB);
        assertThat(half.out().replaceAll("</?span[^>]*>", "")).contains("corosync.conf was not compared");
        assertThat(half.err()).contains("List all files of the cluster after --since.");
    }

    @Test
    void theMachineStaysAndWhatRunsInItIsRestarted() {
        JsonNode diff = JsonAnswers.to("diff", FOLDER, design);

        assertThat(diff.path("resources")).extracting(move -> move.path("resource").asString(), move -> move.path("action").asString())
                .contains(tuple("postgres", "restart"));
        assertThat(diff.path("changes").findValuesAsString("id")).contains("resource.db").doesNotContain("db");
    }

    @Test
    void theOldResourceGoesBeforeTheNewOneComes() {
        assertThat(Answer.to("diff", FOLDER, design, "--format", "pcs").out()).containsSubsequence("resource remove db", "resource create");
    }

    @Test
    void aPatternThatListsTheResourceFollows() throws IOException {
        assertThat(Files.readString(Path.of(design))).contains("^(vm-web|vm-db)$");
    }

    @Test
    @Tag("wording")
    void theReportTellsOneRenamedResource() {
        assertThat(Answer.to("export", design, "--format", "report", "--since", FOLDER).out().replaceAll("<[^>]*>", ""))
                .contains("resource db (renamed to vm-db)namedbvm-db", "guest node web").doesNotContain("Removed: resource db");
    }
}
