package org.quorate.analysis.values;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationsTest {

    @ParameterizedTest
    @CsvSource({"10, 10000", "10s, 10000", "2min, 120000", "2m, 120000", "500ms, 500", "1h, 3600000", "-1, -1000", "' 5 s ', 5000", "0, 0",
        "2mins, 120000", "90secs, 90000", "3 Minutes, 180000", "2hours, 7200000", "1.5min, 60000", "PT2M, 120000", "P1DT1H, 90000000", "P1M, 2592000000"})
    void asPacemakerReadsThem(String text, long millis) {
        assertThat(Durations.millis(text)).contains(millis);
    }

    @ParameterizedTest
    @CsvSource({"soon", "10 fortnights", "''", "node1:5s", "'1,5s'", "2days", "PT", "P2", "PT2", "99999999999999999999"})
    void whatIsNoLengthOfTime(String text) {
        assertThat(Durations.millis(text)).isEmpty();
    }

    @Test
    void theTimeoutOfAnOperationIsNotWrittenAsAPeriod() {
        assertThat(Durations.timeout("PT2M")).isEmpty();
        assertThat(Durations.timeout("2mins")).contains(120_000L);
    }

    @Test
    void secondsAreRoundedUp() {
        assertThat(Durations.seconds(70_380)).isEqualTo("71s");
        assertThat(Durations.seconds(5_000)).isEqualTo("5s");
    }
}
