package org.quorate.analysis.fencing.availability;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Locations;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceLogin;
import org.quorate.analysis.fencing.FencePlug;
import org.quorate.analysis.fencing.FenceTimeouts;
import org.quorate.analysis.fencing.FenceValues;
import org.quorate.analysis.fencing.FenceWiring;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.hardware.Power;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Routes;
import org.quorate.analysis.values.TimedStep;
import org.quorate.model.ClusterPart;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;

/// Whether a fence device can do its work on a node: its configuration, who executes it, what powers and connects it.
///
/// Source: Pacemaker Explained, "Fence Devices" and "Fencing Topologies"; daemons/fenced/fenced_commands.c
public final class FencePaths {

    private final Facts facts;
    private final FenceRoutes routes;
    private final Map<Node, FencingMatrix.ByDevice> rows = new ConcurrentHashMap<>();
    private final Map<String, List<Node>> executors = new ConcurrentHashMap<>();
    private final Map<String, Optional<String>> refusals = new ConcurrentHashMap<>();
    private final Topology topology;
    private final Fencing fencing;
    private final Locations locations;
    private final FenceTimeouts timeouts;
    private final FenceWiring wiring;
    private final SharedFencePath sharedPath;
    private final WatchdogWait wait;

    private FencePaths(Facts facts) {
        this.facts = facts;
        wait = new WatchdogWait(facts);
        topology = facts.topology();
        fencing = facts.fencing();
        locations = facts.locations();
        timeouts = facts.fenceTimeouts();
        routes = new FenceRoutes(facts);
        wiring = facts.fenceWiring();
        sharedPath = new SharedFencePath(facts, routes);
    }

    public static FencePaths of(Facts facts) {
        return facts.keep(FencePaths.class, () -> new FencePaths(facts));
    }

    /// Rows are computed on demand, because the trial of a fix asks for few nodes.
    FencingMatrix.ByDevice row(Node node) {
        return kept(rows, node, () -> FencingMatrix.rowOf(node, fencing, this));
    }

    /// Holds no lock during the computation, which waits for other facts.
    private static <K, V> V kept(Map<K, V> cache, K key, Supplier<V> computation) {
        V value = cache.get(key);
        if (value == null) {
            value = computation.get();
            cache.putIfAbsent(key, value);
        }
        return value;
    }

    FenceRoutes routes() {
        return routes;
    }

    /// The switches and site links (or networks of which no switch is known) that the path to a device has in common with every cluster
    /// link of the node. Empty: nothing in common, or not known.
    public Set<ElementId> sharedWithAllLinks(FenceDevice device, Node node) {
        return sharedPath.parts(device, node);
    }

    /// The SBD disks that are known and that a node's machine does not see.
    public List<String> disksHiddenFrom(Node node) {
        return routes.disksHiddenFrom(node);
    }

    /// The cluster nodes that may execute a device: those that constraints do not keep it off. Where it runs, or has failed, does not matter.
    ///
    /// Source: daemons/fenced/fenced_scheduler.c (`register_if_fencing_device`), lib/pengine/status.c (`pcmk_sched_location_only`)
    public List<Node> executors(FenceDevice device) {
        return kept(executors, device.name(), () -> locations.allowedClusterNodes(device.primitive()));
    }

    /// @param name of a device as a level gives it, or [Fencing#WATCHDOG]
    Verdict verdict(String name, Node node) {
        return fencing.device(name).map(device -> verdict(device, node))
                .orElseGet(() -> Fencing.WATCHDOG.equals(name) && fencing.isByWatchdog()
                ? awaitedWatchdog(node) : Verdict.of(Cause.NO_SUCH_DEVICE, "fence device " + name + " does not exist"));
    }

    private Verdict verdict(FenceDevice device, Node node) {
        return Verdict.all(Stream.of(configuration(device, node), plug(device, node), key(device, node), execution(device, node),
                slow(device, node), byKind(device, node), address(device), path(device, node)));
    }

