package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMiss;

/// The result of advice, as the simulations of the changed design show it.
///
/// @param remarks    sentences on anything but the goals that are met
/// @param metGoals   the cells that were missed, and are then met, possibly on conditions
/// @param unknown    the cells that were missed, and whose verdict is then unknown
/// @param conditions the missing facts on which the met goals depend
/// @param isCertain  false if the change leaves a verdict unknown, for a reason that the design did not have before
/// @param tightest   the recovery with the least time to spare, if that is little
public record Promise(List<String> remarks, List<GoalCell> metGoals, List<GoalCell> unknown, List<Assumption> conditions, boolean isCertain,
        Optional<Recovery> tightest) {

    /// A recovery that stays within its time limit.
    ///
    /// @param trial as the miss of a goal without any downtime, so that it can be explained
    public record Recovery(GoalMiss trial, long secondsLeft) {}

    Promise adding(String sentence) {
        return new Promise(Stream.concat(remarks.stream(), Stream.of(sentence)).toList(), metGoals, unknown, conditions, isCertain,
                tightest);
    }

    public String text() {
        return text(List.of(this), unknown, List.of());
    }

    /// Words the results of several pieces of advice together, with each goal once.
    ///
    /// @param finished the cells at the end of the plan, whose later steps can make a verdict certain
    /// @param said     the remarks to omit
    static String text(List<Promise> promises, List<GoalCell> finished, List<String> said) {
        List<String> sentences = GoalAim.metGoals(promises.stream().flatMap(each -> each.metGoals.stream()).toList());
        promises.stream().flatMap(each -> each.remarks.stream()).filter(remark -> !said.contains(remark)).distinct().forEach(
                sentences::add);
        finished.stream().filter(cell -> !cell.isPromised() && promises.stream().anyMatch(each -> each.leavesUnknown(cell)))
                .flatMap(cell -> cell.gap().stream()).findFirst()
                .ifPresent(gap -> sentences.add("The verdict is then unknown. " + gap.text()));
        return String.join(" ", sentences);
    }

    boolean leavesUnknown(GoalCell later) {
        return unknown.stream().anyMatch(cell -> cell.kind() == later.kind() && cell.service().name().equals(later.service().name()));
    }
}
