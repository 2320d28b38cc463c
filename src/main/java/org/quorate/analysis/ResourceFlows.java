package org.quorate.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.Asset;
import org.quorate.agents.Verb;
import org.quorate.analysis.Flow.Purpose;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Identifiers;

/// Derives the flows of resources and VMs from their volumes and the agent catalogue.
final class ResourceFlows {

    private final Facts facts;
    private final Endpoints endpoints;
    private final List<SharedVolume> volumes;

    ResourceFlows(Facts facts) {
        this.facts = facts;
        endpoints = facts.endpoints();
        volumes = SharedVolume.in(facts.topology());
    }

    List<Flow> of(Primitive resource, Endpoint node) {
        if (resource.isFenceDevice() || resource.isRemoteConnection()) {
            return List.of();
        }
        List<Flow> flows = new ArrayList<>();
        StorageUse.of(facts).devices(resource).distinct().forEach(device -> flows.addAll(toDevice(Purpose.STORAGE, node, device)));
        facts.topology().find(resource.machine(), VirtualMachine.class).ifPresent(vm -> flows.addAll(toDisks(vm, node)));
        flows.addAll(connections(Purpose.STORAGE, resource, node));
        flows.addAll(connections(Purpose.CONNECTIVITY_TEST, resource, node));
        facts.agent(resource).owned(Asset.ADDRESS).forEach(address -> flows.add(clients(resource, node, address)));
        return flows;
    }

    List<Flow> toDevice(Purpose purpose, Endpoint source, String device) {
        return volumes.stream().filter(volume -> volume.holds(device)).map(volume -> toVolume(purpose, source, volume)).toList();
    }

    List<Flow> toDisks(VirtualMachine vm, Endpoint host) {
        return SharedVolume.of(vm, volumes, facts.topology()).stream().map(volume -> toVolume(Purpose.STORAGE, host, volume)).toList();
    }

    private Flow toVolume(Purpose purpose, Endpoint source, SharedVolume volume) {
        return new Flow(purpose, volume.lun().name(), source, volume.copies().stream().map(Part::of).map(endpoints::of).toList(),
                List.of());
    }

    /// Reads the statements `connects PURPOSE PORTS HOST...`.
    private List<Flow> connections(Purpose purpose, Primitive resource, Endpoint node) {
        return facts.agent(resource).values(Verb.CONNECTS, Identifiers.of(purpose)).flatMap(statement -> {
            List<String> words = List.of(statement.strip().split("\\s+", -1));
            List<String> ports = List.of(words.getFirst().split(",", -1));
            return words.stream().skip(1).map(host -> new Flow(purpose, resource.name(), node, List.of(endpoints.at(host)), ports));
        }).toList();
    }

    private Flow clients(Primitive resource, Endpoint node, String address) {
        Endpoint anywhere = Endpoint.unknown("clients");
        Optional<ElementId> network = endpoints.network(address);
        Endpoint holder = network.map(node::on).orElseGet(() -> node.withAttachments(List.of())).withAddress(Optional.of(address));
        return new Flow(Purpose.CLIENTS, resource.name(), network.map(anywhere::on).orElse(anywhere), List.of(holder), List.of());
    }
}