    private Verdict path(FenceDevice device, Node node) {
        if (!Routes.of(facts).mayBeCutWithoutFailure()
                && routes.destinations(device, node).allMatch(each -> each.host().isEmpty() && each.resource().isEmpty())) {
            return Verdict.WORKS;
        }
        List<Node> others = executors(device).stream().filter(each -> !each.equals(node) && routes.healthy().works(each)).toList();
        return routes.failure(device, node, others, routes.healthy(), Optional.empty()).map(cut -> Verdict.of(Cause.NO_PATH, cut.text()))
                .orElseGet(() -> Verdict.all(Stream.of(resources(device, node), targetHost(device, node, others))));
    }

    private Verdict resources(FenceDevice device, Node node) {
        return Verdict.all(neededResources(device, node).stream()
                .map(each -> Verdict.of(Cause.NEEDS_RESOURCE, each.name() + " is running")));
    }

    /// The managed VMs and floating IP addresses without which a device cannot fence a node.
    public List<Primitive> neededResources(FenceDevice device, Node node) {
        return executors(device).stream().filter(each -> !each.equals(node)).findFirst()
                .map(executor -> routes.neededResources(device, node, executor)).orElse(List.of());
    }

    /// Agents that always depend on the host have their own causes.
    private Verdict targetHost(FenceDevice device, Node node, List<Node> executors) {
        Optional<ElementId> host = Endpoints.of(facts).of(node).host();
        if (host.isEmpty() || executors.isEmpty() || device.agent().isLastResort() || device.behaviour().is(AgentTrait.ONE_HYPERVISOR)
                || routes.destinations(device, node).noneMatch(each -> each.host().equals(host))) {
            return Verdict.WORKS;
        }
        Outage outage = FaultTree.of(facts).outage(Part.of(host.get()));
        return routes.failure(device, node, executors.stream().filter(outage::works).toList(), outage, Optional.empty())
                .map(_ -> Verdict.of(Cause.NEEDS_TARGET_HOST, "host " + nameOf(host.get()) + " is up")).orElse(Verdict.WORKS);
    }

    private boolean isNetworkKnown(FenceDevice device, Node node) {
        return routes.of(device, node).getFirst().destinations().stream().anyMatch(each -> !each.attachments().isEmpty());
    }

    private Verdict address(FenceDevice device) {
        boolean isMissing = device.address().isEmpty() && !topology.cluster().unknown().contains(ClusterPart.PARAMETERS)
                && FenceLogin.lacking(device).contains(FenceLogin.ADDRESS);
        return isMissing ? Verdict.of(Cause.NO_ADDRESS, device.name() + " has no address") : Verdict.WORKS;
    }

    /// Whether another node calls a device to fence a node, with whatever result.
    boolean isCalled(String name, Node node) {
        return fencing.device(name).filter(device -> device.enabled() && device.reach(node.name()) != FenceDevice.Reach.NO
                && execution(device, node).isPossible()).isPresent();
    }

    private Verdict plug(FenceDevice device, Node node) {
        if (fencing.withMisreadPort(device).contains(node.name())) {
            return Verdict.of(Cause.WRONG_PLUG, "Pacemaker %s misreads the port of %s in the host map of %s"
                    .formatted(facts.version(), node.name(), device.name()));
        }
        return FencePlug.missed(device, node.name()).filter(_ -> device.reach(node.name()) != FenceDevice.Reach.NO)
                .map(plug -> Verdict.of(Cause.WRONG_PLUG, "%s can identify %s only by %s"
                        .formatted(device.name(), node.name(), plug.words())))
                .orElse(Verdict.WORKS);
    }

    /// The node that takes a key away keeps its own registration with it, and the agent fails when it finds the key still there.
    ///
    /// Source: fence-agents agents/mpath and agents/scsi (`set_status`)
    private Verdict key(FenceDevice device, Node node) {
        return device.key().filter(key -> fencing.devices().stream().filter(each -> each.key().equals(Optional.of(key)))
                        .flatMap(each -> each.targets().stream()).anyMatch(other -> !other.equalsIgnoreCase(node.name())))
                .filter(_ -> device.reach(node.name()) == FenceDevice.Reach.YES)
                .map(key -> Verdict.of(Cause.WRONG_VALUE, "%s cannot remove key %s from %s without affecting other nodes"
                        .formatted(device.name(), key, node.name())))
                .orElse(Verdict.WORKS);
    }

