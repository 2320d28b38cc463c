package org.quorate.simulate.goal.search;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.schedule.Loads;
import org.quorate.simulate.sweep.EquivalentFailures;
import org.quorate.simulate.sweep.Statements;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.reach.PathWatch;

/// The parts of a search that all kinds of failure share. Each is computed on first use. Safe for several threads.
final class SearchContext {

    /// The part of a simulation's work that does not grow with the cluster.
    private static final int LEAST_WORK = 400;

    private final WhatIf whatIf;
    private final ServiceEffects effects;
    private final GoalFailures failures;
    private final TrialRunner runner;
    private final RestingPlaces places;
    private final Loads loads;
    private final Lazy<Competition> competition;
    private final Lazy<Couplings> couplings;
    private final Lazy<Statements> statements;
    private final Lazy<List<PossibleDependency>> possibleDependencies;
    private final Map<GoalFailure, FailureScope> scopes = new ConcurrentHashMap<>();

    SearchContext(WhatIf whatIf, ServiceEffects effects) {
        this.whatIf = whatIf;
        this.effects = effects;
        Facts facts = whatIf.facts();
        failures = new GoalFailures(whatIf);
        runner = new TrialRunner(whatIf, effects);
        loads = new Loads(whatIf.running().running());
        places = new RestingPlaces(whatIf, effects, loads);
        competition = new Lazy<>(() -> new Competition(facts, loads));
        couplings = new Lazy<>(() -> new Couplings(facts, competition.get().competitors()));
        possibleDependencies = new Lazy<>(() -> PossibleDependencies.of(facts));
        statements = new Lazy<>(() -> new Statements(facts, whatIf.running()));
    }

    WhatIf whatIf() {
        return whatIf;
    }

    ServiceEffects effects() {
        return effects;
    }

    GoalFailures failures() {
        return failures;
    }

    TrialRunner runner() {
        return runner;
    }

    RestingPlaces places() {
        return places;
    }

    Loads loads() {
        return loads;
    }

    Competition competition() {
        return competition.get();
    }

    Couplings couplings() {
        return couplings.get();
    }

    Statements statements() {
        return statements.get();
    }

    PathWatch paths() {
        return whatIf.facts().keep(PathWatch.class, () -> new PathWatch(whatIf.facts()));
    }

    FailureScope scope(GoalFailure failure) {
        return scopes.computeIfAbsent(failure, _ -> FailureScope.of(this, failure));
    }

    List<PossibleDependency> possibleDependencies() {
        return possibleDependencies.get();
    }

    /// Returns the typical time that fencing takes after a failure in the start state, in ms.
    long fencingTime(GoalFailure failure) {
        return runner.signature(failure).times().stream().mapToLong(EquivalentFailures.FencingTime::typical).max().orElse(0);
    }

    /// Returns the work of one simulation, in the unit of [SearchLimits].
    long simulationWork() {
        return (long) LEAST_WORK + whatIf.facts().nodes().all().size() + whatIf.running().placement().size();
    }
}
