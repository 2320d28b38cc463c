package org.quorate.compose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.prevention.Rewiring;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Plugs hosts into the PDUs of their rack, after a host has come into a rack or a PDU to its hosts. Fencing by outlets follows.
public final class Replugging {

    private static final int SUPPLIES = 2;

    private Replugging() {
    }

    /// What to offer after a change: its sentence says what is so now, and its edit's label what would be done.
    public static Optional<Offer> after(Topology before, Topology now) {
        Optional<Offer> power = power(before, now);
        Optional<Offer> outlets = outlets(before, now, power.map(Offer::shows).orElse(List.of()));
        return Stream.of(SiteCables.after(before, now), power, outlets).flatMap(Optional::stream)
                .reduce((one, other) -> new Offer(one.effect() + ". " + other.effect(),
                        Edit.of("Reconnect", one.edit().then(other.edit())::apply),
                        Stream.concat(one.shows().stream(), other.shows().stream()).toList()));
    }

    private static Optional<Offer> power(Topology before, Topology now) {
        List<Pdu> all = now.all(Pdu.class).toList();
        List<Host> hosts = now.all(Host.class).filter(host -> units(all, host).stream().anyMatch(pdu -> isNew(before, host, pdu)))
                .filter(host -> !plugged(all, host).equals(host.supplies())).toList();
        if (hosts.isEmpty()) {
            return Optional.empty();
        }
        List<ElementId> ids = hosts.stream().map(Host::id).toList();
        List<Pdu> taken = all.stream()
                .filter(pdu -> hosts.stream().anyMatch(host -> draws(plugged(all, host), pdu) && !draws(host.supplies(), pdu))).toList();
        List<Pdu> left = all.stream()
                .filter(pdu -> hosts.stream().anyMatch(host -> !draws(plugged(all, host), pdu) && draws(host.supplies(), pdu))).toList();
        boolean oneRack = hosts.stream().map(Host::place).distinct().count() == 1;
        String wanted = !oneRack ? "the PDUs of their racks" : taken.isEmpty() ? "the PDUs of this rack" : names(taken);
        boolean allLeave = hosts.stream().allMatch(host -> left.stream().anyMatch(pdu -> draws(host.supplies(), pdu)));
        String state = oneRack && allLeave ? " still " + Count.form(hosts.size(), "draws", "draw") + " power from " + names(left)
                : Count.form(hosts.size(), " is", " are") + " not connected to " + wanted;
        Edit edit = ids.stream().map(id -> Edit.of("", design -> replugged(design, id)))
                .reduce(Edit.of("Connect to " + wanted, design -> design), Edit::then);
        return Optional.of(new Offer(names(hosts) + state, edit, ids));
    }

    /// A copy of a host hangs on the PDUs of its original, but at no outlet, so that nothing can switch it off there.
    ///
    /// @param served those that get other PDUs
    private static Optional<Offer> outlets(Topology before, Topology now, List<ElementId> served) {
        Set<ElementId> numbered =
                now.all(Host.class).flatMap(host -> host.supplies().stream()).filter(supply -> supply.outlet().isPresent())
                        .flatMap(supply -> supply.source().stream()).collect(Collectors.toSet());
        List<Host> hosts = now.all(Host.class).filter(host -> !served.contains(host.id()))
                .filter(host -> !before.elements().contains(host.id()) && host.supplies().stream()
                        .anyMatch(supply -> supply.outlet().isEmpty() && supply.source().filter(numbered::contains).isPresent())).toList();
        Edit edit = hosts.stream().map(host -> Edit.of("", design -> design.topology().elements().contains(host.id())
                ? numbered(replugged(design, host.id()), host.id(),
                        host.supplies().stream().flatMap(supply -> supply.source().stream()).toList())
                : design)).reduce(Edit.of("Assign free outlets", design -> design), Edit::then);
        return hosts.isEmpty() ? Optional.empty() : Optional.of(new Offer(names(hosts) + Count.form(hosts.size(), " has", " have")
                + " no outlet numbers, so no PDU can fence " + Count.form(hosts.size(), "it", "them"), edit,
                hosts.stream().map(Host::id).toList()));
    }

    private static boolean isNew(Topology before, Host host, Pdu pdu) {
        return before.find(host.id(), Host.class).filter(was -> was.place().equals(host.place())).isEmpty()
                || before.find(pdu.id(), Pdu.class).filter(was -> was.rack().equals(pdu.rack())).isEmpty();
    }

    private static List<Pdu> units(List<Pdu> all, Host host) {
        return all.stream().filter(pdu -> pdu.rack().isPresent() && pdu.rack().equals(host.place())).toList();
    }

    /// Supplies that hang on nothing or on another rack go to the least used PDU, of those to one on the feed that they had.
    static List<PowerSupply> plugged(List<Pdu> all, Host host) {
        List<Pdu> units = units(all, host);
        List<PowerSupply> supplies = new ArrayList<>(host.supplies());
        while (supplies.size() < Math.min(SUPPLIES, units.size())) {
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
        return design.topology().find(id, Host.class).map(host -> {
            List<PowerSupply> supplies = plugged(design.topology().all(Pdu.class).toList(), host);
            Design plugged = Edit.put("", host.withSupplies(supplies)).apply(design);
            List<ElementId> sources = supplies.stream().flatMap(supply -> supply.source().stream()).distinct().toList();
            Design fenced = Facts.of(design.topology()).nodes().on(id).map(node -> {
                Rewiring rewiring = new Rewiring(node);
                for (int i = 0; i < host.supplies().size(); i++) {
                    Optional<ElementId> now = supplies.get(i).source();
                    host.supplies().get(i).source().filter(old -> !now.equals(Optional.of(old)))
                            .ifPresent(old -> rewiring.replace(old, now));
                }
                return rewiring.likeOthers(rewiring.in(plugged), sources);
            }).orElse(plugged);
            return numbered(fenced, id, sources.stream().filter(source -> host.supplies().stream()
                    .noneMatch(old -> old.source().equals(Optional.of(source)))).toList());
        }).orElse(design);
    }

    /// Where the outlets of a PDU are not numbered, no number is made up.
    private static Design numbered(Design design, ElementId id, List<ElementId> pdus) {
        Host host = design.topology().find(id, Host.class).orElseThrow();
        for (ElementId pdu : pdus) {
            host = Rewiring.lastOutlet(design, pdu) > 0 ? Rewiring.numbered(design, host, pdu) : host;
        }
        return Edit.put("", host).apply(design);
    }

    private static String names(List<? extends Element> elements) {
        return Names.listed(elements.stream().map(Element::name).toList(), 4);
    }
}
