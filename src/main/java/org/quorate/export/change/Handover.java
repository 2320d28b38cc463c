package org.quorate.export.change;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.export.change.HardwareChange.Added;
import org.quorate.export.change.HardwareChange.Removed;
import org.quorate.model.Element;
import org.quorate.model.Machine;
import org.quorate.model.Topology;
import org.quorate.simulate.comparison.Counterparts;

/// A machine whose name, address or node goes to a new machine. The two must never run at the same time.
///
/// @param old  the removed machine, or the connection of a remote node whose machine is unknown
/// @param heir the new machine, or the resource of a new VM
public record Handover(Element old, Element heir) {

    public static List<Handover> among(List<HardwareChange> changes, Facts before, Facts after) {
        List<Handover> all = new ArrayList<>();
        for (Machine old : machines(changes, Removed.class)) {
            machines(changes, Added.class).stream().filter(heir -> !Collections.disjoint(identity(old, before), identity(heir, after)))
                    .findFirst().ifPresent(heir -> all.add(new Handover(old, heir)));
        }
        // A cluster's files describe no machines, but a VM that the cluster has never had is a new one.
        for (Remote guest : after.remotes()) {
            if (guest.node().kind() == Node.Kind.GUEST && !before.resources().exists(guest.resource().name())) {
                before.remotes().stream().filter(old -> old.node().kind() == Node.Kind.REMOTE)
                        .filter(old -> !Collections.disjoint(identity(old), identity(guest)))
                        .filter(old -> all.stream().noneMatch(known -> old.node().machine().equals(Optional.of(known.old().id()))))
                        .filter(_ -> !new Counterparts(before, after).resourceNames().containsValue(guest.resource().name()))
                        .findFirst().ifPresent(old -> all.add(new Handover(old.resource(), guest.resource())));
            }
        }
        return all;
    }

    /// The same for a caller that lacks the changes.
    public static List<Handover> between(Facts before, Facts after) {
        Topology later = after.topology();
        boolean losesMachine = before.topology().all(Machine.class).anyMatch(old -> later.find(old.id(), old.getClass()).isEmpty());
        return among(losesMachine ? HardwareChanges.of(new HardwareMatch(before.topology(), later)) : List.of(), before, after);
    }

    private static List<Machine> machines(List<HardwareChange> changes, Class<? extends HardwareChange> type) {
        return changes.stream().map(HardwareChange::work).filter(type::isInstance).map(HardwareChange::object)
                .filter(Machine.class::isInstance).map(Machine.class::cast).toList();
    }

    /// Returns the names and addresses of a machine and its node.
    private static Set<String> identity(Machine machine, Facts facts) {
        Set<String> identity = new HashSet<>(Set.of(machine.name()));
        machine.ports().forEach(port -> port.fixedAddress().map(Addresses::plain).ifPresent(identity::add));
        facts.nodes().on(machine.id()).ifPresent(node -> {
            identity.add(node.name());
            facts.remotes().stream().filter(remote -> remote.node().equals(node)).forEach(remote -> identity.addAll(identity(remote)));
        });
        return identity;
    }

    private static List<String> identity(Remote remote) {
        return List.of(remote.node().name(), remote.writtenAddress().map(Addresses::plain).orElse(remote.node().name()));
    }
}
