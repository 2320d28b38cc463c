package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;

/// The cluster nodes by number, with what decides whether they live, hear each other and reach the quorum device.
public final class Members {

    private final FaultTree tree;
    private final List<Node> nodes;
    private final int[][] life;
    /// the route of each link from a node to each node before it
    private final Route[][][] links;
    /// empty: there is no quorum device
    private final List<CachedRoute> toQnetd;

    private Members(Facts facts) {
        tree = FaultTree.of(facts);
        nodes = facts.nodes().clusterNodes();
        life = nodes.stream().map(this::life).toArray(int[][]::new);
        links = new Route[nodes.size()][nodes.size()][];
        for (int a = 0; a < nodes.size(); a++) {
            for (int b = 0; b < a; b++) {
                links[a][b] = Flows.of(facts).membership(nodes.get(a), nodes.get(b)).stream().map(Routes.of(facts)::of)
                        .toArray(Route[]::new);
            }
        }
        toQnetd = nodes.stream().flatMap(node -> Flows.of(facts).quorumDevice(node).stream())
                .map(flow -> new CachedRoute(facts, flow)).toList();
    }

    public static Members of(Facts facts) {
        return facts.keep(Members.class, () -> new Members(facts));
    }

    private int[] life(Node node) {
        return wholes(Stream.concat(Stream.of(node.element()), node.machine().stream()));
    }

    private int[] wholes(Stream<ElementId> ids) {
        return ids.mapToInt(this::whole).filter(number -> number >= 0).toArray();
    }

    private int whole(ElementId id) {
        return tree.number(Part.of(id)).orElse(-1);
    }

    public Node node(int number) {
        return nodes.get(number);
    }

    public List<Node> nodes(BitSet numbers) {
        return numbers.stream().mapToObj(nodes::get).toList();
    }

    public List<String> names(BitSet numbers) {
        return numbers.stream().mapToObj(number -> nodes.get(number).name()).toList();
    }

    public BitSet numbers(Collection<String> names) {
        BitSet numbers = new BitSet();
        IntStream.range(0, nodes.size()).filter(i -> names.contains(nodes.get(i).name())).forEach(numbers::set);
        return numbers;
    }

    /// Those whose machines work.
    public BitSet alive(BitSet dead) {
        BitSet alive = new BitSet();
        for (int i = 0; i < life.length; i++) {
            alive.set(i, !anyDead(life[i], dead));
        }
        return alive;
    }

    /// @param groups into which the network is parted besides; none: it is not
    public Links.Partitions partitions(BitSet up, Outage outage, List<BitSet> groups) {
        return Links.partitions(up, (a, b) -> hear(a, b, outage) && sameGroup(a, b, groups));
    }

    private boolean hear(int a, int b, Outage outage) {
        for (Route link : links[Math.max(a, b)][Math.min(a, b)]) {
            if (link.isOpen(outage)) {
                return true;
            }
        }
        return false;
    }

    private static boolean sameGroup(int a, int b, List<BitSet> groups) {
        for (BitSet group : groups) {
            if (group.get(a) != group.get(b)) {
                return false;
            }
        }
        return true;
    }

    /// Those that reach the quorum device's host, if a managed VM or floating IP address runs on a connected host.
    public BitSet toQnetd(BitSet up, Outage outage) {
        return toQnetd(up, outage, Optional.empty());
    }

    /// @param placement the node of each running resource; empty: not known
    public BitSet toQnetd(BitSet up, Outage outage, Optional<Map<String, String>> placement) {
        BitSet reaching = new BitSet();
        if (!toQnetd.isEmpty()) {
            up.stream().filter(i -> toQnetd.get(i).get(placement).isOpen(outage)).forEach(reaching::set);
        }
        return reaching;
    }

    /// Whether the qnetd host is a VM or an address that a resource of this cluster provides.
    public boolean runsOwnQnetd() {
        return !toQnetd.isEmpty()
                && toQnetd.getFirst().get(Optional.empty()).flow().destinations().stream().allMatch(host -> host.resource().isPresent());
    }

    private static boolean anyDead(int[] parts, BitSet dead) {
        for (int part : parts) {
            if (dead.get(part)) {
                return true;
            }
        }
        return false;
    }

    /// In words of the memberships, for groups of names.
    public List<BitSet> groups(List<? extends Collection<String>> names) {
        List<BitSet> groups = new ArrayList<>();
        names.forEach(group -> groups.add(numbers(group)));
        return groups;
    }
}
