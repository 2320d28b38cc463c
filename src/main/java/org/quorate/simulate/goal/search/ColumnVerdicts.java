package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.model.FailureKind;
import org.quorate.model.Settings;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.SpareTime;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// Compares the trials of one kind of failure with the requirements, and creates the cells.
final class ColumnVerdicts {

    private static final Requirement SURVIVAL = new Requirement(Optional.empty(), true, Optional.empty(), 1, false);

    private final FailureKind kind;
    private final Function<Boolean, KindSearch> searches;
    private final Optional<ColumnConditions> conditions;
    private final List<Settings.Waiver> waivers;
    private final Map<KindSearch, MoveSearch> repeats = new HashMap<>();

    /// @param searches   returns the search with or without maintenance
    /// @param conditions empty if only the misses of the cells are read
    /// @param waivers    those that have not expired
    ColumnVerdicts(FailureKind kind, Function<Boolean, KindSearch> searches, Optional<ColumnConditions> conditions,
            List<Settings.Waiver> waivers) {
        this.conditions = conditions;
        this.kind = kind;
        this.searches = searches;
        this.waivers = waivers.stream().filter(each -> each.rule().equals(GoalMiss.RULE)).toList();
    }

    /// @param atRest the state of the service without a failure; empty: unknown
    GoalCell cell(GoalService service, Optional<ServiceEffect> atRest, List<Requirement> requirements, Optional<GoalGap> gap) {
        List<GoalCell> cells = requirements.stream().map(each -> cell(service, atRest, each, gap)).filter(ColumnVerdicts::applies).toList();
        if (cells.isEmpty()) {
            GoalCell plain = cell(service, atRest, SURVIVAL, gap);
            // The cell shows the trial that it would show with a goal.
            return new GoalCell(service, kind, Optional.empty(), Optional.empty(), plain.worst(), List.of(), plain.trials(), plain.gap(),
                    List.of());
        }
        GoalCell worst = Collections.min(cells,
                Comparator.comparing((GoalCell cell) -> cell.verdict().orElseThrow()).thenComparing(GoalCell::isConditional)
                        .thenComparingLong(cell -> cell.tightMargin().map(SpareTime::seconds).orElse(Long.MAX_VALUE)));
        boolean keepsConditions = worst.isConditional() || worst.is(GoalVerdict.ACCEPTED);
        List<Assumption> all = keepsConditions ? Conditions.of(cells) : List.of();
        Map<String, GoalMiss> misses = new LinkedHashMap<>();
        cells.stream().flatMap(cell -> cell.misses().stream()).forEach(miss -> misses.putIfAbsent(miss.trial().failure().name(), miss));
        return new GoalCell(service, kind, worst.requirement(), worst.verdict(), worst.worst(),
                misses.values().stream().sorted(GoalCell.WORST_FIRST).toList(), worst.trials(),
                worst.isConditional() ? Conditions.gap("Met", all) : worst.gap(), all);
    }

    /// A time limit alone gives no verdict where nothing recovers, and never shows a service that stops as met.
    private static boolean applies(GoalCell cell) {
        return cell.requirement().orElseThrow().mustSurvive() || !cell.misses().isEmpty()
                || cell.worst().flatMap(trial -> trial.effect().downtime()).isPresent();
    }

