package org.quorate.rules.fencing.coverage;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.FencingLevel;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.schedule.HealthScores;

final class Fen17DeviceUsable extends BuiltInRule {

    Fen17DeviceUsable() {
        super(declare("FEN-17").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().flatMap(device -> Stream.of(disabled(device), banned(facts, device), misnamed(facts, device))
                .flatMap(problems -> problems));
    }

    /// A watchdog device that is ignored keeps no node from counting as reset. FEN-21 speaks of one in a level.
    private static Stream<Problem> misnamed(Facts facts, FenceDevice device) {
        return facts.fencing().ignored(device).stream()
                .filter(_ -> device.agent() == FenceAgent.WATCHDOG && device.listed() && facts.sbd().isByWatchdog()
                        && facts.topology().all(FencingLevel.class).noneMatch(level -> level.devices().contains(device.name())))
                .map(why -> Problem.of(why + ".", device.primitive().id()).withCase("misnamed")
                        .because("Its host list has no effect: every unreachable node is assumed fenced, even one without a watchdog."));
    }

    private static Stream<Problem> disabled(FenceDevice device) {
        return device.enabled() ? Stream.empty()
                : Stream.of(Problem.of("Fence device " + device.name() + " is disabled.", device.primitive().id())
                .withCase("disabled").at("target-role")
                .because("target-role is Stopped, so Pacemaker never uses the device for fencing.")
                        .fix("Enable " + device.name(), enabled(device.primitive())));
    }

    private static Edit enabled(Primitive device) {
        return device.meta("target-role").isPresent() ? Remedy.removeMeta(device, "target-role") : Remedy.setMeta(device, "target-role", "Started");
    }

    private static Stream<Problem> banned(Facts facts, FenceDevice device) {
        List<LocationConstraint> constraints = facts.locations().of(device.primitive());
        return constraints.isEmpty() || facts.nodes().clusterNodes().isEmpty() || !FencePaths.of(facts).executors(device).isEmpty()
                ? Stream.empty()
                : Stream.of(withLifting(facts, device,
                        Problem.of("Location constraints leave fence device " + device.name() + " no eligible node.",
                        device.primitive().id()).withCase("banned")
                        .because("No cluster node can execute the device, so it cannot fence.")));
    }

    /// Offers to remove the constraints of a device. While a node is unhealthy, they may only enforce that, and RES-72 comes first.
    static Problem withLifting(Facts facts, FenceDevice device, Problem problem) {
        if (HealthScores.excludesClusterNode(facts)) {
            return problem;
        }
        Edit free = ResourceRemedy.drop(facts.locations().of(device.primitive()));
        return problem.fix("Allow " + device.name() + " on all cluster nodes", facts.locations().isSymmetric() ? free
                : free.then(ResourceRemedy.admit(device.name(), facts.nodes().clusterNodes().stream().map(Node::name).toList())));
    }
}
