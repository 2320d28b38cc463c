package org.quorate.compose.hosts;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.interfaces.PortBond;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.work.Lazy;
import org.quorate.fencing.DeviceLogin;
import org.quorate.fencing.DeviceParameters;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.NvSet;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Switch;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Changes;

/// Writes addresses and switches to nodes, ports and BMC fence devices.
final class NetworkWriter {

    private final Inventory inventory;
    /// The machines whose ports or addresses were written.
    private final Set<ElementId> changed = new HashSet<>();
    /// The networks on which a machine has received a bond.
    private final Set<ElementId> withBonds = new HashSet<>();
    private final Lazy<Optional<Primitive>> firstBmcDevice;
    private final Lazy<ElementId> management;
    private final VmNetworks vmNetworks;

    NetworkWriter(Inventory inventory) {
        this.inventory = inventory;
        vmNetworks = new VmNetworks(inventory);
        firstBmcDevice = new Lazy<>(() -> inventory.facts().fencing().devices().stream()
                .filter(device -> device.agent() == FenceAgent.CONTROLLER).map(FenceDevice::primitive).findFirst());
        management = new Lazy<>(() -> inventory.all(Network.class).filter(NetworkWriter::isManagement).findFirst()
                .orElseGet(() -> inventory.provide(Network.class, "management",
                        id -> new Network(id, "management", Network.Purpose.MANAGEMENT, Optional.empty(), false)))
                .id());
    }

    private static boolean isManagement(Network network) {
        return network.purpose() == Network.Purpose.MANAGEMENT;
    }

    /// Ports that had the node's old address get the new one.
    void address(MachineRow row, int link, Optional<String> address) {
        if (row.isVmWithoutNode() && row.linkPort(link).isEmpty() && address.isPresent()) {
            vmNetworks.write(row, link, address.get());
            return;
        }
        Optional<String> old = row.address(link);
        if (!row.role().hasAddress(link)) {
            changePort(row, link, port -> new Port(port.network(), port.through(), address));
            return;
        }
        inventory.put(withAddress(row.member().orElseThrow(), link, address));
        Optional<Port> own = row.port(link);
        row.machine().ifPresent(machine -> {
            changed.add(machine.id());
            inventory.put(machine.withPorts(machine.ports().stream().map(port -> {
                boolean onLink = own.equals(Optional.of(port));
                boolean follows = port.address().isEmpty() ? onLink
                        : port.address().equals(old) && (onLink || row.role() != Role.CLUSTER_NODE);
                return follows ? new Port(port.network(), port.through(), address) : port;
            }).toList()));
        });
    }

    private Element withAddress(Element member, int link, Optional<String> address) {
        return switch (member) {
            case ClusterNode node -> node.withAddresses(Slots.with(node.addresses(), link, address.orElse(""), ""));
            case QuorumDevice device -> device.withNet(Changes.option(device.net(), "host", address));
            case Primitive resource when inventory.facts().isRemoteConnection(resource) ->
                    resource.withInstanceAttributes(NvSet.with(resource.instanceAttributes(), "server", address.map(Value::of)));
            case Primitive vm -> vm.withMetaAttributes(NvSet.with(vm.metaAttributes(), "remote-addr", address.map(Value::of)));
            default -> member;
        };
    }

    /// Moves a VM's port of unknown subnet to a link, before the VM becomes a cluster node.
    ///
    /// @return the VM's address on the link
    Optional<String> joinLink(MachineRow row, int link) {
        if (row.linkPort(link).isEmpty() && VmNetworks.defaultPort(row, link).isPresent()) {
            changePort(row, link, port -> plugged(new Port(LinkNetworks.provide(inventory, link), Optional.empty(), port.address()),
                    inventory.find(port.through(), Switch.class).map(Switch::name)));
        }
        return row.linkPort(link).flatMap(Port::address);
    }

    void linkSwitch(MachineRow row, int link, Optional<String> name) {
        changePort(row, link, port -> plugged(port, name));
    }

    /// Plugs a further port on the network of link 0 into a switch. Only the first port of a bond has the address.
    ///
    /// @param position among the ports of the bond
    void bondSwitch(MachineRow row, int position, String name) {
        Port first = row.port(0).filter(port -> port.through().isPresent()).orElse(null);
        if (first == null) {
            linkSwitch(row, 0, Optional.of(name));
            return;
        }
        Machine machine = row.provideMachine();
        List<Port> ports = new ArrayList<>(machine.ports());
        List<Port> bond = ports.stream().filter(port -> port.network().equals(first.network())).toList();
        Port added = plugged(new Port(first.network(), Optional.empty(), Optional.empty()), Optional.of(name));
        if (bond.stream().anyMatch(port -> port.through().equals(added.through()))) {
            return;
        }
        if (position < bond.size()) {
            Port old = bond.get(position);
            ports.set(ports.lastIndexOf(old), new Port(old.network(), added.through(), old.address()));
        } else {
            ports.add(added);
        }
        inventory.put(machine.withPorts(ports));
        withBonds.add(first.network());
    }

    /// A network counts as bonded only if every host on it has two switches. A host that runs no node or VM does not count.
    private void markBonded(Network network) {
        List<PortBond> bonds = inventory.all(Host.class).filter(this::isInUse).map(host -> PortBond.of(host, network))
                .filter(bond -> !bond.switches().isEmpty()).toList();
        if (!bonds.isEmpty() && bonds.stream().allMatch(PortBond::spansSwitches)) {
            inventory.put(new Network(network.id(), network.name(), network.purpose(), network.subnet(), true, network.openPorts()));
        }
    }

