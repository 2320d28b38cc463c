package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.eligibility.Pings;
import org.quorate.simulate.whatif.reach.MissingMonitor;

/// Keeps a resource on the nodes that can ping an address on the network of a path. It reuses a ping clone that tests only that network.
record PingRule(Facts facts, MissingMonitor missing) {

    private static final int TRIED_ADDRESSES = 254;
    private static final String DANGER = "If none answers, the ping rule stops its service on all nodes.";

    /// Empty: the path has no known network or address.
    Optional<Candidate> candidate() {
        return missing.network().flatMap(network -> existingAttribute(network).map(attribute -> requiring(attribute, design -> design, List
                .of())
                .needing("Check that the ping targets on %s always answer. %s".formatted(network.name(), DANGER)))
                .or(() -> withNewPing(network)));
    }

    private Optional<String> existingAttribute(Network network) {
        Node node = facts.nodes().all().getFirst();
        return facts.primitives(AgentTrait.PING).filter(ping -> facts.resources().cloneOf(ping.name()).isPresent())
                .filter(ping -> Flows.of(facts).of(ping, node).stream().map(flow -> networkOf(flow.destinations().getFirst())).distinct()
                        .toList()
                        .equals(List.of(Optional.of(network.id()))))
                .flatMap(ping -> facts.agent(ping).attributes().keySet().stream()).findFirst();
    }

    private static Optional<ElementId> networkOf(Endpoint target) {
        return target.attachments().stream().findFirst().map(Attachment::network);
    }

    /// Pings the addresses of the storage. A design has no address of a gateway, so the first free one is assumed.
    private Optional<Candidate> withNewPing(Network network) {
        String storage = missing.flow().destinations().stream().flatMap(copy -> copy.attachments().stream()
                .flatMap(port -> copy.address().or(port::address).stream())).distinct().collect(Collectors.joining(" "));
        if (missing.flow().purpose() == Flow.Purpose.STORAGE && !storage.isEmpty()) {
            return Optional.of(pinging(network, storage, List.of()));
        }
        return network.subnet().flatMap(Subnet::parse).stream()
                .flatMap(subnet -> IntStream.rangeClosed(1, TRIED_ADDRESSES).mapToObj(subnet::host).flatMap(Optional::stream))
                .map(IpAddress::toString).filter(address -> Endpoints.of(facts).addressBook().owners(address).isEmpty()).findFirst()
                .map(address -> pinging(network, address, List.of(new Assumed("ping target", address))));
    }

    private Candidate pinging(Network network, String address, List<Assumed> assumed) {
        String name = Pings.name(facts.topology(), network.name());
        return requiring(name,
                design -> design.topology().named(Primitive.class, name).isEmpty() ? Pings.withClone(design, name, address) : design,
                assumed)
                .needing("The new resource %s pings %s. Set its host_list to addresses that always answer. %s".formatted(name, address,
                        DANGER));
    }

    private Candidate requiring(String attribute, UnaryOperator<Design> preparation, List<Assumed> assumed) {
        Resource service = facts.resources().outermost(missing.resource());
        Edit edit = Edit.of(missing.fix(), design -> Pings.withRule(preparation.apply(design), service.name(), attribute));
        return new Candidate(edit.assuming(assumed), Optional.of(service.id()), Candidate.Effort.PATH_MONITOR);
    }
}
