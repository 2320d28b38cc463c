package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Rack;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.quorum.NodeLosses;
import org.quorate.simulate.quorum.QuorumOutlook;

/// A part that can fail together with a node, and so prevent its fencing.
public enum FencingCase {

    BMC("BMC"), NETWORK("network"), RACK("rack"), SITE("site");

    private final String noun;

    FencingCase(String noun) {
        this.noun = noun;
    }

    String noun() {
        return noun;
    }

    /// Returns all parts that fail; empty if the design does not have the part.
    public Optional<List<Part>> parts(Node node, Facts facts) {
        Topology topology = facts.topology();
        Optional<Host> host = topology.find(node.machine(), Host.class);
        Optional<VirtualMachine> vm = topology.find(node.machine(), VirtualMachine.class);
        return switch (this) {
            case BMC -> vm.isPresent() ? Optional.empty() : Optional.of(withNode(node, facts, bmc(node, host, facts)));
            case NETWORK -> Optional.of(facts.keep(ManagementNetworks.class, () -> ManagementNetworks.of(topology)).parts())
                    .filter(networks -> !networks.isEmpty()).map(networks -> withNode(node, facts, networks));
            case RACK -> {
                Optional<Host> physical = host.or(() -> topology.find(vm.flatMap(VirtualMachine::host), Host.class));
                yield topology.find(physical.flatMap(Host::place), Rack.class).map(rack -> List.of(Part.of(rack.id())));
            }
            case SITE -> Endpoints.of(facts).of(node).site().map(site -> List.of(Part.of(site)));
        };
    }

    /// Whether it takes the node with it, so that one failure is enough.
    boolean isPlace() {
        return this == RACK || this == SITE;
    }

    /// Whether the remaining cluster nodes do not fence a node in this case.
    boolean prevents(Node node, Facts facts) {
        Optional<List<Part>> parts = parts(node, facts);
        if (parts.isEmpty()) {
            return false;
        }
        Supplier<Outage> computation = () -> FaultTree.of(facts).outage(parts.get());
        Outage outage = isPlace() ? facts.keep(Outage.class, parts.get(), computation) : computation.get();
        if (facts.nodes().clusterNodes().stream().noneMatch(outage::works)) {
            return false;
        }
        FenceAvailability fencing = FenceAvailability.of(facts);
        return !fencing.canFence(node, outage) || FenceEffects.of(facts).misses(node, () -> fencing.outlook(node, outage))
                || (isPlace() && !QuorumOutlook.of(facts).after(outage).isQuorate());
    }

    private record ManagementNetworks(List<Part> parts) {

        static ManagementNetworks of(Topology topology) {
            return new ManagementNetworks(topology.all(Network.class).filter(network -> network.purpose() == Network.Purpose.MANAGEMENT)
                    .map(network -> Part.of(network.id())).toList());
        }
    }

    /// Where the design has no BMC, its fence device takes its place.
    private static List<Part> bmc(Node node, Optional<Host> host, Facts facts) {
        return host.filter(each -> each.controller().isPresent()).map(each -> List.of(Part.controller(each.id())))
                .orElseGet(() -> facts.fencing().devicesFor(node).stream().filter(device -> device.agent() == FenceAgent.CONTROLLER)
                        .map(device -> Part.of(device.primitive().id())).toList());
    }

    private static List<Part> withNode(Node node, Facts facts, List<Part> others) {
        List<Part> parts = new ArrayList<>(List.of(NodeLosses.part(facts, node)));
        parts.addAll(others);
        return parts;
    }
}
