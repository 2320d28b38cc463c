package org.quorate.rules.fencing.devices;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.FenceTimeouts;
import org.quorate.analysis.Platform;
import org.quorate.analysis.WatchdogWait;
import org.quorate.model.ClusterPart;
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
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.and(ClusterPart.OPERATIONS);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        WatchdogWait wait = new WatchdogWait(facts);
        return Stream.concat(facts.fencing().devices().stream().filter(FenceDevice::enabled)
                .flatMap(device -> problem(facts, device).or(() -> hurried(facts, device)).stream()),
                wait.isAffected() ? wait.shortTimeouts().stream().map(timeout -> watchdog(facts, timeout)) : Stream.empty());
    }

    private static Problem watchdog(Facts facts, WatchdogWait.ShortTimeout timeout) {
        String message = "%s%s is %s; expected %s to cover a failed fencing level and the %s watchdog wait.".formatted(
                timeout.limit().option(), timeout.device().map(device -> " of " + device.name()).orElse(""),
                Durations.seconds(timeout.limit().millis()), Durations.seconds(timeout.needed()),
                Durations.seconds(facts.sbd().waitMillis()));
        return timeout.device().map(device -> Problem.of(message, device.id())).orElseGet(() -> Problem.of(message))
                .withCase("watchdog").at(timeout.limit().option())
                .because("In Pacemaker 2.1.5 and earlier, the watchdog level times out and the resources of the node are not recovered.")
                .fix(timeout.raising());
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
