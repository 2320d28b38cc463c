package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.compose.cabling.CableRow;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.compose.cabling.FreeAddresses;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

/// Adds an array as the palette and the cabling dialog do, and connects it to the power of its place.
record NewArray(SharedStorage array, Edit edit) {

    /// Returns an array that the hosts reach. It gets a storage network if no network of the design suits it.
    static NewArray in(Optional<ElementId> place, Trouble trouble) {
        EditSequence edits = new EditSequence(trouble);
        ElementId id = edits.drop(PaletteItem.STORAGE, place);
        if (find(id, edits).ports().isEmpty() && trouble.topology().all(Switch.class).findAny().isPresent()) {
            List<ElementId> devices = Stream.concat(Stream.of(id), trouble.topology().all(Host.class).map(Host::id)).toList();
            cable(devices, row -> row.purpose() == Network.Purpose.STORAGE, edits);
        }
        return powered(id, edits);
    }

    /// Returns an array with the protocol and the networks of another one.
    static NewArray like(SharedStorage model, Optional<ElementId> place, Trouble trouble) {
        EditSequence palette = new EditSequence(trouble);
        SharedStorage named = find(palette.drop(PaletteItem.STORAGE, place), palette);
        List<Port> ports = FreeAddresses.like(model.ports(), trouble.topology()).stream()
                .map(port -> new Port(port.network(), Optional.empty(), port.address())).toList();
        EditSequence edits = new EditSequence(trouble);
        edits.apply(Edit.put("", new SharedStorage(named.id(), named.name(), place, model.protocol(), List.of(), List.of(), ports)));
        List<ElementId> networks = model.ports().stream().filter(port -> port.through().isPresent()).map(Port::network).toList();
        if (!networks.isEmpty()) {
            cable(List.of(named.id()), row -> networks.contains(row.id()), edits);
        }
        return powered(named.id(), edits);
    }

    private static void cable(List<ElementId> devices, Predicate<CableRow> isUsed, EditSequence edits) {
        CablingSetup setup = new CablingSetup(edits.draft().design(), edits.draft().facts(), devices);
        List<CableRow> rows = setup.proposal().stream().filter(isUsed).map(row -> row.withWanted(true)).toList();
        List<Assumed> subnets = rows.stream().filter(setup::isNew).flatMap(row -> row.network().subnet().stream())
                .map(subnet -> new Assumed("storage subnet", subnet)).toList();
        edits.apply(setup.edit(rows).assuming(subnets));
    }

    /// Also powers the switches that the cables have needed.
    private static NewArray powered(ElementId id, EditSequence edits) {
        for (PhysicalElement added : edits.added()) {
            if (added instanceof Equipment equipment && equipment.supplies().isEmpty()) {
                edits.power(equipment.id(), equipment.place());
            }
        }
        SharedStorage array = find(id, edits);
        List<Assumed> addresses = array.ports().stream().filter(port -> !port.isDynamic()).flatMap(port -> port.address().stream())
                .map(address -> new Assumed("address of " + array.name(), address)).toList();
        return new NewArray(array, edits.edit("").assuming(addresses));
    }

    private static SharedStorage find(ElementId id, EditSequence edits) {
        return edits.topology().find(id, SharedStorage.class).orElseThrow();
    }
}
