package org.quorate.analysis.fencing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.hardware.Power;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.analysis.work.Lazy;
import org.quorate.fencing.FenceEndpoint;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// The units behind fence devices: which PDU it is, and what it cuts.
public final class FenceWiring {

    private final Topology topology;
    private final Nodes nodes;
    /// By their names in lower case.
    private final Lazy<Map<String, List<Machine>>> machinesByName;
    private final Power power;
    private final Lazy<Map<Optional<String>, List<Host>>> hostsByBmc;
    private final Map<String, Pdu> pdusByAddress = new HashMap<>();
    private final Map<String, Primitive.Wiring> wiringByAddress = new HashMap<>();
    private final Lazy<Map<ElementId, List<Host>>> hostsBySource = new Lazy<>(this::indexHosts);
    /// For each address of a fence device, the BMCs and the network ports that devices select there.
    private final Map<String, Set<List<String>>> bmcsByAddress = new HashMap<>();
    private final Map<String, Set<Optional<String>>> portsByAddress = new HashMap<>();

    public FenceWiring(Topology topology, Nodes nodes) {
        this.topology = topology;
        this.nodes = nodes;
        machinesByName = new Lazy<>(
                () -> topology.all(Machine.class).collect(Collectors.groupingBy(machine -> machine.name().toLowerCase(Locale.ROOT))));
        power = new Power(topology);
        hostsByBmc = new Lazy<>(() -> topology.all(Host.class)
                .collect(Collectors.groupingBy(host -> host.controller().flatMap(ManagementController::address))));
        topology.all(Pdu.class).forEach(pdu -> pdu.address().ifPresent(address -> pdusByAddress.putIfAbsent(address, pdu)));
        topology.fenceDevices().forEach(device -> FenceDevice.addressOf(device).ifPresent(address -> {
            bmcsByAddress.computeIfAbsent(address, _ -> new HashSet<>()).add(FenceEndpoint.bmcSelector(device));
            portsByAddress.computeIfAbsent(address, _ -> new HashSet<>()).add(FenceEndpoint.port(device));
            device.wiring().ifPresent(wiring -> wiringByAddress.putIfAbsent(address, wiring));
        }));
    }

    private Map<ElementId, List<Host>> indexHosts() {
        Map<ElementId, List<Host>> hosts = new HashMap<>();
        topology.all(Host.class).forEach(host -> host.supplies().stream().flatMap(supply -> supply.source().stream()).distinct()
                .forEach(source -> hosts.computeIfAbsent(source, _ -> new ArrayList<>()).add(host)));
        return hosts;
    }

    /// The address of a device, unless several BMCs or PDUs share it.
    public Optional<String> identifyingAddress(FenceDevice device) {
        Map<String, ? extends Set<?>> units = device.agent() == FenceAgent.CONTROLLER ? bmcsByAddress : portsByAddress;
        return device.address().filter(address -> !units.containsKey(address) || units.get(address).size() == 1);
    }

    /// The wiring that a device states, or else that of another device for the same hardware. If several others disagree, the first
    /// counts: the device then fails together with that one, whereas an unknown wiring would pass for redundancy.
    public Optional<Primitive.Wiring> of(FenceDevice device) {
        return device.primitive().wiring().or(() -> identifyingAddress(device).map(wiringByAddress::get));
    }

    public Power power() {
        return power;
    }

    /// The address of the management controller of a node's host.
    public Optional<String> controllerAddress(Node node) {
        return topology.find(node.machine(), Host.class).flatMap(Host::controller).flatMap(ManagementController::address);
    }

    /// The PDU that a device switches: the one with its address, or else the one it is wired to. Wiring decides between PDUs that share
    /// an address.
    public Optional<Pdu> pdu(FenceDevice device) {
        Optional<Pdu> wired = topology.find(of(device).flatMap(Primitive.Wiring::unit), Pdu.class);
        return wired.filter(pdu -> pdu.address().isEmpty() || pdu.address().equals(device.address()))
                .or(() -> identifyingAddress(device).map(pdusByAddress::get)).or(() -> wired);
    }

    /// The power supplies of a node's host that a device cuts: those on its PDU, and on the mapped outlets where both are known.
    public List<PowerSupply> cut(FenceDevice device, Node node, Host host) {
        return cut(device, node.name(), host);
    }

    /// @param name what the device is asked for
    private List<PowerSupply> cut(FenceDevice device, String name, Host host) {
        return cut(pdu(device).map(Pdu::id), outlets(device, name), host);
    }

    /// Returns the outlets of the host map, or else those of a fixed plug.
    public List<String> outlets(FenceDevice device, String name) {
        return device.agent() != FenceAgent.OUTLET || !device.ports(name).isEmpty() || device.receivesNameOf(name) ? device.ports(name)
                : FencePlug.handed(device, name).stream().map(String::strip).filter(plug -> plug.matches("\\d+")).toList();
    }

    private static List<PowerSupply> cut(Optional<ElementId> pdu, List<String> ports, Host host) {
        return host.supplies().stream().filter(supply -> pdu.isPresent() && supply.source().equals(pdu))
                .filter(supply -> ports.isEmpty() || supply.outlet().isEmpty() || ports.contains(supply.outlet().get())).toList();
    }

