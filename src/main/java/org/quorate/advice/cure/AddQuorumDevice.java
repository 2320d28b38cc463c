package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.votes.Votes;
import org.quorate.compose.Fresh;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Ports;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Topology;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.SbdSetup;
import org.quorate.simulate.goal.cause.CauseChain;

/// Adds a quorum device at a location without cluster nodes.
///
/// Source: corosync-qdevice(8): `ffsplit` has one vote and is for even numbers of nodes, the votes of `lms` are derived
final class AddQuorumDevice implements Cure {

    static final String INDEPENDENT = "Install qnetd in a place without cluster nodes, which each node reaches directly.";
    private static final List<Network.Purpose> PURPOSES =
            List.of(Network.Purpose.SERVICE, Network.Purpose.CLUSTER, Network.Purpose.MANAGEMENT);

    @Override
    public List<Candidate> against(Trouble trouble) {
        boolean isUseful = trouble.cause().root().kind() != CauseChain.Kind.FENCING || !SbdSetup.isSafeWithoutDisks(trouble.facts());
        if (!isUseful || !fits(trouble) || trouble.topology().quorumDevice().isPresent()) {
            return List.of();
        }
        List<Destination> places = independentPlaces(trouble);
        if (!places.isEmpty()) {
            return places.stream().map(place -> adding(trouble, Optional.of(place))).toList();
        }
        Optional<ElementId> onlySite = new Places(trouble).clusterSites().stream().findFirst();
        return List.of(adding(trouble, onlySite.map(site -> Destination.existing(site, trouble))));
    }

    /// Two nodes need a quorum device before they can use watchdog fencing.
    @Override
    public boolean enablesOthers() {
        return true;
    }

    static boolean fits(Trouble trouble) {
        Votes votes = trouble.facts().votes();
        return votes.nodes().size() > 1 && votes.nodes().values().stream().allMatch(count -> count == 1)
                && !trouble.topology().cluster().name().isBlank();
    }

    /// @param target empty if the design has no racks or sites
    private static Candidate adding(Trouble trouble, Optional<Destination> target) {
        Optional<ElementId> shown = target.map(Destination::place).flatMap(trouble.topology()::find).map(Element::id);
        Candidate candidate = new Candidate(edit(trouble, target), shown, Effort.MACHINE);
        if (target.isPresent()) {
            return candidate;
        }
        QuorumDevice device = candidate.edit().apply(trouble.design()).topology().quorumDevice().orElseThrow();
        return candidate.needing(new Note(INDEPENDENT, List.of(device.name())));
    }

    static Edit edit(Trouble trouble, Optional<Destination> target) {
        EditSequence edits = new EditSequence(trouble);
        target.ifPresent(each -> edits.apply(Edit.put("", each.added())));
        edits.drop(PaletteItem.QUORUM_DEVICE, target.map(Destination::place));
        installHost(edits.topology().quorumDevice().orElseThrow(), edits);
        String algorithm = edits.topology().quorumDevice().flatMap(QuorumDevice::algorithm).orElseThrow();
        String place = target.map(Destination::phrase).orElse("a separate location");
        return edits.edit("Add a quorum device (%s) in %s".formatted(algorithm, place));
    }

    /// Draws the server of a quorum device at the device's place, if the design shows the cables or power of its hosts.
    static void installHost(QuorumDevice device, EditSequence edits) {
        if (edits.topology().all(Host.class).allMatch(host -> host.ports().isEmpty() && host.supplies().isEmpty())) {
            return;
        }
        String wanted = device.host().orElse(device.name());
        Fresh fresh = edits.draft().fresh();
        String name = edits.topology().named(Host.class, wanted).isEmpty() ? wanted : fresh.wanted(wanted);
        Host host = Host.named(fresh.id(Host.class, name), name).withPlace(device.place());
        edits.addServing(host, network(edits.topology()).stream().toList());
        edits.apply(Edit.of("", design -> Changes.element(design, device.id(), QuorumDevice.class,
                each -> each.withPlace(Optional.of(host.id())))));
    }

    /// Returns the network that the fewest hosts lack. That of the clients wins a tie, because Corosync's may be private.
    private static Optional<ElementId> network(Topology topology) {
        List<Host> hosts = topology.all(Host.class).filter(host -> !host.ports().isEmpty()).toList();
        Comparator<Network> best = Comparator.comparingLong((Network network) -> hosts.stream()
                .filter(host -> Ports.on(host, network.id()).stream().allMatch(port -> DirectCable.isIn(topology, port))).count());
        return topology.all(Network.class).filter(network -> PURPOSES.contains(network.purpose()))
                .min(best.thenComparingInt(network -> PURPOSES.indexOf(network.purpose()))).map(Network::id);
    }

    /// Returns working places without cluster nodes: one that the design has, and a new one unless that is a site. A cluster in several
    /// sites needs a site, and one in racks needs a rack.
    static List<Destination> independentPlaces(Trouble trouble) {
        Optional<Element> drawn = Stream.<Element>concat(trouble.topology().all(Site.class), trouble.topology().all(Rack.class))
                .filter(place -> trouble.outage().works(place.id()) && !hasMembers(place.id(), trouble)).findFirst();
        List<Destination> places = new ArrayList<>();
        drawn.ifPresent(place -> places.add(Destination.existing(place.id(), trouble)));
        List<ElementId> sites = new Places(trouble).clusterSites();
        boolean needsSite = sites.size() > 1 || !sites.stream().allMatch(trouble.outage()::works);
        if (needsSite && drawn.filter(Site.class::isInstance).isEmpty()) {
            places.add(Destination.newSite(false, trouble));
        } else if (drawn.isEmpty() && trouble.topology().all(Rack.class).findAny().isPresent()) {
            places.add(Destination.newRack(sites.stream().findFirst(), trouble));
        }
        return places;
    }

    private static boolean hasMembers(ElementId place, Trouble trouble) {
        return FailureDomains.of(trouble.facts()).find(place).map(FailureDomain::machines).stream().anyMatch(machines ->
                trouble.facts().nodes().clusterNodes().stream().anyMatch(node -> node.machine().filter(machines::contains).isPresent()));
    }
}
