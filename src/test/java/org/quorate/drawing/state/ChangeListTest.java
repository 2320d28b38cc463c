package org.quorate.drawing.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.drawing.state.ChangeList.Change;
import org.quorate.drawing.state.ChangeList.Section;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.playback.Snapshot;

class ChangeListTest {
    private static final String SMALL = "three-node-remotes-guests";

    private static ChangeList at(long millis, String design, String... events) throws UnclearEventException {
        Facts facts = Facts.of(FixedDesigns.named(design).topology());
        return ChangeList.at(Snapshot.of(facts, ScenarioRun.play(WhatIf.of(facts), Stream.of(events).map(List::of).toList()), millis));
    }

    @Test
    void anEarlyStepDoesNotTellTheEnd() throws UnclearEventException {
        ChangeList early = at(0, SMALL, "rack-a");

        assertThat(early.sections()).extracting(Section::change).containsExactly(Change.DOWN);
        assertThat(early.hasOutage()).isFalse();
    }

    @Test
    void whatAnEarlierEventStoppedOrMovedStaysListed() throws UnclearEventException {
        ChangeList first = at(Long.MAX_VALUE, SMALL, "rack-a");

        assertThat(first.spoken()).isEqualTo("Stays stopped: backup-1, was on remote1. Moved: guest2 with web-2: node1 → node2");
        assertThat(at(Long.MAX_VALUE, SMALL, "rack-a", "pdu-c1")).isEqualTo(first);
    }

    @Test
    void manyChangesAreSummarised() throws UnclearEventException {
        ChangeList all = at(Long.MAX_VALUE, "scale-out-16-64-64", "hall-1");

        assertThat(all.spoken()).contains("guest01 to guest64");
        assertThat(all.height()).isLessThan(300);
    }
}
