package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.compose.cabling.CableRow;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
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
            cable(devices, edits);
        }
        edits.powerAdded();
        edits.assumeAddresses(id);
        return new NewArray(find(id, edits), edits.edit(""));
    }

    /// Returns an array with the protocol and the networks of another one.
    static NewArray like(SharedStorage model, Optional<ElementId> place, Trouble trouble) {
        EditSequence palette = new EditSequence(trouble);
        SharedStorage named = find(palette.drop(PaletteItem.STORAGE, place), palette);
        EditSequence edits = new EditSequence(trouble);
        edits.addSpare(new SharedStorage(named.id(), named.name(), place, model.protocol(), List.of(), List.of(), List.of()), model);
        return new NewArray(find(named.id(), edits), edits.edit(""));
    }

    private static void cable(List<ElementId> devices, EditSequence edits) {
        CablingSetup setup = new CablingSetup(edits.draft().design(), edits.draft().facts(), devices);
        List<CableRow> rows = setup.proposal().stream().filter(row -> row.purpose() == Network.Purpose.STORAGE)
                .map(row -> row.withWanted(true)).toList();
        List<Assumed> subnets = rows.stream().filter(setup::isNew).flatMap(row -> row.network().subnet().stream())
                .map(subnet -> new Assumed("storage subnet", subnet)).toList();
        edits.apply(setup.edit(rows).assuming(subnets));
    }

    private static SharedStorage find(ElementId id, EditSequence edits) {
        return edits.topology().find(id, SharedStorage.class).orElseThrow();
    }
}
