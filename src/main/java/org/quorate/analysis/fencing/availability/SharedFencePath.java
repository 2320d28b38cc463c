package org.quorate.analysis.fencing.availability;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.NetworkPath;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.ElementId;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;

/// Finds the parts whose failure both isolates a node and cuts every path to its fence device.
final class SharedFencePath {

    private record Pair(ElementId node, ElementId peer) {}

    /// @param carrier the part that fails; empty: none does
    private record Loss(Node node, Optional<ElementId> carrier) {}

    private final Facts facts;
    private final FenceRoutes routes;
    private final boolean hasTransit;
    private final Map<ElementId, Optional<ElementId>> onlyCarriers = new ConcurrentHashMap<>();
    private final Map<Pair, List<Route>> links = new ConcurrentHashMap<>();
    /// The devices of a node often use the same switches.
    private final Map<Loss, Boolean> isolating = new ConcurrentHashMap<>();

    SharedFencePath(Facts facts, FenceRoutes routes) {
        this.facts = facts;
        this.routes = routes;
        hasTransit = facts.topology().all(SiteLink.class).findAny().isPresent()
                || facts.topology().all(Switch.class).anyMatch(each -> !each.uplinks().isEmpty());
    }

    Set<ElementId> parts(FenceDevice device, Node node) {
        FenceRoutes.Group hardware = routes.of(device, node).getFirst();
        if (!mayShare(hardware)) {
            return Set.of();
        }
        List<Node> peers = facts.nodes().clusterNodes().stream().filter(peer -> !peer.equals(node)).toList();
        if (peers.isEmpty() || isIsolated(new Loss(node, Optional.empty()), peers, routes.healthy())) {
            return Set.of();
        }
        Stream<NetworkPath> paths = hardware.from(peers.getFirst(), Optional.empty()).flatMap(route -> route.paths().stream());
        return paths.flatMap(this::carriers).distinct().filter(carrier -> {
            Outage outage = FaultTree.of(facts).outage(Part.of(carrier));
            return outage.works(node) && isIsolated(new Loss(node, Optional.of(carrier)), peers, outage)
                    && peers.stream().noneMatch(peer -> hardware.isOpen(peer, outage, Optional.empty()));
        }).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Saves building routes for a device on switches of its own.
    private boolean mayShare(FenceRoutes.Group hardware) {
        return hasTransit || hardware.destinations().stream().flatMap(each -> each.attachments().stream())
                .flatMap(each -> carrier(each).stream()).anyMatch(this::carriesFirstLink);
    }

    private boolean carriesFirstLink(ElementId carrier) {
        return Links.of(facts).network(0).filter(network -> network.equals(carrier)
                || facts.topology().find(carrier, Switch.class).filter(each -> each.carries(network)).isPresent()).isPresent();
    }

    private boolean isIsolated(Loss loss, List<Node> peers, Outage outage) {
        return isolating.computeIfAbsent(loss,
                _ -> peers.stream().allMatch(peer -> links(loss.node(), peer).stream().noneMatch(link -> link.isOpen(outage))));
    }

    private List<Route> links(Node node, Node peer) {
        return links.computeIfAbsent(new Pair(node.element(), peer.element()),
                _ -> Flows.of(facts).membership(node, peer).stream().map(Routes.of(facts)::of).toList());
    }

    /// Omits the executor's own switch: its failure isolates the executor, not the target.
    private Stream<ElementId> carriers(NetworkPath path) {
        Optional<ElementId> own = path.from().attachment().flatMap(Attachment::through);
        Stream<ElementId> between = path.between().map(Part::element).filter(id -> !own.equals(Optional.of(id)))
                .filter(id -> facts.topology().find(id).filter(each -> each instanceof Switch || each instanceof SiteLink).isPresent());
        return Stream.concat(path.to().attachment().flatMap(this::carrier).stream(), between);
    }

    /// Empty: any of several switches may be used.
    private Optional<ElementId> carrier(Attachment attachment) {
        return attachment.through().filter(id -> facts.topology().find(id, Switch.class).isPresent())
                .or(() -> onlyCarriers.computeIfAbsent(attachment.network(), this::onlyCarrier));
    }

    private Optional<ElementId> onlyCarrier(ElementId network) {
        List<ElementId> switches = facts.portSwitches().carriers(network);
        return switches.size() > 1 ? Optional.empty() : Optional.of(switches.stream().findFirst().orElse(network));
    }
}
