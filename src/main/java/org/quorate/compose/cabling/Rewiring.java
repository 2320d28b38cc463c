package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceWiring;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// What a node's new outlets mean for its fencing: the devices of the new PDUs take the places of those of the old ones; where a new PDU
/// has no device, the level goes. The new devices do not target the node until the user enters its outlets.
final class Rewiring {

    private final Node node;
    private final Map<ElementId, Optional<ElementId>> units = new LinkedHashMap<>();

    Rewiring(Node node) {
        this.node = node;
    }

    /// @param unit empty: no PDU takes its place
    void replace(ElementId old, Optional<ElementId> unit) {
        units.put(old, unit);
    }

    /// @param design in which the node's host has its new supplies
    Design in(Design design) {
        Facts facts = Facts.of(design.topology());
        Map<String, Optional<String>> devices = new LinkedHashMap<>();
        units.forEach((old, unit) -> device(facts, old).filter(device -> device.reach(node.name()) == FenceDevice.Reach.YES)
                .ifPresent(device -> devices.put(device.name(), unit.flatMap(id -> device(facts, id)).map(FenceDevice::name))));
        Design wired = design;
        List<ElementId> emptied = new ArrayList<>();
        for (String old : devices.keySet()) {
            FenceDevice device = facts.fencing().device(old).orElseThrow();
            ElementId id = device.primitive().id();
            if (FenceTargets.of(device.primitive(), device.description()).remove(node.name()).isPresent()) {
                wired = Changes.element(wired, id, Primitive.class,
                        each -> FenceTargets.of(each, device.description()).without(List.of(node.name())));
            } else {
                emptied.add(id);
            }
        }
        for (FencingLevel level : facts.fencing().levels(node.name())) {
            wired = level.target() instanceof FencingLevel.NodeTarget ? level(wired, level, devices) : wired;
        }
        return emptied.isEmpty() ? wired : Edit.remove("", emptied).apply(wired);
    }

    private static Optional<FenceDevice> device(Facts facts, ElementId pdu) {
        FenceWiring wiring = facts.fenceWiring();
        return facts.fencing().devices().stream().filter(device -> device.agent() == org.quorate.analysis.fencing.FenceAgent.OUTLET
                && wiring.pdu(device).map(Pdu::id).filter(pdu::equals).isPresent()).findFirst();
    }

    private static Design level(Design design, FencingLevel level, Map<String, Optional<String>> devices) {
        List<String> names = new ArrayList<>();
        level.devices().forEach(name -> devices.getOrDefault(name, Optional.of(name)).ifPresent(names::add));
        return names.size() < level.devices().size() ? Edit.remove("", List.of(level.id())).apply(design)
                : Changes.element(design, level.id(), FencingLevel.class, each -> each.withDevices(names.stream().distinct().toList()));
    }
}
