package org.quorate.analysis.fencing.availability;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.values.PacemakerValues;
import org.quorate.analysis.votes.Votes;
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
    private final FencePaths paths;

    private FenceDelays(Facts facts) {
        paths = FencePaths.of(facts);
        topology = facts.topology();
        version = facts.version();
        fencing = facts.fencing();
        nodes = facts.nodes();
        votes = facts.votes();
    }

    public static FenceDelays of(Facts facts) {
        return facts.keep(FenceDelays.class, () -> new FenceDelays(facts));
    }

    /// The fixed wait of a device before it fences a node, in ms: Pacemaker's, then that of the agent itself.
    public long base(FenceDevice device, String node) {
        String written = device.primitive().parameter("pcmk_delay_base").orElse("0");
        long base = Durations.millis(written).or(() -> version.supportsDelayPerNode() ? mapped(written, node) : Optional.empty())
                .orElse(0L);
        long ceiling = ceiling(device);
        return (ceiling > 0 ? Math.min(base, ceiling) : base) + ofAgent(device);
    }

    /// Returns `pcmk_delay_max` in ms, or 0. Pacemaker cuts a longer `pcmk_delay_base` down to it.
    static long ceiling(FenceDevice device) {
        return device.primitive().parameter("pcmk_delay_max").flatMap(Durations::millis).orElse(0L);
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
                Math.max(max(device), nodes.all().stream().limit(PacemakerValues.hasDelayPerNode(device.primitive()) ? Long.MAX_VALUE : 1)
                        .mapToLong(node -> base(device, node.name())).max().orElse(0)))
                .max().orElse(0);
    }

    /// Whether two cluster nodes that have lost sight of each other fence each other at the same time: both stay quorate,
    /// both are fenced by devices, and nothing makes one wait longer than the other.
    public boolean isRace() {
        List<Node> members = nodes.clusterNodes();
        return members.size() == 2 && votes.twoNode() && fencing.isEnabled() && byPriority() == 0
                && tie().isPresent();
    }

    /// The delay before a node is fenced, in ms. The bounds differ if a part of it is random.
    public record Wait(long least, long most) {
    }

    /// The delay until these devices fence a node. Each device waits before its attempt, so the levels that fail first count too.
    ///
    /// Source: daemons/fenced/fenced_commands.c (`schedule_stonith_command`)
    public Wait until(List<String> devices, Node node) {
        Stream<String> failed = attempts(node).takeWhile(step -> step.level().isPresent() && !step.devices().equals(devices))
                .map(step -> step.devices().getFirst());
        List<FenceDevice> all = Stream.concat(failed, devices.stream()).flatMap(name -> fencing.device(name).stream()).toList();
        return new Wait(all.stream().mapToLong(device -> base(device, node.name())).sum(),
                all.stream().mapToLong(device -> Math.max(max(device), base(device, node.name()))).sum());
    }

    /// The first fixed delay that two nodes have in common at the same fencing level.
    private Optional<Wait> tie() {
        List<Wait> one = waits(nodes.clusterNodes().getFirst());
        List<Wait> other = waits(nodes.clusterNodes().getLast());
        return IntStream.range(0, Math.min(one.size(), other.size())).filter(level -> one.get(level).equals(other.get(level)))
                .mapToObj(one::get).filter(wait -> wait.least() == wait.most()).findFirst();
    }

    /// The delay of each level. Without levels any device can be the first, so the shortest delay counts.
    private List<Wait> waits(Node node) {
        Stream<Wait> waits = racing(node).map(step -> until(step.devices(), node));
        return !fencing.levels(node.name()).isEmpty() ? waits.toList()
                : waits.min(Comparator.comparingLong(Wait::least).thenComparingLong(Wait::most)).stream().toList();
    }

    /// How long both wait in a race, in ms.
    public long inRace() {
        return tie().map(Wait::least).orElse(0L);
    }

    /// The devices that may fence a node at once.
    public Stream<FenceDevice> prompt(Node node) {
        return racing(node).filter(step -> until(step.devices(), node).most() == 0)
                .flatMap(step -> step.devices().stream()).flatMap(name -> fencing.device(name).stream());
    }

    /// The steps whose agents another node calls. The fencer skips the others without a delay.
    private Stream<Fencing.Step> attempts(Node node) {
        return fencing.steps(node.name()).stream().filter(step -> !step.devices().isEmpty()
                && step.devices().stream().allMatch(name -> paths.isCalled(name, node)));
    }

    /// The attempts that can fence a running node. The watchdog counts only if it is alone.
    private Stream<Fencing.Step> racing(Node node) {
        List<Fencing.Step> all = attempts(node).toList();
        return all.stream().filter(step -> step.devices().stream().flatMap(name -> fencing.device(name).stream())
                .noneMatch(device -> device.agent() == FenceAgent.KDUMP || device.agent() == FenceAgent.WATCHDOG && all.size() > 1));
    }
}
