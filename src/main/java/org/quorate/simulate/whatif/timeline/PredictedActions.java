package org.quorate.simulate.whatif.timeline;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Action.Task;
import org.quorate.simulate.schedule.Action.Wait;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Awaits;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;

/// Lists the actions that the fates and the timeline of a prediction show.
final class PredictedActions {

    private final Course course;
    private final Map<Action, Wait> actions = new LinkedHashMap<>();

    private PredictedActions(Course course) {
        this.course = course;
    }

    /// Only the starts in the timeline specify whether they wait. Self-fencing without quorum precedes the transition.
    static Map<Action, Wait> of(Course course, RecoveryOrder order, Set<Awaits> fencingWaits) {
        PredictedActions all = new PredictedActions(course);
        course.plan().duties().stream().filter(duty -> duty.isPossible() && (course.plan().isQuorate() || !duty.target().isClusterNode()))
                .forEach(duty -> all.actions.put(Action.fence(duty.target().name()), Wait.UNSPECIFIED));
        course.fates().forEach(all::addFate);
        IdentityHashMap<RecoveryAction, Boolean> answers = new IdentityHashMap<>();
        for (RecoveryAction action : order.actions()) {
            if (action.deed() == Deed.START) {
                boolean waits = order.dependsOn(action, first -> fencingWaits.contains(first.awaits()), answers);
                all.actions.replace(new Action(Task.START, action.fate().resource(), action.place()), Wait.of(waits));
            }
        }
        return Collections.unmodifiableMap(all.actions);
    }

    private void addFate(Fate fate) {
        if (fate.turn() == Turn.KEPT && !fate.isPromotedAnew()) {
            return;
        }
        Optional<String> source = fate.from().filter(course::isAlive);
        if (fate.role().before() && fate.turn() != Turn.KEPT && fate.turn() != Turn.BLOCKED) {
            add(Task.DEMOTE, fate, source);
        }
        switch (fate.turn()) {
            case MOVED, RESTARTED, STARTED, ENDED, LOST -> {
                add(Task.STOP, fate, source);
                add(Task.START, fate, fate.to());
            }
            case MIGRATED -> add(Task.MIGRATE, fate, fate.to());
            case KEPT, PROMOTED, DEMOTED, BLOCKED, IDLE -> {
            }
        }
        if (fate.isPromotedAnew()) {
            add(Task.PROMOTE, fate, fate.to());
        }
    }

    private void add(Task task, Fate fate, Optional<String> node) {
        node.ifPresent(name -> actions.put(new Action(task, fate.resource(), name), Wait.UNSPECIFIED));
    }
}
