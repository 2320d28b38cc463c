package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.analysis.fencing.availability.FenceAvailability.Outlook;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.fencing.availability.FencingTimes;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.fencing.FencingOrder;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;
import org.quorate.simulate.whatif.fencing.Race;
import org.quorate.simulate.whatif.fencing.SelfReset;
import org.quorate.simulate.whatif.fencing.SharedLocks;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.simulate.whatif.timeline.TimelineStep.Words;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The fencing of each lost node: what fails first, then what works, or that nothing does.
///
/// Source: Pacemaker Explained, "Fencing" (levels, `pcmk_delay_base`, `pcmk_delay_max`), "Cluster Options" (`priority-fencing-delay`)
public final class FencingSteps {

    private final Facts facts;
    private final FencingTimes times;
    private final FencingOrder order;

    public FencingSteps(Facts facts, FencingOrder order) {
        this.facts = facts;
        times = new FencingTimes(facts);
        this.order = order;
    }

    /// @param duties those of the judged that are known by then
    public Phase after(When start, FencingPlan plan, List<Duty> duties) {
        List<TimelineStep> steps = new ArrayList<>();
        FencingQueue queue = new FencingQueue(facts.fencing(), order, start);
        String turns = plan.duties().size() > 1 ? "; " + order.words() : "";
        BusyDevices busy = BusyDevices.of(facts, plan, duties, start);
        for (Duty duty : duties) {
            if (duty.cause().isReset()) {
                steps.add(reset(duty, start));
                continue;
            }
            if (duty.behind().isPresent()) {
                steps.add(waiting(duty, duty.behind().get(), start));
                continue;
            }
            long stop = duty.cause() == FencingPlan.Cause.STORAGE ? new SharedLocks(facts).stopTimeout(plan.failures().condition(), duty.target().name()) : 0;
            When turn = queue.turn(duty.outlook().devices()).plus(stop, stop);
            List<TimelineStep> own = fence(duty, turn, delay(duty, plan), busy,
                    stop > 0 ? "; after the stop timeout of %s".formatted(Durations.seconds(stop))
                    : queue.isHeldUp(turn) ? "; " + queue.reason(duty.outlook().devices()) : turns);
            steps.addAll(own);
            queue.take(duty.outlook().devices(), new When(own.getLast().typical(), own.getLast().bound()));
        }
        return new Phase(steps, queue.end());
    }

    /// each node by itself, whatever becomes of the others
    private TimelineStep reset(Duty duty, When start) {
        return step(duty, Ending.DONE, start, start.afterSelfReset(facts), () -> new Words("reset by SBD", fenced(duty),
                "%s until SBD marks the node as unhealthy, then SBD_WATCHDOG_TIMEOUT %s".formatted(Durations.seconds(SelfReset.UNHEALTHY),
                        Durations.seconds(facts.sbd().watchdogTimeout()))).withMilestone(duty.target().name() + " is reset by its own watchdog"));
    }

    /// before the device begins
    private Delay delay(Duty duty, FencingPlan plan) {
        Node target = duty.target();
        List<FenceDevice> devices = duty.outlook().devices().stream().flatMap(name -> facts.fencing().device(name).stream()).toList();
        long base = devices.stream().mapToLong(device -> FenceDelays.of(facts).base(device, target.name())).max().orElse(0);
        long most = Math.max(base, devices.stream().mapToLong(FenceDelays.of(facts)::max).max().orElse(0));
        int shooters = plan.winner().stream().map(winner -> plan.membership().partitions().get(winner).cardinality()).findFirst().orElse(0);
        long priority = target.isClusterNode() ? new Race(facts).priorityDelay(target, shooters, plan.failures().condition().running()) : 0;
        String names = Stream.of("pcmk_delay_base", "delay").filter(name -> devices.stream().anyMatch(device -> FenceDelays.isSet(device, name)))
                .collect(Collectors.joining(" + "));
        return new Delay(base, names, most, priority);
    }

    /// @param base     what the device waits in any case
    /// @param names    the parameters that say so
    /// @param most     with the random part that `pcmk_delay_max` adds
    /// @param priority `priority-fencing-delay`
    private record Delay(long base, String names, long most, long priority) {

        /// The random part counts in full, because every length is equally likely.
        public When after(When start) {
            return start.plus(priority + most, priority + most);
        }

        String origin() {
            return (base > 0 ? "; " + names : "") + (most > base ? "; the longest random delay (pcmk_delay_max)" : "")
                    + (priority > 0 ? "; priority-fencing-delay" : "");
        }
    }

