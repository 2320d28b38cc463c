package org.quorate.app.view.goals;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalRow;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// A cell of a folded row, and the failure of it that the side panel explains.
///
/// @param trial empty if no failure of the kind affects the row
record CellFocus(GoalMatrix matrix, GoalRow row, GoalCell cell, Optional<GoalTrial> trial) {

    static CellFocus of(GoalMatrix matrix, GoalRow row, FailureKind kind) {
        GoalCell cell = row.cell(kind);
        return new CellFocus(matrix, row, cell, cell.worst());
    }

    Optional<GoalMiss> miss() {
        return cell.misses().stream().filter(each -> hasSameFailure(each.trial())).findFirst();
    }

    List<GoalMiss> missesOfCell() {
        return row.cells(cell.kind()).stream().flatMap(each -> each.misses().stream()).toList();
    }

    List<GoalMiss> missesOfFailure() {
        return missesOfCell().stream().filter(each -> hasSameFailure(each.trial())).toList();
    }

    Optional<GoalVerdict> verdict() {
        if (trial.equals(cell.worst())) {
            return cell.verdict();
        }
        return miss().map(each -> each.isOpen() ? GoalVerdict.NOT_MET : GoalVerdict.ACCEPTED)
                .or(() -> cell.requirement().map(requirement -> requirement.verdict(trial.orElseThrow().effect())).map(this::atBest));
    }

    /// The conditions and findings of a cell apply to each of its failures. An accepted fault causes outages that are no misses.
    private GoalVerdict atBest(GoalVerdict simulated) {
        boolean isQualified = cell.isConditional() || (cell.finding().isPresent() && !cell.is(GoalVerdict.NOT_MET))
                || (cell.is(GoalVerdict.ACCEPTED) && cell.misses().isEmpty());
        return simulated != GoalVerdict.UNKNOWN && isQualified ? cell.verdict().orElseThrow() : simulated;
    }

    Optional<String> timeBasis() {
        return cell.requirement().flatMap(Requirement::within).flatMap(_ -> trial).flatMap(each -> each.effect().downtime())
                .map(Downtime::basis);
    }

    /// Returns a sentence without a full stop: `If sw-san fails, shop stops`.
    String title() {
        GoalService service = cell.service();
        if (service.disabled().isPresent()) {
            return service.need().map(need -> "%s stays stopped: it %s".formatted(service.name(), need))
                    .orElse(service.name() + " is disabled (target-role=Stopped)");
        }
        if (trial.isEmpty()) {
            if (cell.isConditional()) {
                return "The goal of %s is met only under conditions".formatted(row.label());
            }
            return cell.gap().isPresent() ? "The result for %s is unknown".formatted(row.label())
                    : "No %s interrupts %s".formatted(noun(), row.label());
        }
        GoalTrial shown = trial.get();
        List<String> names = missesOfFailure().stream().map(GoalMiss::trial)
                .filter(each -> each.effect().equals(shown.effect()) && each.condition().equals(shown.condition()))
                .map(GoalTrial::service).distinct().toList();
        List<String> subjects = names.isEmpty() ? List.of(shown.service()) : names;
        return "If %s%s, %s %s".formatted(shown.failure().phrase(), shown.condition(), Ranges.of(subjects),
                effect(shown.effect(), subjects.size()));
    }

    private String effect(ServiceEffect effect, int subjects) {
        List<String> parts = new ArrayList<>();
        effect.downtime().ifPresent(time -> parts.add(downtime(time, subjects)));
        if (effect.instances() < cell.service().instances()) {
            parts.add("%s %d of %d instances".formatted(Count.form(subjects, "keeps", "keep"), effect.instances(),
                    cell.service().instances()));
        }
        return effect.isDown() || parts.isEmpty() ? effect.state().text(subjects) : String.join(" and ", parts);
    }

    /// A recovery that meets the goal is worded as a success.
    private String downtime(Downtime time, int subjects) {
        if (verdict().equals(Optional.of(GoalVerdict.MET))) {
            return "%s in about %d s%s".formatted(Count.form(subjects, "recovers", "recover"), time.seconds(), time.addition());
        }
        return "%s down for %s %d s".formatted(Count.form(subjects, "is", "are"), time.isPartial() ? "more than" : "about", time.seconds());
    }

    /// Names the services of other rows that the same failure can take down.
    Optional<String> alsoDown() {
        List<String> names = matrix.cells().stream()
                .filter(other -> other.kind() == cell.kind() && !row.services().contains(other.service()))
                .filter(other -> other.trials().stream().anyMatch(each -> each.effect().isDown() && hasSameFailure(each)
                        && each.service().equals(other.service().name())))
                .map(other -> other.service().name()).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of("Also takes down %s.".formatted(Ranges.of(names)));
    }

    /// Returns one focus for each other failure that affects the row, the counterexamples first.
    List<CellFocus> others() {
        Map<String, CellFocus> byFailure = new LinkedHashMap<>();
        BiConsumer<GoalCell, GoalTrial> add =
                (own, each) -> byFailure.putIfAbsent(each.failure().name(), new CellFocus(matrix, row, own, Optional.of(each)));
        row.cells(cell.kind()).forEach(own -> own.misses().forEach(miss -> add.accept(own, miss.trial())));
        row.cells(cell.kind()).forEach(own -> own.trials().forEach(each -> add.accept(own, each)));
        trial.ifPresent(shown -> byFailure.remove(shown.failure().name()));
        return List.copyOf(byFailure.values());
    }

    /// Summarises [#others]: `2 other network failures miss the goal.`
    String othersText() {
        List<CellFocus> others = others();
        long missed = missesOfCell().stream().map(GoalMiss::trial).filter(each -> !hasSameFailure(each))
                .map(each -> each.failure().name()).distinct().count();
        if (missed > 0) {
            return counted(missed) + Count.form(missed, " misses the goal.", " miss the goal.");
        }
        if (others.isEmpty()) {
            return cell.gap().isPresent() ? "" : "No other %s affects %s.".formatted(noun(), row.label());
        }
        boolean areMet = others.stream().allMatch(other -> other.verdict().equals(Optional.of(GoalVerdict.MET)));
        int count = others.size();
        return counted(count) + (areMet ? Count.form(count, " meets the goal.", " meet the goal.")
                : Count.form(count, " affects ", " affect ") + row.label() + ".");
    }

    /// Returns the label of the box that requires this kind of failure.
    String demand() {
        return cell.kind() == FailureKind.COLD_START ? "Must survive a cold start, also without one node" : "Must survive any " + noun();
    }

    private String noun() {
        return switch (cell.kind()) {
            case CRASH -> "crash";
            case NODES -> "node failure";
            case RETURN -> "failure and return";
            case COLD_START -> "simulated cold start";
            default -> cell.kind().word() + " failure";
        };
    }

    private String counted(long count) {
        String plural = switch (cell.kind()) {
            case CRASH -> "crashes";
            case RETURN -> "failures and returns";
            default -> noun() + "s";
        };
        return Count.of(count, "other " + noun(), "other " + plural);
    }

    private boolean hasSameFailure(GoalTrial other) {
        return trial.filter(shown -> shown.failure().name().equals(other.failure().name())).isPresent();
    }
}
