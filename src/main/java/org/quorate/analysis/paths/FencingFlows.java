package org.quorate.analysis.paths;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Traffic;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;

/// Derives the flow from a node to the hardware behind a fence device.
public final class FencingFlows {

    private final Facts facts;
    private final Endpoints endpoints;
    private final Map<ElementId, Traffic> traffic = new ConcurrentHashMap<>();

    FencingFlows(Facts facts) {
        this.facts = facts;
        endpoints = Endpoints.of(facts);
    }

    Optional<Flow> of(Node executor, FenceDevice device, Node target) {
        return destination(device, target)
                .map(unit -> new Flow(Flow.Purpose.FENCING, device.name(), endpoints.of(executor), List.of(unit), traffic(device).ports()));
    }

    private Traffic traffic(FenceDevice device) {
        return traffic.computeIfAbsent(device.primitive().id(),
                _ -> device.behaviour().traffic(Traffic.Kind.FENCING).orElse(new Traffic(List.of(), List.of())));
    }

    private Optional<String> address(FenceDevice device) {
        return traffic(device).hosts().stream().findFirst();
    }

    private Optional<Endpoint> destination(FenceDevice device, Node target) {
        Optional<Primitive.Wiring> wiring = facts.fenceWiring().of(device);
        Optional<Endpoint> unit = wiring.flatMap(Primitive.Wiring::unit).map(Part::of).or(() -> unit(device, target)).map(endpoints::of)
                .map(known -> address(device).map(address -> endpoints.at(known, address)).orElse(known))
                .or(() -> address(device).map(endpoints::at));
        return wiring.flatMap(Primitive.Wiring::port)
                .map(port -> unit.orElse(Endpoint.unknown(device.name())).withAttachments(List.of(Attachment.of(port, List.of()))))
                .or(() -> unit);
    }

    private Optional<Part> unit(FenceDevice device, Node target) {
        return switch (device.agent()) {
            case CONTROLLER -> facts.fenceWiring().controlledHost(device, target).map(host -> Part.controller(host.id()));
            case OUTLET -> facts.fenceWiring().pdu(device).map(pdu -> Part.of(pdu.id()));
            case HYPERVISOR -> Platform.of(device.behaviour()).map(Platform::api).or(() -> hypervisor(device, target));
            default -> Platform.of(device.behaviour()).map(Platform::api);
        };
    }

    /// A device for one hypervisor connects to the host of its target, unless its address identifies another object.
    private Optional<Part> hypervisor(FenceDevice device, Node target) {
        boolean isIdentified = address(device).filter(address -> endpoints.addressBook().owners(address).size() == 1).isPresent();
        return isIdentified || !device.behaviour().is(AgentTrait.ONE_HYPERVISOR) ? Optional.empty()
                : facts.topology().find(target.machine(), VirtualMachine.class).flatMap(VirtualMachine::host).map(Part::of);
    }

    public static boolean differsByTarget(FenceDevice device) {
        return device.agent() == FenceAgent.CONTROLLER || device.behaviour().is(AgentTrait.ONE_HYPERVISOR);
    }

    List<Flow> pings(Node executor, FenceDevice device) {
        return device.behaviour().value(Verb.PINGS).stream().flatMap(hosts -> Stream.of(hosts.split("[,\\s]+", -1)))
                .filter(host -> !host.isEmpty()).map(host -> endpoints.at(host.replaceFirst("^inet6?:", "")))
                .map(host -> new Flow(Flow.Purpose.CONNECTIVITY_TEST, device.name(), endpoints.of(executor), List.of(host),
                        List.of("icmp")))
                .toList();
    }
}
