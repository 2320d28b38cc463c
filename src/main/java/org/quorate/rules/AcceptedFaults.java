package org.quorate.rules;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFinding;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// Accepts the misses that only [known faults][KnownFaults] with accepted findings cause. It simulates again without those faults.
final class AcceptedFaults {

    private record Accepted(DoubtScope scope, GoalFinding finding) {
    }

    private final Facts facts;
    /// By top-level resource. One that also has an open finding is left out.
    private final Map<String, Accepted> accepted = new LinkedHashMap<>();

    AcceptedFaults(Facts facts, Rules rules, List<GoalDoubts.Known> findings) {
        this.facts = facts;
        Set<String> open = new HashSet<>();
        for (GoalDoubts.Known known : findings) {
            for (DoubtScope scope : DoubtScope.of(facts, rules, known.finding()).toList()) {
                if (scope.impact() != GoalImpact.KNOWN_FAULT || scope.resources().isEmpty()) {
                    continue;
                }
                String resource = scope.resources().getFirst().name();
                GoalFinding finding = new GoalFinding(known.finding().id(), scope.finding().message(), known.acceptance());
                accepted.putIfAbsent(resource, new Accepted(scope, finding));
                if (finding.isOpen()) {
                    open.add(resource);
                }
            }
        }
        accepted.keySet().removeAll(open);
    }

    /// @param searched returns the same matrix for other facts of the design
    List<GoalCell> cells(GoalMatrix matrix, Function<Facts, GoalMatrix> searched) {
        if (accepted.isEmpty() || matrix.cells().stream().noneMatch(cell -> cell.is(GoalVerdict.NOT_MET))) {
            return matrix.cells();
        }
        List<GoalCell> without = searched.apply(withoutFaults()).cells();
        List<GoalCell> cells = new ArrayList<>(matrix.cells());
        for (int i = 0; i < cells.size(); i++) {
            GoalCell cell = cells.get(i);
            if (cell.is(GoalVerdict.NOT_MET) && !without.get(i).is(GoalVerdict.NOT_MET)) {
                cells.set(i, cell.withVerdictOf(without.get(i)).with(findingAbout(cell.service())));
            }
        }
        return cells;
    }

    StepGoals.Result result(StepGoals.Result result, List<Outcome> steps) {
        if (accepted.isEmpty() || result.verdict() != GoalVerdict.NOT_MET) {
            return result;
        }
        WhatIf whatIf = WhatIf.of(withoutFaults());
        ServiceEffect effect =
                new ServiceEffects(whatIf).after(whatIf.play(steps.stream().map(Outcome::events).toList())).get(result.service().name());
        boolean staysMissed = effect != null && result.requirement().verdict(effect) == GoalVerdict.NOT_MET;
        return staysMissed ? result : result.with(GoalVerdict.ACCEPTED, Optional.of(findingAbout(result.service()).text()));
    }

    private Facts withoutFaults() {
        return KnownFaults.ignoring(facts, Set.copyOf(accepted.keySet()));
    }

    private GoalFinding findingAbout(GoalService service) {
        return accepted.values().stream().filter(each -> each.scope().concerns(service.resource())).findFirst()
                .orElseGet(() -> accepted.values().iterator().next()).finding();
    }
}
