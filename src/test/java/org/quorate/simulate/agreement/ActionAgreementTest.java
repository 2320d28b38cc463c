package org.quorate.simulate.agreement;

import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.KnownDifferences;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// Compares the actions of predictions with crm_simulate's transition graphs. No situation is excluded.
class ActionAgreementTest {

    private static final String ACTIONS = "agreement/actions";
    private static final String MIGRATIONS = "agreement/migrations";
    private static final int TIMEOUT_SECONDS = 60;
    /// In a listed situation, crm_simulate needs a fraction of a second, or about a minute and more. The limit is far from both.
    private static final int SHORT_TIMEOUT_SECONDS = 5;

    @Test
    void randomClusters() throws IOException, UnclearEventException {
        assertAgreement(IntStream.rangeClosed(3, 14));
    }

    /// A bundle in a recovering guest, a split, loops through a guest, stops after an unfenced node, `requires`, and hash order.
    @Test
    void clustersWithRareTransitions() throws IOException, UnclearEventException {
        assertAgreement(IntStream.of(106, 67, 121, 167, 188, 230, 91));
    }

    @Test
    void hashTablesThatGrowOrAreCopied() throws IOException, UnclearEventException {
        assertAgreement(IntStream.of(10_271, 10_487));
    }

    @Test
    void antiColocationThatClosesALoopThroughAGuest() throws IOException, UnclearEventException {
        assertAgreement(IntStream.of(10_050, 10_311));
    }

    @Test
    void resourcesThatARulePlacesInsideABundle() throws IOException, UnclearEventException {
        assertAgreement(IntStream.of(10_363, 10_432));
    }

    @Test
    void addressesOfBundlesInALoop() throws IOException, UnclearEventException {
        assertAgreement(IntStream.of(20_184));
    }

    @Test
    void listedSeedsDifferAsListed() throws IOException, UnclearEventException {
        assertAgreement(ACTIONS, new KnownDifferences(ACTIONS).seeds(), RandomSituation::of);
        assertAgreement(MIGRATIONS, new KnownDifferences(MIGRATIONS).seeds(), RandomSituation::withMigrations);
    }

    /// Debug with other seeds, so that these remain an independent sample.
    @Test
    @Tag("full")
    void independentRandomClusters() throws IOException, UnclearEventException {
        assertAgreement(IntStream.rangeClosed(30_001, 30_000 + ProofSize.CURRENT.of(327)));
    }

    /// In the other clusters only the VMs of guest nodes migrate, and hardly any of those is ordered after a clone.
    @Test
    void vmsThatAreOrderedAfterTheirStorage() throws IOException, UnclearEventException {
        assertAgreement(MIGRATIONS, IntStream.rangeClosed(1, 8), RandomSituation::withMigrations);
    }

    @Test
    @Tag("full")
    void independentClustersOfVms() throws IOException, UnclearEventException {
        assertAgreement(MIGRATIONS, IntStream.rangeClosed(30_001, 30_000 + ProofSize.CURRENT.of(100)), RandomSituation::withMigrations);
    }

    private static void assertAgreement(IntStream seeds) throws IOException, UnclearEventException {
        assertAgreement(ACTIONS, seeds, RandomSituation::of);
    }

    private static void assertAgreement(String list, IntStream seeds, IntFunction<List<RandomSituation>> situations)
            throws IOException, UnclearEventException {
        RealTool.require("crm_simulate");
        CrmSimulate tool = CrmSimulate.find(TIMEOUT_SECONDS).orElseThrow();
        CrmSimulate impatientTool = CrmSimulate.find(SHORT_TIMEOUT_SECONDS).orElseThrow();
        KnownDifferences known = new KnownDifferences(list);
        for (int seed : seeds.toArray()) {
            List<String> listed = known.labels(seed);
            for (RandomSituation situation : situations.apply(seed)) {
                String label = situation.steps().toString();
                known.add(seed, label, situation.differences(listed.contains(label) ? impatientTool : tool));
            }
        }
        known.verify();
    }
}
