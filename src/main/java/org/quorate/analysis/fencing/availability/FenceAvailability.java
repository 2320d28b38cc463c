package org.quorate.analysis.fencing.availability;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceLogin;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.fencing.availability.FenceFailure.Kind;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// Whether a node can still be fenced by others while something else has failed: what powers and connects the devices has to work,
/// and somebody has to be there who executes them.
///
/// What the design does not say counts as working. A dead management controller or PDU cannot confirm that its target is
/// off; the watchdog can, since it needs nobody.
///
/// Source: Pacemaker Explained, "Fence Devices"; daemons/fenced/fenced_remote.c; sbd(8), "Three devices" (a majority of the disks)
public final class FenceAvailability {

    private final Topology topology;
    private final SbdFacts sbd;
    private final Fencing fencing;
    private final FencePaths paths;
    private final Facts facts;
    private final Map<List<?>, List<Node>> survivors;
    private final WatchdogWait watchdog;
    private final Outage healthy;
    private final Map<String, List<Try>> tries;
    private final FenceRoutes routes;
    /// empty: not known
    private final Optional<Map<String, String>> placement;

    private FenceAvailability(Facts facts) {
        this(facts, new WatchdogWait(facts), new ConcurrentHashMap<>(), new ConcurrentHashMap<>(), Optional.empty());
    }

    public static FenceAvailability of(Facts facts) {
        return facts.keep(FenceAvailability.class, () -> new FenceAvailability(facts));
    }

    private FenceAvailability(Facts facts, WatchdogWait watchdog, Map<List<?>, List<Node>> survivors, Map<String, List<Try>> tries,
            Optional<Map<String, String>> placement) {
        this.watchdog = watchdog;
        this.survivors = survivors;
        this.tries = tries;
        this.placement = placement;
        topology = facts.topology();
        sbd = facts.sbd();
        fencing = facts.fencing();
        paths = FencePaths.of(facts);
        this.facts = facts;
        routes = paths.routes();
        healthy = routes.healthy();
    }

    /// Returns the same answers for one placement. Without it, a device or SBD disk on a managed VM is assumed to be running.
    ///
    /// @param running the node of each running resource
    public FenceAvailability withPlacement(Map<String, String> running) {
        return new FenceAvailability(facts, watchdog, survivors, tries, Optional.of(running));
    }

    /// How a node would be fenced.
    ///
    /// @param level    empty: no levels are configured, or none works
    /// @param devices  what does it, in their order; empty: nobody says what fences the nodes
    /// @param executor who executes them; empty: nobody has to (the watchdog), or nobody can
    /// @param failed   what is tried before, in vain, with the reasons
    public record Outlook(boolean possible, Optional<FencingLevel> level, List<String> devices, Optional<Node> executor, List<Attempt> failed) {

        public Outlook {
            devices = List.copyOf(devices);
            failed = List.copyOf(failed);
        }
    }

    /// What is tried in vain.
    ///
    /// @param level   empty: the devices are used on their own
    /// @param devices empty: there is nothing to try
    public record Attempt(Optional<FencingLevel> level, List<String> devices, FenceFailure reason) {

        public Attempt {
            devices = List.copyOf(devices);
        }

        static Attempt failed(Optional<FencingLevel> level, List<String> devices) {
            return new Attempt(level, devices, FenceFailure.of(FenceFailure.Kind.DEVICE_FAILED, String.join(" + ", devices)));
        }

        static Attempt none(FenceFailure reason) {
            return new Attempt(Optional.empty(), List.of(), reason);
        }

        /// `level 1: the management controller of node2 is dead`
        public String text() {
            return level.map(present -> "level " + present.index() + ": ").orElse("") + reason.text();
        }
    }

    /// One step of a node with what its devices need.
    ///
    /// @param isGuess whether it has a device whose targets are not known
    private record Try(Fencing.Step step, Optional<FenceFailure> never, boolean isGuess, List<Use> uses) {
    }

    /// @param executors who may execute it. Empty: nobody has to
    private record Use(String device, List<Need> needs, Set<Node> executors, List<FenceRoutes.Group> routes) {
    }

    /// @param otherwise what is the matter when it is not so
    private record Need(Predicate<Outage> holds, FenceFailure otherwise) {
    }

