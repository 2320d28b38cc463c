package org.quorate.analysis.cabling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.CloudZones;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.NetworkPath;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.PathAssumption;
import org.quorate.analysis.paths.Routes;
import org.quorate.analysis.unknown.Gap;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.Site;
import org.quorate.model.SiteCables;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.text.Groups;

/// Finds the sites with switches that must reach each other, although the design draws nothing that carries their traffic.
public final class MissingSiteLinks {

    /// Two such sites, in the order of the design.
    public record Pair(Site first, Site second) {

        public String names() {
            return first.name() + " and " + second.name();
        }
    }

    /// Traffic that needs a missing link while only paths across that link are open.
    ///
    /// @param drawn its paths without a missing link; none: it always needs the link, and `across` is empty too
    private record Need(Pair pair, boolean isFencing, List<NetworkPath> across, List<NetworkPath> drawn) {

        boolean arises(Lazy<List<Outage>> outages) {
            return drawn.isEmpty() || outages.get().stream().anyMatch(outage -> anyOpen(across, outage) && !anyOpen(drawn, outage));
        }

        private static boolean anyOpen(List<NetworkPath> paths, Outage outage) {
            return paths.stream().anyMatch(path -> path.survives(outage));
        }
    }

    private final Facts facts;
    private final Topology topology;
    private final SiteCables cables;
    private final List<Site> withSwitches;
    private final Set<Need> ofCluster = new LinkedHashSet<>();
    private final Map<Primitive, Set<Need>> byResource = new LinkedHashMap<>();

    private MissingSiteLinks(Facts facts) {
        this.facts = facts;
        topology = facts.topology();
        cables = SiteCables.of(topology);
        List<ElementId> located = topology.all(Switch.class).flatMap(device -> PlaceTree.of(topology).site(device).stream()).toList();
        withSwitches = topology.all(Site.class).filter(site -> located.contains(site.id())).toList();
        if (!withSwitches.stream().allMatch(this::isLinkedToOthers)) {
            addCluster();
            Map<Node, Set<Need>> byNode = new HashMap<>();
            topology.all(Primitive.class).forEach(resource -> addResource(resource, byNode));
        }
    }

    public static MissingSiteLinks of(Facts facts) {
        return facts.keep(MissingSiteLinks.class, () -> new MissingSiteLinks(facts));
    }

    private boolean isLinkedToOthers(Site site) {
        return withSwitches.stream().filter(other -> !other.equals(site))
                .noneMatch(other -> Links.of(facts).between(Optional.of(site.id()), Optional.of(other.id())).isEmpty());
    }

    public List<Pair> all() {
        return pairs(needs(_ -> true));
    }

    /// Returns the links that the cluster and some of its resources need, without a failure or after one of some outages.
    public List<Pair> neededBy(Predicate<Primitive> resources, Lazy<List<Outage>> outages, boolean needsFencing) {
        return pairs(needs(resources).filter(need -> (needsFencing || !need.isFencing()) && need.arises(outages)));
    }

    /// Returns the assumption of every prediction.
    public Optional<Gap> gap() {
        List<String> names = all().stream().map(Pair::names).toList();
        String sites = String.join(", or between ", names);
        return names.isEmpty() ? Optional.empty() : Optional.of(new Gap("whether there is a link between " + sites, "yes; it never fails",
                "The design has no link between %s: assuming a link that never fails".formatted(sites)));
    }

    private Stream<Need> needs(Predicate<Primitive> resources) {
        return Stream.concat(ofCluster.stream(),
                byResource.entrySet().stream().filter(each -> resources.test(each.getKey())).flatMap(each -> each.getValue().stream()));
    }

    private List<Pair> pairs(Stream<Need> needs) {
        Comparator<Site> order = Comparator.comparingInt(withSwitches::indexOf);
        return needs.map(Need::pair).distinct().sorted(Comparator.comparing(Pair::second, order).thenComparing(Pair::first, order))
                .toList();
    }

    /// The Corosync links between two nodes are alternatives.
    private void addCluster() {
        List<Node> members = facts.nodes().clusterNodes();
        for (Node node : members) {
            members.subList(0, members.indexOf(node)).forEach(peer -> ofCluster.addAll(needs(Flows.of(facts).membership(peer, node))));
            ofCluster.addAll(needsOfEach(Flows.of(facts).of(node).stream().filter(flow -> flow.purpose() != Purpose.MEMBERSHIP)));
        }
    }