    private boolean isInUse(Host host) {
        return inventory.memberOn(host.id()).isPresent()
                || inventory.all(VirtualMachine.class).anyMatch(vm -> vm.host().equals(Optional.of(host.id())));
    }

    private void changePort(MachineRow row, int link, UnaryOperator<Port> change) {
        Machine machine = row.provideMachine();
        List<Port> ports = new ArrayList<>(machine.ports());
        row.port(link).ifPresentOrElse(port -> ports.set(ports.indexOf(port), change.apply(port)),
                () -> ports.add(change.apply(new Port(LinkNetworks.provide(inventory, link), Optional.empty(), row.address(link)))));
        inventory.put(machine.withPorts(ports));
        changed.add(machine.id());
    }

    private Port plugged(Port port, Optional<String> name) {
        Optional<Switch> device =
                name.map(each -> inventory.provide(Switch.class, each, id -> new Switch(id, each, Optional.empty(), List.of(), List.of(),
                        List.of())));
        device.filter(each -> !each.networks().contains(port.network())).ifPresent(
                each -> inventory.put(each.withNetworks(Stream.concat(each.networks().stream(), Stream.of(port.network())).toList())));
        return new Port(port.network(), device.map(Switch::id), port.address());
    }

    /// @param adopts whether the fence device also follows if it was the only source of the old address
    void bmcAddress(MachineRow row, Optional<String> address, boolean adopts) {
        Optional<String> old = row.bmc().flatMap(ManagementController::address);
        boolean follows = old.isPresent() ? old.equals(row.deviceAddress()) : adopts || row.deviceAddress().isEmpty();
        row.bmcDevice().filter(_ -> follows).ifPresent(device -> {
            CellValues.require(address.isPresent(), device.name() + " needs this address. Remove its level in Set up fencing first.");
            String parameter = inventory.facts().fencing().device(device.name()).map(FenceDevice::addressParameter).orElse("ip");
            inventory.put(device.withInstanceAttributes(NvSet.with(device.instanceAttributes(), parameter, address.map(Value::of))));
        });
        changeBmc(row, bmc -> bmc.withAddress(address));
    }

    /// Only a fence device can store the user, so a node without one gets it.
    void bmcUser(MachineRow row, Optional<String> user) {
        String node = row.fencedNode().orElseThrow();
        Primitive device = row.bmcDevice().orElseGet(() -> {
            String name = inventory.fresh().resourceName(FenceDevices.nameFor(node));
            Optional<Primitive> like = firstBmcDevice.get();
            Primitive created = FenceDevices.create(inventory.fresh().id(Primitive.class, name), name,
                    like.map(other -> other.agent().type()).orElse(FenceDevices.BMC_AGENT),
                    row.bmc().flatMap(ManagementController::address),
                    Optional.empty());
            return DeviceParameters.withSecret(FenceTargets.of(created).set(List.of(node)),
                    like.flatMap(DeviceParameters::secret).orElse(DeviceLogin.BMC.secret()));
        });
        inventory.putBmcDevice(node, DeviceParameters.withUser(device, user.orElse("")));
    }

    void bmcSwitch(MachineRow row, Optional<String> name) {
        Port port = row.bmc().flatMap(ManagementController::port).orElseGet(() -> new Port(
                name.flatMap(each -> inventory.named(Switch.class, each)).stream().flatMap(device -> device.networks().stream())
                        .filter(id -> inventory.find(Optional.of(id), Network.class).filter(NetworkWriter::isManagement).isPresent())
                        .findFirst().orElseGet(management),
                Optional.empty(), Optional.empty()));
        changeBmc(row, bmc -> new ManagementController(bmc.address(), Optional.of(plugged(port, name)), bmc.power(), Optional.empty()));
    }

    private static void changeBmc(MachineRow row, UnaryOperator<ManagementController> change) {
        ManagementController unknown = ManagementController.UNKNOWN;
        row.changeHost(host -> host
                .withController(Optional.of(change.apply(host.controller().orElse(unknown))).filter(bmc -> !bmc.equals(unknown))));
    }

    /// Completes the ports of cluster nodes: a link counts as down at a machine that has ports, but none on the link's network.
    ///
    /// @return the networks that links have received, by link number
    Map<Integer, ElementId> finish() {
        List<MachineRow> nodes = inventory.all(ClusterNode.class).map(node -> new MachineRow(inventory, MachineKind.HOST, node.id()))
                .filter(row -> row.machine().filter(machine -> !machine.ports().isEmpty()).isPresent()).toList();
        Map<Integer, ElementId> assigned = new TreeMap<>();
        for (int number = 0; number < MachineColumn.MOST; number++) {
            int link = number;
            List<MachineRow> users = nodes.stream().filter(row -> changed.contains(row.subject().id())).toList();
            if (Links.of(inventory.facts()).network(link).isEmpty()
                    && users.stream().anyMatch(row -> row.port(link).isPresent() && (link == 0 || row.address(link).isPresent()))) {
                assigned.put(link, LinkNetworks.provide(inventory, link));
                users = nodes;
            }
            users.stream().filter(row -> row.address(link).isPresent() && row.port(link).isEmpty())
                    .filter(_ -> LinkNetworks.find(inventory, link).isPresent()).forEach(row -> addPort(row, link));
        }
        inventory.all(Network.class).filter(network -> withBonds.contains(network.id())).toList().forEach(this::markBonded);
        return assigned;
    }

    private void addPort(MachineRow row, int link) {
        Machine machine = row.provideMachine();
        Port port = new Port(LinkNetworks.provide(inventory, link), Optional.empty(), row.address(link));
        inventory.put(machine.withPorts(Stream.concat(machine.ports().stream(), Stream.of(port)).toList()));
    }
}
