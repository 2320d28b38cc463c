package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Names;

/// Compares the eligible nodes of each VM with the hosts that have a hypervisor.
final class Res73VmsNeedHypervisors extends BuiltInRule {

    private static final int NAMED = 3;

    Res73VmsNeedHypervisors() {
        super(declare("RES-73").onlyForDesigns());
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Node> nodes = facts.nodes().all();
        // A missing hypervisor means something only if the host of another node has one.
        if (nodes.stream().flatMap(node -> host(facts, node).stream()).allMatch(host -> host.hypervisor().isEmpty())) {
            return Stream.empty();
        }
        List<Primitive> vms = facts.primitives(AgentTrait.MACHINE).filter(vm -> !facts.agent(vm).is(AgentTrait.CONTAINER)).toList();
        PlacementTrials trials = PlacementTrials.of(facts);
        return nodes.stream().flatMap(node -> problem(facts, trials, vms, node).stream());
    }

    private static Optional<Host> host(Facts facts, Node node) {
        return facts.topology().find(node.machine(), Host.class);
    }

    /// An import creates hosts that have only a name.
    private static boolean isDescribed(Host host) {
        return !host.equals(Host.named(host.id(), host.name()));
    }

    private static Optional<Problem> problem(Facts facts, PlacementTrials trials, List<Primitive> vms, Node node) {
        Optional<Host> host = host(facts, node).filter(each -> each.hypervisor().isEmpty() && isDescribed(each));
        if (host.isEmpty()) {
            return Optional.empty();
        }
        List<String> eligible = vms.stream().filter(vm -> trials.mayRunOn(vm, node)).map(Primitive::name).toList();
        if (eligible.isEmpty()) {
            return Optional.empty();
        }
        String message = "%s can run on %s, whose host has no hypervisor.".formatted(Names.listed(eligible, NAMED), node.name());
        return Optional.of(Problem.of(message, host.get().id()).because("A VM fails to start there, which delays its recovery."));
    }
}
