package org.quorate.analysis.fencing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentDescriptions;
import org.quorate.analysis.effective.Origins;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.analysis.resources.Resources;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.analysis.work.Lazy;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.CibBoolean;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.NamePattern;
import org.quorate.model.Numbers;
import org.quorate.model.Topology;

/// Who can fence whom, by configuration: devices, levels, watchdog.
///
/// Source: Pacemaker Explained, "Fencing"; daemons/fenced/fenced_remote.c (levels)
public final class Fencing {

    private static final String TARGET_ROLE = "target-role";

    private static final Comparator<FenceDevice> WITHOUT_LEVELS = Comparator
            .comparing((FenceDevice device) -> device.agent() == FenceAgent.WATCHDOG).thenComparing(FenceDevice::agent).thenComparing(FenceDevice::name);

    /// The name under which fencing levels speak of the nodes' watchdogs; no device of that name need be configured.
    public static final String WATCHDOG = "watchdog";

    private final Topology topology;
    private final ClusterSoftware software;
    private final Nodes nodes;
    private final SbdFacts sbd;
    private final List<FenceDevice> devices;
    private final Map<String, FenceDevice> byName = new HashMap<>();
    private final DevicesByTarget byTarget;
    private final Lazy<Map<ElementId, List<Node>>> reachedByDevice = new Lazy<>(this::indexReached);
    private final Lazy<Optional<FenceDevice>> watchdogWithList;
    /// By the lower-case name of their node. Levels by pattern or attribute have the empty name.
    private final Lazy<Map<String, List<FencingLevel>>> levelsByTarget;
    private final boolean known;
    private final Lazy<Map<String, Set<String>>> misreadPorts = new Lazy<>(this::findMisreadPorts);
    private final boolean enabled;
    private final Map<List<String>, Boolean> pretences = new ConcurrentHashMap<>();
    /// by node, as far as somebody has asked
    private final Map<String, List<FencingLevel>> levelsByNode = new ConcurrentHashMap<>();

    private Fencing(Topology topology, ClusterSoftware software, Nodes nodes, SbdFacts sbd, List<FenceDevice> devices, boolean known) {
        this.topology = topology;
        this.software = software;
        this.nodes = nodes;
        this.sbd = sbd;
        this.devices = devices;
        this.byTarget = new DevicesByTarget(devices);
        devices.forEach(device -> byName.putIfAbsent(device.name(), device));
        this.watchdogWithList = new Lazy<>(() -> devices.stream()
                .filter(device -> device.agent() == FenceAgent.WATCHDOG && device.listed() && ignored(device).isEmpty()).findFirst());
        this.levelsByTarget = new Lazy<>(() -> topology.all(FencingLevel.class).collect(Collectors.groupingBy(
                level -> level.target() instanceof FencingLevel.NodeTarget(String name) ? name.toLowerCase(Locale.ROOT) : "")));
        this.known = known;
        enabled = topology.cluster().property("stonith-enabled").map(value -> !CibBoolean.isFalse(value)).orElse(true);
    }

    public static Fencing of(Topology topology, ClusterSoftware software, AgentDescriptions agents, Nodes nodes, SbdFacts sbd,
            Origins origins,
            Resources resources) {
        List<FenceDevice> devices = topology.fenceDevices().map(device -> FenceDevice.of(device,
                resources.inherited(device, TARGET_ROLE, topology.cluster().resourceDefaults()), agents.describe(device.agent()))).toList();
        return new Fencing(topology, software, nodes, sbd, devices, origins.hasDevices(topology.cluster()));
    }

    /// Whether the devices are known at all: a corosync.conf names none.
    public boolean isKnown() {
        return known;
    }

    /// In document order.
    public List<FenceDevice> devices() {
        return devices;
    }

