package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.template.Templates;

/// Compares the recorded scores with `crm_simulate --show-scores`: at the first start, in the stable cluster and after random events.
class ScoreAgreementTest {

    private ScoreAgreement agreement;

    @BeforeEach
    void requireTool(@TempDir Path folder) {
        RealTool.require("crm_simulate");
        agreement = new ScoreAgreement(folder);
    }

    @Test
    void samples() throws IOException, InterruptedException {
        for (Question question : Templates.all().stream()
                .flatMap(template -> Question.of(template.name(), template.create(Map.of()), 1).stream()).toList()) {
            agreement.compare(question);
        }

        assertThat(agreement.differences).isEmpty();
        assertThat(agreement.identicalCases).isPositive().isEqualTo(agreement.cases);
        assertThat(agreement.unanswered).isZero();
    }

    @Test
    void listedSeedsDifferAsListed() throws IOException, InterruptedException {
        compare(new KnownDifferences("agreement/scores").seeds());
    }

    /// Seeds 9, 15 and 245 put a node into maintenance. Seed 68 gives a clone a finite negative score.
    @Test
    void randomClusters() throws IOException, InterruptedException {
        compare(IntStream.of(1, 2, 3, 9, 11, 15, 68, 245));

        assertThat(agreement.differences).isEmpty();
        assertThat(agreement.cases).isEqualTo(32);
    }

    @Test
    @Tag("full")
    void examplesAndAThousandRandomClusters() throws IOException, InterruptedException {
        for (Question question : ProofSize.CURRENT.sample(Question.designs())) {
            agreement.compare(question);
        }
        assertThat(agreement.differences).isEmpty();
        compare(IntStream.rangeClosed(1, ProofSize.CURRENT.of(1000)));
        System.out.println(agreement);
    }

    private void compare(IntStream seeds) throws IOException, InterruptedException {
        KnownDifferences known = new KnownDifferences("agreement/scores");
        for (int seed : seeds.toArray()) {
            for (Question question : Question.random(seed)) {
                known.add(seed, question.label(), agreement.compare(question));
            }
        }
        known.verify();
    }
}
