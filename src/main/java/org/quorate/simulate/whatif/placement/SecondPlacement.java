package org.quorate.simulate.whatif.placement;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Decision;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.timeline.Transitions;

/// Places resources again when a transition is aborted between their stop and their start. A stopped resource has no stickiness, so a
/// planned restart can become a move.
final class SecondPlacement {

    private SecondPlacement() {
    }

    /// @param postponed see [Transitions.Result#postponed()]
    /// @return empty if the first decision holds
    static Optional<Decision> of(Engine engine, Course course, Decision first, Set<String> postponed) {
        Situation situation = course.plan().situation();
        if (!situation.stuck().isEmpty() || first.assignment().isDeadlocked()
                || course.fates().stream().noneMatch(fate -> postponed.contains(fate.instance()) && losesStickiness(fate, course))) {
            return Optional.empty();
        }
        Assignment planned = first.assignment();
        Map<String, Placed> running = new LinkedHashMap<>(planned.places());
        postponed.stream().filter(SecondPlacement::isSingle).forEach(running::remove);
        ClusterState stopped = PlacementStage.next(first.placedIn(), with(planned, running), course.before(), situation);
        Map<String, Placed> places = new LinkedHashMap<>(planned.places());
        planned.followedBy(engine.assign(stopped, situation)).places()
                .forEach((instance, placed) -> places.merge(instance, placed, SecondPlacement::merged));
        return places.equals(planned.places()) ? Optional.empty()
                : Optional.of(new Decision(first.input(), stopped, first.promotedIn(), first.first(), with(planned, places)));
    }

    private static boolean losesStickiness(Fate fate, Course course) {
        return fate.turn() == Turn.RESTARTED && isSingle(fate.instance()) && fate.from().filter(course::isAlive).isPresent();
    }

    /// Clone instances keep their planned nodes, on which the promotion was decided.
    private static boolean isSingle(String instance) {
        return Assignment.resource(instance).equals(instance);
    }

    private static Placed merged(Placed first, Placed second) {
        return first.runsOn().equals(second.runsOn()) ? first : second;
    }

    private static Assignment with(Assignment planned, Map<String, Placed> places) {
        return new Assignment(planned.engine(), places, planned.fenced(), planned.loopsEstimated());
    }
}
