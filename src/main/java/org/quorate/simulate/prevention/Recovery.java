package org.quorate.simulate.prevention;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.SpareTime;
import org.quorate.simulate.whatif.timeline.Downtime;

/// A simulated recovery that stays within the time limit of a goal.
///
/// @param limit in seconds
record Recovery(GoalCell cell, GoalTrial trial, Downtime downtime, int limit) {

    static final Comparator<Recovery> TIGHTEST_FIRST = Comparator.comparingLong(Recovery::secondsLeft);

    /// Returns the recoveries of a cell; none if it has no time limit.
    static Stream<Recovery> of(GoalCell cell) {
        List<Recovery> recoveries = new ArrayList<>();
        cell.requirement().flatMap(Requirement::within).ifPresent(limit -> {
            for (GoalTrial trial : cell.trials()) {
                Optional<Downtime> inTime = trial.effect().downtime().filter(time -> time.seconds() <= limit);
                inTime.ifPresent(time -> recoveries.add(new Recovery(cell, trial, time, limit)));
            }
        });
        return recoveries.stream();
    }

    long secondsLeft() {
        return SpareTime.of(downtime, limit).seconds();
    }

    /// A database without typical times needs an unknown part of the time that is left.
    boolean isThin() {
        return downtime.isPartial() || !SpareTime.of(downtime, limit).isAmple();
    }

    /// Returns the same trial as the miss of a goal that allows no downtime, so that it can be replayed.
    GoalMiss asMiss() {
        Requirement met = cell.requirement().orElseThrow();
        Requirement instant = new Requirement(met.entry(), met.mustSurvive(), Optional.of(0), met.instances(), met.duringMaintenance());
        return new GoalMiss(cell.service(), cell.kind(), instant, trial, Optional.empty());
    }
}