    static Verdict disabled(FenceDevice device) {
        return Verdict.of(Cause.DEVICE_DISABLED, device.name() + " is disabled");
    }

    private Verdict configuration(FenceDevice device, Node node) {
        if (!device.enabled()) {
            return disabled(device);
        }
        Optional<String> ignored = fencing.ignored(device);
        if (ignored.isPresent()) {
            return Verdict.of(Cause.DEVICE_IGNORED, ignored.get());
        }
        Optional<String> refused = kept(refusals, device.name(),
                () -> FenceValues.refused(timeouts, device).map(FenceValues.Refusal::text).findFirst());
        if (refused.isPresent()) {
            return Verdict.of(Cause.WRONG_VALUE, refused.get());
        }
        if (device.behaviour().is(AgentTrait.ALWAYS_FAILS)) {
            return Verdict.of(Cause.WRONG_VALUE, device.name() + " is set to fail");
        }
        return switch (device.reach(node.name())) {
            case YES -> Verdict.WORKS;
            case NO -> Verdict.of(Cause.NOT_A_TARGET, device.name() + " does not target " + node.name());
            case TAKEN_FOR -> takenFor(device, node);
            case UNKNOWN ->
                    device.isUnknownFor(node) ? Verdict.of(Cause.TARGETS_UNKNOWN, "the targets of " + device.name()) : Verdict.WORKS;
        };
    }

    private Verdict takenFor(FenceDevice device, Node node) {
        return isBehind(device, node) ? Verdict.WORKS
                : Verdict.of(Cause.OTHER_MACHINE, device.name() + " always powers off the same host, whichever node must be fenced");
    }

    /// Returns why a BMC or PDU switches something else than the host of a node, and reports success. A BMC address that no host has
    /// is taken to fail, and so is a PDU that receives no outlet.
    public Optional<Verdict.Reason> wrongTarget(FenceDevice device, Node node) {
        Verdict verdict = switch (device.agent()) {
            case CONTROLLER -> {
                Verdict byAddress = target(device, node);
                if (byAddress.isPossible()) {
                    yield device.reach(node.name()) == FenceDevice.Reach.TAKEN_FOR ? takenFor(device, node) : Verdict.WORKS;
                }
                yield wiring.behind(device, node.name()).isPresent() ? byAddress : Verdict.WORKS;
            }
            case OUTLET -> wiring.outlets(device, node.name()).isEmpty() ? Verdict.WORKS : target(device, node);
            case CHASSIS, HYPERVISOR, FABRIC, SBD, WATCHDOG, KDUMP, SOFTWARE, PRETENCE, OTHER -> Verdict.WORKS;
        };
        return verdict.reasons().stream().filter(reason -> reason.cause().kind() == Verdict.Kind.IMPOSSIBLE).findFirst();
    }

    /// Whether a device is the management controller of a node's host.
    public boolean isBehind(FenceDevice device, Node node) {
        return wiring.identifyingAddress(device).isPresent() && wiring.controllerAddress(node).equals(device.address());
    }

    private Verdict execution(FenceDevice device, Node node) {
        List<Node> executors = executors(device);
        if (executors.isEmpty()) {
            return Verdict.of(Cause.NO_EXECUTOR, device.name() + " has no eligible node");
        }
        return executors.stream().allMatch(node::equals)
                ? Verdict.of(Cause.ONLY_TARGET_EXECUTES, device.name() + " can run only on its own target, " + node.name()) : Verdict.WORKS;
    }

