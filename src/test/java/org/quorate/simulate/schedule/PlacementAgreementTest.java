package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;

/// The built-in scheduler, held against Pacemaker's own: on templates, examples and random clusters, from nothing, settled and after
/// random events.
class PlacementAgreementTest {

    private static CrmSimulate tool() {
        RealTool.require("crm_simulate");
        return CrmSimulate.find(60).orElseThrow();
    }

    static Stream<Question> designs() throws IOException {
        return Question.designs().stream();
    }

    @ParameterizedTest
    @MethodSource("designs")
    void placesAsPacemakerDoes(Question question) throws CrmSimulate.Failure {
        assertThat(question.compare(tool()).different()).isEmpty();
    }

    @Test
    void placesRandomClustersAsPacemakerDoes(@TempDir Path folder) throws IOException, InterruptedException {
        assertAgreement(folder, IntStream.rangeClosed(1, 12));
    }

    @Test
    void listedSeedsDifferAsListed(@TempDir Path folder) throws IOException, InterruptedException {
        assertAgreement(folder, new KnownDifferences("agreement/placement").seeds());
    }

    @Test
    void startsAnOrderingLoopThroughAGuestNode() throws CrmSimulate.Failure {
        assertThat(Question.random(132).getFirst().compare(tool()).different()).isEmpty();
    }

    @Test
    void startsAnInterleavedCloneThatIsOrderedAsymmetricallyAfterAStoppedOne() throws Exception {
        String text = Files.readString(Path.of("src/test/resources/cases/fixes/asymmetric-clones.crm"))
                .replace("clone apps app", "clone apps app meta interleave=true") + "property stonith-enabled=false\n";
        Facts facts = Facts.of(Importer.read(List.of(new NamedText("crm", text)), false).design().topology());

        assertThat(new Question("asymmetric", ClusterState.fresh(SchedulingProblem.of(facts))).compare(tool()).different()).isEmpty();
    }

    @Test
    void findsALoopThroughAnOptionalOrdering(@TempDir Path folder) throws IOException, InterruptedException {
        RealTool.require("crm_simulate");
        assertThat(Question.random(262).getFirst().hasConfirmedLoop(folder)).isTrue();
    }

    @Test
    @Tag("full")
    void placesAThousandRandomClustersAsPacemakerDoes(@TempDir Path folder) throws IOException, InterruptedException {
        assertAgreement(folder, IntStream.rangeClosed(1, ProofSize.CURRENT.of(1000)));
    }

    private static void assertAgreement(Path folder, IntStream seeds) throws IOException, InterruptedException {
        CrmSimulate tool = tool();
        KnownDifferences known = new KnownDifferences("agreement/placement");
        for (int seed : seeds.toArray()) {
            for (Question question : Question.random(seed)) {
                question.addTo(known, seed, tool, folder);
            }
        }
        known.verify();
    }
}
