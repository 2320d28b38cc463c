package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Renaming;
import org.quorate.text.Count;

/// Turns hosts into VMs, or VMs into hosts. Each keeps its id, node, addresses, CPUs and memory.
public final class MachineConversion {

    private final Draft draft;
    private final List<String> effects = new ArrayList<>();
    private final List<Host> strippedHosts = new ArrayList<>();
    private Design result;

    private MachineConversion(Draft draft) {
        this.draft = draft;
        result = draft.design();
    }

    /// Converts each to the other type. The clauses of the offer list what else changes.
    public static Verdict of(Design design, Facts facts, List<Machine> machines) {
        return new MachineConversion(new Draft(design, facts)).converted(machines);
    }

    /// Converts those that are hosts. The cluster stops a VM that it manages, so none of them stays the target of a fence device or level.
    static Verdict toManagedVms(Draft draft, List<Machine> machines) {
        MachineConversion unfencing = new MachineConversion(draft);
        List<Machine> unfenced = new ArrayList<>();
        for (Machine machine : machines) {
            Design fenced = unfencing.result;
            draft.nodeOn(machine).ifPresent(node -> unfencing.removeAllFencing(node.name()));
            if (!unfencing.result.equals(fenced)) {
                unfenced.add(machine);
            }
        }
        MachineConversion conversion = new MachineConversion(draft.next(unfencing.result));
        if (!unfenced.isEmpty()) {
            conversion.effects.add("No fence device or level targets %s any more".formatted(RoleChange.names(unfenced)));
        }
        return conversion.converted(machines.stream().filter(Host.class::isInstance).toList());
    }

    private Verdict converted(List<Machine> machines) {
        for (Machine machine : machines) {
            Optional<String> refusal = refusal(machine);
            if (refusal.isPresent()) {
                return Verdict.refused(refusal.get());
            }
            convert(machine);
        }
        if (!strippedHosts.isEmpty()) {
            effects.addFirst("As %s, %s no rack, cables, power supplies, BMC or watchdog".formatted(Count.form(strippedHosts.size(), "a VM",
                    "VMs"),
                    RoleChange.names(strippedHosts) + Count.form(strippedHosts.size(), " has", " have")));
        }
        String label = "Convert %s to %s".formatted(RoleChange.names(machines), machines.stream().allMatch(Host.class::isInstance) ? "VM"
                : "host");
        return Verdict.of(new Offer(effects, Edit.of(label, _ -> result), machines.stream().map(Machine::id).toList()));
    }

    private Optional<String> refusal(Machine machine) {
        if (draft.role(machine).isManaged()) {
            return Optional.of("The cluster starts %s as a VM. Change its role first".formatted(machine.name()));
        }
        if (draft.all(Machine.class).anyMatch(other -> other.getClass() != machine.getClass() && other.name().equals(machine.name()))) {
            return Optional.of("A host and a VM have the name %s. Rename one of them first".formatted(machine.name()));
        }
        return draft.all(VirtualMachine.class).filter(vm -> vm.host().equals(Optional.of(machine.id()))).findFirst()
                .map(vm -> "%s runs on %s. Move it to another host first".formatted(vm.name(), machine.name()));
    }

    private void convert(Machine machine) {
        Machine converted = switch (machine) {
            case Host host -> toVm(host);
            case VirtualMachine vm -> toHost(vm);
        };
        result = Renaming.retyped(result, machine, converted).withDiagram(result.diagram().without(Set.of(machine.id())));
    }

    private VirtualMachine toVm(Host host) {
        List<Port> ports = host.ports().stream().map(port -> new Port(port.network(), Optional.empty(), port.address())).toList();
        boolean hasHardware = host.place().isPresent() || host.controller().isPresent() || host.watchdog().isPresent()
                || !host.supplies().isEmpty() || !ports.equals(host.ports());
        if (hasHardware) {
            strippedHosts.add(host);
        }
        removeFencing(host, FenceAgent.CONTROLLER, host.controller().isPresent());
        removeFencing(host, FenceAgent.OUTLET, !host.supplies().isEmpty());
        removeFencing(host, FenceAgent.CHASSIS, false);
        return new VirtualMachine(host.id(), host.name(), Optional.empty(), ports, host.cores(), host.memory(), List.of(), false,
                Optional.empty(), List.of(), Optional.empty(), Map.of(), Map.of()).withNetworkNames(host.interfaces(), host.resolves());
    }

    private Host toHost(VirtualMachine vm) {
        if (!vm.storage().isEmpty() || !vm.disks().isEmpty()) {
            effects.add(vm.name() + " has no virtual disks any more");
        }
        removeFencing(vm, FenceAgent.HYPERVISOR, vm.place().isPresent());
        Optional<ElementId> place = draft.topology().find(vm.host(), Host.class).flatMap(Host::place).or(vm::zone);
        return new Host(vm.id(), vm.name(), place, List.of(), vm.ports(), Optional.empty(), Optional.empty(), vm.cores(), vm.memory(),
                Optional.empty(), vm.interfaces(), vm.resolves());
    }

    /// A device must not keep a target whose hardware is gone. If the design never had that hardware, as after an import, the device may
    /// be right: a VM can have a virtual BMC.
    private void removeFencing(Machine machine, FenceAgent method, boolean losesHardware) {
        for (Node node : draft.nodeOn(machine).stream().toList()) {
            for (FenceDevice device : draft.facts().fencing().covering(node.name()).filter(each -> each.agent() == method).toList()) {
                if (losesHardware && device.targets().contains(node.name())) {
                    removeTarget(device, node.name());
                    effects.add("%s no longer fences %s".formatted(device.name(), node.name()));
                } else {
                    effects.add("Check that %s can still fence %s".formatted(device.name(), node.name()));
                }
            }
        }
    }

    private void removeAllFencing(String node) {
        draft.facts().fencing().devices().stream().filter(device -> device.targets().contains(node))
                .forEach(device -> removeTarget(device, node));
        result = Edit.remove("", result.topology().all(FencingLevel.class)
                .filter(level -> level.target().equals(new FencingLevel.NodeTarget(node))).map(FencingLevel::id).toList()).apply(result);
    }

    private void removeTarget(FenceDevice device, String node) {
        List<ElementId> obsolete = new ArrayList<>(result.topology().all(FencingLevel.class)
                .filter(level -> level.target().equals(new FencingLevel.NodeTarget(node)) && level.devices().contains(device.name()))
                .map(FencingLevel::id).toList());
        Optional<Primitive> rest = result.topology().find(device.primitive().id(), Primitive.class)
                .flatMap(present -> FenceTargets.of(present).remove(node));
        if (rest.isEmpty()) {
            obsolete.add(device.primitive().id());
        }
        result = Edit.put("", rest.stream().toList()).then(Edit.remove("", obsolete)).apply(result);
    }
}
