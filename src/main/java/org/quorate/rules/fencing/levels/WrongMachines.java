package org.quorate.rules.fencing.levels;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceWiring;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.effect.FenceEffect;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.interfaces.NodeMachines;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.Machine;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.fencing.TargetRemedy;

/// Finds the nodes whose fencing stops another machine, because of a plug or of the node's address.
final class WrongMachines {

    /// @param correction empty: the design does not state the right value
    /// @param owner      the node to which the wrong value belongs
    private record Slip(Problem problem, Optional<Edit> correction, Optional<Node> owner) {}

    private final Facts facts;
    private final NodeMachines machines;
    private final Map<Node, Slip> slips = new LinkedHashMap<>();

    WrongMachines(Facts facts) {
        this.facts = facts;
        machines = NodeMachines.of(facts);
        FenceEffects effects = FenceEffects.of(facts);
        for (FencingMatrix.ByDevice row : FencingMatrix.of(facts).byDevice().toList()) {
            List<FenceDevice> devices = row.possible().stream().flatMap(way -> way.devices().stream())
                    .flatMap(name -> facts.fencing().device(name).stream()).toList();
            for (FenceDevice device : devices) {
                effects.miss(device, row.node()).filter(miss -> miss.cause() != Verdict.Cause.OTHER_DISK)
                        .ifPresent(miss -> slips.computeIfAbsent(row.node(), node -> machines.otherThanStated(node).isPresent()
                                ? ofAddress(node, miss) : ofPlug(device, node, miss)));
            }
        }
        machines.misaddressed().stream().filter(node -> node.kind() == Node.Kind.GUEST)
                .forEach(guest -> effects.missOfGuest(guest).ifPresent(miss -> slips.put(guest, ofAddress(guest, miss))));
    }

    List<Problem> problems() {
        return slips.values().stream().map(slip -> {
            Problem problem = slip.problem().because(
                    "The cluster recovers resources that still run, so two nodes can write to their data.");
            // Instead of an address, the node's machine can be wrong, and a new address moves the node's resources to another machine.
            boolean isChoice = problem.caseId().equals(Optional.of(Fen62EffectCoversWriters.WRONG_ADDRESS));
            return fix(slip).map(edit -> isChoice ? problem.choice(edit) : problem.fix(edit)).orElse(problem);
        }).toList();
    }

    /// Two swapped values are corrected together, because one correction alone would give both nodes the same value.
    private Optional<Edit> fix(Slip slip) {
        Optional<Edit> ofOwner = slip.owner().map(slips::get).flatMap(Slip::correction);
        return slip.correction().map(own -> ofOwner.map(other -> Remedy.both(own, other)).orElse(own));
    }

    private Slip ofPlug(FenceDevice device, Node node, FenceEffect.Misses miss) {
        FenceWiring wiring = facts.fenceWiring();
        Optional<Machine> stopped = wiring.stoppedMachine(device, node);
        // The right plug is a name of the same kind as the wrong one.
        Optional<String> plug =
                stopped.isEmpty() ? Optional.of(node.name()) : facts.topology().find(node.machine(), Machine.class).map(Machine::name);
        Problem problem = Problem.of(miss.reason() + ".", device.primitive().id(), node.element()).withCase(
                Fen62EffectCoversWriters.WRONG_PLUG)
                .at(TargetRemedy.targets(device).portParameter());
        return new Slip(problem, plug.flatMap(name -> TargetRemedy.setPlug(device, node.name(), name)),
                stopped.flatMap(machine -> facts.nodes().on(machine.id())).or(() -> wiring.otherNodeAsPlug(device, node)));
    }

    private Slip ofAddress(Node node, FenceEffect.Misses miss) {
        Problem problem = Problem.of("Fencing does not stop %s: %s.".formatted(node.name(), miss.reason()), node.element()).withCase(
                Fen62EffectCoversWriters.WRONG_ADDRESS);
        Optional<Node> owner = machines.otherThanStated(node).flatMap(machine -> facts.nodes().on(machine.id()));
        Optional<Remote> remote = facts.remotes().stream().filter(each -> each.node().equals(node)).findFirst();
        if (remote.isEmpty()) {
            return new Slip(problem, Optional.empty(), owner);
        }
        String option = remote.get().addressOption();
        Optional<Edit> correction = machines.statedAddresses(node).stream().findFirst().map(address -> node.kind() == Node.Kind.GUEST
                ? Remedy.setMeta(remote.get().resource(), option, address)
                : ResourceRemedy.setParameter(remote.get().resource(), option, address));
        return new Slip(problem.at(option), correction, owner);
    }
}