    /// Whether the largest partition after an outage can fence a node, by its [#outlook].
    public boolean canFence(Node node, Outage outage) {
        return canFence(node, survivors(outage), outage);
    }

    /// Whether the [#outlook] is possible. This is faster, because it does not explain the attempts that fail.
    public boolean canFence(Node node, Collection<Node> executors, Outage outage) {
        if (!fencing.isEnabled() || !fencing.isKnown()) {
            return fencing.isEnabled();
        }
        for (Try step : tries(node)) {
            if (step.never().isEmpty() && firstUnusable(step, node, executors, outage, false) == null) {
                return !watchdog.mayTimeOut(step.step().devices()) || outlook(node, executors, outage).possible();
            }
        }
        return false;
    }

    private @Nullable Use firstUnusable(Try step, Node target, Collection<Node> executors, Outage outage, boolean itself) {
        for (Use use : step.uses()) {
            for (Need need : use.needs()) {
                if (!need.holds().test(outage)) {
                    return use;
                }
            }
            if (!use.executors().isEmpty() && executor(use, target, executors, outage, itself, Map.of()).isEmpty()) {
                return use;
            }
        }
        return null;
    }

    /// Whether a node can be fenced while nothing else has failed.
    public boolean canFence(Node node) {
        return canFence(node, healthy);
    }

    /// Whether a node can be fenced during an outage without any device whose targets are not known.
    public boolean canCertainlyFence(Node node, Outage outage) {
        return outlook(node, tries(node).stream().filter(each -> !each.isGuess()).toList(), survivors(outage), outage, false, Map.of())
                .possible();
    }

    /// Whether a node and another cluster node survive an outage that makes it impossible to fence the node.
    public boolean losesFencing(Node node, Outage outage) {
        return outage.works(node) && !canFence(node, outage) && canFence(node) && !survivors(outage).stream().allMatch(node::equals);
    }

    /// The nodes of the partitions with the most votes.
    private List<Node> survivors(Outage outage) {
        ToIntFunction<Set<Node>> votes = nodes -> nodes.stream().mapToInt(node -> facts.votes().nodes().getOrDefault(node.name(), 0)).sum();
        return survivors.computeIfAbsent(List.of(outage.numbers(), outage.unreachable()), _ -> {
            List<Set<Node>> all = Links.of(facts).partitions(outage, facts.votes());
            return all.stream().filter(each -> votes.applyAsInt(each) == votes.applyAsInt(all.getFirst())).flatMap(Set::stream).toList();
        });
    }

    /// Whether a device has an address, and its hardware for a target responds to a cluster node during an outage.
    public boolean responds(FenceDevice device, Node target, Node caller, Outage outage) {
        return !FenceLogin.lacking(device).contains(FenceLogin.ADDRESS)
                && needs(device, target).stream().allMatch(need -> need.holds().test(outage))
                && routes.of(device, target).stream().allMatch(group -> group.isOpen(caller, outage, placement));
    }

    /// The devices that an outage has left of no use for any of their targets.
    public List<FenceDevice> broken(Outage outage) {
        return fencing.devices().stream().filter(device -> isBroken(device, outage)).toList();
    }

    /// Whether a device is [broken][#broken(Outage)].
    public boolean isBroken(FenceDevice device, Outage outage) {
        List<Use> uses = facts.keep(UsesByDevice.class, this::usesByDevice).uses().getOrDefault(device.name(), List.of());
        return !uses.isEmpty() && uses.stream().allMatch(use -> lacksHardware(use, outage) || isCutOff(use, outage));
    }

    private record UsesByDevice(Map<String, List<Use>> uses) {
    }

    private UsesByDevice usesByDevice() {
        return new UsesByDevice(facts.nodes().all().stream().flatMap(node -> tries(node).stream()).flatMap(each -> each.uses().stream())
                .collect(Collectors.groupingBy(Use::device)));
    }

    /// How a node would be fenced by some others during an outage.
    ///
    /// @param executors the cluster nodes that are there to do it
    public Outlook outlook(Node node, Collection<Node> executors, Outage outage) {
        return outlook(node, tries(node), executors, outage, false, Map.of());
    }

