package org.quorate.rules.nodes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Clone;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// A node that is there to vote shows by its size, or by what is kept away from it.
final class Nod08QuorumOnlyNode extends BuiltInRule {

    /// so many times smaller than its smallest peer is a node that is not there to take over
    private static final int SMALLER = 4;

    /// of so many services one may have been forgotten
    private static final int MANY = 3;

    Nod08QuorumOnlyNode() {
        super(declare("NOD-08"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Node> nodes = facts.nodes().clusterNodes();
        List<Resource> services = facts.resources().topLevel().filter(each -> isService(facts, each)).toList();
        PlacementTrials trials = PlacementTrials.of(facts);
        return nodes.size() < 3 ? Stream.empty() : nodes.stream().filter(node -> !facts.nodes().isStandby(node.name())).flatMap(node -> {
            List<Node> peers = nodes.stream().filter(peer -> !peer.equals(node)).toList();
            List<Resource> there = services.stream().filter(service -> drifts(facts, service, node)).toList();
            return problem(facts, node, peers, services, there).flatMap(_ -> problem(facts, node, peers, services,
                    there.stream().filter(service -> trials.mayRunOn(service, node)).toList())).stream();
        });
    }

    private static Optional<Problem> problem(Facts facts, Node node, List<Node> peers, List<Resource> services, List<Resource> there) {
        return there.isEmpty() ? Optional.empty()
                : small(facts, node, peers, there).or(() -> forgotten(facts, node, peers, services, there));
    }

    private static boolean isService(Facts facts, Resource resource) {
        return !(resource instanceof Clone)
                && !(resource instanceof Primitive primitive && (facts.isFenceDevice(primitive) || facts.isRemoteConnection(primitive)));
    }

    /// Whether a service may run on a node where nobody wants it in particular.
    private static boolean drifts(Facts facts, Resource service, Node node) {
        return facts.locations().score(service, node).filter(score -> score == 0).isPresent();
    }

    /// Where the cluster heeds capacity, a small node gets what it can hold.
    private static Optional<Problem> small(Facts facts, Node node, List<Node> peers, List<Resource> there) {
        int least = peers.stream().mapToInt(peer -> memory(facts, peer)).min().orElse(0);
        int own = memory(facts, node);
        return own == 0 || Capacity.of(facts).isHeeded() || (long) own * SMALLER > least ? Optional.empty()
                : Optional.of(problem(node, there, "which is much smaller than the other cluster nodes").withCase("small")
                        .because("%s has %d MiB of memory; every other cluster node has at least %d MiB."
                                .formatted(node.name(), own, least)));
    }

    /// in MiB; 0: not known
    private static int memory(Facts facts, Node node) {
        return facts.topology().find(node.machine(), Machine.class).flatMap(Machine::memory).orElse(0);
    }

    private static Optional<Problem> forgotten(Facts facts, Node node, List<Node> peers, List<Resource> services, List<Resource> there) {
        long away = services.stream().filter(service -> !facts.locations().allows(service, node)).count();
        if (away < MANY || there.size() > 1 || away + 1 < services.size()) {
            return Optional.empty();
        }
        boolean peersServe = peers.stream().allMatch(
                peer -> services.stream().filter(service -> facts.locations().allows(service, peer)).count() * 2 > services.size());
        return !peersServe ? Optional.empty() : Optional.of(problem(node, there, "although all other services are banned from that node")
                .withCase("not-banned"));
    }

    private static Problem problem(Node node, List<Resource> there, String why) {
        return Problem.of("%s can run on %s, %s.".formatted(there.size() > 3 ? Count.of(there.size(), "service")
                : Names.listed(there.stream().map(Resource::name).toList()), node.name(), why), node.element());
    }
}
