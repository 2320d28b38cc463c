package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.FailureKind;
import org.quorate.model.Settings;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Finds the conditions under which a service meets a requirement that no simulated failure misses.
///
/// @param waivers those that have not expired
record ColumnConditions(SearchContext context, FailureKind kind, Lazy<WorstCases> worstCases, SearchLimits limits,
        List<Settings.Waiver> waivers, Depth depth) {

    /// A cell that no goal requires is not worth the moves.
    private static final SearchLimits START_STATE = new SearchLimits(0, 0);

    /// @param extent how far the search with the worst answers has come
    record Found(List<Assumption> conditions, SearchExtent extent) {
    }

    /// @param trials     those of the service, with the best answers
    /// @param isAccepted whether the risk of a failure is accepted for the service
    Found of(GoalService service, Requirement requirement, boolean isRequired, List<GoalTrial> trials, Predicate<GoalFailure> isAccepted) {
        if (!isRequired && depth == Depth.OUTLINE) {
            return new Found(List.of(), SearchExtent.COMPLETE);
        }
        Conditions words = new Conditions(context.whatIf().facts());
        List<Assumption> conditions = new ArrayList<>();
        SearchExtent extent = SearchExtent.COMPLETE;
        if (requirement.mustSurvive()) {
            WorstCases.Result worst = worstCases.get().of(service.name(), requirement, isAccepted, isRequired ? limits : START_STATE);
            conditions.addAll(canWait(worst) ? List.of(Assumption.unexplained(kind)) : against(worst));
            extent = isRequired ? worst.extent() : extent;
            List<GoalTrial> binding = trials.stream().filter(trial -> !isAccepted.test(trial.failure())).toList();
            conditions.addAll(new RecoveryConditions(context, kind).of(service, binding));
            conditions.addAll(new MirrorConditions(context, kind).onReplication(service, isAccepted.negate()));
        } else {
            conditions.addAll(new RecoveryConditions(context, kind).siteLinks(service, trials));
        }
        List<Downtime> partial = trials.stream().filter(trial -> requirement.verdict(trial.effect()) == GoalVerdict.UNKNOWN)
                .flatMap(trial -> trial.effect().downtime().stream()).filter(Downtime::isPartial).toList();
        if (!partial.isEmpty() && requirement.within().isPresent()) {
            long left = requirement.within().get() - partial.stream().mapToLong(Downtime::seconds).max().orElseThrow();
            conditions.addAll(words.onTimes(service.resource(), context.couplings().of(service.name()), left, kind));
        }
        conditions.addAll(new DataConditions(context, kind).of(service, requirement, trials));
        conditions.addAll(new PromotionConditions(context, kind).of(service, requirement, trials));
        boolean looksMet = conditions.isEmpty() && isRequired && requirement.mustSurvive()
                && trials.stream().allMatch(trial -> requirement.verdict(trial.effect()) == GoalVerdict.MET);
        return new Found(
                looksMet ? coveredByRisks(service, requirement, trials)
                        : conditions.stream().distinct().map(each -> each.acceptedBy(waivers)).toList(),
                extent);
    }

    /// Misses make a verdict conditional whichever facts decide them, unless some of these facts may be accepted.
    private boolean canWait(WorstCases.Result worst) {
        return depth != Depth.EXPLANATIONS && !worst.misses().isEmpty() && waivers.stream().noneMatch(waiver -> acceptsSuspect(waiver,
                worst));
    }

    private boolean acceptsSuspect(Settings.Waiver waiver, WorstCases.Result worst) {
        return worstCases.get().suspects(worst).anyMatch(each -> Assumption.accepts(waiver, each.fact(), each.part().element()));
    }

    private List<Assumption> against(WorstCases.Result worst) {
        return new Conditions(context.whatIf().facts()).against(worstCases.get().threats(worst), kind);
    }

    /// Returns the conditions that matter only after failures whose risk is accepted. They make the verdict Accepted instead of Met.
    private List<Assumption> coveredByRisks(GoalService service, Requirement requirement, List<GoalTrial> trials) {
        for (Settings.Waiver waiver : waivers) {
            List<Assumption> ofRecoveries = new RecoveryConditions(context, kind).of(service,
                    trials.stream().filter(trial -> trial.failure().isAccepted(service, waiver)).toList());
            List<Assumption> ofMirrors =
                    new MirrorConditions(context, kind).onReplication(service, failure -> failure.isAccepted(service, waiver));
            if (!ofRecoveries.isEmpty() || !ofMirrors.isEmpty()) {
                return Stream.concat(ofRecoveries.stream(), ofMirrors.stream()).distinct().map(each -> each.with(Optional.of(waiver)))
                        .toList();
            }
            if (worstCases.get().failures().anyMatch(failure -> failure.isAccepted(service, waiver))) {
                return against(worstCases.get().of(service.name(), requirement, _ -> false, limits)).stream()
                        .map(each -> each.with(Optional.of(waiver))).toList();
            }
        }
        return List.of();
    }
}
