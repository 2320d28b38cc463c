package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProofSizeTest {

    @Test
    void theFullSizeOmitsNothing() {
        ProofSize full = new ProofSize(1);

        assertThat(full.of(150)).isEqualTo(150);
        assertThat(LongStream.range(-1000, 1000)).allMatch(full::includes);
    }

    @Test
    void aSampleIsSpreadOverTheCasesAndNeverEmpty() {
        List<String> cases = List.of("a", "b", "c", "d", "e");

        assertThat(new ProofSize(1).sample(cases)).isEqualTo(cases);
        assertThat(new ProofSize(2).sample(cases)).containsExactly("a", "c", "e");
        assertThat(new ProofSize(50).sample(cases)).containsExactly("a");
    }

    @Test
    void aReducedCountIsRoundedUp() {
        assertThat(new ProofSize(8).of(150)).isEqualTo(19);
        assertThat(new ProofSize(8).of(1)).isEqualTo(1);
    }

    @Test
    void aReducedSizeIncludesItsShareOfSeedsWithEveryRemainder() {
        assertThat(LongStream.range(0, 8000).filter(new ProofSize(8)::includes).map(seed -> seed % 8)).hasSizeBetween(900, 1100)
                .contains(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L);
    }
}
