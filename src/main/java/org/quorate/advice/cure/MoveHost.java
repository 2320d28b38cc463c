package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.Node;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.advice.cure.Candidate.Effort;

/// One of the hosts that died with their rack or site moves into another one, with its power. A host that PDUs fence is not
/// moved, because its new outlets are unknown.
enum MoveHost implements Cure {
    WITHIN_SITE, TO_OTHER_SITE;

    private static final int MOST = 8;

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.facts().nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST)
                .filter(node -> trouble.facts().fencing().covering(node.name()).noneMatch(device -> device.agent() == FenceAgent.OUTLET))
                .flatMap(node -> trouble.topology().find(node.machine(), Host.class).filter(host -> !trouble.works(host.place())).stream()
                        .flatMap(host -> places(host, trouble).filter(place -> suits(node, host, place, trouble)).map(place -> moving(node, host, place, trouble))))
                .limit(MOST).toList();
    }

    /// A cluster node must not make its new place the one whose loss takes quorum.
    private boolean suits(Node node, Host host, Destination target, Trouble trouble) {
        PlaceTree tree = PlaceTree.of(trouble.topology());
        List<Node> members = trouble.facts().nodes().clusterNodes();
        long there = 1 + members.stream().filter(each -> each.machine().filter(id -> tree.isIn(id, target.place())).isPresent()).count();
        return tree.site(host).equals(target.site()) == (this == WITHIN_SITE) && (!node.isClusterNode() || 2 * there <= members.size());
    }

    private static Stream<Destination> places(Host host, Trouble trouble) {
        Optional<Rack> rack = trouble.topology().find(host.place(), Rack.class);
        Optional<ElementId> site = PlaceTree.of(trouble.topology()).site(host);
        Stream<Destination> drawn = emptiest(rack.isPresent() ? Rack.class : Site.class, trouble);
        if (!trouble.works(site)) {
            return Stream.concat(drawn, Stream.of(Destination.newSite("new-site", rack.isPresent(), trouble)));
        }
        return rack.isPresent() ? Stream.concat(drawn, Stream.of(Destination.newRack("new-rack", site, trouble))) : drawn;
    }

    private static Stream<Destination> emptiest(Class<? extends PhysicalElement> kind, Trouble trouble) {
        return trouble.topology().all(kind).filter(place -> trouble.outage().works(place.id())).map(PhysicalElement.class::cast)
                .min(Comparator.comparing(place -> trouble.topology().all(Host.class).filter(each -> each.place().equals(Optional.of(place.id()))).count())).stream()
                .map(place -> Destination.existing(place.id(), trouble));
    }

    private static Candidate moving(Node node, Host host, Destination target, Trouble trouble) {
        List<Element> changed = new ArrayList<>(target.added());
        Installation installation = new Installation(trouble);
        moved(host, target, trouble).forEach(each -> changed.add(each instanceof Host moved ? installation.cabledInPlace(moved) : each));
        Edit edit = Edit.put("Move %s to %s".formatted(node.name(), target.phrase()), changed);
        return new Candidate(edit, Optional.of(host.id()), Effort.MACHINE)
                .needing("Put %s into standby, and shut it down for the move.".formatted(node.name()));
    }

    /// The host keeps its feeds if they serve the new place.
    private static List<Element> moved(Host host, Destination target, Trouble trouble) {
        Topology topology = trouble.topology();
        List<PowerSupply> supplies = new ArrayList<>();
        for (PowerSupply supply : host.supplies()) {
            Optional<Pdu> old = topology.find(supply.source(), Pdu.class);
            Optional<ElementId> source = old.isEmpty() ? supply.source() : counterpart(topology, old.get(), target);
            if (supply.source().isPresent() && source.filter(each -> serves(topology, each, target)).isEmpty()) {
                return new Installation(trouble).powered(host, Optional.of(target.place()), target.site()).elements();
            }
            supplies.add(new PowerSupply(source, Optional.empty()));
        }
        return List.of(host.withPlace(Optional.of(target.place())).withSupplies(supplies));
    }

    /// the PDU of the rack on the same feed, else the feed itself
    private static Optional<ElementId> counterpart(Topology topology, Pdu old, Destination target) {
        return topology.all(Pdu.class).filter(pdu -> pdu.rack().equals(Optional.of(target.place())) && pdu.feed().equals(old.feed()))
                .map(Pdu::id).findFirst().or(old::feed);
    }

    /// a feed serves its own site only; what feeds another one is not known
    private static boolean serves(Topology topology, ElementId source, Destination target) {
        return topology.find(source, PowerFeed.class).flatMap(PowerFeed::site)
                .map(own -> target.site().equals(Optional.of(own))).orElse(true);
    }
}
