package org.quorate.compose.hosts;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.fencing.DeviceParameters;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.text.MemorySize;

/// Reads the current values of one host or VM from an inventory.
///
/// @param id the machine, or a node or quorum device that had no machine when the row was created
record MachineRow(Inventory inventory, MachineKind kind, ElementId id) {

    /// The machine if there is one, otherwise the node or quorum device.
    Element subject() {
        return machine().map(Element.class::cast).or(this::member).orElseThrow();
    }

    Optional<Machine> machine() {
        return inventory.find(Optional.of(id), Element.class).flatMap(inventory::machineOf);
    }

    Optional<Host> host() {
        return machine().filter(Host.class::isInstance).map(Host.class::cast);
    }

    /// The cluster node, resource or quorum device that gives the machine its role.
    Optional<Element> member() {
        return machine().isPresent() ? inventory.memberOn(machine().get().id()) : inventory.find(Optional.of(id), Element.class);
    }

    Role role() {
        return Role.of(inventory.original(), member());
    }

    String name() {
        return subject() instanceof Primitive resource ? resource.guestNode().orElse(resource.name()) : subject().name();
    }

    /// The name by which fence devices know it.
    Optional<String> fencedNode() {
        return member().filter(_ -> role().isFenced()).map(Element::name);
    }

    Optional<Primitive> bmcDevice() {
        return fencedNode().flatMap(inventory::bmcDevice);
    }

    Optional<String> deviceAddress() {
        return bmcDevice().flatMap(FenceDevice::addressOf);
    }

    Optional<ManagementController> bmc() {
        return host().flatMap(Host::controller);
    }

    Optional<ElementId> place() {
        return subject() instanceof QuorumDevice device ? device.place() : host().flatMap(Host::place);
    }

    Optional<Rack> rack() {
        return inventory.find(place(), Rack.class);
    }

    /// Empty for a quorum device on a machine, because the row of that machine has the site.
    Optional<Site> site() {
        return inventory.find(place(), Machine.class).isPresent() ? Optional.empty() : inventory.site(place());
    }

    Optional<PowerSupply> supply(int index) {
        return host().filter(host -> index < host.supplies().size()).map(host -> host.supplies().get(index));
    }

    Optional<Pdu> pdu(int supply) {
        return inventory.find(supply(supply).flatMap(PowerSupply::source), Pdu.class);
    }

    Optional<PowerFeed> feed(int supply) {
        return inventory.find(pdu(supply).flatMap(Pdu::feed).or(() -> supply(supply).flatMap(PowerSupply::source)), PowerFeed.class);
    }

    Optional<Port> port(int link) {
        return linkPort(link).or(() -> isVmWithoutNode() ? VmNetworks.port(this, link) : Optional.empty());
    }

    Optional<Port> linkPort(int link) {
        return LinkNetworks.find(inventory, link).flatMap(this::portOn);
    }

    Optional<Port> portOn(ElementId network) {
        return machine().stream().flatMap(machine -> machine.ports().stream()).filter(port -> port.network().equals(network)).findFirst();
    }

    private Optional<Port> bondPort(int position) {
        return port(0).flatMap(first -> machine().stream().flatMap(machine -> Ports.on(machine, first.network()).stream()).skip(position)
                .findFirst());
    }

    boolean isVmWithoutNode() {
        return kind == MachineKind.VM && !role().hasAddress(0);
    }

    /// The address in the cluster configuration, or the port's if the role has none on this link.
    Optional<String> address(int link) {
        if (!role().hasAddress(link)) {
            return port(link).flatMap(Port::address);
        }
        return switch (member().orElseThrow()) {
            case ClusterNode node -> node.addresses().stream().skip(link).findFirst().filter(address -> !address.isEmpty());
            case QuorumDevice device -> device.host();
            case Primitive resource -> inventory.facts().isRemoteConnection(resource) ? resource.parameter("server")
                    : resource.meta("remote-addr");
            default -> Optional.empty();
        };
    }