    /// How the largest partition after an outage would fence a node.
    public Outlook outlook(Node node, Outage outage) {
        return outlook(node, survivors(outage), outage);
    }

    /// How a node would be fenced with devices that run: the node that monitors a device is the first choice.
    ///
    /// Source: Pacemaker, daemons/fenced/fenced_remote.c (`stonith_choose_peer`)
    ///
    /// @param running the node of each device, by their names
    public Outlook outlook(Node node, Collection<Node> executors, Outage outage, Map<String, String> running) {
        return outlook(node, tries(node), executors, outage, false, running);
    }

    /// How a node would be fenced that is one of those that do it: by itself as the last choice.
    public Outlook outlookAmong(Node node, Collection<Node> executors, Outage outage) {
        return outlook(node, tries(node), executors, outage, true, Map.of());
    }

    /// Lists every fencing level or device of a node that would fail during an outage, also those behind one that works.
    public List<Attempt> unusable(Node node, Collection<Node> executors, Outage outage) {
        return tries(node).stream().flatMap(each -> trouble(each, node, executors, outage, true)
                .map(failure -> new Attempt(each.step().level(), each.step().devices(), failure)).stream()).toList();
    }

    private Optional<FenceFailure> trouble(Try step, Node target, Collection<Node> executors, Outage outage, boolean itself) {
        if (step.never().isPresent()) {
            return step.never();
        }
        Use use = firstUnusable(step, target, executors, outage, itself);
        if (use == null) {
            return Optional.empty();
        }
        for (Need need : use.needs()) {
            if (!need.holds().test(outage)) {
                return Optional.of(need.otherwise());
            }
        }
        List<Node> remaining = executors.stream().filter(node -> (itself || !node.equals(target)) && outage.works(node)).toList();
        List<Node> eligible = remaining.stream().filter(use.executors()::contains).toList();
        return fencing.device(use.device()).flatMap(device -> routes.failure(device, target, eligible, outage, placement))
                .or(() -> Optional.of(eligible.isEmpty() && !remaining.isEmpty() ? FenceFailure.banned(use.device(), remaining)
                        : FenceFailure.of(Kind.NO_EXECUTOR, use.device())));
    }

    private Outlook outlook(Node node, List<Try> steps, Collection<Node> executors, Outage outage, boolean itself,
            Map<String, String> running) {
        List<Attempt> failed = new ArrayList<>();
        if (!fencing.isEnabled()) {
            return new Outlook(false, Optional.empty(), List.of(), Optional.empty(), List.of(Attempt.none(FenceFailure.of(Kind.FENCING_DISABLED))));
        }
        if (!fencing.isKnown() && fencing.assumesWatchdog(node)) {
            return new Outlook(true, Optional.empty(), List.of(Fencing.WATCHDOG), Optional.empty(), List.of());
        }
        if (!fencing.isKnown()) {
            return new Outlook(true, Optional.empty(), List.of(), executors.stream().filter(other -> !other.equals(node)).findFirst(), List.of());
        }
        for (Try each : steps) {
            Optional<FenceFailure> trouble = trouble(each, node, executors, outage, itself);
            if (trouble.isEmpty()) {
                Optional<Node> executor = each.uses().stream().flatMap(use -> executor(use, node, executors, outage, itself, running).stream()).findFirst();
                Outlook outlook = new Outlook(true, each.step().level(), each.step().devices(), executor, failed);
                return itself && node.isClusterNode() ? outlook : watchdog.applyTo(outlook, node);
            }
            failed.add(new Attempt(each.step().level(), each.step().devices(), trouble.get()));
        }
        if (failed.isEmpty()) {
            failed.add(Attempt.none(whyUncovered(node)));
        }
        return new Outlook(false, Optional.empty(), List.of(), Optional.empty(), failed);
    }

    private FenceFailure whyUncovered(Node node) {
        return fencing.disabledFor(node.name()).findFirst().flatMap(device -> FenceFailure.of(FencePaths.disabled(device)))
                .orElseGet(() -> FenceFailure.of(Kind.NOT_COVERED, node.name()));
    }

