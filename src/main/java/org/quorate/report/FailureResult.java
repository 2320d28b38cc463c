package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Groups;

/// The results of the goal matrix for one failure.
///
/// @param trials    the worst one of each affected service, the worst first
/// @param onCluster clauses about the lasting effects on the cluster itself
record FailureResult(GoalFailure failure, List<GoalTrial> trials, List<String> onCluster) {

    /// Orders results from the mildest to the worst.
    static final Comparator<FailureResult> BY_IMPACT = Comparator.comparingInt((FailureResult each) -> each.down().size())
            .thenComparingInt(each -> each.onCluster.size()).thenComparingLong(each -> each.downtime().map(Downtime::typical).orElse(-1L))
            .thenComparingInt(each -> each.trials.isEmpty() ? Integer.MIN_VALUE : -each.trials.getFirst().preparation().size());

    List<String> services() {
        return trials.stream().map(GoalTrial::service).toList();
    }

    List<String> down() {
        return only(trial -> trial.effect().isDown()).services();
    }

    boolean isTolerated() {
        return down().isEmpty() && onCluster.isEmpty();
    }

    Optional<Downtime> downtime() {
        return trials.stream().flatMap(trial -> trial.effect().downtime().stream()).reduce(Downtime::max);
    }

    FailureResult only(Predicate<GoalTrial> kept) {
        return new FailureResult(failure, trials.stream().filter(kept).toList(), onCluster);
    }

    /// Simulates the worst trial again, for the details that the matrix does not keep.
    Outcome outcome(WhatIf whatIf) {
        return trials.isEmpty() ? whatIf.next(whatIf.running(), failure.events()) : trials.getFirst().outcome(whatIf);
    }

    /// Returns clauses without a full stop: `shop stops; web is down for about 41 s`.
    String impact() {
        return impact(List.of());
    }

    String impact(List<String> furtherClauses) {
        List<String> clauses = new ArrayList<>();
        Groups.of(trials, FailureResult::likeness).forEach(alike -> clauses.add(clause(alike)));
        clauses.addAll(onCluster);
        clauses.addAll(furtherClauses);
        return clauses.isEmpty() ? "no service is interrupted" : String.join("; ", clauses);
    }

    private static Object likeness(GoalTrial trial) {
        ServiceEffect effect = trial.effect();
        return effect.isDown() ? effect.state() : effect.downtime().<Object>map(Downtime::isPartial)
                .orElse(List.of(effect.instances(), effect.uninterrupted()));
    }

    private static String clause(List<GoalTrial> alike) {
        List<String> conditions = alike.stream().map(GoalTrial::condition).distinct().toList();
        return Wording.services(alike.stream().map(GoalTrial::service).toList()) + " " + effect(alike)
                + (conditions.size() == 1 ? conditions.getFirst() : ", each in its worst placement");
    }

    /// Starts with the number that the goal matrix shows.
    private static String instances(ServiceEffect effect) {
        return Count.of(effect.uninterrupted(), "instance")
                + (effect.uninterrupted() == effect.instances() ? "" : " (%d after the recovery)".formatted(effect.instances()));
    }

    private static String effect(List<GoalTrial> alike) {
        ServiceEffect worst = alike.getFirst().effect();
        if (worst.downtime().isEmpty()) {
            return worst.state().text(alike.size()) + (worst.isDown() ? "" : " with " + instances(worst));
        }
        Downtime longest = worst.downtime().get();
        long shortest = alike.getLast().effect().downtime().orElseThrow().seconds();
        return "%s down for about %s%d s%s".formatted(Count.form(alike.size(), "is", "are"),
                shortest < longest.seconds() ? shortest + " to " : "", longest.seconds(), longest.addition());
    }
}
