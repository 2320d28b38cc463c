package org.quorate.compose.fencing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.fencing.NodeValues.Outlet;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.fencing.SbdSetup;

/// Reads the levels, settings and values that a design already has.
final class ExistingFencing {

    private final Design design;
    private final Facts facts;
    private final Map<Node, NodeFencing> fencing = new LinkedHashMap<>();
    private final Map<Node, NodeValues> values = new HashMap<>();
    private final Map<String, List<FenceDevice>> pduDevices = new HashMap<>();

    ExistingFencing(Design design, Facts facts) {
        this.design = design;
        this.facts = facts;
        devices(FencingMethod.PDU).forEach(device -> pduDevices.computeIfAbsent(pduName(device), _ -> new ArrayList<>()).add(device));
        facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).forEach(node -> {
            fencing.put(node, NodeFencing.of(node, facts));
            values.put(node, read(node));
        });
    }

    Design design() {
        return design;
    }

    Facts facts() {
        return facts;
    }

    /// Cluster nodes and remote nodes.
    List<Node> nodes() {
        return List.copyOf(fencing.keySet());
    }

    NodeFencing of(Node node) {
        return Objects.requireNonNull(fencing.get(node));
    }

    NodeValues values(Node node) {
        return Objects.requireNonNull(values.get(node));
    }

    Optional<Host> host(Node node) {
        return design.topology().find(node.machine(), Host.class);
    }

    Optional<Pdu> pdu(String name) {
        return design.topology().named(Pdu.class, name);
    }

    List<FenceDevice> pduDevices(String pdu) {
        return pduDevices.getOrDefault(pdu, List.of());
    }

    String pduAddress(String pdu) {
        return pduDevices(pdu).stream().flatMap(device -> device.address().stream()).findFirst()
                .or(() -> pdu(pdu).flatMap(Pdu::address)).orElse("");
    }

    Stream<FenceDevice> devices(FencingMethod method) {
        return facts.fencing().devices().stream().filter(device -> FencingMethod.of(device.behaviour()) == method);
    }

    Stream<FenceDevice> devices(Node node, FencingMethod method) {
        return of(node).devices(method).stream().flatMap(name -> facts.fencing().device(name).stream());
    }

    /// The nodes that a device is tried for.
    List<Node> users(String device) {
        return fencing.keySet().stream().filter(node -> of(node).uses(device)).toList();
    }

    /// The BMC device of a node, even if it is disabled or in no level.
    Optional<FenceDevice> bmcDevice(Node node) {
        return devices(node, FencingMethod.IPMI).findFirst()
                .or(() -> devices(FencingMethod.IPMI).filter(device -> device.targets().equals(Set.of(node.name()))).findFirst());
    }

    /// The methods that some nodes use, in the order of the node that has the most. The watchdog is last.
    List<PlannedLevel> levels(List<Node> nodes) {
        List<FencingMethod> order = new ArrayList<>();
        nodes.stream().map(node -> List.copyOf(of(node).devices().keySet()))
                .sorted(Comparator.comparingInt(methods -> -methods.size())).forEach(methods -> {
                    int next = order.size();
                    for (FencingMethod method : methods.reversed()) {
                        if (!order.contains(method)) {
                            order.add(next, method);
                        }
                        next = order.indexOf(method);
                    }
                });
        return order.stream().sorted(Comparator.comparing(method -> method == FencingMethod.WATCHDOG))
                .map(method -> level(method, nodes)).toList();
    }

    /// The settings that the existing devices of a method share, or the defaults if there are no devices.
    PlannedLevel level(FencingMethod method, List<Node> nodes) {
        if (method.isSbd()) {
            int seconds = SbdSetup.watchdogTimeout(facts, method == FencingMethod.SBD_DISK);
            return new PlannedLevel(method, Map.of(
                    Setting.DISKS, method == FencingMethod.WATCHDOG ? "" : String.join(",", facts.sbd().disks().value().orElse(List.of())),
                    Setting.TIMEOUT, Integer.toString(seconds)));
        }
        List<FenceDevice> own = nodes.stream().flatMap(node -> devices(node, method)).distinct().toList();
        List<FenceDevice> devices = own.isEmpty() ? devices(method).toList() : own;
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            List<Optional<String>> found =
                    devices.stream().map(device -> DeviceSettings.read(device.primitive(), setting)).distinct().toList();
            if (found.size() <= 1) {
                found.stream().findFirst().orElseGet(() -> DeviceSettings.preset(method, setting))
                        .ifPresent(value -> settings.put(setting, value));
            }
        }
        return new PlannedLevel(method, settings);
    }

    private String pduName(FenceDevice device) {
        return facts.fenceWiring().pdu(device).map(Pdu::name).orElse(device.name());
    }

    private NodeValues read(Node node) {
        Optional<Host> host = host(node);
        Optional<FenceDevice> hypervisor = devices(node, FencingMethod.HYPERVISOR).findFirst();
        return new NodeValues(
                bmcDevice(node).flatMap(FenceDevice::address)
                        .or(() -> host.flatMap(Host::controller).flatMap(ManagementController::address)).orElse(""),
                outlets(node),
                hypervisor.flatMap(FenceDevice::address).orElse(""),
                hypervisor.map(device -> ports(device, node).stream().findFirst().orElse(node.name()))
                        .or(() -> design.topology().find(node.machine(), VirtualMachine.class).map(VirtualMachine::name)).orElse(""),
                host.flatMap(Host::watchdog).orElse(SbdSetup.watchdogDevice(design)));
    }

    /// The host's power connections if any is known, otherwise those in the host maps.
    private List<Outlet> outlets(Node node) {
        List<Outlet> mapped = devices(node, FencingMethod.PDU)
                .flatMap(device -> ports(device, node).stream().map(port -> new Outlet(pduName(device), port))).toList();
        List<PowerSupply> supplies = host(node).map(Host::supplies).orElse(List.of());
        List<Outlet> outlets = new ArrayList<>();
        for (PowerSupply supply : supplies) {
            String pdu = design.topology().find(supply.source(), Pdu.class).map(Pdu::name).orElse("");
            outlets.add(new Outlet(pdu, supply.outlet().or(() -> mapped.stream()
                    .filter(outlet -> outlet.pdu().equals(pdu) && !outlets.contains(outlet)).map(Outlet::number).findFirst()).orElse("")));
        }
        return supplies.stream().allMatch(supply -> supply.source().isEmpty()) && mapped.size() >= supplies.size() ? mapped : outlets;
    }

    /// The ports in the host map, or the fixed port of a device for one node.
    static List<String> ports(FenceDevice device, Node node) {
        return fixedPort(device).flatMap(device.primitive()::parameter).map(port -> List.of(port.split(",", -1)))
                .orElseGet(() -> device.ports(node.name()));
    }

    /// The parameter that replaces the host map.
    static Optional<String> fixedPort(FenceDevice device) {
        return Stream.of("plug", "port")
                .filter(name -> device.ports().isEmpty()
                        && device.primitive().parameter(name).filter(port -> !port.equals("dynamic")).isPresent())
                .findFirst();
    }
}
