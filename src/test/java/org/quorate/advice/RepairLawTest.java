package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ProofSize;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.slips.RelevantSlips;
import org.quorate.rules.slips.Slip;

/// If a slip in a sound design changes a setting but no hardware, the plan buys nothing.
class RepairLawTest {

    @Test
    void holdsForASample() throws IOException, UnusableFileException {
        verify(slips().sample(1, 150));
    }

    @Tag("full")
    @Test
    void holdsForMoreSlips() throws IOException, UnusableFileException {
        verify(slips().sample(2, ProofSize.CURRENT.of(1000)));
    }

    /// The place of a quorum device is listed with the settings, but says which machine runs qnetd.
    private static RelevantSlips slips() throws IOException, UnusableFileException {
        List<Slip> ofSettings = RelevantSlips.read().ofSettings().all();
        return new RelevantSlips(ofSettings.stream().filter(slip -> !slip.field().key().equals("quorumDevices.place")).toList());
    }

    private static void verify(List<Slip> slips) {
        List<String> needless = new ArrayList<>();
        int plans = 0;
        for (Slip slip : slips) {
            Plan plan = read(slip).map(Advise::goals).orElse(Plan.EMPTY);
            List<String> purchases = plan.advice().stream().flatMap(step -> step.price().purchases().stream()).toList();
            plans += plan.proposals().isEmpty() ? 0 : 1;
            if (!purchases.isEmpty()) {
                needless.add(slip + ": " + purchases);
            }
        }
        System.out.printf("%d slips, %d plans, %d with purchases%n", slips.size(), plans, needless.size());
        assertThat(plans).isPositive();
        assertThat(needless).isEmpty();
    }

    /// Returns empty if the file is refused.
    private static Optional<Design> read(Slip slip) {
        try {
            return Optional.of(DesignText.parse("slip.yaml", slip.text()).design());
        } catch (UnusableFileException _) {
            return Optional.empty();
        }
    }
}