    /// fencing oneself is the last choice
    private Optional<Node> executor(Use use, Node target, Collection<Node> executors, Outage outage, boolean itself,
            Map<String, String> running) {
        String monitor = running.get(use.device());
        Node chosen = null;
        for (Node node : executors) {
            if ((chosen == null || node.name().equals(monitor)) && !node.equals(target) && reaches(use, node, outage)) {
                chosen = node;
            }
        }
        return chosen == null && itself && executors.contains(target) && reaches(use, target, outage) ? Optional.of(target)
                : Optional.ofNullable(chosen);
    }

    private boolean reaches(Use use, Node node, Outage outage) {
        if (!use.executors().contains(node)) {
            return false;
        }
        for (FenceRoutes.Group group : use.routes()) {
            if (!group.isOpen(node, outage, placement)) {
                return false;
            }
        }
        return true;
    }

    private static boolean lacksHardware(Use use, Outage outage) {
        return use.needs().stream().anyMatch(
                need -> need.otherwise() instanceof FenceFailure.Now now && now.kind() != Kind.NO_CRASH && !need.holds().test(outage));
    }

    private boolean isCutOff(Use use, Outage outage) {
        return use.executors().stream().anyMatch(outage::works)
                && use.executors().stream().noneMatch(node -> outage.works(node) && reaches(use, node, outage));
    }

    private List<Try> tries(Node node) {
        return tries.computeIfAbsent(node.name(), _ -> read(node));
    }

    private List<Try> read(Node node) {
        return node.kind() == Node.Kind.GUEST ? List.of() : paths.row(node).ways().stream()
                .map(way -> new Try(new Fencing.Step(way.level(), way.cells().stream().map(FencingMatrix.Cell::device).toList()),
                        never(node, way), way.verdict().has(Verdict.Cause.TARGETS_UNKNOWN),
                        way.cells().stream().map(cell -> use(cell.device(), node)).toList())).toList();
    }

    /// Whether a level or device of a node reports success while nothing has failed. It can still miss the node.
    public boolean reportsSuccess(Node node, FencingMatrix.Way way) {
        return never(node, way).isEmpty();
    }

    /// The watchdog's timeout is left to the outlook, because it depends on the attempts before it.
    private Optional<FenceFailure> never(Node node, FencingMatrix.Way way) {
        Verdict failures = Verdict.all(way.cells().stream().map(cell -> withoutWrongTarget(cell, node)));
        return FenceFailure.of(failures.without(Verdict.Cause.WATCHDOG_TIMES_OUT).without(Verdict.Cause.NO_ADDRESS))
                .or(() -> way.cells().stream().filter(cell -> cell.verdict().has(Verdict.Cause.NO_ADDRESS)).findFirst()
                        .map(cell -> FenceFailure.of(Kind.NO_ADDRESS, cell.device())));
    }

    private Verdict withoutWrongTarget(FencingMatrix.Cell cell, Node node) {
        return cell.verdict().isPossible() ? cell.verdict()
                : fencing.device(cell.device()).flatMap(device -> paths.wrongTarget(device, node))
                        .map(reason -> cell.verdict().without(reason.cause())).orElse(cell.verdict());
    }

    private Use use(String name, Node target) {
        Optional<FenceDevice> device = fencing.device(name);
        if (device.isEmpty()) {
            boolean watchdog = name.equals(Fencing.WATCHDOG);
            return new Use(name, watchdog ? List.of() : List.of(new Need(_ -> false, FenceFailure.of(Kind.NO_SUCH_DEVICE, name))),
                    Set.of(), List.of());
        }
        Set<Node> executors = device.get().agent() == FenceAgent.WATCHDOG ? Set.of() : new LinkedHashSet<>(paths.executors(device.get()));
        return new Use(name, needs(device.get(), target), executors, routes.of(device.get(), target));
    }

    private List<Need> needs(FenceDevice device, Node target) {
        List<Need> needs = new ArrayList<>();
        needs.add(works(device.primitive().id(), Kind.DEVICE_FAILED, device.name()));
        Optional<Primitive.Wiring> own = facts.fenceWiring().of(device);
        own.flatMap(Primitive.Wiring::power).ifPresent(power -> needs.add(works(power, Kind.DEVICE_POWER, device.name(), name(power))));
        own.flatMap(Primitive.Wiring::unit).ifPresent(unit -> needs.add(works(unit, Kind.UNIT_DEAD, name(unit), device.name())));
        Platform.of(device.behaviour()).ifPresent(cloud -> {
            Part api = cloud.api();
            needs.add(new Need(outage -> outage.works(api), FenceFailure.of(Kind.CLOUD_API_DOWN, device.name(), cloud.title())));
        });
        unit(device, target).ifPresent(needs::add);
        return List.copyOf(needs);
    }