    private Verdict byKind(FenceDevice device, Node node) {
        return switch (device.agent()) {
            case CONTROLLER -> physical(node).map(host -> Verdict.all(Stream.of(controller(device, node, host), controllerPower(host), network(device, node))))
                    .orElseGet(() -> notOnHost(device, node));
            case OUTLET -> physical(node).map(host -> Verdict.all(Stream.of(outlet(device, node, host), network(device, node))))
                    .orElseGet(() -> notOnHost(device, node));
            case HYPERVISOR -> hypervisor(device, node);
            case FABRIC -> device.behaviour().is(AgentTrait.RESERVATION) && !node.isClusterNode()
                    ? Verdict.of(Cause.FABRIC_ON_REMOTE, device.name() + " must unfence " + node.name()
                            + " on the node itself, but remote nodes cannot execute fence agents")
                    : network(device, node);
            case SBD -> fencing.lacksSbd() ? Verdict.of(Cause.NO_SBD, "sbd is not running on the cluster nodes")
                    : Verdict.all(Stream.of(disks(node), watchdog(node)));
            case WATCHDOG -> awaitedWatchdog(node);
            case KDUMP -> Verdict.of(Cause.NEEDS_SYSTEM, node.name() + " is writing a kernel crash dump");
            case SOFTWARE -> Verdict.of(Cause.NEEDS_SYSTEM, "the operating system of " + node.name() + " still responds");
            case PRETENCE -> Verdict.WORKS;
            case CHASSIS, OTHER -> network(device, node);
        };
    }

    private Optional<Host> physical(Node node) {
        return topology.find(node.machine(), Host.class);
    }

    private Verdict notOnHost(FenceDevice device, Node node) {
        return topology.find(node.machine(), VirtualMachine.class).isPresent()
                ? Verdict.of(Cause.WRONG_MACHINE, device.name() + " can control " + node.name() + ", which is a virtual machine")
                : Verdict.of(Cause.POWER_UNKNOWN, "the host of " + node.name());
    }

    /// Whether a device switches off a node's own host, as far as addresses and outlets say.
    public Verdict target(FenceDevice device, Node node) {
        return topology.find(node.machine(), Host.class).map(host -> switch (device.agent()) {
            case CONTROLLER -> controller(device, node, host);
            case OUTLET -> outlet(device, node, host);
            case CHASSIS, HYPERVISOR, FABRIC, SBD, WATCHDOG, KDUMP, SOFTWARE, PRETENCE, OTHER -> Verdict.WORKS;
        }).orElse(Verdict.WORKS);
    }

    private Verdict controller(FenceDevice device, Node node, Host host) {
        if (!wiring.misses(device, node.name(), host)) {
            return Verdict.WORKS;
        }
        String address = device.address().orElseThrow();
        return Verdict.of(Cause.OTHER_MACHINE, wiring.behind(device, node.name())
                .map(other -> "%s is the BMC of %s".formatted(address, other.name()))
                .orElseGet(() -> "the BMC of %s has the address %s, not %s".formatted(host.name(),
                        host.controller().flatMap(ManagementController::address).orElseThrow(), address)));
    }

    private Verdict controllerPower(Host host) {
        Power power = wiring.power();
        Set<ElementId> own = power.ofController(host);
        Set<ElementId> ofHost = power.of(host);
        if (own.isEmpty() || ofHost.isEmpty()) {
            return Verdict.of(Cause.POWER_UNKNOWN, "the power source of " + host.name() + " and its BMC");
        }
        Optional<ElementId> shared = power.soleSource(host).filter(own::contains).filter(_ -> own.size() == 1);
        return shared.map(source -> Verdict.of(Cause.CONTROLLER_POWER,
                nameOf(source) + " has power (the only source for " + host.name() + " and its BMC)")).orElse(Verdict.WORKS);
    }

    private Verdict outlet(FenceDevice device, Node node, Host host) {
        Optional<Pdu> pdu = wiring.pdu(device);
        if (pdu.isEmpty() || !Power.isKnown(host)) {
            return Verdict.of(Cause.POWER_UNKNOWN, pdu.isEmpty() ? "the PDU that " + device.name() + " controls" : "the power source of "
                    + host.name());
        }
        if (wiring.cut(device, node, host).isEmpty()) {
            return Verdict.of(Cause.WRONG_OUTLET, wrongOutlet(device, node, host, pdu.get()));
        }
        return wiring.power().soleSource(host).map(source -> Verdict.of(Cause.UNIT_POWER,
                nameOf(source) + " has power (the only source for " + host.name() + " and " + pdu.get().name() + ")"))
                        .orElse(Verdict.WORKS);
    }

