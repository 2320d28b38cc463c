package org.quorate.app.whatif.consequences;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.app.whatif.consequences.Row.Sign;
import org.quorate.app.whatif.consequences.Row.Verdict;
import org.quorate.app.whatif.play.ImpactSummary;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.state.Warning;

/// What follows, at the moment that is looked at, row by row.
///
/// @param summary    of the outcome; empty: a lesson hides it
/// @param opinion    what crm_simulate says; empty: it was not asked
/// @param prevention empty: nothing is to be said, or not yet
/// @param unfolded   whether what stays where it is is listed
record Consequences(Snapshot snapshot, Optional<ImpactSummary> summary, Optional<Verdict> opinion, Optional<Row.Prevention> prevention, boolean unfolded) {

    List<Row> rows() {
        Facts facts = snapshot.facts();
        Outcome outcome = snapshot.outcome();
        List<Row> rows = new ArrayList<>();
        summary.ifPresent(known -> rows.add(Conclusion.of(known, snapshot)));
        Casualties.of(facts, outcome.dead()).ifPresent(rows::add);
        rows.addAll(Ballots.of(snapshot));
        rows.addAll(Fences.of(snapshot));
        if (snapshot.isCounted() && snapshot.targets().isEmpty()) {
            rows.add(outcome.isQuorate() ? new Verdict(Sign.OK, "No node needs fencing", List.of())
                    : new Verdict(Sign.WARNING, "No node is fenced", List.of("A partition without quorum cannot fence.")));
        }
        outcome.warnings().forEach(warning -> rows.add(verdict(warning)));
        opinion.ifPresent(rows::add);
        prevention.ifPresent(rows::add);
        rows.addAll(Runs.of(facts, snapshot, unfolded));
        return rows;
    }

    private static Verdict verdict(Warning warning) {
        return switch (warning.danger()) {
            case TWICE -> new Verdict(Sign.ERROR, "Risk of data corruption", List.of(warning.text()));
            case DATA_LOSS -> new Verdict(Sign.WARNING, "Risk of data loss", List.of(warning.text()));
            case UNPROTECTED -> new Verdict(Sign.WARNING, "Replication is degraded", List.of(warning.text()));
            case NO_PRIMARY -> new Verdict(Sign.ERROR, "No replica can be promoted", List.of(warning.text()));
            case CHANCE -> new Verdict(Sign.WARNING, "The outcome is unpredictable", List.of(warning.text()));
            case HANG -> new Verdict(Sign.WARNING, "Services hang", List.of(warning.text()));
            case LUCK -> new Verdict(Sign.WARNING, "Recovery depends on favourable conditions", List.of(warning.text()));
            case RACE -> new Verdict(Sign.WARNING, "Several partitions stay active", List.of(warning.text()));
        };
    }
}
