package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Offer;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Plugs equipment into the PDUs and switches of its rack, after it has come into a rack or a PDU has come to it. The new outlets stay
/// unknown.
public final class Replugging {

    private static final int SUPPLIES = 2;

    private Replugging() {
    }

    /// What to offer after a change: its sentence says what is so now, and its edit's label what would be done.
    public static Optional<Offer> after(Topology before, Topology now) {
        Optional<Offer> inSite = SiteCables.after(before, now);
        Topology rest = inSite.map(offer -> offer.edit().apply(Design.of(now)).topology()).orElse(now);
        return Stream.of(inSite, RackCables.after(before, rest), power(before, rest)).flatMap(Optional::stream)
                .reduce((one, other) -> new Offer(one.effect() + ". " + other.effect(),
                        Edit.of("Reconnect", one.edit().then(other.edit())::apply),
                        Stream.concat(one.shows().stream(), other.shows().stream()).toList()));
    }

    private static Optional<Offer> power(Topology before, Topology now) {
        List<Pdu> all = now.all(Pdu.class).toList();
        List<Equipment> devices = now.all(Equipment.class)
                .filter(each -> units(all, each).stream().anyMatch(pdu -> isNew(before, each, pdu)))
                .filter(each -> !plugged(all, each).equals(each.supplies())).toList();
        if (devices.isEmpty()) {
            return Optional.empty();
        }
        List<ElementId> ids = devices.stream().map(Equipment::id).toList();
        List<Pdu> taken = all.stream()
                .filter(pdu -> devices.stream().anyMatch(each -> draws(plugged(all, each), pdu) && !draws(each.supplies(), pdu))).toList();
        List<Pdu> left = all.stream()
                .filter(pdu -> devices.stream().anyMatch(each -> !draws(plugged(all, each), pdu) && draws(each.supplies(), pdu))).toList();
        boolean oneRack = devices.stream().map(Equipment::place).distinct().count() == 1;
        String wanted = !oneRack ? "the PDUs of their racks" : taken.isEmpty() ? "the PDUs of this rack" : names(taken);
        boolean allLeave = devices.stream().allMatch(each -> left.stream().anyMatch(pdu -> draws(each.supplies(), pdu)));
        String state = oneRack && allLeave ? " still " + Count.form(devices.size(), "draws", "draw") + " power from " + names(left)
                : Count.form(devices.size(), " is", " are") + " not connected to " + wanted;
        Edit edit = ids.stream().map(id -> Edit.of("", design -> replugged(design, id)))
                .reduce(Edit.of("Connect to " + wanted, design -> design), Edit::then);
        return Optional.of(new Offer(names(devices) + state, edit, ids));
    }

    private static boolean isNew(Topology before, Equipment equipment, Pdu pdu) {
        return before.find(equipment.id(), Equipment.class).filter(was -> was.place().equals(equipment.place())).isEmpty()
                || before.find(pdu.id(), Pdu.class).filter(was -> was.rack().equals(pdu.rack())).isEmpty();
    }

    private static List<Pdu> units(List<Pdu> all, Equipment equipment) {
        return all.stream().filter(pdu -> pdu.rack().isPresent() && pdu.rack().equals(equipment.place())).toList();
    }

    /// Supplies that hang on nothing or on another rack go to the least used PDU, of those to one on the feed that they had.
    public static List<PowerSupply> plugged(List<Pdu> all, Equipment equipment) {
        List<Pdu> units = units(all, equipment);
        List<PowerSupply> supplies = new ArrayList<>(equipment.supplies());
        while (equipment instanceof Host && supplies.size() < Math.min(SUPPLIES, units.size())) {
            supplies.add(new PowerSupply(Optional.empty(), Optional.empty()));
        }
        for (int i = 0; i < supplies.size(); i++) {
            Optional<ElementId> source = supplies.get(i).source();
            Optional<Pdu> old = all.stream().filter(pdu -> source.equals(Optional.of(pdu.id()))).findFirst();
            if (source.isEmpty() || old.filter(pdu -> !units.contains(pdu)).isPresent()) {
                Optional<Pdu> best = units.stream().filter(pdu -> old.isPresent() || !draws(supplies, pdu))
                        .min(Comparator.<Pdu, Boolean>comparing(pdu -> draws(supplies, pdu))
                                .thenComparing(pdu -> !pdu.feed().equals(old.flatMap(Pdu::feed))));
                if (best.isPresent()) {
                    supplies.set(i, new PowerSupply(best.map(Pdu::id), Optional.empty()));
                }
            }
        }
        return supplies;
    }

    private static boolean draws(List<PowerSupply> supplies, Pdu pdu) {
        return supplies.stream().anyMatch(supply -> supply.source().equals(Optional.of(pdu.id())));
    }

    private static Design replugged(Design design, ElementId id) {
        return design.topology().find(id, Equipment.class).map(equipment -> {
            List<PowerSupply> supplies = plugged(design.topology().all(Pdu.class).toList(), equipment);
            return rewired(Edit.put("", equipment.withSupplies(supplies)).apply(design), equipment, supplies);
        }).orElse(design);
    }

    /// Adapts the fencing of a host whose power supplies have changed.
    static Design rewired(Design plugged, Equipment former, List<PowerSupply> supplies) {
        Node node = supplies.equals(former.supplies()) ? null : Facts.of(plugged.topology()).nodes().on(former.id()).orElse(null);
        if (node == null) {
            return plugged;
        }
        Rewiring rewiring = new Rewiring(node);
        for (int i = 0; i < former.supplies().size(); i++) {
            Optional<ElementId> now = supplies.get(i).source();
            former.supplies().get(i).source().filter(old -> !now.equals(Optional.of(old))).ifPresent(old -> rewiring.replace(old, now));
        }
        return rewiring.in(plugged);
    }

    private static String names(List<? extends Element> elements) {
        return Names.listed(elements.stream().map(Element::name).toList(), 4);
    }
}