    private String wrongOutlet(FenceDevice device, Node node, Host host, Pdu pdu) {
        List<String> outlets = host.supplies().stream().filter(supply -> supply.source().equals(Optional.of(pdu.id())))
                .flatMap(supply -> supply.outlet().stream()).toList();
        return outlets.isEmpty() ? pdu.name() + " feeds no power supply of " + host.name()
                : device.name() + " switches outlet " + String.join(", ", wiring.outlets(device, node.name())) + " for "
                        + node.name() + ", but "
                        + host.name() + " is connected to outlet " + String.join(", ", outlets) + " of " + pdu.name();
    }

    private Verdict hypervisor(FenceDevice device, Node node) {
        Optional<VirtualMachine> vm = topology.find(node.machine(), VirtualMachine.class);
        if (topology.find(node.machine(), Host.class).isPresent()) {
            return Verdict.of(Cause.WRONG_MACHINE,
                    node.name() + " is a virtual machine on the platform that " + device.name() + " controls");
        }
        Optional<Platform> cloud = Platform.of(device.behaviour());
        if (cloud.isPresent() && vm.filter(VirtualMachine::isInZone).isPresent()) {
            return Verdict.all(Stream.of(Verdict.of(Cause.NEEDS_CLOUD_API, "the %s API responds".formatted(cloud.get().title())),
                    isNetworkKnown(device, node) ? network(device, node) : Verdict.WORKS));
        }
        if (!device.behaviour().is(AgentTrait.ONE_HYPERVISOR)) {
            Optional<Verdict> host =
                    neededHost(device, node).map(each -> Verdict.of(Cause.NEEDS_TARGET_HOST, "host " + nameOf(each) + " is up"));
            return Verdict.all(Stream.concat(host.stream(), Stream.of(network(device, node))));
        }
        return Verdict.of(Cause.NEEDS_HYPERVISOR, vm.flatMap(VirtualMachine::host).map(this::nameOf)
                .orElse("the hypervisor of " + node.name())
                + " is up and runs " + node.name());
    }

    /// Returns the host that must be up for a hypervisor agent to fence a node. A management server passes the request to that host, and
    /// does not report a VM as off after it has lost the host. Public clouds are assumed to do so.
    ///
    /// Source: vSphere API, `VirtualMachineConnectionState`; fence-agents agents/vmware_rest, rhevm, pve and openstack (`get_power_status`)
    Optional<ElementId> neededHost(FenceDevice device, Node node) {
        Optional<ElementId> vm = wiring.stoppedMachine(device, node).map(Machine::id).or(node::machine);
        return topology.find(vm, VirtualMachine.class).flatMap(VirtualMachine::host).filter(_ -> needsHost(device));
    }

    static boolean needsHost(FenceDevice device) {
        return Platform.of(device.behaviour()).filter(cloud -> cloud != Platform.OPENSTACK).isEmpty();
    }

    private Verdict slow(FenceDevice device, Node node) {
        TimedStep step = timeouts.times(device, node.name()).step();
        return step.timesOut() ? Verdict.of(Cause.TIMES_OUT, device.name() + " " + step.comparison()) : Verdict.WORKS;
    }

    private Verdict disks(Node node) {
        List<String> hidden = disksHiddenFrom(node);
        return hidden.isEmpty() ? Verdict.WORKS
                : Verdict.of(Cause.DISK_OUT_OF_SIGHT, node.name() + " cannot access SBD disk " + String.join(", ", hidden));
    }

    private Verdict awaitedWatchdog(Node node) {
        Verdict reset = !facts.sbd().isBlindOn(node) ? Verdict.WORKS
                : Verdict.of(Cause.NEEDS_NODE_DOWN, node.name() + " is down or hangs, not just unreachable");
        return Verdict.all(Stream.concat(Stream.of(reset, watchdog(node)),
                wait.failure(node).stream().map(failure -> Verdict.of(Cause.WATCHDOG_TIMES_OUT, failure.text()))));
    }

