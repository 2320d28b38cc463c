package org.quorate.analysis;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// How long fencing waits before it begins, so that of two nodes that fence each other one is first.
///
/// Source: Pacemaker Explained, Fencing, `pcmk_delay_base` and `pcmk_delay_max`; Cluster Options, `priority-fencing-delay`
public final class FenceDelays {

    private final Topology topology;
    private final PacemakerVersion version;
    private final Fencing fencing;
    private final Nodes nodes;
    private final Votes votes;

    FenceDelays(Topology topology, PacemakerVersion version, Fencing fencing, Nodes nodes, Votes votes) {
        this.topology = topology;
        this.version = version;
        this.fencing = fencing;
        this.nodes = nodes;
        this.votes = votes;
    }

    /// The fixed wait of a device before it fences a node, in ms: Pacemaker's, then that of the agent itself.
    public long base(FenceDevice device, String node) {
        String written = device.primitive().parameter("pcmk_delay_base").orElse("0");
        return Durations.millis(written).or(() -> isReadPerNode(version) ? mapped(written, node) : Optional.empty()).orElse(0L) + ofAgent(device);
    }

    /// Whether `pcmk_delay_base` can say a delay for each node. Before 2.1.2 Pacemaker takes such a text for no delay.
    static boolean isReadPerNode(PacemakerVersion version) {
        return !version.isBefore("2.1.2");
    }

    /// Whether a fence device has a delay for each node, and not one for all.
    public static boolean isPerNode(Primitive device) {
        return device.parameter("pcmk_delay_base").filter(value -> value.contains(":")).isPresent();
    }

    /// Whether a parameter makes a device wait: `pcmk_delay_base`, or `delay` of the agent itself.
    public static boolean isSet(FenceDevice device, String parameter) {
        return device.primitive().parameter(parameter).filter(value -> Durations.millis(value).filter(millis -> millis == 0).isEmpty()).isPresent();
    }

    private static long ofAgent(FenceDevice device) {
        return device.primitive().parameter("delay").flatMap(Durations::millis).orElse(0L);
    }

    /// `node1:0s;node2:5s`
    private static Optional<Long> mapped(String written, String node) {
        return Stream.of(written.split("[;\\s]+"))
                .filter(entry -> entry.toLowerCase(java.util.Locale.ROOT).startsWith(node.toLowerCase(java.util.Locale.ROOT) + ":"))
                .findFirst().flatMap(entry -> Durations.millis(entry.substring(node.length() + 1)));
    }

    /// The most that a device waits, a random part included, in ms.
    public long max(FenceDevice device) {
        return device.primitive().parameter("pcmk_delay_max").flatMap(Durations::millis).map(most -> most + ofAgent(device)).orElse(0L);
    }

    /// `priority-fencing-delay`, in ms; 0: none.
    public long byPriority() {
        return topology.cluster().property("priority-fencing-delay").flatMap(Durations::millis).orElse(0L);
    }

    /// The longest delay of a device, in ms.
    public long longest() {
        return fencing.devices().stream().mapToLong(device ->
                Math.max(max(device), nodes.all().stream().limit(isPerNode(device.primitive()) ? Long.MAX_VALUE : 1)
                        .mapToLong(node -> base(device, node.name())).max().orElse(0)))
                .max().orElse(0);
    }

    /// Whether two cluster nodes that have lost sight of each other fence each other at the same time: both stay quorate,
    /// both are fenced by devices, and nothing makes one wait longer than the other.
    public boolean isRace() {
        List<Node> members = nodes.clusterNodes();
        return members.size() == 2 && votes.twoNode() && fencing.isEnabled() && byPriority() == 0
                && members.stream().allMatch(node -> fencing.covering(node.name()).findAny().isPresent())
                && !isRandom(members) && first(members.getFirst()) == first(members.getLast());
    }

    private boolean isRandom(List<Node> members) {
        return members.stream().anyMatch(node -> {
            Predicate<FenceDevice> waits = device -> max(device) > base(device, node.name());
            // without levels any of them may be the first
            return fencing.levels(node.name()).isEmpty() ? tried(node).allMatch(waits) : tried(node).anyMatch(waits);
        });
    }

    /// How long both wait in a race, in ms.
    public long inRace() {
        return first(nodes.clusterNodes().getFirst());
    }

    /// The devices that may fence a node at once.
    public Stream<FenceDevice> prompt(Node node) {
        return tried(node).filter(device -> Math.max(max(device), base(device, node.name())) == 0);
    }

    /// The wait before a node is dead: of any device, or of all those of its first level, one after the other.
    private long first(Node node) {
        LongStream delays = tried(node).mapToLong(device -> base(device, node.name()));
        return fencing.levels(node.name()).isEmpty() ? delays.min().orElse(0) : delays.sum();
    }

    /// The devices that may be the first to fence a node: with levels, those of the first one; without, the watchdog only if it is alone.
    private Stream<FenceDevice> tried(Node node) {
        if (!fencing.levels(node.name()).isEmpty()) {
            return fencing.steps(node.name()).getFirst().devices().stream().flatMap(name -> fencing.device(name).stream());
        }
        List<FenceDevice> all = fencing.covering(node.name()).toList();
        return all.stream().filter(device -> all.size() == 1 || device.agent() != FenceAgent.WATCHDOG);
    }
}
