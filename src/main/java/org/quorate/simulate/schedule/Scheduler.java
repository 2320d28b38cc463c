package org.quorate.simulate.schedule;

import org.quorate.analysis.work.LongWork;
import org.quorate.simulate.work.WorkCounter;

/// Decides where everything runs.
///
/// Source: lib/pacemaker/pcmk_sched_allocate.c (`pcmk__schedule_actions`)
public final class Scheduler {

    private Scheduler() {
    }

    public static Assignment assign(SchedulingProblem problem, ClusterState state) {
        return assign(problem, state, problem.rules);
    }

    static Assignment assign(SchedulingProblem problem, ClusterState state, PlacementRules rules) {
        SchedulingProblem present = state.hasRun() ? problem.in(state) : problem;
        return run(new Work(present, state, present.initialIn(state), rules));
    }

    static Assignment run(Work work) {
        WorkCounter.SCHEDULER_RUNS.count();
        LongWork.checkpoint();
        new Preparation(work).prepare();
        new Assigner(work).assignAll();
        return new Feasibility(work).judge();
    }
}
