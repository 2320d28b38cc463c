package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceWiring;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.fencing.FenceTargets;
import org.quorate.finding.Trait;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.fencing.FenceRemedy;
import org.quorate.rules.fencing.TargetRemedy;

final class Fen50ReachesItsTarget extends BuiltInRule {

    Fen50ReachesItsTarget() {
        super(declare("FEN-50").goalImpact(GoalImpact.FENCING).traits(Trait.INEFFECTIVE_DEVICE, Trait.WRONG_TARGET)
                .fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().flatMap(device -> facts.fencing().reachedBy(device).stream()
                .filter(node -> node.kind() != Node.Kind.GUEST && device.reach(node.name()) == FenceDevice.Reach.YES)
                .flatMap(node -> FencePaths.of(facts).target(device, node).reasons().stream()
                        .filter(reason -> reason.cause() == Cause.OTHER_MACHINE || reason.cause() == Cause.WRONG_OUTLET)
                        .map(reason -> problem(facts, device, node, reason))));
    }

    private static Problem problem(Facts facts, FenceDevice device, Node node, Verdict.Reason reason) {
        Problem problem = Problem.of("%s does not power off the host of its target, %s.".formatted(device.name(), node.name()),
                device.primitive().id(), node.element())
                .at(device.agent() == FenceAgent.CONTROLLER ? device.addressParameter() : FenceTargets.HOST_MAP)
                .because("Fencing can power off the wrong host while the node keeps running.").because(reason.text() + ".");
        Host host = facts.topology().find(node.machine(), Host.class).orElseThrow();
        List<FenceDevice> others = facts.fencing().covering(node.name())
                .filter(each -> !each.equals(device) && FencePaths.of(facts).target(each, node).isPossible()).toList();
        List<FenceDevice> alike =
                others.stream().filter(each -> each.agent() == device.agent() && each.reach(node.name()) == FenceDevice.Reach.YES).toList();
        return device.agent() == FenceAgent.CONTROLLER ? ofController(problem, facts, device, node, host, others, alike)
                : ofOutlets(problem, facts, device, node, host, others, alike);
    }

    /// An address that is nobody's, and in the controller's network, may be the right one, and the drawing wrong.
    private static Problem ofController(Problem problem, Facts facts, FenceDevice device, Node node, Host host, List<FenceDevice> others,
            List<FenceDevice> alike) {
        if (!alike.isEmpty()) {
            Optional<Node> meant = unfencedOwner(facts, device, node);
            return meant.map(owner -> TargetRemedy.replace(device, node.name(), owner.name()))
                    .map(edit -> problem.fix(edit.label() + " of " + device.name(), edit))
                    .orElseGet(() -> FenceRemedy.offerRemoval(problem, facts, device, node.name()));
        }
        Optional<Edit> own = facts.fenceWiring().controllerAddress(node).filter(_ -> device.targets().size() == 1)
                .map(address -> ResourceRemedy.setParameter(device.primitive(), device.addressParameter(), address));
        if (facts.fenceWiring().behind(device, node.name()).isPresent()) {
            Problem corrected = own.map(problem::fix).orElse(problem);
            return others.isEmpty() ? corrected : corrected.choice(TargetRemedy.remove(device, node.name()));
        }
        if (isOutsideItsNetwork(facts, host, device.address().orElseThrow())) {
            return own.map(problem::fix).orElse(problem);
        }
        if (!Endpoints.of(facts).addressBook().owners(device.address().orElseThrow()).isEmpty()) {
            return own.map(problem::choice).orElse(problem);
        }
        return own.map(edit -> problem.choice(edit).choice(Remedy.change(
                "Set the BMC address of %s to %s".formatted(host.name(), device.address().orElseThrow()), host.id(),
                Host.class, each -> each.withController(each.controller().map(controller -> controller.withAddress(device.address()))))))
                .orElse(problem);
    }

    /// A copied device keeps the target of its original. Returns the node whose BMC it addresses, if no other BMC device fences that one.
    private static Optional<Node> unfencedOwner(Facts facts, FenceDevice device, Node target) {
        return facts.fenceWiring().behind(device, target.name()).filter(_ -> device.targets().size() == 1).stream()
                .flatMap(host -> facts.nodes().on(host.id()).stream())
                .filter(owner -> facts.fencing().covering(owner.name()).noneMatch(each -> each.agent() == FenceAgent.CONTROLLER))
                .findFirst();
    }

    private static boolean isOutsideItsNetwork(Facts facts, Host host, String address) {
        return host.bmcPort().flatMap(port -> facts.topology().find(port.network(), Network.class))
                .flatMap(Network::subnet).flatMap(subnet -> Addresses.isIn(address, subnet)).equals(Optional.of(false));
    }

    /// A device on another PDU does not cut what this one was to cut.
    private static Problem ofOutlets(Problem problem, Facts facts, FenceDevice device, Node node, Host host, List<FenceDevice> others,
            List<FenceDevice> alike) {
        FenceWiring wiring = facts.fenceWiring();
        Optional<Pdu> wired = facts.topology().find(wiring.of(device).flatMap(Primitive.Wiring::unit), Pdu.class);
        Optional<String> wiredAddress = wired.filter(_ -> !wired.equals(wiring.pdu(device))).flatMap(Pdu::address);
        if (wiredAddress.isPresent()) {
            return problem.choice(ResourceRemedy.setParameter(device.primitive(), device.addressParameter(), wiredAddress.get()));
        }
        if (host.supplies().stream().allMatch(supply -> alike.stream().anyMatch(each -> wiring.cut(each, node, host).contains(supply)))) {
            return FenceRemedy.offerRemoval(problem, facts, device, node.name());
        }
        List<PowerSupply> fed = host.supplies().stream().filter(supply -> supply.source().equals(wiring.pdu(device).map(Pdu::id))).toList();
        if (fed.isEmpty()) {
            return others.isEmpty() ? problem : problem.choice(TargetRemedy.remove(device, node.name()));
        }
        Problem mapped =
                TargetRemedy.setOutlets(device, node.name(), fed.stream().flatMap(each -> each.outlet().stream()).toList())
                        .map(problem::choice).orElse(problem);
        List<String> ports = device.ports(node.name());
        return fed.size() != 1 || ports.size() != 1 ? mapped
                : mapped.choice(Remedy.change("Connect %s to outlet %s".formatted(host.name(), ports.getFirst()), host.id(), Host.class,
                        each -> each.withSupplies(each.supplies().stream().map(supply -> fed.contains(supply)
                                ? new PowerSupply(supply.source(), Optional.of(ports.getFirst())) : supply).toList())));
    }
}
