package org.quorate.compose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Node;
import org.quorate.analysis.Platform;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FenceDevices;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Nv;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;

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
        return switch (machine) {
            case VirtualMachine _ when node.kind() == Node.Kind.GUEST ->
                    Verdict.refused("A guest node needs no fence device: Pacemaker fences it by recovering its VM");
            case VirtualMachine vm when vm.isInZone() -> cloud(vm, node);
            case VirtualMachine vm -> Verdict.of(hypervisor(vm, node));
            case Host host -> Verdict.of(controller(host, node));
        };
    }

    private Offer controller(Host host, Node node) {
        return byController(node, host.controller().flatMap(ManagementController::address), credentials("fence-" + node.name(), "fence_ipmilan"));
    }

    /// A device that reaches the management controller of a node's machine.
    Offer byController(Node node, Optional<String> address, List<Nv> credentials) {
        String name = fresh.wanted("fence-" + node.name());
        return adding(FenceDevices.byController(fresh.id(Primitive.class, name), name, node.name(), address, credentials),
                name + " fences " + node.name() + " through its BMC");
    }

    /// Offers the fence agent of each cloud, first that of the cloud which the design already uses.
    private Verdict cloud(VirtualMachine vm, Node node) {
        String name = fresh.wanted("fence-" + node.name());
        ElementId id = fresh.id(Primitive.class, name);
        List<Nv> parameters = List.of(Nv.of("pcmk_host_map", node.name() + ":" + vm.name()));
        return new Verdict.Offers(AgentCatalogue.bundled().entries().stream().map(AgentCatalogue.Entry::name)
                .filter(agent -> agent.standard().equals("stonith"))
                .map(agent -> FenceDevices.of(id, name, agent.type(), parameters, Optional.empty()))
                .filter(device -> Platform.of(device).isPresent())
                .sorted(Comparator.comparing((Primitive device) -> !Platform.of(device).equals(draft.facts().platform()))
                        .thenComparing(device -> Platform.of(device).orElseThrow()))
                .map(device -> adding(device, name + " fences " + node.name() + " with " + device.agent().type())).toList());
    }

    private Offer hypervisor(VirtualMachine vm, Node node) {
        String name = fresh.wanted("fence-" + node.name());
        Optional<Host> host = draft.topology().find(vm.host(), Host.class);
        List<Nv> parameters = new ArrayList<>();
        host.flatMap(each -> each.ports().stream().flatMap(port -> port.fixedAddress().stream()).findFirst())
                .ifPresent(address -> parameters.add(Nv.of("ip", address)));
        parameters.addAll(credentials(name, "fence_virsh"));
        parameters.add(Nv.of("pcmk_host_map", node.name() + ":" + vm.name()));
        return adding(FenceDevices.of(fresh.id(Primitive.class, name), name, "fence_virsh", parameters, host.map(Host::id)),
                name + " fences " + node.name() + " through its hypervisor");
    }

    /// A device without a host map would claim every node.
    private Verdict outlets(Pdu pdu) {
        String name = fresh.wanted("fence-" + pdu.name());
        String map = draft.all(Host.class).flatMap(host -> draft.nodeOn(host).stream().flatMap(node -> outlet(host, pdu).stream()
                .map(outlet -> node.name() + ":" + outlet))).collect(Collectors.joining(";"));
        if (map.isEmpty()) {
            return Verdict.refused("No node has an outlet number on " + pdu.name() + ". Enter the outlets in Cluster > Set up fencing");
        }
        return Verdict.of(adding(FenceDevices.byOutlets(fresh.id(Primitive.class, name), name, pdu, secret(name, "community"), map),
                name + " fences through the outlets of " + pdu.name()));
    }

    private static Optional<String> outlet(Host host, Pdu pdu) {
        return Optional.of(host.supplies().stream().filter(supply -> supply.source().equals(Optional.of(pdu.id())))
                .flatMap(supply -> supply.outlet().stream()).collect(Collectors.joining(","))).filter(outlets -> !outlets.isEmpty());
    }

    private Offer unaimed() {
        String name = fresh.next(draft.topology().fenceDevices().map(Primitive::name).filter(each -> each.matches("fence\\d+")), "fence1");
        return adding(FenceDevices.of(fresh.id(Primitive.class, name), name, "fence_ipmilan", credentials(name, "fence_ipmilan"), Optional.empty()),
                name + " becomes a fence device without a target");
    }

    /// the user name of the last device with that agent, and a secret of its own
    private List<Nv> credentials(String name, String agent) {
        List<Nv> credentials = new ArrayList<>();
        draft.topology().fenceDevices().filter(device -> device.agent().type().equals(agent)).flatMap(device -> device.parameter("username").stream())
                .reduce((_, last) -> last).ifPresent(user -> credentials.add(Nv.of("username", user)));
        credentials.add(secret(name, "password"));
        return credentials;
    }

    /// named as an id, also where the device's name has spaces
    private static Nv secret(String device, String parameter) {
        return new Nv(parameter, new Value.Secret((device + "-" + parameter).replaceAll("[^A-Za-z0-9._-]", "-")), Optional.empty());
    }

    private static Offer adding(Primitive device, String effect) {
        return Offer.adding("Add fence device " + device.name(), effect, List.of(device));
    }
}
