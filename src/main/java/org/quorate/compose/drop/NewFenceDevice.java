package org.quorate.compose.drop;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.fencing.DeviceLogin;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.FenceTargets;
import org.quorate.fencing.Outlets;
import org.quorate.model.AgentKind;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.text.Names;

/// A fence device from the palette: on a host its management controller, on a VM its hypervisor, on a PDU its outlets.
/// Passwords are named secrets.
final class NewFenceDevice {

    private final Draft draft;
    private final Fresh fresh;

    NewFenceDevice(Draft draft) {
        this.draft = draft;
        this.fresh = draft.fresh();
    }

    Verdict on(Optional<Element> onto) {
        return switch (onto.orElse(null)) {
            case Pdu pdu -> outlets(pdu);
            case Machine machine -> draft.nodeOn(machine).map(node -> onNode(machine, node)).orElseGet(() ->
                    Verdict.refused(machine.name() + " is not a node, so it cannot be fenced"));
            case null, default -> Verdict.of(unaimed());
        };
    }

    private Verdict onNode(Machine machine, Node node) {
        if (!FencingBuilder.hasRoom(draft.facts(), node)) {
            return NewNodeSetting.noRoom(node);
        }
        return switch (machine) {
            case VirtualMachine _ when node.kind() == Node.Kind.GUEST ->
                    Verdict.refused("A guest node needs no fence device: Pacemaker fences it by recovering its VM");
            case VirtualMachine vm when vm.isInZone() -> cloud(vm, node);
            case VirtualMachine vm -> Verdict.of(hypervisor(vm, node));
            case Host host -> controller(host, node);
        };
    }

    private Verdict controller(Host host, Node node) {
        Optional<FenceDevice> present = device(node, FenceAgent.CONTROLLER);
        if (present.isPresent()) {
            return Verdict.refused(present.get().name() + " already fences " + node.name() + " through its BMC");
        }
        String name = fresh.wanted(FenceDevices.nameFor(node.name()));
        Primitive device = FenceDevices.bmc(fresh.id(Primitive.class, name), name, node.name(),
                host.controller().flatMap(ManagementController::address), DeviceLogin.BMC.orAsIn(draft.topology(), FenceDevices.BMC_AGENT));
        return Verdict.of(adding(node, device, name + " fences " + node.name() + " through its BMC"));
    }

    private Optional<FenceDevice> device(Node node, FenceAgent agent) {
        return draft.facts().fencing().covering(node.name())
                .filter(device -> device.agent() == agent && device.reach(node.name()) == FenceDevice.Reach.YES).findFirst();
    }

    /// Offers the fence agent of each cloud, first that of the cloud which the design already uses.
    private Verdict cloud(VirtualMachine vm, Node node) {
        String name = fresh.wanted(FenceDevices.nameFor(node.name()));
        ElementId id = fresh.id(Primitive.class, name);
        return new Verdict.Offers(AgentCatalogue.bundled().entries().stream().map(AgentCatalogue.Entry::name)
                .filter(AgentKind.FENCE::includes)
                .map(agent -> mapping(FenceDevices.create(id, name, agent.type(), Optional.empty(), Optional.empty()), node, vm))
                .filter(device -> Platform.of(device).isPresent())
                .sorted(Comparator.comparing((Primitive device) -> !Platform.of(device).equals(draft.facts().platform()))
                        .thenComparing(device -> Platform.of(device).orElseThrow()))
                .map(device -> adding(node, device, name + " fences " + node.name() + " with " + device.agent().type())).toList());
    }

    private Offer hypervisor(VirtualMachine vm, Node node) {
        String name = fresh.wanted(FenceDevices.nameFor(node.name()));
        Optional<Host> host = draft.topology().find(vm.host(), Host.class);
        Optional<String> address = host.flatMap(each -> each.ports().stream().flatMap(port -> port.fixedAddress().stream()).findFirst());
        Primitive device = DeviceLogin.HYPERVISOR.orAsIn(draft.topology(), FenceDevices.HYPERVISOR_AGENT).writtenTo(
                FenceDevices.create(fresh.id(Primitive.class, name), name, FenceDevices.HYPERVISOR_AGENT, address, host.map(Host::id)));
        return adding(node, mapping(device, node, vm), name + " fences " + node.name() + " through its hypervisor");
    }

    private static Primitive mapping(Primitive device, Node node, VirtualMachine vm) {
        return FenceTargets.of(device).set(Map.of(node.name(), List.of(vm.name())));
    }

    /// One PDU alone would report success while a host runs on another, so the other PDUs of its hosts get devices too.
    private Verdict outlets(Pdu pdu) {
        List<Node> powered = draft.all(Host.class).filter(host -> Outlets.pdusOf(host, draft.topology()).contains(pdu))
                .flatMap(host -> draft.nodeOn(host).stream()).filter(node -> FencingBuilder.hasRoom(draft.facts(), node)).toList();
        if (powered.isEmpty()) {
            return Verdict.refused("No node on " + pdu.name() + " has all its outlet numbers. Enter the outlets in Cluster > Set up fencing");
        }
        Edit edit = Edit.of("Add fencing through " + pdu.name(), design -> new FencingBuilder(design).addOutlets(powered).build());
        Topology before = draft.design().topology();
        Topology after = edit.apply(draft.design()).topology();
        List<ElementId> changed = after.elements().stream().filter(each -> !before.find(each.id()).equals(Optional.of(each))).map(Element::id).toList();
        String names = Names.listed(powered.stream().map(Node::name).toList(), 3);
        return changed.isEmpty() ? Verdict.refused(pdu.name() + " already fences " + names)
                : Verdict.of(new Offer("PDU fencing powers off all outlets of " + names, edit, changed.subList(0, 1)));
    }

    private Offer unaimed() {
        String name = fresh.next(draft.topology().fenceDevices().map(Primitive::name).filter(each -> each.matches("fence\\d+")), "fence1");
        Primitive device = DeviceLogin.BMC.orAsIn(draft.topology(), FenceDevices.BMC_AGENT).writtenTo(
                FenceDevices.create(fresh.id(Primitive.class, name), name, FenceDevices.BMC_AGENT, Optional.empty(), Optional.empty()));
        return Offer.adding("Add fence device " + name, name + " becomes a fence device without a target", List.of(device));
    }

    private static Offer adding(Node node, Primitive device, String effect) {
        Edit edit = Edit.of("Add fence device " + device.name(), design -> new FencingBuilder(design).addDevice(node, device).build());
        return new Offer(effect, edit, List.of(device.id()));
    }
}
