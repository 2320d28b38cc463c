package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.whatif.event.Event;

/// The quorum that is predicted without a fencing plan is that of the plan.
class QuorumShortcutLawTest {

    private static final int COMBINATIONS = 100;

    @ParameterizedTest
    @ValueSource(strings = {"three-node-remotes-guests", "three-nodes-by-hand", "two-node-qdevice"})
    void holdsForSingleAndCombinedFailures(String sample) throws IOException, UnusableFileException {
        Facts facts = Facts.of(DesignFile.read(Path.of("samples", sample + ".yaml")).design().topology());
        WhatIf whatIf = WhatIf.of(facts);
        Set<Boolean> answers = new HashSet<>();

        for (List<Event> events : failures(facts, whatIf)) {
            boolean isQuorate = whatIf.plan(events).isQuorate();
            assertThat(whatIf.quorumAfter(events)).as("%s", events).contains(isQuorate);
            answers.add(isQuorate);
        }

        assertThat(answers).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void sbdDisksNeedThePlan() {
        Facts facts = Facts.of(CabledDesigns.design("three-rooms").topology());

        assertThat(WhatIf.of(facts).quorumAfter(List.of())).isEmpty();
    }

    private static List<List<Event>> failures(Facts facts, WhatIf whatIf) {
        List<Event> singles = new ArrayList<>(FailureList.of(facts).all(whatIf.running(), true));
        List<List<Event>> failures = new ArrayList<>(singles.stream().map(List::of).toList());
        Random random = new Random(1);
        for (int i = 0; i < COMBINATIONS; i++) {
            Collections.shuffle(singles, random);
            failures.add(List.copyOf(singles.subList(0, 2 + i % 2)));
        }
        return failures;
    }
}
