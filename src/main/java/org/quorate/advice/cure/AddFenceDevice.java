package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.DeviceLogin;
import org.quorate.fencing.FenceDevices;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What could fence a node and is not configured yet, behind what fences it now: the management controller of its host, or all the outlets that feed it.
///
/// Source: fence_ipmilan(8), fence_apc_snmp(8); Pacemaker Explained, "Fencing Topologies"
final class AddFenceDevice implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Node> nodes = trouble.facts().fencing().isEnabled() ? trouble.unfenced().stream().filter(node -> FencingBuilder.hasRoom(trouble.facts(), node)).toList() : List.of();
        List<Node> controlled = nodes.stream().filter(node -> lacks(FenceAgent.CONTROLLER, node, trouble) && host(node, trouble).filter(host -> isReady(host, trouble)).isPresent()).toList();
        // The device of a PDU serves all its outlets, so the peers get the same level.
        List<Node> withOutlets = trouble.facts().nodes().all().stream().filter(node -> canUseOutlets(node, trouble)).toList();
        List<Node> fed = nodes.stream().anyMatch(withOutlets::contains) ? withOutlets : List.of();
        return Stream.of(adding("the %s of %s (fence_ipmilan)".formatted(Count.form(controlled.size(), "BMC", "BMCs"), Names.listed(hosts(controlled, trouble).map(Host::name).toList(), 3)),
                        controlled, design -> withBmcs(design, controlled, trouble)),
                adding("the outlets of %s (fence_apc_snmp)".formatted(Names.listed(hosts(fed, trouble).flatMap(host -> units(host, trouble)).distinct().toList(), 3)), fed,
                        design -> new FencingBuilder(design).addOutlets(fed).build()))
                .flatMap(Optional::stream).toList();
    }

    /// Fences the nodes without any fencing through their BMCs, so that a slower method is not their first level.
    static Edit forUncovered(List<Node> nodes, Trouble trouble) {
        List<Node> uncovered = nodes.stream().filter(node -> !trouble.facts().fencing().isCovered(node))
                .filter(node -> host(node, trouble).flatMap(Host::controller).flatMap(ManagementController::address).isPresent()).toList();
        return Edit.of("", design -> uncovered.isEmpty() ? design : withBmcs(design, uncovered, trouble));
    }

    private static boolean canUseOutlets(Node node, Trouble trouble) {
        return FencingBuilder.hasRoom(trouble.facts(), node) && lacks(FenceAgent.OUTLET, node, trouble)
                && host(node, trouble).filter(host -> areReady(host.supplies(), trouble)).isPresent();
    }

    private static boolean lacks(FenceAgent agent, Node node, Trouble trouble) {
        return trouble.facts().fencing().covering(node.name()).noneMatch(device -> device.agent() == agent);
    }

    private static Optional<Host> host(Node node, Trouble trouble) {
        return trouble.topology().find(node.machine(), Host.class);
    }

    private static Stream<Host> hosts(List<Node> nodes, Trouble trouble) {
        return nodes.stream().flatMap(node -> host(node, trouble).stream());
    }

    private static Stream<String> units(Host host, Trouble trouble) {
        return host.supplies().stream().flatMap(supply -> supply.source().stream()).map(trouble::name);
    }

    private static boolean isReady(Host host, Trouble trouble) {
        return host.controller().flatMap(ManagementController::address).isPresent() && trouble.outage().works(Part.controller(host.id()));
    }

    /// each is on an outlet of a PDU that can confirm, for whose outlets there is no fence device that would have to be changed
    private static boolean areReady(List<PowerSupply> supplies, Trouble trouble) {
        return !supplies.isEmpty() && supplies.stream().allMatch(supply -> supply.outlet().isPresent()
                && trouble.topology().find(supply.source(), Pdu.class).filter(pdu -> pdu.address().isPresent() && trouble.outage().works(pdu.id()) && isFree(pdu, trouble)).isPresent());
    }

    private static boolean isFree(Pdu pdu, Trouble trouble) {
        return trouble.facts().fencing().devices().stream()
                .noneMatch(device -> trouble.facts().fenceWiring().pdu(device).filter(pdu::equals).isPresent());
    }

    private static Optional<Candidate> adding(String how, List<Node> nodes, UnaryOperator<Design> change) {
        return nodes.isEmpty() ? Optional.empty() : Optional.of(Candidate.of("Fence %s through %s".formatted(Names.listed(nodes.stream().map(Node::name).toList(), 3), how),
                nodes.getFirst().machine(), Effort.CONFIGURATION, change));
    }

    private static Design withBmcs(Design design, List<Node> nodes, Trouble trouble) {
        FencingBuilder builder = new FencingBuilder(design);
        DeviceLogin login = DeviceLogin.BMC.orAsIn(design.topology(), FenceDevices.BMC_AGENT);
        nodes.forEach(node -> builder.addBmc(node, trouble.facts().fenceWiring().controllerAddress(node), login));
        return builder.build();
    }
}