    private Optional<Need> unit(FenceDevice device, Node target) {
        return switch (device.agent()) {
            case CONTROLLER -> facts.fenceWiring().controlledHost(device, target)
                    .map(host -> new Need(outage -> outage.isControllerUp(host), FenceFailure.of(Kind.CONTROLLER_DEAD, host.name())));
            case OUTLET -> facts.fenceWiring().pdu(device).map(Pdu::id).map(pdu -> works(pdu, Kind.PDU_DEAD, name(pdu)));
            case HYPERVISOR -> paths.neededHost(device, target).map(host -> device.behaviour().is(AgentTrait.ONE_HYPERVISOR)
                    ? works(host, Kind.HYPERVISOR_DEAD, name(host)) : works(host, Kind.HOST_OF_VM_DEAD, device.name(), name(host)))
                    .or(() -> unknownHost(device, target));
            case SBD -> Optional.of(new Need(_ -> sbd.disks().isUnknown() || sbd.disks().value().isPresent(),
                    FenceFailure.of(Kind.DISKS_LOST)));
            case CHASSIS, FABRIC, WATCHDOG, PRETENCE, OTHER -> Optional.empty();
            case KDUMP -> Optional.of(new Need(_ -> false, FenceFailure.of(Kind.NO_CRASH, device.name(), target.name())));
            case SOFTWARE -> Optional.of(new Need(outage -> outage.works(target), FenceFailure.of(Kind.SYSTEM_DEAD, target.name())));
        };
    }

    /// A VM without a host that is down together with a possible hypervisor may have run there. Stating its host must not be worse.
    private Optional<Need> unknownHost(FenceDevice device, Node target) {
        Optional<VirtualMachine> vm = topology.find(target.machine(), VirtualMachine.class).filter(_ -> FencePaths.needsHost(device));
        return vm.map(machine -> {
            List<ElementId> hosts = topology.all(Host.class).map(Host::id).filter(host -> facts.nodes().on(host).isEmpty()).toList();
            return new Need(outage -> outage.works(machine.id()) || hosts.stream().allMatch(outage::works),
                    FenceFailure.of(Kind.HOST_OF_VM_UNKNOWN, device.name(), machine.name()));
        });
    }

    private Need works(ElementId id, Kind otherwise, String... names) {
        return new Need(outage -> outage.works(id), FenceFailure.of(otherwise, names));
    }

    private String name(ElementId id) {
        return topology.find(id).map(org.quorate.model.Element::name).orElse(id.value());
    }

    /// The SBD disks to which a running node has no path.
    public List<String> lostDisks(Node node, Outage outage) {
        return routes.lostDisks(node, outage, placement);
    }

    /// Whether every running cluster node [keeps up][#keepsUp(Node, Outage)].
    public boolean keepsUp(Outage outage) {
        return facts.nodes().clusterNodes().stream().filter(outage::works).allMatch(node -> keepsUp(node, outage));
    }

    /// Whether a node reads enough of the SBD disks to stay up: of two disks one is enough, of three two; disks of which nothing is known work.
    ///
    /// Source: ClusterLabs/sbd src/sbd-inquisitor.c (`quorum_read`)
    public boolean keepsUp(Node node, Outage outage) {
        List<String> disks = sbd.disks().value().orElse(List.of());
        long working = disks.size() - lostDisks(node, outage).size();
        return disks.isEmpty() || (disks.size() > 2 ? working > disks.size() / 2 : working > 0);
    }

    /// The shared storage that an SBD disk is on; empty: not known.
    public Optional<ElementId> storage(String disk) {
        return SharedVolume.in(topology).stream().filter(volume -> volume.holds(disk)).map(volume -> volume.copies().getFirst())
                .findFirst();
    }

    /// See [FencingMatrix.ByDevice#unordered()].
    public List<String> unordered(Node node) {
        return paths.row(node).unordered();
    }
}
