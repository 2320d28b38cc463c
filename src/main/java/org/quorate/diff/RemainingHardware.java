package org.quorate.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.export.change.HardwareChange;
import org.quorate.export.change.HardwareChange.Recabled;
import org.quorate.export.change.HardwareChange.Removed;
import org.quorate.export.change.HardwareChange.Repowered;
import org.quorate.export.change.HardwareChanges;
import org.quorate.export.change.HardwareMatch;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.ElementIds;
import org.quorate.model.Elements;
import org.quorate.model.Equipment;
import org.quorate.model.Ports;
import org.quorate.model.Topology;
import org.quorate.model.edit.Removal;

/// Applies the plain removals, renames and replacements of hardware to a design, so that these do not count as omitted data.
final class RemainingHardware {

    private RemainingHardware() {
    }

    static Topology of(Design design, Topology other) {
        Topology topology = withSuccessors(design.topology(), other);
        List<ElementId> gone = new ArrayList<>();
        Elements elements = topology.elements();
        for (HardwareChange change : HardwareChanges.of(new HardwareMatch(topology, other))) {
            Element old = elements.find(change.object().id(), Element.class).orElse(change.object());
            if (change instanceof Removed) {
                gone.add(change.object().id());
            } else if (change instanceof Repowered cord && cord.now().isEmpty() && old instanceof Equipment equipment) {
                elements = elements.with(equipment.withSupplies(without(equipment.supplies(), cord.old().orElseThrow())));
            } else if (change instanceof Recabled cable && cable.now().isEmpty() && !cable.isOfBmc()) {
                elements = elements.with(Ports.with(old, without(Ports.of(old), cable.old().orElseThrow())));
            }
        }
        Topology remaining = topology.withElements(elements.without(gone));
        return gone.isEmpty() ? remaining : Removal.withoutDangling(design.withTopology(remaining)).topology();
    }

    private static Topology withSuccessors(Topology topology, Topology other) {
        UnaryOperator<ElementId> successor = new HardwareMatch(topology, other)::successor;
        if (topology.elements().ids().stream().allMatch(id -> successor.apply(id).equals(id))) {
            return topology;
        }
        List<Element> elements = topology.all(Element.class).map(element -> ElementIds.replaced(element, successor)).toList();
        return topology.withElements(Elements.of(elements)).withCluster(ElementIds.replaced(topology.cluster(), successor));
    }

    private static <T> List<T> without(List<T> items, T item) {
        List<T> rest = new ArrayList<>(items);
        rest.remove(item);
        return rest;
    }
}
