package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.fencing.SelfReset;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.membership.QuorumLoss;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.simulate.whatif.timeline.TimelineStep.Words;
import org.quorate.text.Names;

/// What follows from the votes: nodes without quorum stop, and the DC plans.
///
/// Source: Pacemaker Explained, "Cluster Options" (no-quorum-policy); the time that a plan takes is experience
final class PlanningSteps {

    private static final long SECOND = Timeline.SECOND;
    private static final long ELECTION = 5 * SECOND;
    private static final long STOP = 2 * SECOND;
    /// how long the controller waits for more nodes after quorum is regained; daemons/controld/controld_membership.c
    private static final long MORE_NODES = 5 * SECOND;
    /// how long a node waits for a DC to be heard of when it starts
    private static final long DC_DEADTIME = 20 * SECOND;

    private final Facts facts;

    PlanningSteps(Facts facts) {
        this.facts = facts;
    }

    Phase after(When start, Course course, LateRemotes late) {
        List<TimelineStep> steps = new ArrayList<>(apart(start, course));
        When planned = start;
        boolean works = !course.plan().partitions().isEmpty() && (!course.fenced().isEmpty() || course.fates().stream().anyMatch(fate -> fate.turn() != Turn.KEPT && fate.turn() != Turn.IDLE
                && (fate.turn() != Turn.ENDED || LossSteps.isStopped(fate, course))));
        if (works) {
            boolean members = course.fenced().stream().anyMatch(each -> facts.nodes().find(each.node()).filter(Node::isClusterNode).isPresent());
            long delay = course.isStart() ? 0 : Transitions.delay(facts);
            When ready = ready(start, course).plus(delay, delay);
            planned = ready.plus(facts.nodes().all().size() > 50 ? 3 * SECOND / 2 : SECOND / 2, 4 * SECOND + (members ? ELECTION : 0));
            steps.add(new TimelineStep(Kind.PLAN, Lane.MEMBERSHIP, Ending.DONE, start.typical(), planned.typical(), planned.bound(), List.of(),
                    () -> new Words("plan", plan(course, late, false), reason(course) + (delay > 0 ? "transition-delay %s, then ".formatted(Durations.seconds(delay)) : "")
                            + "typical scheduler run" + (members ? "; DC election at worst" : "")).withCaption(plan(course, late, true))));
        }
        return new Phase(steps, planned);
    }

    /// when the DC plans: at once, unless the cluster has just started or has just got quorum back
    private When ready(When start, Course course) {
        return course.isStart() ? start.plus(deadTime(), deadTime()) : isRegained(course) ? start.plus(MORE_NODES, MORE_NODES) : start;
    }

    private String reason(Course course) {
        return course.isStart() ? "%s to find a DC (dc-deadtime), then ".formatted(Durations.seconds(deadTime()))
                : isRegained(course) ? "%s for more nodes to join, then ".formatted(Durations.seconds(MORE_NODES)) : "";
    }

    private long deadTime() {
        return facts.topology().cluster().property("dc-deadtime").flatMap(Durations::millis).orElse(DC_DEADTIME);
    }

    private static boolean isRegained(Course course) {
        return !course.hadQuorum() && course.plan().isQuorate();
    }

    /// what is cut off and alive stops by itself, meanwhile, unless it goes on and shoots as well
    private List<TimelineStep> apart(When start, Course course) {
        boolean reset = new SelfReset(facts).isCertain();
        String what = reset ? "diskless SBD resets the node" : QuorumLoss.of(facts).text();
        List<String> rivals = course.plan().partitions().stream().filter(PartitionOutcome::acts).flatMap(partition -> partition.nodes().stream()).toList();
        List<String> names = course.plan().apart().stream().filter(course::hadQuorum).filter(name -> !rivals.contains(name) && !course.plan().isReset(name)).toList();
        if (names.isEmpty()) {
            return List.of();
        }
        When end = reset ? start.plus(facts.sbd().watchdogTimeout(), facts.sbd().watchdogTimeout()) : start.plus(STOP, 20 * SECOND);
        return List.of(new TimelineStep(Kind.STOP, Lane.of(Lane.Subject.NODES, names), Ending.DONE, start.typical(), end.typical(), end.bound(), what,
                "The partition of %s has no quorum, so %s.".formatted(Names.listed(names, Prose.MOST), what), names.stream().flatMap(name -> facts.nodes().find(name).stream()).map(Node::element).toList(),
                reset ? "SBD_WATCHDOG_TIMEOUT" : "no-quorum-policy; typically 2s to stop, 20s at worst"));
    }