    /// Empty if the value is unknown.
    String text(MachineColumn column) {
        int index = column.index();
        return (switch (column.field()) {
            case NAME -> Optional.of(name());
            case ROLE -> Optional.of(role().title());
            case RUNS_ON -> subject() instanceof VirtualMachine vm && !role().isManaged() ? nameOf(vm.host()) : Optional.<String>empty();
            case ZONE -> subject() instanceof VirtualMachine vm ? nameOf(vm.zone()) : Optional.<String>empty();
            case RACK -> rack().map(Rack::name);
            case SITE -> site().map(Site::name);
            case CPUS -> machine().flatMap(Machine::cores).map(String::valueOf);
            case MEMORY -> machine().flatMap(Machine::memory).map(MemorySize::new).map(MemorySize::inGibField);
            case ADDRESS -> address(index);
            case SWITCH -> switchOf(port(index));
            case BOND_SWITCH -> switchOf(bondPort(index));
            case BMC_ADDRESS -> bmc().flatMap(ManagementController::address).or(this::deviceAddress);
            case BMC_USER -> bmcDevice().flatMap(DeviceParameters::user);
            case BMC_SWITCH -> switchOf(bmc().flatMap(ManagementController::port));
            case WATCHDOG -> host().flatMap(Host::watchdog);
            case PDU -> pdu(index).map(Pdu::name);
            case OUTLET -> supply(index).flatMap(PowerSupply::outlet);
            case FEED -> feed(index).map(PowerFeed::name);
            case PDU_ADDRESS -> pdu(index).flatMap(Pdu::address);
            case FENCING -> Optional.<String>empty();
        }).orElse("");
    }

    /// Why a cell takes no value; empty if it is editable.
    Optional<String> lock(MachineColumn column) {
        return switch (column.field()) {
            case RUNS_ON, ZONE -> unless(!role().isManaged(), "The cluster chooses the host of this VM.");
            case ADDRESS, SWITCH -> unless(!role().hasAddress(0) || role().hasAddress(column.index()) || port(column.index()).isPresent(),
                    "Only cluster nodes use more than one link.");
            case BMC_USER -> unless(role().isFenced(), "Only cluster nodes and remote nodes have a fence device that stores the user.")
                    .or(() -> unless(bmcDevice().isPresent() || bmc().flatMap(ManagementController::address).isPresent(),
                            "The host has no BMC address."));
            case PDU_ADDRESS -> unless(pdu(column.index()).isPresent(), "The power supply has no PDU.");
            case FENCING -> Optional.of("The cell is read-only.");
            default -> Optional.empty();
        };
    }

    private static Optional<String> unless(boolean editable, String reason) {
        return editable ? Optional.empty() : Optional.of(reason);
    }

    /// A port with a direct cable has none.
    private Optional<String> switchOf(Optional<Port> port) {
        return inventory.find(port.flatMap(Port::through), Switch.class).map(Switch::name);
    }

    private Optional<String> nameOf(Optional<ElementId> reference) {
        return inventory.find(reference, Element.class).map(Element::name);
    }

    /// The machine. A node or quorum device without one gets it now.
    Machine provideMachine() {
        return machine().orElseGet(() -> {
            Machine created = kind == MachineKind.HOST ? Host.named(inventory.fresh().id(Host.class, name()), name()).withPlace(place())
                    : VirtualMachine.named(inventory.fresh().id(VirtualMachine.class, name()), name());
            Optional<ElementId> machine = Optional.of(created.id());
            inventory.putMachine(created, switch (subject()) {
                case ClusterNode node -> node.withMachine(machine);
                case QuorumDevice device -> device.withPlace(machine);
                case Element resource -> ((Primitive) resource).withMachine(machine);
            });
            return created;
        });
    }

    void changeHost(UnaryOperator<Host> change) {
        inventory.put(change.apply((Host) provideMachine()));
    }
}
