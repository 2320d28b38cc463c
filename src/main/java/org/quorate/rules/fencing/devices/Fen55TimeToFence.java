package org.quorate.rules.fencing.devices;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.FenceTimeouts;
import org.quorate.analysis.FencingTimes;
import org.quorate.analysis.Platform;
import org.quorate.analysis.WatchdogWait;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.Rule;

/// Clouds take minutes to switch a machine off and on. FEN-40 speaks of SBD.
final class Fen55TimeToFence implements Rule {

    /// what fence agents wait for a machine to go off (`power_timeout`), in milliseconds
    private static final long SWITCHING = 20_000;
    private static final String IMPACT = "If %s expires first, fencing fails and the resources of the node are not recovered.";

    @Override
    public String id() {
        return "FEN-55";
    }

    @Override
    public boolean warnsOfFailedRecovery() {
        return true;
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.and(ClusterPart.OPERATIONS);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        WatchdogWait wait = new WatchdogWait(facts);
        Stream<Problem> ofDevices = Stream.concat(facts.fencing().devices().stream().filter(FenceDevice::enabled)
                .flatMap(device -> problem(facts, device).or(() -> hurried(facts, device)).stream()), beforeMembership(facts));
        return Stream.concat(ofDevices,
                wait.isAffected() ? wait.shortTimeouts().stream().map(timeout -> watchdog(facts, timeout)) : Stream.empty());
    }

    /// Reports the cluster's timeout once, with the value that its slowest device needs.
    private static Stream<Problem> beforeMembership(Facts facts) {
        FencingTimes times = new FencingTimes(facts);
        Map<Optional<Primitive>, WatchdogWait.ShortTimeout> timeouts = new LinkedHashMap<>();
        for (FenceDevice device : facts.fencing().devices()) {
            List<String> alone = List.of(device.name());
            if (facts.fencing().isEnabled() && device.enabled() && times.timesOutBeforeMembership(alone)
                    && problem(facts, device).or(() -> hurried(facts, device)).isEmpty()
                    && facts.nodes().clusterNodes().stream().anyMatch(node -> device.reach(node.name()) != FenceDevice.Reach.NO)) {
                FenceTimeouts.Limit limit = facts.fenceTimeouts().ofPacemaker(device);
                Optional<Primitive> owner = Optional.of(device.primitive()).filter(_ -> !limit.equals(facts.fenceTimeouts().ofAll()));
                long needed = Math.ceilDiv(times.typically(device.name()) + times.membershipWait(alone), 1000) * 1000;
                timeouts.merge(owner, new WatchdogWait.ShortTimeout(owner, limit, needed),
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

    private static Optional<Problem> problem(Facts facts, FenceDevice device) {
        FenceTimeouts.Limit limit = facts.fenceTimeouts().ofPacemaker(device);
        return Platform.of(device.behaviour()).filter(cloud -> limit.millis() < cloud.fencing())
                .map(cloud -> Problem.of("Fencing with %s times out after %s, but %s recommends %s.".formatted(device.name(),
                        Durations.seconds(limit.millis()), cloud.title(), Durations.seconds(cloud.fencing())), device.primitive().id())
                        .withCase("cloud").at(limit.option())
                        .because(IMPACT.formatted(limit.option()))
                        .fix(ResourceRemedy.setParameter(device.primitive(), "pcmk_reboot_timeout",
                                Long.toString(cloud.fencing() / 1000))));
    }

    private static Optional<Problem> hurried(Facts facts, FenceDevice device) {
        FenceTimeouts.Limit limit = facts.fenceTimeouts().ofPacemaker(device);
        boolean switches =
                Set.of(FenceAgent.CONTROLLER, FenceAgent.CHASSIS, FenceAgent.OUTLET, FenceAgent.HYPERVISOR).contains(device.agent());
        return !switches || limit.millis() <= 0 || limit.millis() >= SWITCHING ? Optional.empty()
                : Optional.of(Problem.of("Fencing with %s times out after %s, but a power cycle can take %s or more."
                        .formatted(device.name(), Durations.seconds(limit.millis()), Durations.seconds(SWITCHING)), device.primitive().id())
                        .withCase("power-cycle").at(limit.option())
                        .because(IMPACT.formatted(limit.option()))
                        .fix(ResourceRemedy.setParameter(device.primitive(), "pcmk_reboot_timeout", "60")));
    }
}
