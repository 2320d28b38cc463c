package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;

/// Remote nodes that are lost together with cluster nodes: corosync does not know of them, so they are noticed later. Where the node that held the
/// connection is lost, another one tries to connect, and gives up when that has timed out; else the connection's monitor fails.
///
/// Source: Pacemaker Remote, "Remote connection resource"; daemons/controld/controld_remote_ra.c
///
record LateRemotes(Course course, List<Late> remotes, Set<String> names) {

    private static final long SECOND = Timeline.SECOND;

    LateRemotes(Course course, List<Late> remotes) {
        this(course, List.copyOf(remotes), remotes.stream().map(Late::name).collect(Collectors.toSet()));
    }

    /// One of them, with the resource that connects to it.
    record Late(String name, Primitive connection, Monitor monitor) {
    }

    static LateRemotes of(Facts facts, Course course) {
        List<Late> remotes = new ArrayList<>();
        for (Node lost : course.plan().lost()) {
            Optional<Primitive> connection = facts.topology().find(lost.element(), Primitive.class);
            if (course.isMembershipChanged() && lost.kind() == Node.Kind.REMOTE && connection.isPresent()) {
                remotes.add(new Late(lost.name(), connection.get(), Monitor.of(facts.actions(), connection)));
            }
        }
        return new LateRemotes(course, remotes);
    }

    /// @param connecting when a connection can be tried from another node
    TimelineStep detection(Late late, When planned, When connecting) {
        return isHeldByTheLost(late.name(), course) ? timeout(late, connecting) : monitor(late, planned);
    }

    LateRemotes only(Predicate<Late> which) {
        return new LateRemotes(course, remotes.stream().filter(which).toList());
    }

    /// The names of those to which another node has to connect.
    List<String> reconnected() {
        return remotes.stream().map(Late::name).filter(name -> isHeldByTheLost(name, course)).toList();
    }

    static boolean isHeldByTheLost(String remote, Course course) {
        String holder = course.before().placement().get(remote);
        return holder == null || course.silent().contains(holder) || course.plan().apart().contains(holder);
    }

    private static TimelineStep timeout(Late late, When planned) {
        long timeout = Operations.timeout(late.connection(), "start", 60 * SECOND);
        return step(late, planned, planned.plus(timeout, timeout), "no connection", "The attempt to reconnect to %s times out.".formatted(late.name()),
                "start timeout %s of the connection resource".formatted(Durations.seconds(timeout)));
    }

    private static TimelineStep monitor(Late late, When planned) {
        Monitor monitor = late.monitor();
        return step(late, When.EVENTS, When.later(planned, monitor.failsAfter(When.EVENTS)), "monitor fails",
                NoticingSteps.connectionLost(List.of(late.name())) + ".", monitor.origin());
    }

    private static TimelineStep step(Late late, When begin, When end, String label, String text, String origin) {
        return new TimelineStep(Kind.DETECTION, Lane.of(Lane.Subject.FENCING, List.of(late.name())), Ending.DONE, begin.typical(), end.typical(), end.bound(), label, text,
                List.of(late.connection().id()), origin);
    }

    boolean isAbout(Duty duty) {
        return has(duty.target().name());
    }

    /// the connection, or what ran on the node
    boolean isAbout(Fate fate) {
        return has(fate.instance()) || fate.from().filter(this::has).isPresent();
    }

    boolean has(String node) {
        return names.contains(node);
    }
}