    private GoalCell cell(GoalService service, Optional<ServiceEffect> atRest, Requirement requirement, Optional<GoalGap> missing) {
        List<GoalTrial> all = new ArrayList<>();
        atRest.filter(effect -> effect.isDown() || effect.instances() < requirement.instances())
                .ifPresent(effect -> all.add(new GoalTrial(service.name(), List.of(), "", GoalFailure.NONE, effect)));
        SearchExtent extent = SearchExtent.COMPLETE;
        if (misses(service, requirement, all).noneMatch(GoalMiss::isOpen)) {
            extent = collect(searches.apply(false), service, requirement, all);
        }
        if (requirement.duringMaintenance() && misses(service, requirement, all).noneMatch(GoalMiss::isOpen)) {
            extent = extent.min(collect(searches.apply(true), service, requirement, all));
        }
        all.replaceAll(trial -> trial.needing(requirement.instances()));
        all.sort(GoalTrial.BY_IMPACT.reversed());
        List<GoalMiss> misses = firstOfEachFailure(misses(service, requirement, all).sorted(GoalCell.WORST_FIRST), GoalMiss::trial);
        Optional<GoalTrial> doubtful = all.stream().filter(trial -> requirement.verdict(trial.effect()) == GoalVerdict.UNKNOWN).findFirst();
        Optional<GoalGap> gap = missing.filter(_ -> requirement.mustSurvive()).or(() -> uncertainty(all, requirement));
        boolean holds = misses.isEmpty() && requirement != SURVIVAL;
        List<Assumption> assumed = List.of();
        if (gap.isEmpty() && misses.stream().noneMatch(GoalMiss::isOpen)) {
            gap = extent.gap(holds);
            if (gap.isEmpty() && conditions.isPresent()) {
                ColumnConditions.Found found = conditions.get().of(service, requirement, requirement != SURVIVAL, all,
                        failure -> waiver(service, failure).isPresent());
                gap = found.extent().gap(holds);
                assumed = gap.isEmpty() ? found.conditions() : List.of();
                gap = gap.or(() -> Conditions.gap(requirement == SURVIVAL ? "This result holds" : "Met", found.conditions()));
            }
        }
        Optional<GoalTrial> worst = misses.stream().findFirst().map(GoalMiss::trial).or(() -> doubtful).or(() -> all.stream().findFirst());
        return new GoalCell(service, kind, Optional.of(requirement), Optional.of(verdict(misses, gap, assumed)), worst, misses,
                firstOfEachFailure(all.stream(), trial -> trial), gap, assumed);
    }

    private static GoalVerdict verdict(List<GoalMiss> misses, Optional<GoalGap> gap, List<Assumption> conditions) {
        if (misses.stream().anyMatch(GoalMiss::isOpen)) {
            return GoalVerdict.NOT_MET;
        }
        if (gap.isPresent()) {
            return GoalVerdict.UNKNOWN;
        }
        return misses.isEmpty() && conditions.isEmpty() ? GoalVerdict.MET : GoalVerdict.ACCEPTED;
    }

    /// Returns the doubt about a result that no missing fact explains, such as a fence race.
    private static Optional<GoalGap> uncertainty(List<GoalTrial> trials, Requirement requirement) {
        return trials.stream().filter(trial -> requirement.mustSurvive() && requirement.verdict(trial.effect()) == GoalVerdict.UNKNOWN)
                .flatMap(trial -> trial.effect().doubt().stream()
                        .map(text -> new GoalGap("uncertain",
                                "If %s, the result is uncertain. %s".formatted(trial.failure().phrase(), text))))
                .findFirst();
    }

    /// Adds the trials of a service, and returns how far they reach.
    private SearchExtent collect(KindSearch search, GoalService service, Requirement requirement, List<GoalTrial> all) {
        KindSearch.Evidence evidence = search.evidence(service.name(), requirement, failure -> waiver(service, failure).isPresent(),
                repeats.computeIfAbsent(search, KindSearch::newRepeats));
        all.addAll(evidence.trials());
        return evidence.extent();
    }

    private Stream<GoalMiss> misses(GoalService service, Requirement requirement, List<GoalTrial> trials) {
        return trials.stream().filter(trial -> requirement.verdict(trial.effect()) == GoalVerdict.NOT_MET)
                .map(trial -> new GoalMiss(service, kind, requirement, trial, waiver(service, trial.failure())));
    }

    private Optional<Settings.Waiver> waiver(GoalService service, GoalFailure failure) {
        return waivers.stream().filter(each -> failure.isAccepted(service, each)).findFirst();
    }

    private static <T> List<T> firstOfEachFailure(Stream<T> items, Function<T, GoalTrial> trial) {
        Map<GoalFailure.Key, T> first = new LinkedHashMap<>();
        items.forEachOrdered(item -> first.putIfAbsent(trial.apply(item).failure().key(), item));
        return List.copyOf(first.values());
    }
}
