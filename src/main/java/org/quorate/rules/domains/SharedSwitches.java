package org.quorate.rules.domains;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Links;
import org.quorate.model.ElementId;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Finds the switches through which alone all nodes of a service reach the cluster, its storage or its clients, although another switch
/// carries that network.
final class SharedSwitches {

    private final Facts facts;
    private final List<ElementId> linkNetworks;
    private final Map<Node, String> remoteAddresses = new HashMap<>();
    private final Map<Node, Optional<ElementId>> toCluster = new HashMap<>();

    SharedSwitches(Facts facts) {
        this.facts = facts;
        linkNetworks = IntStream.range(0, Links.of(facts).count()).boxed().flatMap(link -> Links.of(facts).network(link).stream()).toList();
        facts.remotes().forEach(remote -> remoteAddresses.put(remote.node(), remote.writtenAddress().orElse(remote.node().name())));
    }

    Set<ElementId> of(Resource service, List<Node> nodes) {
        Set<ElementId> shared = new LinkedHashSet<>();
        for (ElementId network : networks(service, nodes.getFirst())) {
            common(nodes, node -> only(node, Endpoints.of(facts).of(node).on(network).attachments())).ifPresent(shared::add);
        }
        common(nodes, this::toCluster).ifPresent(shared::add);
        if (!shared.isEmpty() && nodes.stream().allMatch(Node::isClusterNode)) {
            common(facts.nodes().clusterNodes(), this::toCluster).ifPresent(shared::remove);
        }
        return shared;
    }

    /// Returns the known networks of the storage and the clients of a service.
    private Set<ElementId> networks(Resource service, Node node) {
        Set<ElementId> networks = new LinkedHashSet<>();
        for (Primitive member : facts.resources().primitives(service).toList()) {
            for (Flow flow : Flows.of(facts).of(member, node)) {
                List<ElementId> used = flow.destinations().stream().flatMap(end -> end.attachments().stream()).map(Attachment::network)
                        .distinct().toList();
                if (used.size() == 1 && (flow.purpose() == Flow.Purpose.STORAGE || flow.purpose() == Flow.Purpose.CLIENTS)) {
                    networks.add(used.getFirst());
                }
            }
        }
        return networks;
    }

    private static Optional<ElementId> common(List<Node> nodes, Function<Node, Optional<ElementId>> onlySwitch) {
        Optional<ElementId> first = nodes.stream().findFirst().flatMap(onlySwitch);
        return first.filter(_ -> nodes.stream().map(onlySwitch).allMatch(first::equals));
    }

    private Optional<ElementId> toCluster(Node node) {
        return toCluster.computeIfAbsent(node, _ -> only(node, clusterPorts(node)));
    }

    /// Empty: not known.
    private List<Attachment> clusterPorts(Node node) {
        Endpoint whole = Endpoints.of(facts).of(node);
        String address = remoteAddresses.get(node);
        if (address != null) {
            return Endpoints.of(facts).at(whole, address).attachments();
        }
        boolean areLinksKnown = linkNetworks.size() == Links.of(facts).count();
        return whole.attachments().stream().filter(each -> areLinksKnown && linkNetworks.contains(each.network())).toList();
    }

    private Optional<ElementId> only(Node node, List<Attachment> ports) {
        List<Optional<ElementId>> used = ports.stream().map(Attachment::through).distinct().toList();
        if (used.size() != 1 || used.getFirst().isEmpty()) {
            return Optional.empty();
        }
        ElementId device = used.getFirst().orElseThrow();
        ElementId owner = Endpoints.of(facts).of(node).host().or(node::machine).orElse(node.element());
        boolean hasAlternative = ports.stream().map(each -> new Port(each.network(), Optional.empty(), Optional.empty()))
                .flatMap(port -> facts.portSwitches().candidates(owner, port).stream()).anyMatch(other -> !other.equals(device));
        return hasAlternative ? Optional.of(device) : Optional.empty();
    }
}
