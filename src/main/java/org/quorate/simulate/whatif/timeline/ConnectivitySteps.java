package org.quorate.simulate.whatif.timeline;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.state.PathEffects.TestChange;
import org.quorate.text.Names;

/// Times the change of a connectivity attribute: the next monitor, its attempts, and the dampening.
///
/// Source: ocf:pacemaker:ping (`ping_check`); ocf:heartbeat:ethmonitor (`if_monitor`)
record ConnectivitySteps(Facts facts) {

    /// Without a timeout parameter, the attempts share this part of the monitor's timeout.
    private static final double TIMEOUT_SHARE = 1 / 1.1;

    /// Returns one step for each test and value, the earliest first.
    List<TimelineStep> after(When start, Course course) {
        return course.before().paths().changedTests().stream()
                .collect(Collectors.groupingBy(each -> List.of(each.attribute(), each.value()), LinkedHashMap::new, Collectors.toList()))
                .values().stream().map(alike -> step(start, alike)).sorted(Comparator.comparingLong(TimelineStep::typical)).toList();
    }

    private TimelineStep step(When start, List<TestChange> alike) {
        TestChange change = alike.getFirst();
        Primitive test = change.test();
        Monitor monitor = Monitor.orAdvised(facts.actions(), test);
        long attempts = Math.min(duration(change, monitor), monitor.timeout());
        long dampen = time(test, "dampen").orElse(0L);
        When end = start.plus(monitor.interval() / 2 + attempts + dampen, monitor.interval() + monitor.timeout() + dampen);
        String value = change.attribute() + "=" + change.value();
        String text = "%s sets %s on %s".formatted(test.name(), value,
                Names.listed(alike.stream().map(TestChange::node).sorted().toList(), Prose.MOST));
        String origin = "half of the %s monitor interval + attempts %s + dampen %s".formatted(Durations.seconds(monitor.interval()),
                Durations.seconds(attempts), Durations.seconds(dampen));
        return new TimelineStep(TimelineStep.Kind.DETECTION, Lane.MEMBERSHIP, TimelineStep.Ending.DONE, start.typical(), end.typical(),
                end.bound(), value, text + ".", List.of(test.id()), origin).asMilestone(text);
    }

    /// Returns how long the agent waits for the targets that do not answer.
    private long duration(TestChange change, Monitor monitor) {
        Primitive test = change.test();
        int attempts = Math.max(1, facts.agent(test).value(Verb.DETECTS, "attempts").flatMap(Numbers::integer).orElse(1));
        long share = ((long) (monitor.timeout() * TIMEOUT_SHARE / change.targets() / attempts / Timeline.SECOND)) * Timeline.SECOND;
        return change.silent() * ((attempts - 1) * time(test, "pause").orElse(0L) + time(test, "timeout").orElse(share));
    }

    private Optional<Long> time(Primitive test, String kind) {
        return facts.agent(test).value(Verb.DETECTS, kind).flatMap(Durations::millis);
    }
}
