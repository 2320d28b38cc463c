package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.copying.PeerNode;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Remedy;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.search.MissingCapacity;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Adds a cluster or remote node like its peers, or as many as the resources without capacity need.
final class AddNode implements StandardDesign {

    private static final int MOST_NODES = 16;
    private static final int MOST_VOTES = 2;
    private static final Set<CauseChain.Kind> SHORTAGES = Set.of(CauseChain.Kind.CAPACITY, CauseChain.Kind.STRATEGY);

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Node> peers = peers(trouble);
        boolean lacksPower = trouble.cause().root().kind() != CauseChain.Kind.CAPACITY && trouble.powerLoss().isPresent();
        boolean lacksStrategy = SHORTAGES.contains(trouble.cause().root().kind()) && PlaceBySize.mustComeFirst(trouble);
        if (peers.isEmpty() || lacksPower || lacksStrategy || (trouble.last().after().up().isEmpty() && !losesOnlyNode(trouble))) {
            return List.of();
        }
        int count = losesOnlyNode(trouble) ? 1 : lacksVotes(trouble) ? missingVotes(trouble) : count(trouble, peers.getFirst());
        if (count < 1 || (lacksVotes(trouble) && count > MOST_VOTES)) {
            return List.of();
        }
        List<Candidate> candidates = new ArrayList<>();
        List<Node> inWorkingPlaces = peers.stream().filter(peer -> trouble.works(place(peer, trouble.topology()))).toList();
        if (!inWorkingPlaces.isEmpty()) {
            candidates.add(adding(count, inWorkingPlaces, List.of(), trouble));
        }
        List<ElementId> racks = trouble.topology().all(Rack.class).map(Rack::id).filter(trouble.outage()::works).toList();
        Set<ElementId> used = peers.stream().flatMap(peer -> place(peer, trouble.topology()).stream()).collect(Collectors.toSet());
        boolean isInRack = trouble.topology().find(place(peers.getFirst(), trouble.topology()), Rack.class).isPresent();
        if (isInRack && !used.containsAll(racks)) {
            candidates.addFirst(adding(count, peers, racks, trouble));
        }
        return candidates;
    }

    /// A second cluster node is enough then, because of `two_node`.
    private static boolean losesOnlyNode(Trouble trouble) {
        return trouble.facts().nodes().clusterNodes().size() == 1 && trouble.last().after().up().isEmpty();
    }

    private static boolean lacksVotes(Trouble trouble) {
        CauseChain.Kind cause = trouble.cause().root().kind();
        return losesOnlyNode(trouble) || cause == CauseChain.Kind.QUORUM || cause == CauseChain.Kind.WAIT_FOR_ALL;
    }

    /// Returns the number of further nodes with which the working ones are a majority.
    private static int missingVotes(Trouble trouble) {
        List<Node> nodes = trouble.facts().nodes().clusterNodes();
        int working = (int) nodes.stream().filter(trouble.outage()::works).count();
        return nodes.size() - 2 * working + 1;
    }

    /// Returns the nodes of the kind that is lacking, the last one first.
    private static List<Node> peers(Trouble trouble) {
        Facts facts = trouble.facts();
        List<Node> eligible = lacksVotes(trouble) || trouble.resources().isEmpty() ? facts.nodes().clusterNodes()
                : facts.locations().allowed(trouble.resources().getFirst());
        List<Node> peers = eligible.reversed().stream()
                .filter(node -> facts.nodes().takesOver(node.name()) && PeerNode.canCopy(trouble.topology(), node)).toList();
        // A resource that can run anywhere lacks the kind of node that has failed.
        Optional<Node> model = peers.stream().filter(node -> !trouble.outage().works(node)).findFirst().or(() -> peers.stream()
                .findFirst());
        return peers.stream().filter(node -> node.kind() == model.orElseThrow().kind()).toList();
    }

    private static Optional<ElementId> place(Node node, Topology topology) {
        return topology.find(node.machine(), Host.class).flatMap(Host::place);
    }

    /// Returns the number of nodes like a peer that the resources without capacity fill; at least one.
    private static int count(Trouble trouble, Node peer) {
        Capacity capacity = Capacity.of(trouble.facts());
        List<List<Primitive>> loads = new ArrayList<>();
        for (Primitive resource : AddCapacity.withoutRoom(trouble)) {
            Predicate<List<Primitive>> fits = load -> MissingCapacity
                    .lacking(capacity, Stream.concat(load.stream(), Stream.of(resource)).toList(), peer).isEmpty();
            if (trouble.facts().locations().allows(resource, peer) && fits.test(List.of())) {
                loads.stream().filter(fits).findFirst().ifPresentOrElse(load -> load.add(resource),
                        () -> loads.add(new ArrayList<>(List.of(resource))));
            }
        }
        return Math.clamp(loads.size(), 1, MOST_NODES);
    }

    /// @param racks those to spread the new nodes over; none: each goes to the place of a peer
    private static Candidate adding(int count, List<Node> peers, List<ElementId> racks, Trouble trouble) {
        Edit edit = trouble.edit("", draft -> added(draft, count, peers, racks, trouble.resources()));
        List<String> names = edit.apply(trouble.design()).topology().all(Host.class)
                .filter(host -> trouble.topology().find(host.id()).isEmpty()).map(Host::name).toList();
        String kind = peers.getFirst().kind().term();
        String where = racks.isEmpty() ? "" : " in another rack";
        String label = "Add %s %s%s".formatted(Count.form(count, kind, kind + "s"), Ranges.of(names), where);
        return new Candidate(Edit.of(label, edit.change()).assuming(edit.assumed()), peers.getFirst().machine(), Candidate.Effort.MACHINE)
                .needing(new Note("Install %s like the other %ss.".formatted(Ranges.of(names), kind), names));
    }

    private static Edit added(Draft start, int count, List<Node> peers, List<ElementId> racks, List<Resource> needing) {
        List<Node> present = peers.stream().flatMap(peer -> start.facts().nodes().find(peer.name()).stream()).toList();
        List<Assumed> assumed = new ArrayList<>();
        Design design = start.design();
        for (int i = 0; i < count && !present.isEmpty(); i++) {
            Draft draft = i == 0 ? start : start.next(design);
            Node peer = Collections.min(present,
                    Comparator.comparingLong(node -> nodesIn(place(node, draft.topology()), node.kind(), draft)));
            Optional<ElementId> rack = racks.stream().min(Comparator.comparingLong(each -> nodesIn(Optional.of(each), peer.kind(), draft)));
            Edit edit = new PeerNode(draft, peer).add(rack, needing).edit();
            assumed.addAll(edit.assumed());
            design = edit.apply(design);
        }
        Design result = present.stream().anyMatch(Node::isClusterNode) ? withFittingQuorum(design, count) : design;
        return Edit.of("", _ -> result).assuming(assumed);
    }

    private static long nodesIn(Optional<ElementId> place, Node.Kind kind, Draft draft) {
        return draft.facts().nodes().of(kind).filter(other -> place(other, draft.topology()).equals(place)).count();
    }

    /// Adjusts the quorum options that depend on the number of cluster nodes.
    static Design withFittingQuorum(Design design, int added) {
        Optional<String> expected = Optional.ofNullable(design.topology().cluster().corosync().quorum().get("expected_votes"))
                .flatMap(Numbers::integer).map(votes -> Integer.toString(votes + added));
        Design adjusted = Changes.quorumOption(Changes.quorumOption(design, "two_node", Optional.empty()), "expected_votes", expected);
        Optional<QuorumDevice> device = design.topology().quorumDevice().filter(QuorumDevice::isFfsplit);
        if (device.isEmpty() || design.topology().all(ClusterNode.class).count() % 2 == 0) {
            return adjusted;
        }
        return Remedy.algorithm(device.get().id(), "lms").then(Remedy.deviceVotes(device.get().id(), Optional.empty())).apply(adjusted);
    }
}
