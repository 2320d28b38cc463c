package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ProofSize;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.slips.RelevantSlips;
import org.quorate.rules.slips.Slip;
import org.quorate.simulate.schedule.KnownDifferences;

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

    /// With these remote nodes running, the loss of the one SBD disk leaves them unfenced. That is no reason to buy more disks.
    @Test
    void holdsIfTheSlipStopsRemoteNodes() throws IOException, UnusableFileException {
        verify(slips().all().stream().filter(slip -> slip.design().name().equals("sbd-disk"))
                .filter(slip -> slip.field().key().equals("properties.symmetric-cluster")).toList());
    }

    @Test
    void holdsForEachPlaceOfAQuorumDevice() throws IOException, UnusableFileException {
        List<Slip> ofSettings = RelevantSlips.read().ofSettings().all();
        verify(ofSettings.stream().filter(slip -> movesQnetd(slip) && !removesQnetdHost(slip)).toList());
    }

    /// Returns the slips that are too many to try them all.
    private static RelevantSlips slips() throws IOException, UnusableFileException {
        return new RelevantSlips(RelevantSlips.read().ofSettings().all().stream().filter(slip -> !movesQnetd(slip)).toList());
    }

    private static boolean movesQnetd(Slip slip) {
        return slip.field().key().equals("quorumDevices.place");
    }

    /// A rack or site as the place implies a qnetd host there. With a cluster node as the place, and no other machine with the address,
    /// the design has no such host any more. That changes hardware, and the plan has to buy one.
    private static boolean removesQnetdHost(Slip slip) {
        Facts facts = read(slip).map(design -> Facts.of(design.topology())).orElse(null);
        return facts != null && facts.topology().quorumDevice().flatMap(Endpoints.of(facts)::place).flatMap(facts.nodes()::on).isPresent();
    }

    private static void verify(List<Slip> slips) throws IOException {
        KnownDifferences needless = new KnownDifferences("advice/needless-purchases");
        int plans = 0;
        for (Slip slip : slips) {
            Plan plan = read(slip).map(Advise::goals).orElse(Plan.EMPTY);
            List<String> purchases = plan.advice().stream().flatMap(step -> step.price().purchases().stream()).toList();
            plans += plan.proposals().isEmpty() ? 0 : 1;
            needless.add(slip.toString().replace(' ', '/'), "buys", purchases);
        }
        assertThat(plans).isPositive();
        needless.verify();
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