    /// @param counts whether many names are only counted
    private String plan(Course course, LateRemotes late, boolean counts) {
        if (!course.plan().isQuorate()) {
            List<String> fenced = course.fenced().stream().map(FencingOutcome::node).filter(node -> !course.plan().isReset(node)).toList();
            if (course.plan().partitions().stream().anyMatch(PartitionOutcome::quorate) && fenced.isEmpty() && !course.fenced().isEmpty()) {
                return "The DC cannot recover resources because SBD is about to reset its node.";
            }
            return "Without quorum, the DC starts no resources and fences %s.".formatted(fenced.isEmpty() ? "no nodes" : Names.listed(fenced, Prose.MOST));
        }
        Clauses parts = new Clauses(counts, new ArrayList<>());
        Stream<String> stoppedGuests = course.fencedGuests().stream().filter(guest -> guest.method() == GuestFencing.Method.STOP)
                .map(GuestFencing::label);
        Stream<String> targets = course.fenced().stream().map(FencingOutcome::node).filter(node -> !late.has(node));
        parts.add("fence %s", Stream.concat(targets, stoppedGuests), "node");
        parts.add(course.isStart() ? "connect to %s" : "connect to %s from another node", late.reconnected().stream(), "node");
        parts.add("start %s", resources(course).filter(fate -> !late.isAbout(fate)).filter(fate -> (fate.to().isPresent() || isTried(fate)) && fate.turn() != Turn.PROMOTED && fate.turn() != Turn.DEMOTED
                        && fate.turn() != Turn.MIGRATED).map(Fate::instance), "resource");
        parts.add("migrate %s", course.fates().stream().filter(fate -> fate.turn() == Turn.MIGRATED).map(Fate::instance), "resource");
        parts.add("demote %s", course.fates().stream().filter(fate -> fate.turn() == Turn.DEMOTED).map(Fate::instance), "resource");
        parts.add("promote %s", course.fates().stream().filter(fate -> !late.isAbout(fate)).filter(Fate::isPromotedAnew)
                .map(Fate::instance), "resource");
        List<Fate> ending = resources(course).filter(Fate::isListed).filter(fate -> !late.isAbout(fate)).filter(fate -> fate.to().isEmpty())
                .filter(fate -> !isHeld(fate) && !isTried(fate)).toList();
        parts.add("move or stop %s (blocked)", course.fates().stream().filter(PlanningSteps::isHeld).map(Fate::instance), "resource");
        Stream<Fate> endedInstances = course.fates().stream().filter(fate -> fate.turn() == Turn.ENDED && fate.isListed() && !late.isAbout(fate));
        parts.add("stop %s", Stream.concat(ending.stream(), endedInstances).filter(fate -> LossSteps.isStopped(fate, course)).map(Fate::label), "resource");
        parts.add("leave %s stopped", ending.stream().filter(fate -> !LossSteps.isStopped(fate, course)).map(Fate::label), "resource");
        return "The DC schedules these actions: %s."
                .formatted(parts.texts().isEmpty() ? "move fence devices" : String.join("; ", parts.texts()));
    }

    private static boolean isTried(Fate fate) {
        return fate.reason().filter(FateReason.TimedOut.class::isInstance).isPresent();
    }

    private static boolean isHeld(Fate fate) {
        return fate.reason().filter(why -> why instanceof FateReason.Unplaced(Reason reason)
                && (reason == Reason.DEADLOCK || reason == Reason.HELD)).isPresent();
    }

    private record Clauses(boolean counts, List<String> texts) {

        void add(String what, Stream<String> names, String noun) {
            List<String> all = names.toList();
            if (!all.isEmpty()) {
                texts.add(what.formatted(counts ? StepChange.named(all, noun) : Names.listed(all, Prose.MOST)));
            }
        }
    }

    /// those that change; of fence devices, which may run anywhere, only those that are lost while others go on
    private Stream<Fate> resources(Course course) {
        return LossSteps.changing(facts, course, course.fates());
    }
}
