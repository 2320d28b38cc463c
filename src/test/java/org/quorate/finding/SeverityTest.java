package org.quorate.finding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SeverityTest {

    @Test
    void countsFindingsInWords() {
        assertThat(Severity.ERROR.counted(1)).isEqualTo("1 error");
        assertThat(Severity.WARNING.counted(0)).isEqualTo("0 warnings");
        assertThat(Severity.INFO.counted(3)).isEqualTo("3 info");
    }
}
