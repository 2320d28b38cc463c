package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ProofSize;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;

/// Compares placement and scores with crm_simulate 3.0. `.ci/releases trixie` provides that version.
@Tag("full")
class CurrentPlacementAgreementTest {

    private static final String VERSION = "3.0.0";
    private static final List<Integer> KNOWN_SEEDS = List.of(691, 735, 860);
    private CrmSimulate tool;

    @BeforeEach
    void requireVersion() throws CrmSimulate.Failure {
        assumeTrue(System.getProperty("quorate.targets", "").endsWith("pacemaker-3.0"), "-Dquorate.targets does not name Pacemaker 3.0");
        tool = CrmSimulate.find(60).orElseThrow();
        assertThat(tool.name()).startsWith("crm_simulate 3.0");
    }

    @Test
    void placesAndScoresTheDesignsThatDependOnTheVersion(@TempDir Path folder)
            throws IOException, InterruptedException, UnusableFileException, CrmSimulate.Failure {
        ScoreAgreement scores = new ScoreAgreement(folder);
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/versions"))) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                List<Question> questions = new ArrayList<>(Question.of(name, DesignFile.read(file).design(), 1, Question.target(VERSION)));
                ClusterState settled = questions.get(1).state();
                questions.addAll(Question.failedStarts(name, settled));
                questions.addAll(Question.returns(name, settled));
                for (Question question : questions) {
                    assertThat(compare(question).different()).as(question.name()).isEmpty();
                    scores.compare(question);
                }
            }
        }
        System.out.println(scores);
        assertThat(scores.unanswered).isZero();
        assertThat(scores.identicalCases).as("%s", scores.differences).isPositive().isEqualTo(scores.cases);
    }

    @Test
    void placesAThousandRandomClusters(@TempDir Path folder) throws IOException, InterruptedException {
        List<String> different = new ArrayList<>();
        int cases = 0;
        int uncertain = 0;
        int loops = 0;
        int first = Integer.getInteger("first", 1);
        IntStream sample = IntStream.range(first, first + Integer.getInteger("random", ProofSize.CURRENT.of(1000)));
        for (int seed : IntStream.concat(sample, KNOWN_SEEDS.stream().mapToInt(Integer::intValue)).distinct().toArray()) {
            for (Question question : Question.withRecoveries(seed, VERSION)) {
                cases++;
                try {
                    Comparison comparison = compare(question);
                    if (!comparison.different().isEmpty() && question.hasConfirmedLoop(folder)) {
                        loops++;
                    } else if (!comparison.different().isEmpty()) {
                        different.add(question + ": " + comparison.different());
                    } else if (!comparison.uncertain().isEmpty()) {
                        uncertain++;
                    }
                } catch (CrmSimulate.Failure failure) {
                    different.add(question + ": " + failure.getMessage());
                }
            }
        }
        System.out.printf("%d of %d cases differ; %d more only in uncertain instances; %d have an ordering loop%n", different.size(), cases,
                uncertain, loops);
        assertThat(different).allMatch(line -> KNOWN_SEEDS.stream().anyMatch(seed -> line.startsWith("seed " + seed + " ")));
        for (int seed : KNOWN_SEEDS) {
            assertThat(different).as("the differences of the listed seed %d", seed).anyMatch(line -> line.startsWith("seed " + seed + " "));
        }
    }

    private Comparison compare(Question question) throws CrmSimulate.Failure {
        return Comparison.of(Scheduler.assign(question.state().problem(), question.state()),
                tool.assign(StatusWriting.cib(question.state())));
    }
}
