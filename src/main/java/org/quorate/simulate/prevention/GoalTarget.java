package org.quorate.simulate.prevention;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.ServiceEffect;
import org.quorate.text.Ranges;

/// The cells that a change must make met, and the verdicts that it must keep.
///
/// @param cells missed cells of one kind
record GoalTarget(GoalMatrix before, List<GoalCell> cells) {

    private enum Gravity {
        NONE, DEGRADED, DOWN, TWO_WRITERS;

        static Gravity of(GoalMiss miss) {
            return switch (miss.trial().effect().state()) {
                case SERVES -> DEGRADED;
                case TWO_WRITERS -> TWO_WRITERS;
                default -> DOWN;
            };
        }
    }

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
        Map<Object, Gravity> known = open(before.cells().stream())
                .collect(Collectors.toMap(GoalTarget::key, Gravity::of, BinaryOperator.maxBy(Comparator.<Gravity>naturalOrder())));
        Stream<GoalMiss> worse =
                open(after.cells().stream()).filter(miss -> Gravity.of(miss).compareTo(known.getOrDefault(key(miss), Gravity.NONE)) > 0);
        return Stream.concat(open(targets(after)), worse).distinct().toList();
    }

    /// Whether no goal is missed after another failure, or by more than before, and there is no other objection.
    boolean isNoWorse(GoalMatrix after) {
        Map<Object, List<GoalMiss>> known = open(before.cells().stream()).collect(Collectors.groupingBy(GoalTarget::failureKey));
        return objection(after).isEmpty() && open(after.cells().stream())
                .allMatch(miss -> known.getOrDefault(failureKey(miss), List.of()).stream().anyMatch(earlier -> !isWorse(miss, earlier)));
    }

    private static boolean isWorse(GoalMiss miss, GoalMiss earlier) {
        if (Gravity.of(miss) == Gravity.DEGRADED && Gravity.of(earlier) == Gravity.DEGRADED) {
            return ServiceEffect.BY_IMPACT.compare(miss.trial().effect(), earlier.trial().effect()) > 0;
        }
        return Gravity.of(miss).compareTo(Gravity.of(earlier)) > 0;
    }

    private static Object failureKey(GoalMiss miss) {
        return List.of(key(miss), miss.trial().failure().name());
    }

    private static Object key(GoalMiss miss) {
        return List.of(miss.service().name(), miss.kind(), miss.requirement());
    }

    /// Returns a sentence that tells why a design without such counterexamples is still no fix.
    Optional<String> objection(GoalMatrix after) {
        Optional<GoalCell> lost = cells.stream().filter(cell -> same(cell, after).flatMap(GoalCell::verdict).isEmpty()).findFirst();
        if (lost.isPresent()) {
            return Optional.of("The goal would no longer apply to %s.".formatted(lost.get().service().name()));
        }
        Stream<GoalCell> kept = before.cells().stream().filter(GoalTarget::isSatisfied).flatMap(cell -> same(cell, after).stream());
        return Stream.concat(targets(after), kept).filter(cell -> cell.is(GoalVerdict.UNKNOWN)).findFirst()
                .map(cell -> "The %s verdict for %s would then be unknown. %s"
                        .formatted(cell.kind().word(), cell.service().name(), cell.gap().map(GoalGap::text).orElse("")).strip())
                .or(() -> worseScenario(after));
    }

    private Optional<String> worseScenario(GoalMatrix after) {
        return IntStream.range(0, after.scenarios().size())
                .filter(i -> after.scenarios().get(i).verdict().compareTo(before.scenarios().get(i).verdict()) < 0)
                .mapToObj(i -> "The scenario \"%s\" expects another result. Update it first if it is outdated."
                        .formatted(after.scenarios().get(i).scenario().name()))
                .findFirst();
    }

    private static boolean isSatisfied(GoalCell cell) {
        return cell.is(GoalVerdict.MET) || cell.is(GoalVerdict.ACCEPTED);
    }

    /// Returns a sentence such as `Afterwards shop meets the goal for network failures.`
    String result(GoalMatrix after) {
        FailureKind kind = cells.getFirst().kind();
        List<GoalCell> gained = before.cells().stream().filter(cell -> cell.kind() == kind && cell.is(GoalVerdict.NOT_MET))
                .flatMap(cell -> same(cell, after).stream()).filter(GoalTarget::isSatisfied).toList();
        List<Requirement> all = gained.stream().flatMap(cell -> cell.requirement().stream()).toList();
        Requirement common = all.stream().map(each -> each.text(kind)).distinct().count() == 1 ? all.getFirst()
                : new Requirement(Optional.empty(), all.stream().allMatch(Requirement::mustSurvive), Optional.empty(), 1, false);
        return "Afterwards %s can %s%s.".formatted(Ranges.of(gained.stream().map(cell -> cell.service().name()).toList()),
                common.text(kind), gained.stream().anyMatch(cell -> cell.is(GoalVerdict.ACCEPTED)) ? ", apart from accepted risks" : "");
    }
}
