package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextChoiceTest {

    @Test
    void oneSeedInFiftyGetsTheLargestTextAndTheOthersKeepTheirSeeds() {
        List<String> texts = List.of("a", "largest", "b", "c");
        int largest = 0;
        for (long seed = -1000; seed < 1000; seed++) {
            String chosen = TextChoice.rarelyTheLargest(texts, seed);
            assertThat(TextChoice.evenly(texts, seed)).isIn(chosen, "largest");
            largest += chosen.equals("largest") ? 1 : 0;
        }

        assertThat(largest).isEqualTo(40);
    }
}
