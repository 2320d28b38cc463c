package org.quorate.rules.fencing.coverage;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.NodeAliases;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.Host;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.fencing.FenceRemedy;
import org.quorate.rules.fencing.TargetRemedy;

final class Fen09TargetsExist extends BuiltInRule {

    /// what is no name is a matter of FEN-12
    private static final Pattern NAME = Pattern.compile("[\\w.-]+");

    Fen09TargetsExist() {
        super(declare("FEN-09").inputs(RequiredInputs.CIB.andNodes()).goalImpact(GoalImpact.SIMULATED).traits(Trait.MISSPELLING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().flatMap(device -> TargetRemedy.targets(device).compared().stream()
                .filter(name -> NAME.matcher(name).matches())
                .filter(name -> !facts.nodes().hasIgnoringCase(name))
                .map(name -> problem(facts, device, name)));
    }

    private static Problem problem(Facts facts, FenceDevice device, String name) {
        Optional<Host> behind = facts.fenceWiring().behind(device, name);
        List<String> meant = behind.isPresent() ? onHost(facts, device, behind.get()) : withoutDevice(facts, device, name);
        List<String> possible = possible(facts, device, name).toList();
        Optional<String> sure = behind.isPresent() ? meant.stream().findFirst().filter(_ -> meant.size() == 1)
                : NearestName.certain(name, possible).filter(meant::contains).or(() -> atAddress(facts, name));
        Problem problem = Problem.of(device.name() + " targets " + name + ", which does not exist.", device.primitive().id()).atValue(name)
                .because(sure.flatMap(facts.nodes()::find).filter(node -> facts.fencing().isEnabled() && !facts.fencing().isCovered(node))
                        .map(node -> node.name() + " cannot be fenced, so its resources cannot be recovered if the node fails.")
                        .orElse("If the name is misspelt, the device cannot fence the intended node."));
        List<String> choices = meant.isEmpty() ? NearestName.allOf(name, possible) : meant;
        if (sure.isPresent() || choices.isEmpty()) {
            return FenceRemedy.offerRemoval(sure.map(node -> problem.fix(TargetRemedy.replace(device, name, node))).orElse(problem),
                    facts, device, name);
        }
        Problem open = device.agent() != FenceAgent.CONTROLLER ? problem
                : problem.because(
                        "Choose a node only if this is its own BMC. The BMC of a hypervisor powers off all its virtual machines.");
        for (String node : NearestName.likeliestFirst(name, choices)) {
            open = open.choice(TargetRemedy.replace(device, name, node));
        }
        return FenceRemedy.offerRemoval(open, facts, device, name);
    }

    /// the node that somebody has named by its address
    private static Optional<String> atAddress(Facts facts, String name) {
        return NodeAliases.find(facts, name).filter(node -> node.kind() != Node.Kind.GUEST).map(Node::name);
    }

    /// the node that the device switches off when it is asked for the name
    private static List<String> onHost(Facts facts, FenceDevice device, Host host) {
        return facts.nodes().all().stream().filter(node -> node.machine().equals(Optional.of(host.id())))
                .filter(node -> node.kind() != Node.Kind.GUEST && device.reach(node.name()) == FenceDevice.Reach.NO).map(Node::name).toList();
    }

    /// the nodes that are most likely meant, since nothing fences them yet, or only a last resort
    private static List<String> withoutDevice(Facts facts, FenceDevice device, String name) {
        return possible(facts, device, name).filter(node -> facts.fencing().covering(node).findAny().isEmpty()
                || facts.nodes().find(node).filter(found -> FenceRemedy.lacksItsLike(facts, device, name, found)).isPresent()).toList();
    }

    /// the nodes of which no address or outlet says that the device is another's
    private static Stream<String> possible(Facts facts, FenceDevice device, String name) {
        return facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST)
                .filter(node -> facts.topology().find(node.machine(), Host.class)
                        .filter(host -> facts.fenceWiring().misses(device, name, host)).isEmpty())
                .map(Node::name);
    }
}
