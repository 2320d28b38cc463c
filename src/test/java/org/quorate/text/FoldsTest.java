package org.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FoldsTest {

    @Test
    void onlyLargeGroupsFold() {
        List<Integer> numbers = IntStream.rangeClosed(1, 17).boxed().toList();

        assertThat(Folds.of(numbers, number -> number % 2)).hasSize(9).startsWith(List.of(1, 3, 5, 7, 9, 11, 13, 15, 17), List.of(2));
    }

    @Test
    void rangesCountTheOmittedNames() {
        List<String> names = IntStream.range(0, 1000).mapToObj(i -> "r%dn%d".formatted(i % 50 + 1, i / 50 + 1)).toList();

        assertThat(Ranges.sorted(names)).startsWith("r1n1 to r1n20, r2n1 to r2n20").endsWith("r6n20 and 880 more");
    }
}
