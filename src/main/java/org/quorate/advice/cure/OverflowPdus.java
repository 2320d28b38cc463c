package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.NewPdu;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.PowerSources;

/// Moves the new power cords that do not fit into their PDU to another PDU of the same rack and feed, and adds one if none has room.
final class OverflowPdus {

    private final Design design;
    private final Lazy<Facts> facts;
    private final Lazy<PowerSources> sources;

    private OverflowPdus(Design design) {
        this.design = design;
        facts = new Lazy<>(() -> Facts.of(design.topology()));
        sources = new Lazy<>(() -> new PowerSources(facts.get()));
    }

    static Edit added(Edit edit, Design before) {
        Edit all = edit;
        OverflowPdus pdus = new OverflowPdus(edit.apply(before));
        for (Equipment device : pdus.design.topology().all(Equipment.class).toList()) {
            List<PowerSupply> old = before.topology().find(device.id(), Equipment.class).map(Equipment::supplies).orElse(List.of());
            for (int i = 0; i < device.supplies().size(); i++) {
                PowerSupply cord = device.supplies().get(i);
                Optional<Edit> move = old.contains(cord) || cord.outlet().isPresent() ? Optional.empty() : pdus.moving(device.id(), i);
                if (move.isPresent()) {
                    all = all.then(move.get());
                    pdus = new OverflowPdus(move.get().apply(pdus.design));
                }
            }
        }
        return all;
    }

    /// Returns empty if the cord of a power supply fits.
    private Optional<Edit> moving(ElementId id, int supply) {
        Topology topology = design.topology();
        Equipment device = topology.find(id, Equipment.class).orElseThrow();
        Pdu own = topology.find(device.supplies().get(supply).source(), Pdu.class).orElse(null);
        if (own == null || own.outlets().isEmpty() || sources.get().freeOutlets(own) >= 0) {
            return Optional.empty();
        }
        Optional<Pdu> spare = topology.all(Pdu.class).filter(pdu -> pdu.rack().equals(own.rack()) && pdu.feed().equals(own.feed()))
                .filter(pdu -> sources.get().freeOutlets(pdu) > 0).findFirst();
        if (spare.isPresent()) {
            return Optional.of(plugging(device, supply, spare.get().id()));
        }
        Offer added = NewPdu.beside(new Draft(design, facts.get()), own, topology.find(own.feed(), PowerFeed.class));
        return Optional.of(added.edit().then(plugging(device, supply, added.shows().getFirst())));
    }

    private static Edit plugging(Equipment device, int supply, ElementId pdu) {
        List<PowerSupply> cords = new ArrayList<>(device.supplies());
        cords.set(supply, new PowerSupply(Optional.of(pdu), Optional.empty()));
        return Edit.put("", device.withSupplies(cords));
    }
}
