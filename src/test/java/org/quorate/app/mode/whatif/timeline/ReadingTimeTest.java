package org.quorate.app.mode.whatif.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReadingTimeTest {

    @Test
    void aLongerCaptionStaysLonger() {
        assertThat(TimelineBar.readingTime("Host node1 fails.").toSeconds()).isBetween(2.0, 3.0);
        assertThat(TimelineBar.readingTime("node2 and node3 keep quorum (2 votes, 2 required).").toSeconds()).isGreaterThan(4);
    }
}
