package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.effect.WrittenVolumes;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Takeover;
import org.quorate.simulate.whatif.state.Warning;

/// Finds the writers that take over from a node before its fencing, because of their `requires` option. An ordering constraint or a
/// group can still make a start wait.
final class EarlyWriters {

    private EarlyWriters() {
    }

    static Optional<Warning> warning(Facts facts, Course course, Map<Action, Action.Wait> actions) {
        if (course.plan().duties().isEmpty()) {
            return Optional.empty();
        }
        SchedulingProblem problem = course.decision().problem();
        Set<String> targets = course.plan().duties().stream().map(duty -> duty.target().name()).collect(Collectors.toSet());
        List<String> early = new ArrayList<>();
        for (Takeover takeover : Takeover.in(course.allFates())) {
            Fate fate = takeover.fate();
            if (problem.requiresFencing(fate.instance())) {
                continue;
            }
            String name = problem.owner(fate.instance());
            Action start = new Action(Action.Task.START, fate.resource(), fate.to().orElseThrow());
            boolean startsEarly = takeover.from().filter(targets::contains).isPresent() && actions.get(start) != Action.Wait.FOR_FENCING
                    && course.primitive(facts, fate.instance()).isPresent()
                    && facts.resources().find(name).filter(WrittenVolumes.of(facts)::isWriter).isPresent();
            if (startsEarly || fate.role().after()) {
                early.add(name);
            }
        }
        return early.isEmpty() ? Optional.empty() : Optional.of(new Warning.StartsBeforeFencing(early.stream().distinct().toList()));
    }
}
