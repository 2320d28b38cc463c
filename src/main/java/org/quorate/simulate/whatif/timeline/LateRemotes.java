package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.StartProbes;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.state.FailedConnect;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.simulate.whatif.timeline.TimelineStep.Words;

/// Remote nodes that are lost together with cluster nodes: corosync does not know of them, so they are noticed later. Where the node that held the
/// connection is lost, another one tries to connect, and gives up when that has timed out; else the connection's monitor fails.
/// A healthy remote node is lost in the same way if its connection moves to a cluster node that cannot reach it.
/// A starting cluster also fences a remote node only after the first attempt has timed out.
///
/// Source: Pacemaker Remote, "Remote connection resource"; daemons/controld/controld_remote_ra.c
///
record LateRemotes(Course course, List<Late> remotes, Set<String> names) {

    

    LateRemotes(Course course, List<Late> remotes) {
        this(course, List.copyOf(remotes), remotes.stream().map(Late::name).collect(Collectors.toSet()));
    }

    /// One of them, with the resource that connects to it.
    record Late(String name, Primitive connection, Monitor monitor, Reconnection reconnection) {
    }

    static LateRemotes of(Facts facts, Course course) {
        List<Late> remotes = new ArrayList<>();
        Stream<Node> unmovable =
                course.plan().duties().stream().filter(duty -> duty.cause() == FencingPlan.Cause.CONNECTION).map(Duty::target);
        boolean areLate = course.isMembershipChanged() || course.isStart();
        for (Node lost : Stream.concat(course.plan().lost().stream().filter(_ -> areLate), unmovable).toList()) {
            Reconnection.of(facts, lost.name()).ifPresent(each -> remotes
                    .add(new Late(lost.name(), each.connection(), Monitor.ofConnection(facts, Optional.of(each.connection())), each)));
        }
        return new LateRemotes(course, remotes);
    }

    /// @param connecting when a connection can be tried from another node
    TimelineStep detection(Late late, When planned, When connecting) {
        FailedConnect failure = course.before().paths().failedConnects().get(late.name());
        if (failure != null && failure.losesNode()) {
            return failedMove(late, failure, failure.isOfMigration() ? planned : connecting);
        }
        return isHeldByTheLost(late.name(), course) ? timeout(late, connecting) : monitor(late, planned);
    }

    /// Whether an action of the DC finds the loss, and no monitor.
    boolean isFoundByAttempt(String remote) {
        FailedConnect failure = course.before().paths().failedConnects().get(remote);
        return isHeldByTheLost(remote, course) || (failure != null && failure.losesNode());
    }

    private static TimelineStep failedMove(Late late, FailedConnect failure, When begin) {
        long timeout = failure.isOfMigration() ? late.reconnection().migrationTimeout() : late.reconnection().startTimeout();
        String text = "The connection to %s fails to %s %s".formatted(late.name(), failure.isOfMigration() ? "migrate to" : "start on",
                failure.node());
        String origin = "%s timeout %s of the connection resource".formatted(failure.isOfMigration() ? "migrate_from" : "start",
                Durations.seconds(timeout));
        return step(late, begin, begin.plus(timeout, timeout), new Words("no connection", text + ".", origin).withMilestone(text)
                .withPlural("The connections to " + StepChange.NAMES + " fail to move to another node."));
    }

    LateRemotes only(Predicate<Late> which) {
        return new LateRemotes(course, remotes.stream().filter(which).toList());
    }

    /// The names of those to which another node has to connect.
    List<String> reconnected() {
        return remotes.stream().map(Late::name).filter(this::isFoundByAttempt).toList();
    }

    static boolean isHeldByTheLost(String remote, Course course) {
        String holder = course.before().placement().get(remote);
        return holder == null || course.silent().contains(holder) || course.plan().apart().contains(holder);
    }

    private TimelineStep timeout(Late late, When planned) {
        long timeout = late.reconnection().startTimeout();
        String text = "The attempt to %s to %s times out.".formatted(course.isStart() ? "connect" : "reconnect", late.name());
        return step(late, planned, planned.plus(timeout, timeout), new Words("no connection", text,
                "start timeout %s of the connection resource".formatted(Durations.seconds(timeout)))
                .withPlural("The attempts to connect to " + StepChange.NAMES + " time out."));
    }

    private static TimelineStep monitor(Late late, When planned) {
        Monitor monitor = late.monitor();
        return step(late, When.EVENTS, When.later(planned, monitor.failsAfter(When.EVENTS)), new Words("monitor fails",
                NoticingSteps.connectionLost(List.of(late.name())) + ".", monitor.origin())
                .withPlural(NoticingSteps.connectionLost(List.of(StepChange.NAMES)) + "."));
    }

    private static TimelineStep step(Late late, When begin, When end, Words words) {
        return new TimelineStep(Kind.DETECTION, Lane.of(Lane.Subject.FENCING, List.of(late.name())), Ending.DONE, begin.typical(), end.typical(), end.bound(),
                List.of(late.connection().id()), () -> words);
    }

    boolean isAbout(Duty duty) {
        return has(duty.target().name());
    }

    /// the connection, or what ran on the node
    boolean isAbout(Fate fate) {
        return has(fate.instance()) || fate.from().filter(this::has).isPresent();
    }

    /// Whether an action cannot be scheduled yet. In a starting cluster, a start waits for its probes on the remote nodes.
    boolean holdsUp(RecoveryAction action) {
        return isAbout(action.fate()) || (course.isStart() && action.deed() == RecoveryAction.Deed.START
                && names.stream().anyMatch(node -> StartProbes.includes(course.decision().problem(), action.fate().resource(), node)));
    }

    boolean has(String node) {
        return names.contains(node);
    }
}
