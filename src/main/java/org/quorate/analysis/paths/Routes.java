package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.NetworkPath.End;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Network;

/// Finds the paths of flows. Keep a [Route] to test it against many outages.
public final class Routes {

    private final Facts facts;
    private final SiteGraph sites;
    private final SwitchGraph switches;
    private final Lazy<Boolean> mayBeCut = new Lazy<>(this::lacksANetwork);

    private Routes(Facts facts) {
        this.facts = facts;
        sites = new SiteGraph(facts.topology());
        switches = new SwitchGraph(facts.topology(), sites);
    }

    public static Routes of(Facts facts) {
        return facts.keep(Routes.class, () -> new Routes(facts));
    }

    /// Assumes that managed VMs and floating IP addresses run on a connected host.
    public Route of(Flow flow) {
        return route(flow, UnaryOperator.identity(), false);
    }

    /// Places managed VMs and floating IP addresses on their nodes. The path to a stopped one is cut.
    ///
    /// @param placement the node of each running resource
    public Route of(Flow flow, Map<String, String> placement) {
        return route(flow, endpoint -> Endpoints.of(facts).placed(endpoint, placement), true);
    }

    /// Whether a port is on a switch without its network, or uplinks, site links or direct cables divide a network.
    public boolean mayBeCutWithoutFailure() {
        return mayBeCut.get();
    }

    /// Whether an outage leaves no way over the cables between two sites, for some network that has such cables.
    public boolean cutsCables(Outage outage, ElementId oneSite, ElementId otherSite) {
        return facts.topology().all(Network.class).map(Network::id)
                .filter(network -> switches.cablesOf(network).joinedTo(oneSite).contains(otherSite))
                .flatMap(network -> switches.between(network, oneSite, otherSite, SwitchGraph.Trip.between(oneSite, otherSite)).stream())
                .anyMatch(segment -> !segment.isOpen(outage::forwards));
    }

    private boolean lacksANetwork() {
        return !WrongPort.in(facts.topology()).isEmpty() || !DirectCable.all(facts.topology()).isEmpty()
                || facts.topology().all(Network.class).map(Network::id)
                        .anyMatch(network -> sites.divides(network) || (switches.hasUplinks() && switches.divides(network)));
    }

    private Route route(Flow flow, UnaryOperator<Endpoint> place, boolean isPlaced) {
        Endpoint source = place.apply(flow.source());
        List<NetworkPath> paths = new ArrayList<>();
        for (Endpoint copy : flow.destinations()) {
            pairs(flow.purpose(), source, place.apply(copy),
                    (from, to) -> paths.add(new PathBuilder(facts.topology(), from, to, isPlaced).build(switches, sites)));
        }
        return new Route(flow, paths, FaultTree.of(facts));
    }

    /// Pairs the attachments on common networks. Without a common network, any pair serves.
    /// A direct cable that leads elsewhere is paired only if no other pair is left.
    public void pairs(Flow.Purpose purpose, Endpoint source, Endpoint destination, BiConsumer<End, End> pair) {
        boolean usesPorts = !destination.attachments().isEmpty() || purpose.isRoutedByDefault();
        List<End> sources = usesPorts ? ends(source) : List.of(new End(source, Optional.empty()));
        List<End> destinations = ends(destination);
        boolean shareNetwork = sources.stream().anyMatch(from -> destinations.stream().anyMatch(to -> to.network().equals(from.network())));
        List<End> starts = shareNetwork ? sources : routable(purpose, sources);
        List<End> targets = shareNetwork ? destinations : routable(purpose, destinations);
        List<List<End>> all = new ArrayList<>();
        for (End from : starts) {
            targets.stream().filter(to -> !shareNetwork || from.network().equals(to.network())).forEach(to -> all.add(List.of(from, to)));
        }
        List<List<End>> joined = all.stream().filter(ends -> ends.getFirst().fitsCableOf(ends.getLast(), facts.topology())).toList();
        (joined.isEmpty() ? all : joined).forEach(ends -> pair.accept(ends.getFirst(), ends.getLast()));
    }

    /// A direct cable leads to no router. A host that lists only such cables has another port, unless the flow is bound to those.
    private List<End> routable(Flow.Purpose purpose, List<End> ends) {
        if (!ends.stream().allMatch(end -> end.directCable(facts.topology()).isPresent())) {
            return ends;
        }
        Endpoint endpoint = ends.getFirst().endpoint();
        boolean isBound = purpose == Flow.Purpose.MEMBERSHIP || endpoint.host().isEmpty()
                || endpoint.address().flatMap(address -> Endpoints.of(facts).network(endpoint, address)).isPresent();
        return isBound ? ends : List.of(new End(endpoint, Optional.empty()));
    }

    private static List<End> ends(Endpoint endpoint) {
        return endpoint.attachments().isEmpty() ? List.of(new End(endpoint, Optional.empty()))
                : endpoint.attachments().stream().map(each -> new End(endpoint, Optional.of(each))).toList();
    }
}
