package org.quorate.rules.fencing.coverage;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.fencing.TargetRemedy;

final class Fen13SingleTargetNamed extends BuiltInRule {

    private static final String IMPACT = "Pacemaker can use the device for any node, so it can power off the wrong host.";

    Fen13SingleTargetNamed() {
        super(declare("FEN-13").goalImpact(GoalImpact.FENCING).traits(Trait.WRONG_TARGET).fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream()
                .filter(device -> facts.fencing().reachedBy(device).stream()
                        .anyMatch(node -> device.reach(node.name()) == FenceDevice.Reach.TAKEN_FOR))
                .map(device -> device.listed() ? overruled(device) : problem(facts, device));
    }

    private static Problem overruled(FenceDevice device) {
        return Problem.of("%s has a target list, but pcmk_host_check=%s lets it fence any node."
                .formatted(device.name(), device.hostCheck()),
                device.primitive().id()).at("pcmk_host_check")
                .because(IMPACT).fix(ResourceRemedy.removeParameter(device.primitive(), "pcmk_host_check"));
    }

    private static Problem problem(Facts facts, FenceDevice device) {
        Problem problem = Problem.of(device.name() + " has no pcmk_host_list or pcmk_host_map, and its agent cannot list its targets.",
                device.primitive().id())
                .because(IMPACT);
        return nodeBehind(facts, device).map(node -> problem.fix(TargetRemedy.limitTo(device, node.name()))).orElse(problem);
    }

    /// The only node whose BMC has the device's address, or else the only one that the device is named after.
    static Optional<Node> nodeBehind(Facts facts, FenceDevice device) {
        List<Node> nodes = facts.nodes().all().stream().filter(node -> FencePaths.of(facts).isBehind(device, node)).toList();
        if (nodes.size() != 1) {
            nodes = facts.nodes().all().stream().filter(node -> isNamedAfter(facts, device, node)).toList();
        }
        return nodes.size() == 1 ? Optional.of(nodes.getFirst()) : Optional.empty();
    }

    private static boolean isNamedAfter(Facts facts, FenceDevice device, Node node) {
        Optional<String> address = facts.fenceWiring().controllerAddress(node);
        return (address.isEmpty() || device.address().equals(address))
                && device.name().matches("(?i)(.*[-_.])?" + Pattern.quote(node.name()) + "([-_.].*)?");
    }
}