    private Verdict watchdog(Node node) {
        if (!node.isClusterNode()) {
            return Verdict.of(Cause.NEEDS_SBD_THERE, "sbd and a watchdog run on " + node.name());
        }
        boolean virtual = topology.find(node.machine(), VirtualMachine.class).isPresent();
        boolean told = topology.cluster().sbd().filter(sbd -> sbd.options().containsKey("SBD_WATCHDOG_DEV")).isPresent();
        return virtual || told || topology.find(node.machine(), Host.class).flatMap(Host::watchdog).isPresent() ? Verdict.WORKS
                : Verdict.of(Cause.WATCHDOG_UNKNOWN, "the watchdog of " + node.name());
    }

    private Verdict network(FenceDevice device, Node node) {
        if (!isNetworkKnown(device, node)) {
            return Verdict.of(Cause.NETWORK_UNKNOWN, "the network of " + device.name());
        }
        List<String> shared = sharedWithAllLinks(device, node).stream().map(this::nameOf).toList();
        String user = node.isClusterNode() ? "all corosync links" : "the remote connection";
        return shared.isEmpty() ? Verdict.WORKS
                : Verdict.of(Cause.CLUSTER_NETWORK, String.join(" and ", shared) + Count.form(shared.size(), " is", " are")
                        + " up (also used by " + user + " of " + node.name() + ")");
    }

    /// What the devices of one try do together: one of them has to switch something off, and outlets must take every supply of the host.
    Stream<Verdict> together(List<String> names, Node node) {
        if (names.isEmpty()) {
            return Stream.of(Verdict.of(Cause.NO_SUCH_DEVICE, "the fencing level has no device"));
        }
        if (fencing.isPretence(names)) {
            return Stream.of(Verdict.of(Cause.PRETENCE, "%s is already down (%s %s success without fencing)"
                    .formatted(node.name(), String.join(" and ", names), Count.form(names.size(), "reports", "report"))));
        }
        List<FenceDevice> devices = names.stream().flatMap(name -> fencing.device(name).stream()).toList();
        boolean outletsOnly = !devices.isEmpty() && devices.stream().allMatch(device -> device.agent() == FenceAgent.OUTLET);
        return leftPowered(devices, node).filter(_ -> outletsOnly).map(reason -> new Verdict(List.of(reason))).stream();
    }

    /// Whether devices that switch outlets, used together, take every power supply of a node's host. False when not known.
    public boolean cutsAllPower(List<String> names, Node node) {
        Optional<Host> host = topology.find(node.machine(), Host.class).filter(Power::isKnown);
        return host.isPresent() && leftOn(names.stream().flatMap(name -> fencing.device(name).stream()).toList(), node,
                host.get()).isEmpty();
    }

    private List<PowerSupply> leftOn(List<FenceDevice> devices, Node node, Host host) {
        List<PowerSupply> left = new ArrayList<>(host.supplies());
        devices.forEach(device -> left.removeAll(wiring.cut(device, node, host)));
        return left;
    }

    /// Returns why the host of a node keeps running, if devices that switch outlets are known to cut only some of its power supplies.
    public Optional<Verdict.Reason> leftPowered(List<FenceDevice> devices, Node node) {
        return physical(node).filter(host -> Power.isKnown(host) && devices.stream().allMatch(device -> wiring.pdu(device).isPresent()))
                .flatMap(host -> leftPowered(devices, node, host));
    }

    private Optional<Verdict.Reason> leftPowered(List<FenceDevice> devices, Node node, Host host) {
        List<PowerSupply> left = leftOn(devices, node, host);
        if (left.isEmpty() || left.size() == host.supplies().size()) {
            return Optional.empty();
        }
        String sources = left.stream().flatMap(supply -> supply.source().stream()).map(this::nameOf).distinct()
                .collect(Collectors.joining(" and "));
        return Optional.of(new Verdict.Reason(Cause.PART_OF_POWER, host.name() + " keeps running on " + sources
                + " after " + devices.stream().map(FenceDevice::name).collect(Collectors.joining(" and ")) + " reported success"));
    }

    private String nameOf(ElementId id) {
        return topology.find(id).map(Element::name).orElse(id.value());
    }
}
