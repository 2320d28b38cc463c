package org.quorate.app.mode.whatif.consequences;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.app.mode.whatif.consequences.Row.Verdict;
import org.quorate.app.mode.whatif.play.ImpactSummary;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.reach.CutFlow;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What follows, at the moment that is looked at, row by row: the answer, the services, quorum and fencing, and then the details.
///
/// @param summary    of the outcome; empty: a lesson hides it
/// @param opinion    what crm_simulate says; empty: it was not asked
/// @param prevention the advice or its offer; empty: nothing is to be said, or not yet
record Consequences(Snapshot snapshot, Optional<ImpactSummary> summary, Optional<Verdict> opinion, Optional<Row> prevention,
                    Folding folding) {

    private static final int MOST_REASONS = 5;

    List<Row> rows() {
        Facts facts = snapshot.facts();
        Outcome outcome = snapshot.outcome();
        List<Row> rows = new ArrayList<>();
        summary.ifPresent(known -> rows.add(Conclusion.of(known, snapshot)));
        FoundState.shown(facts).flatMap(found -> found.recovery().text()).ifPresent(
                text -> rows.add(new Verdict(Sign.INFO, "The pending actions come first", List.of(text))));
        List<Verdict> warnings = outcome.warnings().stream().map(Consequences::verdict).toList();
        warnings.stream().filter(warning -> warning.sign() == Sign.ERROR).forEach(rows::add);
        Runs runs = new Runs(snapshot, folding);
        rows.addAll(runs.services());
        rows.addAll(Ballots.of(snapshot));
        rows.addAll(Fences.of(snapshot, folding));
        List<String> unclean = snapshot.stillUnclean();
        if (!unclean.isEmpty()) {
            rows.add(new Verdict(Sign.ERROR, Names.listed(unclean, MOST_REASONS) + Count.form(unclean.size(), " stays", " stay") + " unclean",
                    List.of("The fencing that was pending as found cannot succeed.")));
        }
        // The lab does not observe the fencing of guest nodes.
        boolean mayFenceGuest = snapshot.isObserved() ? facts.nodes().of(Node.Kind.GUEST).findAny().isPresent()
                : !outcome.fencedGuests().isEmpty();
        if (snapshot.isCounted() && snapshot.targets().isEmpty() && !mayFenceGuest && (unclean.isEmpty() || !outcome.isQuorate())) {
            rows.add(outcome.isQuorate() ? new Verdict(Sign.OK, FoundState.shown(facts).filter(found -> !found.fencing().isEmpty()).isPresent()
                    ? "No further node needs fencing" : "No node needs fencing", List.of())
                    : new Verdict(Sign.WARNING, "No node is fenced", List.of("A partition without quorum cannot fence.")));
        }
        warnings.stream().filter(warning -> warning.sign() != Sign.ERROR).forEach(rows::add);
        summary.flatMap(Conclusion::goals).ifPresent(rows::add);
        opinion.ifPresent(rows::add);
        prevention.ifPresent(rows::add);
        Casualties.of(facts, outcome.dead()).ifPresent(rows::add);
        cutFlows().ifPresent(rows::add);
        rows.addAll(runs.connections());
        rows.addAll(runs.unaffected());
        return rows;
    }

    /// One reason for each purpose and failed part.
    private Optional<Verdict> cutFlows() {
        List<CutFlow> all = snapshot.cutFlows();
        Map<List<Object>, String> reasons = new LinkedHashMap<>();
        all.forEach(cut -> reasons.putIfAbsent(List.of(cut.route().flow().purpose(), cut.state()), cut.reason()));
        List<String> lines = new ArrayList<>(reasons.values().stream().limit(MOST_REASONS).toList());
        if (all.size() > lines.size()) {
            lines.add("and " + Count.of(all.size() - lines.size(), "more flow"));
        }
        return all.isEmpty() ? Optional.empty() : Optional.of(new Verdict(Sign.DEAD, Count.of(all.size(), "flow is", "flows are") + " cut", lines));
    }

    private static Verdict verdict(Warning warning) {
        return switch (warning.danger()) {
            case TWICE -> new Verdict(Sign.ERROR, "Risk of data corruption", List.of(warning.text()));
            case DATA_LOSS -> new Verdict(Sign.WARNING, "Risk of data loss", List.of(warning.text()));
            case UNPROTECTED -> new Verdict(Sign.WARNING, "Replication is degraded", List.of(warning.text()));
            case NO_PRIMARY -> new Verdict(Sign.ERROR, "No replica can be promoted", List.of(warning.text()));
            case CHANCE -> new Verdict(Sign.WARNING, "The outcome is unpredictable", List.of(warning.text()));
            case DISCONNECTED -> new Verdict(Sign.WARNING, "A remote node stays disconnected", List.of(warning.text()));
            case HANG -> new Verdict(Sign.WARNING, "Services hang", List.of(warning.text()));
            case LUCK -> new Verdict(Sign.WARNING, "Recovery depends on favourable conditions", List.of(warning.text()));
            case RACE -> new Verdict(Sign.WARNING, "Several partitions stay active", List.of(warning.text()));
        };
    }
}