    public Optional<FenceDevice> device(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /// `stonith-enabled` (since 3.0.2 also `fencing-enabled`), true by default.
    public boolean isEnabled() {
        return enabled;
    }

    /// Whether a cluster that has just started fences the nodes that it has not seen (`startup-fencing`).
    public boolean fencesUnseenNodes() {
        return enabled && topology.cluster().property("startup-fencing").filter(CibBoolean::isFalse).isEmpty();
    }

    /// Why the fencer refuses to register a device: there is one watchdog device, with a fixed name and agent, and a time.
    ///
    /// Source: daemons/fenced/fenced_commands.c (`stonith_device_register`)
    public Optional<String> ignored(FenceDevice device) {
        boolean agent = device.agent() == FenceAgent.WATCHDOG;
        boolean name = device.name().equals(WATCHDOG);
        if (!agent && !name) {
            return Optional.empty();
        }
        String why = !sbd.waits() ? sbd.option() + " is not set" : !agent ? "a device named %s must use the agent fence_watchdog"
                .formatted(WATCHDOG)
                : !name ? "a fence_watchdog device must be named " + WATCHDOG : "";
        return why.isEmpty() ? Optional.empty() : Optional.of("Pacemaker ignores %s: %s".formatted(device.name(), why));
    }

    /// The nodes whose port Pacemaker misreads, because this version does not support escapes in the host map.
    public Set<String> withMisreadPort(FenceDevice device) {
        return misreadPorts.get().getOrDefault(device.name(), Set.of());
    }

    private Map<String, Set<String>> findMisreadPorts() {
        Map<String, Set<String>> byDevice = new HashMap<>();
        if (!software.pacemaker().supportsHostMapEscapes()) {
            devices.forEach(each -> byDevice.put(each.name(), FenceTargets.of(each.primitive(), each.description()).withEscapedPort()));
        }
        return byDevice;
    }

    /// Whether nothing reads the messages that devices write to SBD disks: see [SbdFacts#isAbsent()].
    public boolean lacksSbd() {
        return sbd.isAbsent();
    }

    /// Whether there is anything that could fence: a device, or the watchdogs.
    public boolean hasMeans() {
        return !devices.isEmpty() || isByWatchdog();
    }

    /// Whether nodes are taken for dead after a time because their watchdog must have reset them: see [SbdFacts#isByWatchdog()].
    public boolean isByWatchdog() {
        return sbd.isByWatchdog();
    }

    /// Whether a node is taken for dead after a time, since its watchdog must have reset it. That holds for remote nodes too, whether or not sbd runs there.
    /// A device of `fence_watchdog` with a host list limits it to the nodes of the list, and levels to those that name it.
    ///
    /// Source: daemons/fenced/fenced_remote.c (`request_peer_fencing`, `stonith_choose_peer`), fenced_commands.c (`stonith_watchdog_targets`)
    public boolean isByWatchdog(Node node) {
        return isByWatchdog() && waitsForWatchdog(node);
    }

    /// Whether the watchdog is the only fencing of a node that the input shows. Predictions then invent no device.
    public boolean assumesWatchdog(Node node) {
        return devices.isEmpty() && isByWatchdog(node);
    }

    /// Whether Pacemaker assumes a node fenced after the watchdog timeout. It does so even if sbd has disks.
    public boolean waitsForWatchdog(Node node) {
        return node.kind() != Node.Kind.GUEST && sbd.waits() && isWatched(node.name())
                && (levels(node.name()).isEmpty() || levels(node.name()).stream().anyMatch(level -> level.devices().contains(WATCHDOG)));
    }

    private boolean isWatched(String node) {
        return watchdogWithList.get().map(device -> device.targets().contains(node) || device.targets().stream().anyMatch(node::equalsIgnoreCase)).orElse(true);
    }

    /// Whether devices that are used together report that a node is fenced, and leave it running.
    ///
    /// Source: cluster-glue lib/plugins/stonith/null.c; Pacemaker cts/support/fence_dummy.in; fence-agents agents/heuristics_ping
    public boolean isPretence(List<String> names) {
        return pretences.computeIfAbsent(List.copyOf(names), level -> onlyReport(level) || !defeatingActions(level).isEmpty());
    }

    /// The replaced actions because of which devices that are used together report success and leave the node running.
    public List<FenceActions.Substitution> defeatingActions(List<String> names) {
        List<FenceDevice> level = names.stream().flatMap(name -> device(name).stream()).toList();
        return level.size() < names.size() ? List.of() : new FenceActions(level, topology.cluster()).defeating();
    }

    /// Whether the agents of all these devices only report success.
    public boolean onlyReport(List<String> names) {
        return !names.isEmpty() && names.stream().allMatch(name -> device(name).filter(device -> device.agent() == FenceAgent.PRETENCE).isPresent());
    }

    /// Whether several nodes are fenced at a time. That is the default in Pacemaker 3 and on RHEL.
    public boolean isConcurrent() {
        return concurrency().map(CibBoolean::isTrue).orElseGet(() -> software.pacemaker().isAtLeast("3") || isOfRhel());
    }

    /// Whether Pacemaker is that of RHEL 8.1 or later, or of a rebuild of it: by the version that the CIB names, else by the platforms of all nodes.
    public boolean isOfRhel() {
        return software.isBuiltForConcurrentFencing();
    }

    /// `concurrent-fencing` as it is set.
    public Optional<String> concurrency() {
        return topology.cluster().property("concurrent-fencing");
    }

    /// How many nodes a device fences at the same time: `pcmk_action_limit`, 1 by default; negative: as many as one likes.
    public int limit(String device) {
        return device(device).flatMap(found -> found.primitive().parameter("pcmk_action_limit")).flatMap(Numbers::integer).orElse(1);
    }

    /// The enabled devices that say, or may say, that they can fence a node.
    public Stream<FenceDevice> covering(String node) {
        return byTarget.reaching(node).filter(FenceDevice::enabled);
    }

    /// The disabled devices that name a node as their target.
    public Stream<FenceDevice> disabledFor(String node) {
        return byTarget.reaching(node).filter(device -> !device.enabled() && device.reach(node) == FenceDevice.Reach.YES);
    }

    /// The nodes that a device can or may fence once it is enabled, in the order of [Nodes#all()].
    public List<Node> reachedBy(FenceDevice device) {
        return Collections.unmodifiableList(reachedByDevice.get().getOrDefault(device.primitive().id(), List.of()));
    }

    private Map<ElementId, List<Node>> indexReached() {
        Map<ElementId, List<Node>> reached = new HashMap<>();
        for (Node node : nodes.all()) {
            byTarget.reaching(node.name())
                    .forEach(device -> reached.computeIfAbsent(device.primitive().id(), _ -> new ArrayList<>()).add(node));
        }
        return reached;
    }

    /// The address of the management controller that a device asks for this node alone. All that a CIB tells of a controller.
    public Optional<String> askedController(String node) {
        return devices.stream().filter(device -> device.agent() == FenceAgent.CONTROLLER && device.targets().equals(Set.of(node)))
                .flatMap(device -> device.address().stream()).findFirst();
    }

    /// Whether a device that names the node, or the watchdog, can fence it. Guest nodes are fenced with their VM.
    public boolean isCovered(Node node) {
        return switch (node.kind()) {
            case GUEST -> true;
            case CLUSTER, REMOTE -> isByWatchdog(node) || covering(node.name()).findAny().isPresent();
        };
    }

    /// Whether nothing fences a node although fencing is on and has means.
    public boolean leavesOut(Node node) {
        return isEnabled() && hasMeans() && !isCovered(node);
    }

    /// How a node is fenced, step by step: its levels in order, each with its devices; without levels each device that
    /// covers it is a step of its own. The watchdog is the last then, since only the target itself offers it. Among the others the fencer
    /// takes the order of a hash table, never that of the configuration: here they stand by kind and name.
    ///
    /// Source: daemons/fenced/fenced_remote.c (`stonith_choose_peer`), fenced_commands.c (`stonith_fence_get_devices_cb`)
    public List<Step> steps(String node) {
        List<FencingLevel> levels = levels(node);
        if (levels.isEmpty()) {
            return covering(node).sorted(WITHOUT_LEVELS).map(device -> new Step(Optional.empty(), List.of(device.name()))).toList();
        }
        Map<Integer, Step> byIndex = new LinkedHashMap<>();
        for (FencingLevel level : levels) {
            byIndex.merge(index(level), new Step(Optional.of(level), level.devices()), Fencing::joined);
        }
        return List.copyOf(byIndex.values());
    }

    /// The fencer joins the levels of one target that have the same index.
    ///
    /// Source: daemons/fenced/fenced_commands.c (`fenced_register_level`)
    private static Step joined(Step first, Step second) {
        return new Step(first.level(), Stream.concat(first.devices().stream(), second.devices().stream()).distinct().toList());
    }

    /// Returns the devices on which the fencing of a node relies. A device that only may cover it counts if no other one does.
    public List<FenceDevice> devicesFor(Node node) {
        List<FenceDevice> tried = steps(node.name()).stream().flatMap(step -> step.devices().stream()).distinct()
                .flatMap(name -> device(name).stream()).filter(FenceDevice::enabled).toList();
        List<FenceDevice> certain = tried.stream().filter(device -> device.reach(node.name()) == FenceDevice.Reach.YES).toList();
        return certain.isEmpty() || !levels(node.name()).isEmpty() ? tried : certain;
    }

    /// Whether a node must read the SBD disks for its fencing.
    public boolean isByDisk(Node node) {
        return devicesFor(node).stream().anyMatch(device -> device.agent() == FenceAgent.SBD);
    }

    /// The levels that hold for a node, in ascending order. Levels of one target belong together, and a node has those of
    /// one target only: its own name's, else those of the first pattern or attribute that matches it. Levels outside 1 to 9
    /// do not exist for the fencer.
    ///
    /// Source: daemons/fenced/fenced_commands.c (`find_topology_for_host`)
    public List<FencingLevel> levels(String node) {
        return levelsByNode.computeIfAbsent(node, this::levelsFor);
    }

    private List<FencingLevel> levelsFor(String node) {
        List<FencingLevel> byName = ofFirstTarget(node.toLowerCase(Locale.ROOT), node);
        return byName.isEmpty() ? ofFirstTarget("", node) : byName;
    }

    private List<FencingLevel> ofFirstTarget(String key, String node) {
        List<FencingLevel> found = new ArrayList<>();
        for (FencingLevel level : levelsByTarget.get().getOrDefault(key, List.of())) {
            boolean applies = found.isEmpty() ? matches(level.target(), node) : level.target().equals(found.getFirst().target());
            if (applies && index(level) >= 1 && index(level) <= 9) {
                found.add(level);
            }
        }
        found.sort(Comparator.comparingInt(Fencing::index));
        return List.copyOf(found);
    }

    private static int index(FencingLevel level) {
        return Numbers.integer(level.index()).orElse(0);
    }

    private boolean matches(FencingLevel.Target target, String node) {
        return switch (target) {
            case FencingLevel.NodeTarget(String name) -> name.equalsIgnoreCase(node);
            case FencingLevel.PatternTarget(String regex) -> NamePattern.finds(regex, node);
            case FencingLevel.AttributeTarget(String attribute, String value) ->
                    nodes.attribute(node, attribute).filter(value::equals).isPresent();
        };
    }

    /// One try at fencing a node: every device must succeed.
    ///
    /// @param level   empty: no level is configured, the device is used on its own
    /// @param devices names as the level gives them; they may not exist
    public record Step(Optional<FencingLevel> level, List<String> devices) {

        public Step {
            devices = List.copyOf(devices);
        }
    }
}
