package org.quorate.drawing.shape;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ViewTest {

    @Test
    void onTheWayOutALevelStaysALittleLonger() {
        assertThat(View.at(1).zoomed(0.72).isFull()).isTrue();
        assertThat(View.at(1).zoomed(0.7).isFull()).isFalse();
        assertThat(View.at(0.7).zoomed(0.74).isFull()).isFalse();
        assertThat(View.at(0.7).zoomed(0.75).isFull()).isTrue();
    }

    @Test
    void noTextIsTooSmallToRead() {
        assertThat(View.at(0.8).text(10.5) * 0.8).isGreaterThanOrEqualTo(10);
        assertThat(View.at(0.5).text(9)).isEqualTo(10);
        assertThat(View.at(1).text(13.5)).isEqualTo(13.5);
    }
}
