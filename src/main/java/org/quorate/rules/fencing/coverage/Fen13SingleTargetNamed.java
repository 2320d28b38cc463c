package org.quorate.rules.fencing.coverage;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.Node;
import org.quorate.finding.Trait;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.Rule;

final class Fen13SingleTargetNamed implements Rule {

    private static final String IMPACT = "Pacemaker can use the device for any node, so it can power off the wrong host.";

    @Override
    public String id() {
        return "FEN-13";
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return Set.of(Trait.WRONG_TARGET);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream()
                .filter(device -> facts.nodes().all().stream().anyMatch(node -> device.reach(node.name()) == FenceDevice.Reach.TAKEN_FOR))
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
        return facts.nodes().all().stream().filter(node -> isBehind(facts, device, node)).findFirst()
                .map(node -> ResourceRemedy.setParameter(device.primitive(), "pcmk_host_list", node.name()))
                .map(named -> device.primitive().parameter("pcmk_host_check").isEmpty() ? named
                        : Remedy.both(named, ResourceRemedy.removeParameter(device.primitive(), "pcmk_host_check"))).map(problem::fix).orElse(problem);
    }

    /// by the address of the node's management controller, or else by the device's name
    private static boolean isBehind(Facts facts, FenceDevice device, Node node) {
        Optional<String> address = facts.fencePaths().wiring().controllerAddress(node);
        return address.isPresent() && device.address().equals(address)
                || address.isEmpty() && device.name().matches("(?i)(.*[-_.])?" + Pattern.quote(node.name()) + "([-_.].*)?");
    }
}
