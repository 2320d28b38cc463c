package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.CorpusDesigns;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.RandomCluster;

/// Applies [ConfirmationLaw]. `-Dquorate.seeds=NUMBER` tries more random designs.
class ConfirmationLawTest {

    private static final int SEEDS = Integer.getInteger("quorate.seeds", 60);
    private static final int MOST_RESOURCES = 150;

    private final List<String> confirmed = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    @Test
    void onRandomDesigns() {
        for (int seed = 0; seed < SEEDS; seed++) {
            hold("placements " + seed, RandomPlacements.of(seed));
            hold("cluster " + seed, cluster(seed));
            hold("extended placements " + seed, RandomPlacements.extended(seed));
            if (seed % 4 == 0) {
                hold("machine room " + seed, RandomMachineRoom.of(seed));
            }
        }
        assertThat(violations).isEmpty();
        assertThat(confirmed).contains("RES-42", "RES-28", "RES-41", "RES-37", "CAP-01", "CAP-03", "CAP-06", "NOD-08", "REM-22",
                "RES-10", "RES-22", "RES-35", "RES-64", "DOM-11", "FEN-18");
    }

    /// These seeds need trials that the first ones do not.
    @Test
    void onRareDesigns() {
        for (int seed : List.of(29, 82, 135, 515)) {
            hold("cluster " + seed, cluster(seed));
        }
        for (int seed : List.of(92, 129, 131, 150, 183)) {
            hold("placements " + seed, RandomPlacements.of(seed));
        }
        assertThat(violations).isEmpty();
    }

    @Test
    @Tag("corpus")
    void onPacemakersTestCibs() throws IOException {
        CorpusDesigns.corpus().filter(each -> each.getValue().topology().all(Primitive.class).count() <= MOST_RESOURCES)
                .forEach(each -> hold(Path.of(each.getKey()).getFileName().toString(), each.getValue()));
        assertThat(violations).isEmpty();
    }

    private static Design cluster(int seed) {
        return new RandomCluster(new SplittableRandom(seed).nextLong()).design();
    }

    private void hold(String name, Design design) {
        ConfirmationLaw.Result result = ConfirmationLaw.of(name, design);
        confirmed.addAll(result.confirmed());
        violations.addAll(result.violations());
    }
}