    private void addResource(Primitive resource, Map<Node, Set<Need>> byNode) {
        List<Node> places = Flows.of(facts).places(resource);
        Set<Need> needs = new LinkedHashSet<>();
        for (Node node : places.stream().filter(each -> !each.isClusterNode()).toList()) {
            needs.addAll(byNode.computeIfAbsent(node, _ -> needsOfEach(Flows.of(facts).of(node).stream())));
        }
        List<Flow> flows = new ArrayList<>();
        for (List<Node> alike : Groups.of(places, this::cabling)) {
            flows.addAll(Flows.of(facts).of(resource, alike.getFirst()));
            Flows.of(facts).toPeers(resource, alike.getFirst()).stream().filter(flow -> flow.purpose() == Purpose.REPLICATION)
                    .forEach(flows::add);
        }
        needs.addAll(needsOfEach(Stream.concat(flows.stream(), withinSubnet(flows))));
        if (!needs.isEmpty()) {
            byResource.put(resource, needs);
        }
    }

    /// Returns equal values for nodes whose traffic crosses the same sites.
    private List<?> cabling(Node node) {
        Endpoint end = Endpoints.of(facts).of(node);
        return List.of(end.site(), end.attachments().stream().map(each -> List.of(each.network(), each.through())).toList());
    }

    /// Clients are in no site. But an address that moves between sites needs its network to span them, as if its holders were peers.
    private static Stream<Flow> withinSubnet(List<Flow> flows) {
        List<Flow> ofClients = flows.stream().filter(flow -> flow.purpose() == Purpose.CLIENTS).toList();
        return Groups.of(ofClients, Flow::source).stream().flatMap(same -> same.stream().skip(1).map(flow -> new Flow(Purpose.CLIENTS,
                flow.subject(), same.getFirst().destinations().getFirst(), flow.destinations(), List.of())));
    }

    private Set<Need> needsOfEach(Stream<Flow> flows) {
        Set<Need> needs = new LinkedHashSet<>();
        flows.forEach(flow -> needs.addAll(needs(List.of(flow))));
        return needs;
    }

    private List<Need> needs(List<Flow> alternatives) {
        Map<Pair, List<NetworkPath>> across = new LinkedHashMap<>();
        List<NetworkPath> drawn = new ArrayList<>();
        alternatives.stream().flatMap(flow -> Routes.of(facts).of(flow).paths().stream()).filter(NetworkPath::isCabled)
                .forEach(path -> missing(path).map(pair -> across.computeIfAbsent(pair, _ -> new ArrayList<>())).orElse(drawn).add(path));
        boolean isFencing = alternatives.getFirst().purpose() == Purpose.FENCING;
        return across.entrySet().stream().map(each -> new Need(each.getKey(), isFencing, drawn.isEmpty() ? List.of() : each.getValue(),
                drawn))
                .toList();
    }

    /// A cloud joins its zones. Gateways carry traffic between networks, but do not stretch one network over two sites.
    private Optional<Pair> missing(NetworkPath path) {
        if (path.assumptions().stream().noneMatch(each -> each.kind() == PathAssumption.Kind.NO_SITE_LINK)) {
            return Optional.empty();
        }
        List<ElementId> ends = Stream.of(path.from(), path.to()).flatMap(end -> end.entrySite(topology).stream()).toList();
        List<Site> sites = withSwitches.stream().filter(site -> ends.contains(site.id())).toList();
        boolean mayBeRouted = path.from().network().isEmpty() || !path.from().network().equals(path.to().network());
        boolean isJoined = ends.stream().allMatch(site -> CloudZones.isZone(facts, site))
                || (mayBeRouted && ends.stream().allMatch(this::reachesStatedGateway));
        return sites.size() < 2 || isJoined ? Optional.empty() : Optional.of(new Pair(sites.getFirst(), sites.getLast()));
    }

    private boolean reachesStatedGateway(ElementId site) {
        return cables.joinedTo(site).stream().anyMatch(each -> topology.find(each, Site.class).flatMap(Site::gateway).orElse(false));
    }
}
