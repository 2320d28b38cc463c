package org.quorate.simulate.whatif.timeline;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.FailureResponse;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.outage.TimedOut;
import org.quorate.simulate.whatif.outage.TimedOut.Timing;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;

/// Shows the operations that time out. Those that decide the plan, such as a stop that causes fencing, come before it.
final class TimeoutSteps {

    private final Facts facts;
    private final Course course;
    private final List<TimedOut> timeouts;
    private final When noticed;

    TimeoutSteps(Facts facts, Course course, When noticed) {
        this.facts = facts;
        this.course = course;
        this.noticed = noticed;
        timeouts = course.plan().failures().timedOut();
    }

    /// Returns when the DC can plan the recovery that succeeds.
    When ready() {
        return timeouts.stream().filter(each -> each.timing().precedesPlan()).map(this::end).reduce(noticed, When::later);
    }

    List<TimelineStep> steps() {
        return timeouts.stream().map(this::step).toList();
    }

    private When end(TimedOut timeout) {
        Timing timing = timeout.timing();
        return (timing.precedesPlan() ? noticed : When.EVENTS).plus(timing.end(), timing.latest());
    }

    private TimelineStep step(TimedOut timeout) {
        Timing timing = timeout.timing();
        When end = end(timeout);
        String repeated = timing.attempts() > 1 ? " %d times".formatted(timing.attempts()) : "";
        String text = "The %s of %s on %s times out%s%s".formatted(timeout.noun(), timeout.instance(), timeout.node(), repeated,
                consequence(timeout));
        return new TimelineStep(timeout.isDeparture() ? Kind.STOP : Kind.SERVICES,
                Lane.of(Lane.Subject.RESOURCES, List.of(timeout.instance())),
                Ending.IN_VAIN, end.typical() - (timing.end() - timing.begin()), end.typical(), end.bound(),
                "%s on %s times out".formatted(timeout.noun(), timeout.node()), text + ".", id(timeout).stream().toList(),
                timeout.step().comparison()).asMilestone(text);
    }

    private static String consequence(TimedOut timeout) {
        return switch (timeout.retry()) {
            case FOR_EVER -> ", and is retried there indefinitely";
            case EVERYWHERE -> ", and later on each remaining eligible node";
            case NEVER -> timeout.response() == FailureResponse.BLOCKED ? " (on-fail=block)" : " (on-fail=stop)";
            case ELSEWHERE -> timeout.response() == FailureResponse.STANDBY ? ", which puts the node into standby" : "";
        };
    }

    private Optional<ElementId> id(TimedOut timeout) {
        return facts.resources().find(timeout.resource()).map(Resource::id);
    }

    /// A resource whose starts fail is lost only after the last attempt.
    TimelineStep afterAttempts(TimelineStep step) {
        if (step.kind() != Kind.LOSS || timeouts.isEmpty()) {
            return step;
        }
        When lost = timeouts.stream().filter(each -> each.bansNode() && id(each).filter(step.elements()::contains).isPresent())
                .map(each -> end(each).plus(each.timing().cleanup(), each.timing().cleanup())).reduce(step.end(), When::later);
        return new TimelineStep(step.kind(), step.lane(), step.ending(), lost.typical(), lost.typical(), lost.bound(), step.elements(),
                step.words());
    }

    /// Returns when an instance that is recovered as failed stops serving. That is with the events, unless only a timeout brings it down.
    long failsAt(Fate fate) {
        if (timeouts.isEmpty() || fate.from().isEmpty()) {
            return 0;
        }
        String node = fate.from().get();
        Failures failures = course.plan().failures();
        Optional<String> container = course.decision().problem().container(node);
        if (Stream.concat(Stream.of(fate.instance()), container.stream()).anyMatch(this::failsToMigrate)) {
            return ready().typical();
        }
        List<TimedOut> fencing =
                timeouts.stream().filter(each -> each.response() == FailureResponse.FENCED && each.node().equals(node)).toList();
        boolean wasToStay = !failures.crashed().contains(fate.instance()) && !course.before().standby().contains(node)
                && !failures.left().contains(node) && fencing.stream().noneMatch(each -> top(each.resource()).equals(top(fate.resource())));
        return !fencing.isEmpty() && wasToStay ? ready().typical() : 0;
    }

    private boolean failsToMigrate(String instance) {
        return timeouts.stream().anyMatch(each -> each.action().equals("migrate_to") && each.instance().equals(instance));
    }

    private Optional<Resource> top(String resource) {
        return facts.resources().find(resource).map(facts.resources()::outermost);
    }
}
