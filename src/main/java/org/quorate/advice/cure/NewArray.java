package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.cabling.CableRow;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.compose.cabling.FreeAddresses;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

/// Adds an array as the palette and the cabling dialog do, and connects it to the power of its place.
record NewArray(SharedStorage array, Edit edit) {

    /// Returns an array that the hosts reach. It gets a storage network if no network of the design suits it.
    static NewArray in(Optional<ElementId> place, Trouble trouble) {
        NewArray dropped = dropped(place, trouble);
        NewArray powered = dropped.powered(dropped.array, trouble);
        if (!dropped.array.ports().isEmpty() || trouble.topology().all(Switch.class).findAny().isEmpty()) {
            return powered.assumingAddresses(trouble);
        }
        List<ElementId> devices = Stream.concat(Stream.of(dropped.array.id()), trouble.topology().all(Host.class).map(Host::id)).toList();
        return powered.cabled(devices, row -> row.purpose() == Network.Purpose.STORAGE, trouble).assumingAddresses(trouble);
    }

    /// Returns an array with the protocol, networks and number of power supplies of another one.
    static NewArray like(SharedStorage model, Optional<ElementId> place, Trouble trouble) {
        SharedStorage named = dropped(place, trouble).array;
        List<Port> ports = FreeAddresses.like(model.ports(), trouble.topology()).stream()
                .map(port -> new Port(port.network(), Optional.empty(), port.address())).toList();
        SharedStorage copy = new SharedStorage(named.id(), named.name(), place, model.protocol(), List.of(), List.of(), ports);
        NewArray powered = new NewArray(copy, Edit.put("", copy)).powered(model, trouble);
        List<ElementId> networks = model.ports().stream().filter(port -> port.through().isPresent()).map(Port::network).toList();
        return (networks.isEmpty() ? powered : powered.cabled(List.of(copy.id()), row -> networks.contains(row.id()), trouble))
                .assumingAddresses(trouble);
    }

    private static NewArray dropped(Optional<ElementId> place, Trouble trouble) {
        Offer offer = PaletteDrop.of(new Draft(trouble.design(), trouble.facts()), PaletteItem.STORAGE, place).choices().getFirst();
        Design added = offer.edit().apply(trouble.design());
        return new NewArray(added.topology().find(offer.shows().getFirst(), SharedStorage.class).orElseThrow(), offer.edit());
    }

    private NewArray powered(SharedStorage model, Trouble trouble) {
        Installation installation = new Installation(trouble);
        SharedStorage unconnected = array.withPlace(model.place()).withSupplies(installation.suppliesLike(model));
        return new NewArray(array,
                edit.then(Edit.put("", installation.powered(unconnected, array.place(), installation.site(array.place())).elements())));
    }

    private NewArray cabled(List<ElementId> devices, Predicate<CableRow> isUsed, Trouble trouble) {
        Design design = edit.apply(trouble.design());
        CablingSetup setup = new CablingSetup(design, Facts.of(design.topology()), devices);
        return new NewArray(array, edit.then(setup.edit(setup.proposal().stream().filter(isUsed).map(row -> row.withWanted(true))
                .toList())));
    }

    private NewArray assumingAddresses(Trouble trouble) {
        Topology after = edit.apply(trouble.design()).topology();
        SharedStorage cabled = after.find(array.id(), SharedStorage.class).orElseThrow();
        List<Assumed> subnets = after.all(Network.class).filter(network -> trouble.topology().find(network.id()).isEmpty())
                .flatMap(network -> network.subnet().stream()).map(subnet -> new Assumed("storage subnet", subnet)).toList();
        List<Assumed> addresses = cabled.ports().stream().filter(port -> !port.isDynamic()).flatMap(port -> port.address().stream())
                .map(address -> new Assumed("address of " + array.name(), address)).toList();
        return new NewArray(cabled, edit.assuming(subnets).assuming(addresses));
    }
}
