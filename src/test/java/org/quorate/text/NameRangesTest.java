package org.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NameRangesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            oss[008-011]       | oss008 oss009 oss010 oss011
            n[9-10]-ib, a; b   | n9-ib n10-ib a b
            n[1-3, 7] m[2]     | n1 n2 n3 n7 m2
            n[1-6/2]           | n1 n3 n5
            r[1-2]n[1–2]       | r1n1 r1n2 r2n1 r2n2
            n08..n10, m1..2    | n08 n09 n10 m1 m2
            n1 .. n2 m1…2      | n1 n2 m1 m2
            r[1-2]n1..2        | r1n1 r1n2 r2n1 r2n2
            n[01:02]           | n01 n02
            a1.x..a2.x n1-n3   | a1.x a2.x n1-n3
            192.0.2.9..10      | 192.0.2.9 192.0.2.10
            [2001:db8::1]      | [2001:db8::1]
            """)
    void rangesAreExpanded(String text, String names) {
        assertThat(NameRanges.list(text)).containsExactly(names.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n[3-1]", "n[1-", "n[1-]", "n[1,,2]", "n[0-999999999]", "a[1-99]b[1-99]", "a[1-600] b[1-600]", "n[1-4/0]",
            "n3..n1", "n1..", "n1..m3", "n[a-c]", "n0..n999999999", "n1..1001", "r[1-99]n1..99", "n1..n2..n3"})
    void invalidAndLargeRangesAreRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> NameRanges.list(text));
    }

    @Test
    void anExistingNameIsNoRange() {
        assertThat(NameRanges.list("a1..2, b1..2", "a1..2"::equals)).containsExactly("a1..2", "b1", "b2");
    }

    @Test
    void expandingCompressedNamesGivesTheNames() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            String stem = List.of("n", "web-", "r2n", "192.0.2.").get(random.nextInt(4));
            String number = "%0" + random.nextInt(1, 4) + "d";
            int first = random.nextInt(120);
            int last = first + random.nextInt(2, 30);
            List<String> names = IntStream.rangeClosed(first, last).mapToObj(each -> stem + number.formatted(each)).toList();
            String brackets = stem + "[" + number.formatted(first) + "-" + last + "]";

            assertThat(NameRanges.list(brackets)).isEqualTo(names);
            assertThat(NameRanges.list(Ranges.compact(names))).isEqualTo(names);
            assertThat(NameRanges.dashed(Ranges.of(names)).orElseThrow().names()).isEqualTo(names);
            assertThat(NameRanges.list(NameRanges.dotted(brackets).orElseThrow())).isEqualTo(names);
        }
    }
}
