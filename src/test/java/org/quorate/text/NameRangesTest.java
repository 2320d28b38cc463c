package org.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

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
            [2001:db8::1]      | [2001:db8::1]
            """)
    void rangesAreExpanded(String text, String names) {
        assertThat(NameRanges.list(text)).containsExactly(names.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n[3-1]", "n[1-", "n[1-]", "n[1,,2]", "n[0-999999999]", "a[1-99]b[1-99]", "a[1-600] b[1-600]", "n[1-4/0]"})
    void invalidAndLargeRangesAreRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> NameRanges.list(text));
    }
}
