package org.quorate.rules.fencing.devices;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Fen33SerialFencing extends BuiltInRule {

    /// fewer are seldom lost at once
    private static final int MANY = 4;

    Fen33SerialFencing() {
        super(declare("FEN-33"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<String, Long> targets = targets(facts);
        return facts.fencing().devices().stream()
                .filter(device -> device.agent() == FenceAgent.HYPERVISOR || device.agent() == FenceAgent.OUTLET)
                .filter(device -> device.primitive().parameter("pcmk_action_limit").filter(limit -> !limit.strip().equals("1")).isEmpty())
                .flatMap(device -> problem(device, targets.getOrDefault(device.name(), 0L)).stream());
    }

    /// Counts the nodes for which each device is tried first.
    private static Map<String, Long> targets(Facts facts) {
        return FencingMatrix.of(facts).byDevice().flatMap(row -> row.possible().stream().limit(1))
                .flatMap(way -> way.devices().stream().distinct()).collect(Collectors.groupingBy(name -> name, Collectors.counting()));
    }

    private static Optional<Problem> problem(FenceDevice device, long targets) {
        return targets < MANY ? Optional.empty()
                : Optional.of(Problem.of(device.name() + " fences " + targets + " nodes, but only one at a time.", device.primitive().id())
                        .at("pcmk_action_limit")
                        .because("If several nodes fail together, recovery waits for each fencing action in turn.")
                .choice(ResourceRemedy.setParameter(device.primitive(), "pcmk_action_limit", "-1")));
    }
}
