package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.simulate.schedule.Loads;

/// Finds the resources that can take a node from each other, by filling it or by a negative colocation. If each of them finds a node
/// wherever the others run, then sizes and the scheduler's tie-breakers decide only where it runs, and never whether.
final class Competition {

    private static final double ROUNDING = 1e-9;

    /// A top-level resource that has competitors.
    ///
    /// @param nodes     the nodes that can take it, by number
    /// @param opponents the instances that a mandatory negative colocation can keep it apart from
    private record Claim(Resource resource, Loads.Demand demand, BitSet nodes, int opponents) {
    }

    private final Facts facts;
    private final Loads loads;
    private final List<Node> nodes;
    private final Map<Node, Integer> numbers = new HashMap<>();
    private final List<Claim> claims = new ArrayList<>();
    /// For each node that cannot hold all resources that may run there: those claims, by number.
    private final Map<Integer, BitSet> claimants = new HashMap<>();

    Competition(Facts facts, Loads loads) {
        this.facts = facts;
        this.loads = loads;
        nodes = facts.nodes().all();
        nodes.forEach(node -> numbers.put(node, numbers.size()));
        Map<String, Integer> opponents = opponents();
        for (Resource resource : facts.resources().topLevel().toList()) {
            Loads.Demand demand = loads.demand(resource.name());
            int apart = opponents.getOrDefault(resource.name(), 0);
            if (!demand.isEmpty() || apart > 0) {
                List<Node> fitting = facts.colocations().places(resource, facts.locations()).stream()
                        .filter(node -> loads.canTake(node.name(), resource.name())).toList();
                claims.add(new Claim(resource, demand, numbered(fitting), apart));
            }
        }
        for (int node = 0; node < nodes.size(); node++) {
            BitSet present = new BitSet();
            for (int i = 0; i < claims.size(); i++) {
                present.set(i, claims.get(i).nodes().get(node) && !claims.get(i).demand().isEmpty());
            }
            if (!loads.fits(nodes.get(node).name(), present.stream().mapToObj(i -> claims.get(i).demand()).toList())) {
                claimants.put(node, present);
            }
        }
    }

    /// A resource is also kept apart from the opponents of the resources that it is colocated with.
    private Map<String, Integer> opponents() {
        Map<String, Integer> counts = new HashMap<>();
        List<ColocationConstraint> separations = facts.colocations().all().stream().filter(each -> each.weight() <= -Score.LIMIT).toList();
        if (separations.isEmpty()) {
            return counts;
        }
        List<Resource> all = facts.resources().topLevel().toList();
        for (ColocationConstraint separation : separations) {
            List<Resource> pair = List.of(separation.resource(), separation.with()).stream()
                    .flatMap(name -> facts.resources().find(name).stream()).map(facts.resources()::outermost).toList();
            for (int side = 0; side < pair.size(); side++) {
                Resource own = pair.get(side);
                int blocked = separation.nodeAttribute().isPresent() ? nodes.size()
                        : loads.demand(pair.get(pair.size() - 1 - side).name()).instances();
                all.stream().filter(each -> each.equals(own) || facts.colocations().follows(own, each))
                        .forEach(each -> counts.merge(each.name(), blocked, Integer::sum));
            }
        }
        return counts;
    }

    /// Returns the resources that compete for each node.
    List<List<String>> competitors() {
        return claimants.values().stream().distinct()
                .map(present -> present.stream().mapToObj(i -> claims.get(i).resource().name()).toList()).toList();
    }

    /// Whether a competitor can take the node of a running top-level resource.
    boolean canBeDisplaced(String resource) {
        return claims.stream().filter(claim -> claim.resource().name().equals(resource))
                .anyMatch(claim -> claim.opponents() > 0 || claim.nodes().stream().anyMatch(claimants::containsKey));
    }

    /// Whether each resource finds a node after each of some failures, wherever its competitors run.
    ///
    /// @param losses  for each failure, the nodes that it makes unusable
    /// @param further how many other nodes can be unusable at the same time
    boolean leavesRoom(Collection<Set<Node>> losses, int further) {
        List<BitSet> lost = claims.isEmpty() ? List.of() : losses.stream().map(this::numbered).distinct().toList();
        for (Claim claim : claims) {
            int mostLost = 0;
            for (BitSet loss : lost) {
                BitSet own = (BitSet) loss.clone();
                own.and(claim.nodes());
                // A failure that takes all eligible nodes leaves nothing to compete for.
                mostLost = own.equals(claim.nodes()) ? mostLost : Math.max(mostLost, own.cardinality());
            }
            if (!findsNode(claim, mostLost + further)) {
                return false;
            }
        }
        return true;
    }

    /// The competitors cannot fill all remaining nodes if their total size is less than what these nodes need to be full.
    private boolean findsNode(Claim claim, int unusable) {
        BitSet rivals = new BitSet();
        claim.nodes().stream().filter(claimants::containsKey).forEach(node -> rivals.or(claimants.get(node)));
        List<Loads.Demand> others =
                rivals.stream().mapToObj(claims::get).filter(other -> other != claim).map(Claim::demand).toList();
        boolean competesForCapacity = !claim.demand().isEmpty() && !others.isEmpty();
        if (!competesForCapacity && claim.opponents() == 0) {
            return true;
        }
        if (competesForCapacity && followsOneNode(claim.resource())) {
            return false;
        }
        Loads.Filling filling = loads.filling(claim.demand(), others);
        double[] rooms = claim.nodes().stream().mapToDouble(node -> competesForCapacity && claimants.containsKey(node)
                ? filling.toExclude(nodes.get(node).name()) : Double.POSITIVE_INFINITY).sorted().toArray();
        long remaining = (long) rooms.length - unusable - claim.opponents() - (claim.demand().instances() - 1);
        return remaining > 0 && Arrays.stream(rooms).limit(remaining).sum() > filling.available() + ROUNDING;
    }

    /// Other resources can fill the node of a primary before its dependent is assigned.
    private boolean followsOneNode(Resource resource) {
        return facts.colocations().followed(resource).stream()
                .anyMatch(primary -> !(primary instanceof Clone clone) || clone.isPromotable() || clone.meta("clone-max").isPresent());
    }

    private BitSet numbered(Collection<Node> some) {
        BitSet bits = new BitSet();
        some.forEach(node -> bits.set(numbers.getOrDefault(node, nodes.size())));
        return bits;
    }
}
