package org.quorate.analysis.firewall;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.firewall.MissingData.Kind;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Segment;
import org.quorate.analysis.paths.SiteGraph;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;

/// Finds the site links that traffic may cross, wherever the cluster runs its ends.
final class CrossedLinks {

    /// @param missing what is needed to know all links
    record Crossing(List<String> links, List<MissingData> missing) {}

    private record Key(ElementId from, ElementId to, List<ElementId> networks) {}

    private final Facts facts;
    private final SiteGraph graph;
    private final boolean hasSeveralSites;
    private final Map<Endpoint, Set<ElementId>> sites = new HashMap<>();
    private final Map<Key, List<String>> links = new HashMap<>();

    CrossedLinks(Facts facts) {
        this.facts = facts;
        graph = new SiteGraph(facts.topology());
        hasSeveralSites = facts.topology().all(Site.class).count() > 1;
    }

    /// @param networks those of the destination and the source, if known
    Crossing between(Endpoint source, Endpoint destination, List<ElementId> networks) {
        boolean isCabledDirectly = destination.host().isPresent() && source.attachments().stream()
                .anyMatch(port -> port.through().equals(destination.host()) && networks.equals(List.of(port.network())));
        if (!hasSeveralSites || isCabledDirectly) {
            return new Crossing(List.of(), List.of());
        }
        List<String> crossed = new ArrayList<>();
        List<MissingData> missing = new ArrayList<>();
        Stream.of(source, destination).filter(end -> sites(end).isEmpty())
                .forEach(end -> missing.add(new MissingData(Kind.SITE, end.name())));
        for (ElementId from : sites(source)) {
            for (ElementId to : sites(destination)) {
                List<String> found = from.equals(to) ? List.of() : links.computeIfAbsent(new Key(from, to, networks), this::find);
                crossed.addAll(found);
                if (found.isEmpty() && !from.equals(to)) {
                    String pair = String.join("/", Stream.of(name(from), name(to)).sorted().toList());
                    boolean lacksOnlyNetwork = !networks.isEmpty() && graph.between(from, to, List.of()).isPresent();
                    missing.add(new MissingData(Kind.SITE_LINK, pair, lacksOnlyNetwork ? name(networks.getFirst()) : ""));
                }
            }
        }
        return new Crossing(crossed, missing);
    }

    /// Includes the detours, because the rules must also hold after a link fails.
    private List<String> find(Key key) {
        Optional<Segment> open = graph.between(key.from(), key.to(), key.networks()).filter(segment -> segment.isOpen(_ -> true));
        if (open.isEmpty()) {
            return List.of();
        }
        Stream<Part> direct = graph.direct(key.from(), key.to()).stream().map(link -> Part.of(link.id()))
                .filter(open.get().parts()::contains);
        return Stream.concat(direct, open.get().alternatives().stream().flatMap(List::stream)).distinct()
                .flatMap(part -> facts.topology().find(part.element(), SiteLink.class).stream()).map(SiteLink::name).toList();
    }

    private Set<ElementId> sites(Endpoint endpoint) {
        return sites.computeIfAbsent(endpoint, _ -> possibleSites(endpoint, new HashSet<>()));
    }

    private Set<ElementId> possibleSites(Endpoint endpoint, Set<String> visited) {
        Set<ElementId> found = new LinkedHashSet<>();
        if (endpoint.resource().isPresent() && visited.add(endpoint.resource().get().name())) {
            for (Node node : Flows.of(facts).places(endpoint.resource().get())) {
                found.addAll(possibleSites(Endpoints.of(facts).of(node), visited));
            }
        }
        if (found.isEmpty()) {
            endpoint.site().ifPresent(found::add);
        }
        if (found.isEmpty()) {
            endpoint.attachments().stream().flatMap(port -> port.through().stream())
                    .forEach(device -> PlaceTree.of(facts.topology()).site(device).ifPresent(found::add));
        }
        return found;
    }

    private String name(ElementId id) {
        return facts.topology().find(id).map(Element::name).orElse(id.value());
    }
}
