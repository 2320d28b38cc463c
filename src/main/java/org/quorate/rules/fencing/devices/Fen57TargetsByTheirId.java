package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.NodeAliases;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FencePlug;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.fencing.FenceTargets;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterPart;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.fencing.TargetRemedy;
import org.quorate.text.Names;

final class Fen57TargetsByTheirId extends BuiltInRule {

    Fen57TargetsByTheirId() {
        super(declare("FEN-57").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().filter(FenceDevice::enabled)
                .flatMap(device -> problem(facts, device).or(() -> withDomain(facts, device)).or(() -> withOtherHostName(facts, device))
                        .stream());
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return facts.fencing().devices().stream().filter(device -> (Platform.of(device.behaviour()).isPresent()
                || facts.topology().all(VirtualMachine.class).findAny().isEmpty())
                && targets(facts, device).anyMatch(node -> device.asksForNameOf(node) && !isNamedCloudVm(facts, node)))
                .findFirst().filter(_ -> check(facts).findAny().isEmpty())
                .map(device -> "It is unknown whether the virtual machines have the names of their nodes. If not, %s needs %s."
                        .formatted(device.name(), whereToMap(device)));
    }

    private static String whereToMap(FenceDevice device) {
        String parameter = TargetRemedy.targets(device).portParameter();
        return parameter.equals(FenceTargets.HOST_MAP) ? parameter : "their names in " + parameter;
    }

    private static boolean isNamedCloudVm(Facts facts, String node) {
        return facts.topology().named(VirtualMachine.class, node).filter(VirtualMachine::isInZone).isPresent();
    }

    private static Stream<String> targets(Facts facts, FenceDevice device) {
        return device.listed() ? device.targets().stream() : facts.nodes().clusterNodes().stream().map(Node::name);
    }

    /// A cloud's name for a virtual machine rarely includes a DNS domain.
    private static Optional<Problem> withDomain(Facts facts, FenceDevice device) {
        List<String> nodes = targets(facts, device).filter(node -> node.contains(".") && device.asksForNameOf(node))
                .filter(node -> Platform.of(device.behaviour()).isPresent()).toList();
        return nodes.isEmpty() ? Optional.empty()
                : Optional.of(Problem.of("%s probably cannot fence %s: the agent searches for a virtual machine with the node's full name."
                        .formatted(device.name(), Names.listed(nodes, 3)), device.primitive().id()).as(Severity.WARNING)
                        .at(FenceTargets.HOST_MAP)
                        .because("The node name includes a domain, and pcmk_host_map does not map it to another name."));
    }

    /// The name of a remote node is the id of its connection, and need not be known outside the cluster.
    private static Optional<Problem> withOtherHostName(Facts facts, FenceDevice device) {
        if (device.agent() != FenceAgent.HYPERVISOR && device.behaviour().words(Verb.LOOKS_UP).isEmpty()) {
            return Optional.empty();
        }
        List<Remote> renamed = facts.remotes().stream().filter(remote -> remote.node().kind() == Node.Kind.REMOTE)
                .filter(remote -> isUsedFor(facts, device, remote.node().name()) && device.receivesNameOf(remote.node().name()))
                .filter(remote -> NodeAliases.otherHostName(remote).isPresent()).toList();
        List<String> names = renamed.stream().map(remote -> remote.node().name()).toList();
        return renamed.stream().findFirst().map(first -> Problem
                .of("%s probably needs %s for %s.".formatted(device.name(), whereToMap(device), Names.listed(names, 3)),
                        device.primitive().id())
                .withCase("host-name").at(FenceTargets.HOST_MAP).as(Severity.INFO)
                .because("The agent receives the node name %s, but the host is %s.".formatted(first.node().name(),
                        NodeAliases.otherHostName(first).orElseThrow())));
    }

    private static boolean isUsedFor(Facts facts, FenceDevice device, String node) {
        return device.listed() ? device.targets().contains(node)
                : facts.fencing().steps(node).stream().anyMatch(step -> step.devices().contains(device.name()));
    }

    private static Optional<Problem> problem(Facts facts, FenceDevice device) {
        List<String> missed = targets(facts, device)
                .filter(node -> FencePlug.missed(device, node).isPresent()).toList();
        return missed.stream().findFirst().flatMap(node -> FencePlug.missed(device, node))
                .map(plug -> Problem.of("%s cannot fence %s: %s needs %s.".formatted(device.name(), Names.listed(missed, 3),
                        device.primitive().agent().type(), plug.words()), device.primitive().id())
                        .because(
                                "The agent receives plug, or else the node's entry in pcmk_host_map, or else the node name."));
    }
}
