package org.quorate.rules.fencing.devices;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceTimeouts;
import org.quorate.analysis.fencing.availability.FencingTimes;
import org.quorate.analysis.fencing.availability.WatchdogWait;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.values.TimedStep;
import org.quorate.finding.Severity;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.fencing.SbdSetup;

/// Reports fencing that may time out. FEN-40 and FEN-58 report the devices that always do.
final class Fen55TimeToFence extends BuiltInRule {

    /// The time that a fix adds to what a device needs, in ms.
    private static final long MARGIN = 40_000;
    private static final String KDUMP = "kdump";
    private static final String THIN_MARGIN = "watchdog-margin";
    /// Source: daemons/fenced/fenced_remote.c (`valid_fencing_timeout`)
    private static final String EXTENDS_TIMEOUT_SINCE = "2.1.8";
    private static final String IMPACT = "If %s expires first, fencing fails and the resources of the node are not recovered.";

    Fen55TimeToFence() {
        super(declare("FEN-55").warnsOfFailedRecovery().goalImpact(GoalImpact.FENCING).caseImpact(GoalImpact.HARMLESS, KDUMP, THIN_MARGIN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        FenceTimeouts.Limit ofAll = facts.fenceTimeouts().ofAll();
        if (ofAll.millis() == 0 && facts.fencing().isEnabled()) {
            return Stream.of(Problem.of("%s is 0, so all fencing times out at once.".formatted(ofAll.option())).withCase("zero")
                    .at(ofAll.option()).as(Severity.ERROR).because("Pacemaker gives up before it has found a fence device.")
                    .fix(Remedy.removeProperty(ofAll.option())));
        }
        WatchdogWait wait = new WatchdogWait(facts);
        Stream<Problem> ofDevices = Stream.concat(facts.fencing().devices().stream().filter(FenceDevice::enabled)
                .flatMap(device -> ofDevice(facts, device).stream()), beforeMembership(facts));
        List<Problem> afterLevels =
                wait.isAffected() ? wait.shortTimeouts().stream().map(timeout -> watchdog(facts, timeout)).toList() : List.of();
        return Stream.concat(ofDevices, afterLevels.isEmpty() ? duringWatchdogWait(facts).stream() : afterLevels.stream());
    }

    private static Optional<Problem> duringWatchdogWait(Facts facts) {
        long wait = facts.sbd().waitMillis();
        return SbdSetup.timeoutOfWatchdog(facts).filter(timeout -> timeout.limit().millis() < SbdSetup.leastTimeout(wait)).map(timeout -> {
            Problem problem = tooShort(timeout, "the %s watchdog wait and a margin".formatted(Durations.seconds(wait)));
            // Pacemaker itself adds a fifth to the timeout.
            boolean canExpire = timeout.limit().millis() * 12 / 10 <= wait && !facts.version().isAtLeast(EXTENDS_TIMEOUT_SINCE);
            return canExpire
                    ? problem.withCase("watchdog-wait").because("Before Pacemaker 2.1.8, fencing times out before the wait ends.")
                    : problem.withCase(THIN_MARGIN).because("SUSE requires 20 % more than the wait, and crmsh reports less as an error.");
        });
    }

    /// Reports the cluster's timeout once, with the value that its slowest device needs.
    private static Stream<Problem> beforeMembership(Facts facts) {
        FencingTimes times = new FencingTimes(facts);
        Map<Optional<Primitive>, WatchdogWait.ShortTimeout> timeouts = new LinkedHashMap<>();
        for (FenceDevice device : facts.fencing().devices()) {
            List<String> alone = List.of(device.name());
            if (facts.fencing().isEnabled() && device.enabled() && times.timesOutBeforeMembership(alone)
                    && ofDevice(facts, device).isEmpty()
                    && facts.nodes().clusterNodes().stream().anyMatch(node -> device.reach(node.name()) != FenceDevice.Reach.NO)) {
                long needed = Math.ceilDiv(times.withMembership(alone).duration(), 1000) * 1000;
                WatchdogWait.ShortTimeout timeout = WatchdogWait.ShortTimeout.of(facts, device, needed);
                timeouts.merge(timeout.device(), timeout,
                        BinaryOperator.maxBy(Comparator.comparingLong(WatchdogWait.ShortTimeout::needed)));
            }
        }
        String wait = "fencing and the %s of token + consensus".formatted(Durations.seconds(facts.totem().detection()));
        return timeouts.values().stream().map(timeout -> tooShort(timeout, wait).withCase("membership")
                .because("Fencing of a running node times out before Corosync can deliver the result, so the node is fenced twice."));
    }

    private static Problem watchdog(Facts facts, WatchdogWait.ShortTimeout timeout) {
        return tooShort(timeout, "a failed fencing level and the %s watchdog wait".formatted(Durations.seconds(facts.sbd().waitMillis())))
                .withCase("watchdog")
                .because("In Pacemaker 2.1.5 and earlier, the watchdog level times out and the resources of the node are not recovered.");
    }

    private static Problem tooShort(WatchdogWait.ShortTimeout timeout, String wait) {
        String message = "%s%s is %s; expected %s to cover %s.".formatted(
                timeout.limit().option(), timeout.device().map(device -> " of " + device.name()).orElse(""),
                Durations.seconds(timeout.limit().millis()), Durations.seconds(timeout.needed()), wait);
        return timeout.device().map(device -> Problem.of(message, device.id())).orElseGet(() -> Problem.of(message))
                .at(timeout.limit().option()).fix(timeout.raising());
    }

    private static Optional<Problem> ofDevice(Facts facts, FenceDevice device) {
        return device.agent() == FenceAgent.KDUMP ? kdump(facts, device) : cloud(facts, device).or(() -> hurried(facts, device));
    }

    private static Optional<Problem> cloud(Facts facts, FenceDevice device) {
        FenceTimeouts.Limit limit = facts.fenceTimeouts().ofPacemaker(device);
        return Platform.of(device.behaviour()).filter(cloud -> limit.millis() < cloud.fencing())
                .map(cloud -> Problem.of("Fencing with %s times out after %s, but %s recommends %s.".formatted(device.name(),
                        Durations.seconds(limit.millis()), cloud.title(), Durations.seconds(cloud.fencing())), device.primitive().id())
                        .withCase("cloud").at(limit.option())
                        .because(IMPACT.formatted(limit.option()))
                        .fix(ResourceRemedy.setParameter(device.primitive(), facts.fenceTimeouts().parameter(device),
                                Long.toString(cloud.fencing() / 1000))));
    }

    private static Optional<Problem> hurried(Facts facts, FenceDevice device) {
        TimedStep step = facts.fenceTimeouts().times(device).step();
        boolean isCalled = device.agent() != FenceAgent.WATCHDOG && device.agent() != FenceAgent.PRETENCE;
        return !isCalled || step.timeout() <= 0 || step.timesOut() || !step.mayTimeOut() ? Optional.empty()
                : Optional.of(outlasting(facts, device, step).withCase("power-cycle").because(IMPACT.formatted(step.option())));
    }

    /// The agent succeeds as soon as the crash kernel reports, so only the end of its wait is lost. The defaults are equal.
    private static Optional<Problem> kdump(Facts facts, FenceDevice device) {
        FenceTimeouts.Limit limit = facts.fenceTimeouts().ofPacemaker(device);
        return facts.fenceTimeouts().times(device).silence().filter(wait -> wait != limit.millis())
                .map(wait -> new TimedStep(wait, TimedStep.Basis.STATED, "its timeout", limit.millis(), limit.option()))
                .filter(TimedStep::timesOut).map(step -> outlasting(facts, device, step).withCase(KDUMP)
                        .because("If the crash kernel reports later, the next fencing level resets the node during its dump."));
    }

    private static Problem outlasting(Facts facts, FenceDevice device, TimedStep step) {
        boolean isOfAgent = facts.fenceTimeouts().ofAgent(device).filter(own -> own.option().equals(step.option())).isPresent();
        String parameter = isOfAgent ? step.option() : facts.fenceTimeouts().parameter(device);
        return Problem.of("%s %s.".formatted(device.name(), step.comparison()), device.primitive().id()).at(step.option())
                .fix(ResourceRemedy.setParameter(device.primitive(), parameter, Long.toString((step.duration() + MARGIN) / 1000)));
    }
}
