package org.quorate.simulate.prevention;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.search.Premises;
import org.quorate.simulate.safety.GoalChanges;
import org.quorate.text.Ranges;

/// The cells that a change must make met.
///
/// @param cells missed cells of one kind
record GoalTarget(GoalMatrix before, List<GoalCell> cells) {

    List<GoalMiss> misses() {
        return open(cells.stream()).toList();
    }

    private static Stream<GoalMiss> open(Stream<GoalCell> cells) {
        return cells.flatMap(cell -> cell.misses().stream()).filter(GoalMiss::isOpen);
    }

    private static Optional<GoalCell> same(GoalCell cell, GoalMatrix matrix) {
        return matrix.cell(cell.service().name(), cell.kind());
    }

    private Stream<GoalCell> targets(GoalMatrix matrix) {
        return cells.stream().flatMap(cell -> same(cell, matrix).stream());
    }

    /// Returns the counterexamples that a further change must remove: those of the target, and those that make another cell worse.
    List<GoalMiss> missesIn(GoalMatrix after) {
        return Stream.concat(open(targets(after)), GoalChanges.graverMisses(before, after).stream()).distinct().toList();
    }

    /// Returns a sentence that tells why a design without such counterexamples still does not meet the goal.
    Optional<String> objection(GoalMatrix after) {
        Optional<GoalCell> lost = cells.stream().filter(cell -> same(cell, after).flatMap(GoalCell::verdict).isEmpty()).findFirst();
        if (lost.isPresent()) {
            return Optional.of("The goal would no longer apply to %s.".formatted(lost.get().service().name()));
        }
        return targets(after).filter(cell -> cell.is(GoalVerdict.UNKNOWN) && !cell.isConditional()).findFirst()
                .map(GoalChanges::unknownVerdict);
    }

    /// Returns the recovery that leaves the least time, if the goal has a time limit.
    Optional<Recovery> tightestRecovery(GoalMatrix after) {
        return targets(after).flatMap(Recovery::of).min(Recovery.TIGHTEST_FIRST);
    }

    /// Returns a sentence such as `Afterwards shop can survive any network failure.`, with the conditions that remain,
    /// and one for each of its [Premises].
    String result(GoalMatrix after, Facts facts) {
        FailureKind kind = cells.getFirst().kind();
        List<GoalCell> gained = before.cells().stream().filter(cell -> cell.kind() == kind && cell.is(GoalVerdict.NOT_MET))
                .flatMap(cell -> same(cell, after).stream()).filter(GoalChanges::isPromised).toList();
        List<Requirement> all = gained.stream().flatMap(cell -> cell.requirement().stream()).toList();
        Requirement common = all.stream().map(each -> each.text(kind)).distinct().count() == 1 ? all.getFirst()
                : new Requirement(Optional.empty(), all.stream().allMatch(Requirement::mustSurvive), Optional.empty(), 1, false);
        boolean hasRisks = gained.stream().anyMatch(cell -> cell.is(GoalVerdict.ACCEPTED) || !cell.misses().isEmpty());
        String result = "Afterwards %s can %s%s%s.".formatted(Ranges.of(gained.stream().map(cell -> cell.service().name()).toList()),
                common.text(kind), hasRisks ? ", apart from accepted risks" : "", conditions(gained));
        return Stream.concat(Stream.of(result), new Premises(facts).of(after, gained).stream()).collect(Collectors.joining(" "));
    }

    /// The time that is left for a database comes first, so that it is always named.
    private static String conditions(List<GoalCell> gained) {
        List<Assumption> open = gained.stream().flatMap(cell -> cell.conditions().stream()).filter(Assumption::isOpen)
                .sorted(Comparator.comparing(each -> each.fact() != MissingFact.TIMES)).toList();
        return open.isEmpty() ? "" : ", but " + GoalChanges.onlyIf(open);
    }
}
