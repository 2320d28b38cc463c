package org.quorate.rules;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.goal.search.Overloads;
import org.quorate.simulate.goal.search.SearchLimits;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.whatif.WhatIf;

/// Searches the failures of one design, and lets findings and missing facts qualify the results. An imported status is ignored.
public final class GoalVerdicts {

    private final Design design;
    private final Facts facts;
    private final SearchLimits limits;
    private final LocalDate today;
    private final Lazy<GoalDoubts> doubts;

    /// @param facts with the checker's agents
    GoalVerdicts(Checker checker, Design design, Facts facts) {
        this.design = checker.described(design);
        this.facts = facts.withoutStatus();
        limits = checker.limits();
        today = checker.today();
        doubts = new Lazy<>(() -> checker.doubts(design, facts));
    }

    /// Returns the search behind the matrices, in which their trials can be simulated again.
    public GoalSearch search() {
        return GoalSearch.of(facts, limits);
    }

    GoalMatrix required() {
        boolean requiresNothing = !design.hasGoals() && design.scenarios().isEmpty();
        return qualified(search -> requiresNothing ? GoalMatrix.EMPTY : search.required(design, today));
    }

    GoalMatrix unexplained() {
        return qualified(search -> search.verdicts(design, today));
    }

    GoalMatrix misses() {
        return qualified(search -> search.misses(design, today));
    }

    /// Returns the verdicts for some kinds of failure, and for the required ones.
    public GoalMatrix including(List<FailureKind> kinds) {
        return qualified(search -> search.including(design, today, kinds));
    }

    /// Returns the [outline][GoalSearch#outline] of [#including].
    public GoalMatrix outline(List<FailureKind> kinds) {
        List<FailureKind> all = new ArrayList<>(kinds);
        all.addAll(new Requirements(facts, design).kinds());
        return qualified(search -> search.outline(design, today, all));
    }

    /// Returns the outline of some columns, without the effect of findings and without scenarios.
    public GoalMatrix outlineOfResults(List<FailureKind> kinds) {
        return search().outline(design.withScenarios(List.of()), today, kinds);
    }

    /// Returns the verdicts for single simulated failures. Findings and missing facts qualify them as in a matrix.
    public StepGoals ofSteps(WhatIf whatIf) {
        Map<FailureKind, GoalMatrix> columns = new EnumMap<>(FailureKind.class);
        return new StepGoals(whatIf, design, today).correctedBy((simulated, steps) -> {
            StepGoals.Result result = doubts.get().apply(simulated, steps);
            if (result.verdict() != GoalVerdict.MET) {
                return result;
            }
            GoalMatrix column = columns.computeIfAbsent(result.kind(), this::column);
            return column.cell(result.service().name(), result.kind()).map(result::qualifiedBy).orElse(result);
        });
    }

    GoalMatrix column(FailureKind kind) {
        return qualified(search -> search.matrix(design.withScenarios(List.of()), today, List.of(kind)));
    }

    private GoalMatrix qualified(Function<GoalSearch, GoalMatrix> matrixOf) {
        GoalMatrix matrix =
                Overloads.of(facts).inPlainCells(matrixOf.apply(search())).withEmptyGoals(new Requirements(facts, design).emptyGoals());
        if (matrix.cells().stream().noneMatch(cell -> GoalDoubts.canChange(cell, facts))) {
            return matrix;
        }
        return doubts.get().apply(matrix, search(), variant -> matrixOf.apply(GoalSearch.of(variant, limits)));
    }
}
