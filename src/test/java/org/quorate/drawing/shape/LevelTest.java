package org.quorate.drawing.shape;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LevelTest {

    @ParameterizedTest
    @CsvSource({"1, FULL", "0.75, FULL", "0.74, OVERVIEW", "0.5, OVERVIEW", "0.49, NAMES", "0.28, NAMES", "0.27, SQUARES", "0.15, SQUARES", "0.14, MAP", "0.01, MAP"})
    void eachZoomHasItsLevel(double zoom, Level level) {
        assertThat(Level.at(zoom)).isEqualTo(level);
    }

    @Test
    void onTheWayOutALevelStaysALittleLonger() {
        assertThat(Level.FULL.next(0.72)).isEqualTo(Level.FULL);
        assertThat(Level.FULL.next(0.7)).isEqualTo(Level.OVERVIEW);
        assertThat(Level.OVERVIEW.next(0.75)).isEqualTo(Level.FULL);
        assertThat(Level.FULL.next(0.1)).isEqualTo(Level.MAP);
    }

    @Test
    void noTextIsTooSmallToRead() {
        assertThat(View.at(0.8).text(10.5) * 0.8).isGreaterThanOrEqualTo(10);
        assertThat(View.at(0.5).text(9)).isEqualTo(10);
        assertThat(View.at(1).text(13.5)).isEqualTo(13.5);
    }
}