    /// The host that a device switches off when it is asked for a name, which need not be a node's: the one whose management controller has the
    /// device's address, or whose power supplies are on the mapped outlets. Empty: not known.
    public Optional<Host> behind(FenceDevice device, String name) {
        Optional<String> address = identifyingAddress(device);
        Optional<ElementId> pdu = pdu(device).map(Pdu::id);
        List<String> ports = outlets(device, name);
        Stream<Host> candidates = device.agent() == FenceAgent.CONTROLLER ? hostsByBmc.get().getOrDefault(address, List.of()).stream()
                : pdu.map(id -> hostsBySource.get().get(id)).orElse(List.of()).stream();
        List<Host> hosts = candidates.filter(host -> switch (device.agent()) {
            case CONTROLLER -> address.isPresent();
            case OUTLET -> !ports.isEmpty() && cut(pdu, ports, host).stream().anyMatch(supply -> supply.outlet().isPresent());
            case CHASSIS, HYPERVISOR, FABRIC, SBD, WATCHDOG, KDUMP, SOFTWARE, PRETENCE, OTHER -> false;
        }).toList();
        return hosts.size() == 1 ? Optional.of(hosts.getFirst()) : Optional.empty();
    }

    /// Returns the host whose BMC a device calls to fence a node: the one with its address, or else the node's own.
    public Optional<Host> controlledHost(FenceDevice device, Node node) {
        return behind(device, node.name()).or(() -> topology.find(node.machine(), Host.class));
    }

    /// Returns the machine that a device powers off to fence a node, if an address, an outlet or the name in its plug shows it.
    public Optional<Machine> stoppedMachine(FenceDevice device, Node node) {
        return switch (device.agent()) {
            case CONTROLLER, OUTLET -> behind(device, node.name()).map(Machine.class::cast);
            case HYPERVISOR -> namedByPlug(device, node, VirtualMachine.class);
            case CHASSIS -> namedByPlug(device, node, Host.class);
            case FABRIC, SBD, WATCHDOG, KDUMP, SOFTWARE, PRETENCE, OTHER -> Optional.empty();
        };
    }

    private Optional<Machine> namedByPlug(FenceDevice device, Node node, Class<? extends Machine> kind) {
        return onlyPlug(device, node).stream()
                .flatMap(plug -> machinesByName.get().getOrDefault(plug.toLowerCase(Locale.ROOT), List.of()).stream())
                .filter(kind::isInstance).findFirst();
    }

    /// Returns the other node whose name a device receives to fence a node, unless that is also the name of the node's own machine.
    public Optional<Node> otherNodeAsPlug(FenceDevice device, Node node) {
        boolean takesNames = device.agent() == FenceAgent.HYPERVISOR || device.agent() == FenceAgent.CHASSIS
                || device.agent() == FenceAgent.SBD;
        return onlyPlug(device, node).filter(_ -> takesNames && stoppedMachine(device, node).isEmpty()).flatMap(nodes::find)
                .filter(other -> !other.equals(node));
    }

    private static Optional<String> onlyPlug(FenceDevice device, Node node) {
        List<String> plugs = FencePlug.handed(device, node.name());
        return plugs.size() == 1 ? Optional.of(plugs.getFirst().strip()) : Optional.empty();
    }

    /// Whether an address or an outlet says that a device does not switch off a host when it is asked for a name.
    public boolean misses(FenceDevice device, String name, Host host) {
        return switch (device.agent()) {
            case CONTROLLER -> behind(device, name).map(other -> !other.equals(host)).orElseGet(() -> host.controller()
                    .flatMap(ManagementController::address).filter(own -> areDifferent(own, device.address().orElse(own))).isPresent());
            case OUTLET -> pdu(device).isPresent() && Power.isKnown(host) && cut(device, name, host).isEmpty();
            case CHASSIS, HYPERVISOR, FABRIC, SBD, WATCHDOG, KDUMP, SOFTWARE, PRETENCE, OTHER -> false;
        };
    }

    /// A name and an address may mean the same controller; two IPv4 addresses do not.
    private static boolean areDifferent(String one, String other) {
        return !one.equals(other) && IpAddress.parseV4(one).isPresent() && IpAddress.parseV4(other).isPresent();
    }

    /// How the unit that fences a node is connected: as the device says, else like the PDU, else like the management
    /// controller of the node's host. Empty: not known.
    public Optional<Port> port(FenceDevice device, Node node) {
        return of(device).flatMap(Primitive.Wiring::port).or(() -> switch (device.agent()) {
            case OUTLET -> pdu(device).flatMap(Pdu::port);
            case CONTROLLER -> topology.find(node.machine(), Host.class).flatMap(Host::bmcPort);
            case CHASSIS, HYPERVISOR, FABRIC, SBD, WATCHDOG, KDUMP, SOFTWARE, PRETENCE, OTHER -> unitPort(device);
        });
    }

    private Optional<Port> unitPort(FenceDevice device) {
        return topology.find(of(device).flatMap(Primitive.Wiring::unit), Machine.class)
                .flatMap(machine -> machine.ports().stream().findFirst());
    }
}
