package org.quorate.simulate.goal;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.FailureKind;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;

/// The result for one service and one kind of failure.
///
/// @param requirement the one that decides the verdict; empty: the cell is plain
/// @param verdict     present with a requirement
/// @param worst       the trial to show, which is the counterexample of a missed goal; empty: no failure affects the service
/// @param misses      one for each failure that misses a requirement, open ones first, then the worst first
/// @param trials      the worst trial of each failure that affects the service, the worst first
/// @param gap         the data that is missing for a certain result, also in a plain cell
/// @param conditions  the open and the accepted assumptions without which the requirement may be missed
/// @param finding     the open finding that makes the verdict unknown or the service fail, or the accepted one that keeps it from being met
public record GoalCell(GoalService service, FailureKind kind, Optional<Requirement> requirement, Optional<GoalVerdict> verdict,
        Optional<GoalTrial> worst, List<GoalMiss> misses, List<GoalTrial> trials, Optional<GoalGap> gap, List<Assumption> conditions,
        Optional<GoalFinding> finding) {

    /// All lasting outages miss a goal in the same way, so the one with the least preparation is the best counterexample.
    public static final Comparator<GoalMiss> WORST_FIRST = Comparator.comparing(GoalMiss::isOpen)
            .thenComparing(miss -> miss.trial().effect().state() == ServiceEffect.State.TWO_WRITERS)
            .thenComparingInt(miss -> miss.trial().effect().isDown() ? -miss.trial().preparation().size() : Integer.MIN_VALUE)
            .thenComparing(GoalMiss::trial, GoalTrial.BY_IMPACT).reversed();

    /// Orders cells from the best to the worst, by verdict and then by impact. A row of several cells shows the last.
    public static final Comparator<GoalCell> BY_RESULT =
            Comparator.comparing((GoalCell cell) -> cell.verdict.orElse(GoalVerdict.MET), Comparator.reverseOrder())
                    .thenComparing(cell -> cell.worst.orElse(null), Comparator.nullsFirst(GoalTrial.BY_IMPACT));

    public GoalCell(GoalService service, FailureKind kind, Optional<Requirement> requirement, Optional<GoalVerdict> verdict,
            Optional<GoalTrial> worst, List<GoalMiss> misses, List<GoalTrial> trials, Optional<GoalGap> gap, List<Assumption> conditions) {
        this(service, kind, requirement, verdict, worst, misses, trials, gap, conditions, Optional.empty());
    }

    public boolean is(GoalVerdict expected) {
        return verdict.filter(expected::equals).isPresent();
    }

    /// Whether the verdict is about surviving. A time limit alone says nothing about that.
    public boolean mustSurvive() {
        return requirement.filter(Requirement::mustSurvive).isPresent();
    }

    /// Returns the trial to show and the [#trials], which can have another one of the same failure.
    public List<GoalTrial> allTrials() {
        return Stream.concat(worst.stream(), trials.stream()).distinct().toList();
    }

    /// Whether some failure leaves the service down.
    public boolean hasOutage() {
        return trials.stream().anyMatch(trial -> trial.effect().isDown());
    }

    /// An open finding makes the verdict unknown, without conditions. An accepted one turns Met into Accepted.
    public GoalCell with(GoalFinding doubt) {
        if (doubt.isOpen()) {
            return new GoalCell(service, kind, requirement, Optional.of(GoalVerdict.UNKNOWN), worst, misses, trials,
                    Optional.of(new GoalGap(doubt.label(), doubt.text())), List.of(), Optional.of(doubt));
        }
        return new GoalCell(service, kind, requirement, atBestAccepted(), worst, misses, trials, gap, conditions, Optional.of(doubt));
    }

    /// Names the finding that reports why the goal is missed.
    public GoalCell causedBy(GoalFinding cause) {
        return new GoalCell(service, kind, requirement, verdict, worst, misses, trials, gap, conditions, Optional.of(cause));
    }

    /// Returns the verdict of another cell with the trials of this one.
    public GoalCell withVerdictOf(GoalCell other) {
        return new GoalCell(service, kind, other.requirement, other.verdict, worst, other.misses, trials, other.gap, other.conditions);
    }

    /// Makes the verdict unknown, without conditions.
    public GoalCell with(GoalGap doubt) {
        return new GoalCell(service, kind, requirement, Optional.of(GoalVerdict.UNKNOWN), worst, misses, trials, Optional.of(doubt),
                List.of());
    }

    /// Adds counterexamples. They replace the results of the same failures.
    public GoalCell withMisses(List<GoalMiss> proved) {
        if (proved.isEmpty()) {
            return this;
        }
        Set<GoalFailure> replaced = proved.stream().map(miss -> miss.trial().failure()).collect(Collectors.toSet());
        List<GoalMiss> all = Stream.concat(proved.stream(), misses.stream().filter(miss -> !replaced.contains(miss.trial().failure())))
                .sorted(WORST_FIRST).toList();
        List<GoalTrial> results =
                Stream.concat(proved.stream().map(GoalMiss::trial), trials.stream().filter(trial -> !replaced.contains(trial.failure())))
                        .sorted(GoalTrial.BY_IMPACT.reversed()).toList();
        Optional<GoalTrial> first = Optional.of(all.getFirst().trial());
        return all.getFirst().isOpen()
                ? new GoalCell(service, kind, requirement, Optional.of(GoalVerdict.NOT_MET), first, all, results, Optional.empty(),
                        List.of())
                : new GoalCell(service, kind, requirement, atBestAccepted(), first, all, results, gap, conditions);
    }

    private Optional<GoalVerdict> atBestAccepted() {
        return is(GoalVerdict.MET) ? Optional.of(GoalVerdict.ACCEPTED) : verdict;
    }

    /// Whether no failure interrupts the service or its instances, and nothing else needs attention.
    public boolean isHarmless() {
        boolean servesFully = worst.map(GoalTrial::effect).map(effect -> effect.state() == ServiceEffect.State.SERVES
                && effect.downtime().isEmpty() && effect.uninterrupted() >= service.instances()).orElse(true);
        return servesFully && gap.isEmpty() && (verdict.isEmpty() || is(GoalVerdict.MET)) && !mayLoseData() && manualSteps().isEmpty();
    }

    /// Whether missing data leaves nothing to simulate.
    public boolean isUnanswered() {
        return worst().isEmpty() && gap().isPresent() && !isCutShort() && !isConditional();
    }

    /// Whether the cell has no goal, and shows a recovery that depends on missing data or on chance.
    public boolean isUncertainRecovery() {
        return verdict.isEmpty() && gap.isPresent() && !isCutShort() && worst.filter(trial -> !trial.effect().isDown()).isPresent();
    }

    /// Whether the verdict is unknown only because of open [#conditions]. The gap then says "Met if…".
    public boolean isConditional() {
        return is(GoalVerdict.UNKNOWN) && conditions.stream().anyMatch(Assumption::isOpen);
    }

    /// Whether the goal is met, possibly with accepted risks or on conditions.
    public boolean isPromised() {
        return verdict.filter(GoalVerdict::isSatisfied).isPresent() || isConditional();
    }

    public List<GoalMiss> openMisses() {
        return misses.stream().filter(GoalMiss::isOpen).toList();
    }

    /// Whether the search ended before it had tried everything for this cell.
    public boolean isCutShort() {
        return gap.filter(GoalGap::isCutShort).isPresent();
    }

    /// Returns the time that the slowest recovery leaves, if the goal is met with less than a fifth of its limit to spare.
    /// That includes a goal that is met under conditions, unless a part of the time is unknown.
    public Optional<SpareTime> tightMargin() {
        Optional<Integer> limit = requirement.flatMap(Requirement::within).filter(_ -> is(GoalVerdict.MET) || isConditional());
        return limit.flatMap(seconds -> trials.stream().flatMap(trial -> trial.effect().downtime().stream()).reduce(Downtime::max)
                .filter(slowest -> !slowest.isPartial()).map(slowest -> SpareTime.of(slowest, seconds))).filter(SpareTime::isTight);
    }

    public boolean mayLoseData() {
        return trials.stream().anyMatch(trial -> trial.effect().mayLoseData())
                || misses.stream().anyMatch(miss -> miss.requirement().isDataLost(miss.trial().effect()));
    }

    /// Returns a sentence for each node, replica or fail count that needs an administrator after a return or a cold start.
    public List<String> manualSteps() {
        return trials.stream().flatMap(trial -> trial.effect().comeback().manualSteps().stream()).distinct().toList();
    }

    /// Returns the first line of the cell: `41 s`, `> 12 s` if a part of the time is unknown, `39 of 40`, `Stops`, `No outage`.
    public String value() {
        if (service.isDisabled()) {
            return "Disabled";
        }
        if (worst.isEmpty()) {
            return gap.isPresent() && !isCutShort() && !isConditional() ? "Unknown" : ServiceEffect.State.SERVES.label();
        }
        ServiceEffect effect = worst.get().effect();
        if (service.isUnmanaged() && effect.state() == ServiceEffect.State.STOPS) {
            return "Unmanaged";
        }
        boolean isTooFew = effect.instances() < requirement.map(Requirement::instances).orElse(1);
        if (!effect.isDown() && (isTooFew || (effect.downtime().isEmpty() && effect.uninterrupted() < service.instances()))) {
            return (isTooFew ? effect.instances() : effect.uninterrupted()) + " of " + service.instances();
        }
        return effect.downtime().map(Downtime::brief).orElse(effect.state().label());
    }

    /// Returns the second line: the failure, `accepted`, or the missing data. It can be empty.
    public String detail() {
        if (is(GoalVerdict.ACCEPTED)) {
            return finding.map(GoalFinding::label).orElse(GoalVerdict.ACCEPTED.text());
        }
        if (service.disabled().isPresent()) {
            return service.need().orElse("");
        }
        return gap.filter(_ -> worst.isEmpty() || is(GoalVerdict.UNKNOWN) || isCutShort() || isUncertainRecovery()).map(GoalGap::label)
                .or(() -> worst.map(trial -> trial.failure().events().isEmpty() ? "without failure" : trial.failure().label())).orElse("");
    }
}
