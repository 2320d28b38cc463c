package org.quorate.compose.addresses;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.AgentKind;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.NvSet;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// A management controller or a PDU and the fence devices that ask it each hold its address. For the user it is one address.
public final class UnitAddresses {

    /// A device and the host or PDU that it asks, which have the same address. It is empty if neither has one yet.
    private record Pair(FenceDevice device, ElementId unit, String address) {}

    private UnitAddresses() {
    }

    /// The edit, and in the same step the new address for those that agreed with the old one, including [NodeAddresses].
    public static Edit keptTogether(Edit edit) {
        return edit.completed(UnitAddresses::carried).completed(NodeAddresses::followPorts);
    }

    private static Design carried(Design before, Design after) {
        if (!mayDiffer(before.topology(), after.topology())) {
            return after;
        }
        Facts now = Facts.of(after.topology());
        Map<ElementId, List<Pair>> pairs = pairs(Facts.of(before.topology())).collect(Collectors.groupingBy(Pair::unit));
        Map<ElementId, String> wanted = pairs.entrySet().stream()
                .flatMap(unit -> newAddress(unit.getValue(), now).map(address -> Map.entry(unit.getKey(), address)).stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        Design design = after;
        for (Map.Entry<ElementId, String> unit : wanted.entrySet()) {
            Optional<String> address = Optional.of(unit.getValue());
            // a device that gets the address of another unit is turned to that one
            boolean turned = !addressOf(unit.getKey(), now).equals(address) && after.topology().elements().stream()
                    .anyMatch(other -> !wanted.containsKey(other.id()) && addressOf(other).equals(address));
            if (!turned) {
                design = addressed(design, pairs.getOrDefault(unit.getKey(), List.of()), unit.getValue(), now);
            }
        }
        return design;
    }

    /// Whether a unit or a device may have another address. Most edits change none, and need no facts.
    static boolean mayDiffer(Topology before, Topology after) {
        Map<ElementId, Optional<String>> old = stated(before);
        return borrows(before) || borrows(after) || stated(after).entrySet().stream()
                .anyMatch(now -> !old.getOrDefault(now.getKey(), now.getValue()).equals(now.getValue()));
    }

    private static Map<ElementId, Optional<String>> stated(Topology topology) {
        Map<ElementId, Optional<String>> stated = new HashMap<>();
        topology.all(PhysicalElement.class).forEach(unit -> stated.put(unit.id(), addressOf(unit)));
        topology.fenceDevices().forEach(device -> stated.put(device.id(), FenceDevice.addressOf(device)));
        return stated;
    }

    /// Whether a device may have its address from a template or by a reference.
    private static boolean borrows(Topology topology) {
        return topology.all(Template.class).anyMatch(template -> AgentKind.FENCE.includes(template.agent()))
                || topology.fenceDevices().flatMap(device -> device.instanceAttributes().stream()).anyMatch(
                        set -> set.reference().isPresent() || set.pairs().stream().anyMatch(pair -> pair.value() instanceof Value.Shared));
    }

    private static Stream<Pair> pairs(Facts facts) {
        return facts.fencing().devices().stream().filter(device -> device.address().isPresent() || device.targets().size() == 1)
                .flatMap(device -> units(facts, device).filter(unit -> addressOf(unit, facts).equals(device.address())).limit(1)
                        .map(unit -> new Pair(device, unit, device.address().orElse(""))));
    }

    private static Stream<ElementId> units(Facts facts, FenceDevice device) {
        return switch (device.agent()) {
            case CONTROLLER -> device.targets().stream().flatMap(name -> facts.nodes().find(name).stream())
                    .flatMap(node -> node.machine().stream());
            case OUTLET -> facts.fenceWiring().pdu(device).map(Pdu::id).stream();
            default -> Stream.empty();
        };
    }

    /// The one address that a unit or its devices have been given. Emptying a field gives none.
    private static Optional<String> newAddress(List<Pair> pairs, Facts now) {
        Pair first = pairs.getFirst();
        List<String> given = Stream.concat(addressOf(first.unit, now).stream(),
                pairs.stream().flatMap(pair -> device(pair, now).flatMap(FenceDevice::address).stream()))
                .filter(address -> !address.isBlank() && !address.equals(first.address)).distinct().toList();
        return given.size() == 1 ? Optional.of(given.getFirst()) : Optional.empty();
    }

    /// The device as it is now, unless it is for other nodes by now.
    private static Optional<FenceDevice> device(Pair pair, Facts now) {
        return now.fencing().device(pair.device.name()).filter(device -> device.targets().equals(pair.device.targets()));
    }

    private static Design addressed(Design design, List<Pair> pairs, String address, Facts now) {
        Optional<String> given = Optional.of(address);
        Design changed = design.topology().find(pairs.getFirst().unit).map(unit -> Edit.put("", switch (unit) {
            case Host host -> host.withController(host.controller().map(controller -> controller.withAddress(given)));
            case Pdu pdu -> new Pdu(pdu.id(), pdu.name(), pdu.rack(), pdu.feed(), given, pdu.port(), pdu.outlets(), pdu.amperes());
            default -> unit;
        }).apply(design)).orElse(design);
        for (Pair pair : pairs) {
            if (device(pair, now).map(device -> device.address().orElse("")).equals(Optional.of(pair.address))) {
                changed = Changes.element(changed, pair.device.primitive().id(), Primitive.class, device -> device.withInstanceAttributes(
                        NvSet.with(device.instanceAttributes(), pair.device.addressParameter(), given.map(Value::of))));
            }
        }
        return changed;
    }

    private static Optional<String> addressOf(ElementId unit, Facts facts) {
        return facts.topology().find(unit).flatMap(UnitAddresses::addressOf);
    }

    private static Optional<String> addressOf(Element unit) {
        return switch (unit) {
            case Host host -> host.controller().flatMap(ManagementController::address);
            case Pdu pdu -> pdu.address();
            default -> Optional.empty();
        };
    }
}