    private List<TimelineStep> fence(Duty duty, When start, Delay delay, BusyDevices busy, String queue) {
        String node = duty.target().name();
        Outlook outlook = duty.outlook();
        List<TimelineStep> steps = new ArrayList<>();
        List<Attempt> tried = outlook.failed().stream().filter(attempt -> !attempt.devices().isEmpty()).toList();
        When begin = start;
        if (!tried.isEmpty()) {
            List<FencingTimes.Failure> failures = times.failures(tried, node);
            long wait = busy.delay(start, tried, failures);
            String waited = wait > 0 ? "; first %s for the failing start of the device".formatted(Durations.seconds(wait)) : "";
            When end = start.plus(wait + failures.stream().mapToLong(FencingTimes.Failure::typical).sum(),
                    failures.stream().mapToLong(FencingTimes.Failure::bound).sum());
            steps.add(step(duty, Ending.IN_VAIN, start, end, () -> new Words("%s %s".formatted(brief(tried), Count.form(tried.size(), "fails", "fail")),
                    "Fencing of %s fails with %s.".formatted(node, Names.listed(tried.stream().map(FencingSteps::words).toList(), Prose.MOST)),
                    failures.stream().map(FencingTimes.Failure::origin).distinct().collect(Collectors.joining("; ")) + waited + queue)));
            begin = end;
        }
        if (outlook.possible()) {
            List<String> devices = devices(outlook);
            long membership = duty.isMember() ? times.membershipWait(devices) : 0;
            When first = attempt(devices, node, delay.after(begin)).plus(membership, membership);
            boolean isRepeated = duty.isMember() && times.timesOutBeforeMembership(devices);
            steps.add(step(duty, Ending.DONE, begin, isRepeated ? attempt(devices, node, delay.after(first)) : first,
                    () -> success(duty, delay.origin() + waitWords(membership, isRepeated) + openOrder(node) + queue)));
        } else {
            steps.add(step(duty, Ending.OPEN, begin, begin, () -> new Words("blocked: needs manual confirmation", "%s cannot be fenced: %s. Recovery is blocked until an administrator confirms that the node is down."
                    .formatted(node, outlook.failed().stream().map(Attempt::text).collect(Collectors.joining("; "))), "")
                    .withMilestone("Fencing of " + node + " fails")));
        }
        return steps;
    }

    private Words success(Duty duty, String waits) {
        Outlook outlook = duty.outlook();
        List<String> devices = devices(outlook);
        return new Words(number(outlook.level()) + (isByWatchdog(outlook) ? "watchdog" : String.join(" + ", devices)), fenced(duty),
                devices.stream().map(times::origin).distinct().collect(Collectors.joining("; ")) + waits)
                .withMilestone(duty.target().name() + (isByWatchdog(outlook) ? " is assumed fenced" : " is fenced"));
    }

    private static String waitWords(long membership, boolean isRepeated) {
        return (membership > 0 ? "; %s for the new membership (token + consensus)".formatted(Durations.seconds(membership)) : "")
                + (isRepeated ? "; fencing times out during that wait and is repeated" : "");
    }

    private When attempt(List<String> devices, String node, When start) {
        return start.plus(devices.stream().mapToLong(device -> times.typically(device, node)).sum(),
                devices.stream().mapToLong(times::limit).sum());
    }

    private String openOrder(String node) {
        return facts.nodes().find(node).filter(found -> found.kind() != Node.Kind.GUEST).map(FenceAvailability.of(facts)::unordered)
                .filter(devices -> !devices.isEmpty())
                .map(devices -> "; without fencing levels, Pacemaker may use any of %s first".formatted(Names.listed(devices, Prose.MOST))).orElse("");
    }

    private TimelineStep waiting(Duty duty, Node behind, When start) {
        return step(duty, Ending.OPEN, start, start, () -> new Words("blocked: queued behind " + behind.name(),
                "Fencing of %s is queued behind %s, which cannot be fenced.".formatted(duty.target().name(), behind.name()), order.words())
                .withPlural("Fencing of %s is queued behind %s, which cannot be fenced.".formatted(StepChange.NAMES, behind.name())));
    }

    private static TimelineStep step(Duty duty, Ending ending, When begin, When end, Supplier<Words> words) {
        return new TimelineStep(Kind.FENCING, Lane.of(Lane.Subject.FENCING, List.of(duty.target().name())), ending, begin.typical(), end.typical(), end.bound(),
                List.<ElementId>of(duty.target().element()), words);
    }

    /// `levels 1, 2`, or the devices where there are no levels
    private static String brief(List<Attempt> tried) {
        List<String> levels = tried.stream().flatMap(attempt -> attempt.level().stream()).map(FencingLevel::index).toList();
        return levels.isEmpty() ? tried.stream().map(attempt -> String.join(" + ", attempt.devices())).collect(Collectors.joining(", "))
                : Count.form(levels.size(), "level ", "levels ") + String.join(", ", levels);
    }

    /// `level 1 (the management controller of node2 is dead)`
    private static String words(Attempt attempt) {
        return "%s (%s)".formatted(attempt.level().map(level -> "level " + level.index()).orElseGet(() -> String.join(" + ", attempt.devices())), attempt.reason().text());
    }

    private static String number(Optional<FencingLevel> level) {
        return level.map(present -> present.index() + ": ").orElse("");
    }

    private static List<String> devices(Outlook outlook) {
        return outlook.devices().isEmpty() ? List.of(FencingTimes.UNNAMED) : outlook.devices();
    }

    private boolean isByWatchdog(Outlook outlook) {
        return devices(outlook).stream().allMatch(times::isWatchdog);
    }

    private String fenced(Duty duty) {
        Outlook outlook = duty.outlook();
        String by = duty.cause().isReset() ? "is fenced by its own watchdog" : isByWatchdog(outlook) ? "is assumed fenced after the watchdog timeout"
                : "is fenced by " + outlook.executor().map(executor -> executor.name() + " with ").orElse("") + Names.listed(devices(outlook), Prose.MOST);
        String level = outlook.level().map(present -> " (level " + present.index() + ")").orElse("");
        String why = outlook.failed().isEmpty() ? "" : ", because " + Names.listed(outlook.failed().stream().map(attempt -> attempt.reason().text()).toList(), Prose.MOST);
        return "%s %s%s%s%s.".formatted(duty.target().name(), by, level, why, duty.isLost() ? "" : ": " + duty.cause().text());
    }
}
